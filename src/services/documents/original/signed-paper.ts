// Loads a signed paper for its form. The paper is an archived edition, or a copy of a document that is never archived.
import type {Caller, Deps, Reader} from '#core'
import {notFound} from '#lib'
import type {Day} from '#thai'
import {listSignatureLinesInSheet} from '../draft/signing.ts'
import {hasSecrecyMark} from '../elements.ts'
import {parseArchivedDocumentViewModel, parseArchivedLetterNumber} from '../frozen-content.ts'
import {listDocumentEditions, loadDocumentEdition, signedCopyKind} from '../issued.store.ts'
import {hasBlankNumber} from '../layout/registry-number.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import type {DocumentPage} from '../show-document.ts'
import {nullIfRefused} from '../template.ts'
import {fillRestrictedPassages, redactPassages} from '../withheld.ts'
import {listEditableDocuments} from '../wording/editable.ts'
import {readArchivedSignature} from './archived-signature.ts'
import {findSignedOriginal} from './original.store.ts'
import {canOpenEditionScan, readPrintedDate} from './original.ts'

/** `edition` is null for a copy that is not recorded yet. */
export type SignedPaperAddress = {kind: string; subjectId: string; edition: number | null; isCopy: boolean}
export type SignedPaper = Awaited<ReturnType<typeof loadSignedPaper>>

/** Loads a signed paper for an author of its document. @throws Refusal not-found, forbidden */
export async function loadSignedPaper(deps: Deps, db: Reader, caller: Caller, address: SignedPaperAddress) {
  const {kind, subjectId, edition, isCopy} = address
  const document = (await listEditableDocuments(deps)).find(({name}) => name === kind)
  const template = document?.template
  if (!document || !(isCopy ? document.isNeverArchived : template)) throw notFound()
  const author = await document.requireAuthor(deps, db, caller, subjectId)
  const archiveKind = isCopy ? signedCopyKind(kind) : kind
  const editions = await listDocumentEditions(db, archiveKind, subjectId)
  if (edition !== null && !editions.some((each) => each.edition === edition)) throw notFound()
  const row = edition === null ? null : await loadDocumentEdition(db, archiveKind, subjectId, edition)
  const original = row ? await findSignedOriginal(db, row.id) : undefined
  if (row && !(isCopy ? original?.signedOn : template && canOpenEditionScan(template, row, author))) throw notFound()
  const isLast = editions.at(-1)?.edition === edition
  const isCorrectable = template?.recordNumber !== undefined && !template.hasOwnNumberCorrection
  const isNumberOpen = isCorrectable || (row !== null && hasBlankNumber(parseDocumentHtml(row.sheet)))
  const takesNumber = isCopy || (isNumberOpen && (isLast || !template?.recordNumber))
  const signature = row && readArchivedSignature(row)
  const printedNumbers = readPrintedNumbers(!isCopy && takesNumber && template?.recordNumber ? row : null)
  return {
    kind,
    subjectId,
    edition,
    isCopy,
    ...author,
    document,
    row,
    original,
    signature,
    isLast,
    takesNumber,
    printedNumbers,
  }
}

/** Reads the numbers that a record gave to an edition's letter, or to its two letters. */
function readPrintedNumbers(row: {model: string} | null) {
  const {letter, leaves} = (row && parseArchivedLetterNumber(row.model)) ?? {}
  const first = letter ?? leaves?.[0]?.letter ?? null
  const second = leaves?.[1]?.letter ?? null
  return {letter: first, secondLetter: second === first ? null : second}
}

/**
 * Loads the people who can be recorded as the signer. An edition has none if a later edition exists, if its signature is
 * that of an approval request, or if the signature cannot be found on its sheet.
 */
export async function loadPaperSigning(deps: Deps, db: Reader, paper: SignedPaper) {
  const {document, subjectId, row, signature} = paper
  if (paper.isCopy) return (await document.draft(deps, db, subjectId))?.signing
  if (!paper.isLast || !row || !signature) return undefined
  const lines = listSignatureLinesInSheet(parseDocumentHtml(row.sheet))
  if (!lines.join('\n').includes(signature.lines.join('\n'))) return undefined
  const drawn = await document.template?.draw(deps, db, subjectId).catch(nullIfRefused)
  return drawn?.requestId ? undefined : drawn?.signing
}

/** Returns the title of a paper as its author may read it. A secret document is named only by its `secretTitle`. */
export async function loadSignedPaperTitle(deps: Deps, paper: SignedPaper): Promise<string | undefined> {
  const {document, subjectId, row, isCopy, secretCase, fill = {}, may = () => false} = paper
  const edition = isCopy ? null : row
  const model = edition ? parseArchivedDocumentViewModel(edition.model) : await document.draft(deps, deps.db, subjectId)
  const {title, secretTitle} = (model ?? {}) as Partial<DocumentPage>
  const isSecret = secretCase || (edition && hasSecrecyMark(parseDocumentHtml(edition.sheet)))
  const shown = isSecret ? secretTitle : title
  return shown && redactPassages(fillRestrictedPassages(shown, fill), may)
}

/** Returns the date that the paper bears once the form is saved. A record takes a new date only if it has a number. */
export function findSigningDay(
  {isCopy, row, document, printedNumbers}: SignedPaper,
  input: {letter?: unknown; signedOn?: unknown},
) {
  const takesDate = isCopy || input.letter || printedNumbers.letter || !document.template?.recordNumber
  const stated = takesDate ? (input.signedOn as Day | null | undefined) : null
  return stated ?? (row && readPrintedDate(row))
}
