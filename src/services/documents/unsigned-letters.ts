// Lists an author's letters that are out for signature without an approval request.
import {type Caller, type Deps, recordKinds, yieldToEventLoop} from '#core'
import {addDays, type Day, type Lang} from '#thai'
import {pickDocumentSigner} from './draft/chosen-signer.ts'
import {readSignatureFromModel, type SignatureBlock} from './draft/signing.ts'
import {type DocumentElement, hasSecrecyMark} from './elements.ts'
import {parseArchivedDocumentViewModel} from './frozen-content.ts'
import {loadDocumentEdition} from './issued.store.ts'
import {blankStationery, renderDocumentForArchive} from './layout/stationery.ts'
import {canEditDocumentWording} from './original/original.ts'
import {signedOriginalPath} from './paths.ts'
import {parseDocumentHtml} from './sheet-html.ts'
import type {DocumentPage} from './show-document.ts'
import {type DocumentAuthorAccess, loadDocumentTemplates, nullIfRefused} from './template.ts'
import {listCopiesForSigning, listUnnumberedEditions} from './unsigned-letters.store.ts'
import {fillRestrictedPassages, redactPassages} from './withheld.ts'

/**
 * How long a letter counts as out for signature. Mukda does not learn that a printout was thrown away, and each letter
 * costs a permission check.
 */
export const maxDaysOutForSignature = 60

export type UnsignedLetter = {
  id: string
  /** The name of the letter's template. */
  kind: string
  subjectId: string
  /** Null for a secret letter that has no `secretTitle`. */
  title: string | null
  /** The message key that names the kind of record to which the letter belongs. */
  label: string | null
  /** The name of that record, which tells letters of one type apart. Null for a secret letter. */
  recordName: string | null
  signer: string | null
  since: Day
  /** When the draft was printed for signing. Null for a letter that is already archived and lacks only its number. */
  printedAt: string | null
  href: string
  form: string
}

async function describeLetter(
  deps: Deps,
  lang: Lang,
  {record, secretCase, fill = {}, may = () => false}: DocumentAuthorAccess,
  model: DocumentPage,
  sheet: DocumentElement,
  signature: SignatureBlock | null | undefined,
) {
  const isSecret = secretCase !== undefined || hasSecrecyMark(sheet)
  const title = isSecret ? model.secretTitle : model.title
  const recordKind = recordKinds(deps).get(record.subject)
  const names = isSecret ? undefined : await recordKind?.names?.(deps.db, [record.subjectId], lang)
  return {
    title: title ? redactPassages(fillRestrictedPassages(title, fill), may) : null,
    label: recordKind?.label ?? null,
    recordName: names?.get(record.subjectId) ?? null,
    signer: signature?.name || (signature?.lines.at(-1) ?? null),
    href: model.back,
  }
}

/**
 * Lists the letters of which the caller is an author, and whose signature is not recorded: drafts that were printed for
 * signing, and letters that were archived before they had a number or a scan.
 */
export async function listUnsignedLetters(deps: Deps, caller: Caller, lang: Lang): Promise<UnsignedLetter[]> {
  const {db} = deps
  const from = addDays(deps.clock.today(), -maxDaysOutForSignature)
  const templates = new Map((await loadDocumentTemplates(deps)).map((template) => [template.name, template]))
  const findAuthor = (kind: string, subjectId: string) =>
    templates.get(kind)?.requireAuthor?.(deps, db, caller, subjectId).catch(nullIfRefused)
  const letters: UnsignedLetter[] = []
  for (const row of await listCopiesForSigning(db, from)) {
    await yieldToEventLoop()
    const template = templates.get(row.kind)
    const author = await findAuthor(row.kind, row.subjectId)
    if (!template || author?.stage !== 'draft') continue
    const drawn = await template.draw(deps, db, row.subjectId).catch(nullIfRefused)
    if (!drawn) continue
    const sheet = renderDocumentForArchive(deps, template.view, drawn.model, blankStationery)
    const signer = drawn.signing && (await pickDocumentSigner(db, row, drawn.signing, true))
    const letter = await describeLetter(deps, lang, author, drawn.model, sheet, signer)
    letters.push({...row, ...letter, form: author.signatureForm ?? letter.href})
  }
  for (const {edition, issuedOn, ...row} of await listUnnumberedEditions(db, from)) {
    await yieldToEventLoop()
    const author = await findAuthor(row.kind, row.subjectId)
    if (author?.stage !== 'unsigned' || !(await canEditDocumentWording(db, author.stage, row))) continue
    const archived = await loadDocumentEdition(db, row.kind, row.subjectId, edition)
    const model = parseArchivedDocumentViewModel(archived.model) as DocumentPage
    const letter = await describeLetter(
      deps,
      lang,
      author,
      model,
      parseDocumentHtml(archived.sheet),
      readSignatureFromModel(model),
    )
    const form = signedOriginalPath(row.kind, row.subjectId, edition)
    letters.push({...row, ...letter, since: issuedOn, printedAt: null, form})
  }
  return letters
}
