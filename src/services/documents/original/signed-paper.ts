// Loads a signed paper for its form. The paper is an archived edition, or a copy of a document that is never archived.

import type {Caller, Deps} from '#core'
import {notFound, readJson} from '#lib'
import type {SigningPolicy} from '#services/signatures'
import type {Day} from '#thai'
import type {DocumentAddress} from '../draft/draft.store.ts'
import {
  type DocumentSigner,
  findSignatureOnNewDate,
  listStatableSigners,
  recordedSignerId,
  type SignatureBlock,
} from '../draft/signing.ts'
import {hasSecrecyMark} from '../elements.ts'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {listDocumentEditions, loadDocumentEdition, signedCopyKind} from '../issued.store.ts'
import {hasBlankNumber} from '../layout/registry-number.ts'
import type {DocumentPeriod} from '../period.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import type {DocumentPage} from '../show-document.ts'
import {nullIfRefused} from '../template.ts'
import {fillRestrictedPassages, redactPassages} from '../withheld.ts'
import {type EditableDocument, requireEditableDocument} from '../wording/editable.ts'
import {bearsSignature, readArchivedSignature, readPrintedNumbers} from './archived-signature.ts'
import {findSignedOriginal} from './original.store.ts'
import {canOpenEditionScan, readPrintedDate} from './original.ts'

/** `edition` is null for a copy that is not recorded yet, and `period` is what such a copy of a recurring report covers. */
export type SignedPaperAddress = DocumentAddress & {
  edition: number | null
  isCopy: boolean
  period?: DocumentPeriod | undefined
}

export type SignedPaper = Awaited<ReturnType<typeof loadSignedPaper>>

/** Loads a signed paper for an author of its document. @throws Refusal not-found, forbidden */
export async function loadSignedPaper(deps: Deps, caller: Caller, address: SignedPaperAddress) {
  const {db} = deps
  const {kind, subjectId, edition, isCopy} = address
  const document = await requireEditableDocument(deps, caller, kind, address.period)
  const template = isCopy ? undefined : document.template
  if (!(isCopy ? document.isNeverArchived : template)) throw notFound()
  const author = await document.requireAuthor(deps, db, caller, subjectId)
  const archiveKind = isCopy ? signedCopyKind(kind) : kind
  const editions = await listDocumentEditions(db, archiveKind, subjectId)
  if (edition !== null && !editions.some((each) => each.edition === edition)) throw notFound()
  const row = edition === null ? null : await loadDocumentEdition(db, archiveKind, subjectId, edition)
  if (row && template && !canOpenEditionScan(template, row, author)) throw notFound()

  const original = row ? await findSignedOriginal(db, row.id) : undefined
  const isLast = editions.at(-1)?.edition === edition
  const isCorrectable = template?.recordNumber !== undefined && !template.hasOwnNumberCorrection
  const isNumberOpen = isCorrectable || (row !== null && hasBlankNumber(parseDocumentHtml(row.sheet)))
  const takesNumber = isCopy || (isNumberOpen && (isLast || !template?.recordNumber))
  const {lines, signer = null} = original?.signature ?? {}
  const block = isCopy ? (lines ? {name: signer, lines: readJson(lines)} : null) : row && readArchivedSignature(row)
  return {
    ...address,
    ...author,
    document,
    row,
    original,
    block,
    takesNumber,
    /** Set if the document's record stores the number itself, and archives a further edition with it. */
    recordNumber: takesNumber ? template?.recordNumber : undefined,
    printed: readPrintedNumbers(row ?? {model: '{}'}),
    day: original?.signedOn ?? (row && readPrintedDate(row)),
    signing:
      isCopy || (isLast && row && block && bearsSignature(row, block))
        ? await loadSigning(deps, document, address)
        : undefined,
  }
}

/** Loads the people who can be recorded as the signer. The signer of an approval is corrected on its request. */
async function loadSigning(deps: Deps, document: EditableDocument, {subjectId, isCopy}: SignedPaperAddress) {
  if (isCopy) return (await document.draft(deps, deps.db, subjectId))?.signing
  const drawn = await document.template?.draw(deps, deps.db, subjectId).catch(nullIfRefused)
  return drawn?.requestId ? undefined : drawn?.signing
}

/** Returns the title of a paper as its author may read it. A secret document is named only by its `secretTitle`. */
export async function loadSignedPaperTitle(deps: Deps, paper: SignedPaper): Promise<string | undefined> {
  const {document, subjectId, row, isCopy, secretCase, fill = {}, may = () => false} = paper
  // A recorded copy of a recurring report has only the label of its period, and today's draft would name another.
  if (isCopy && row && document.template?.forPeriod) return row.reason ?? undefined
  const edition = isCopy ? null : row
  const model = edition ? parseArchivedDocumentViewModel(edition.model) : await document.draft(deps, deps.db, subjectId)
  const {title, secretTitle} = (model ?? {}) as Partial<DocumentPage>
  const isSecret = secretCase || (edition && hasSecrecyMark(parseDocumentHtml(edition.sheet)))
  const shown = isSecret ? secretTitle : title
  return shown && redactPassages(fillRestrictedPassages(shown, fill), may)
}

/** Lets those sign who had authority on the paper's date. The recorded signer stays, in the capacity of that date. */
export const buildPaperSigningPolicy = ({signing, block}: SignedPaper, today: Day): SigningPolicy | undefined =>
  signing && {
    isListOnly: true,
    allowsTypist: true,
    async holders(day) {
      const signers = await listStatableSigners(signing, await signing.listSignersOn(day), today)
      const recordedSigner = block && findSignatureOnNewDate(block, signers)
      const choices: (SignatureBlock & Partial<DocumentSigner>)[] = [
        ...(recordedSigner ? [{...recordedSigner, id: recordedSignerId}] : []),
        ...signers,
      ]
      return choices.map((each) => ({...each, name: each.name ?? '', choice: each.id ?? '', id: each.personId ?? null}))
    },
  }
