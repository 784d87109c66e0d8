// The signed original of an archived document: the number and date that the registry gave it, and its scan.

import type {Reader} from '#core'
import type {Message} from '#lib'
import {arabicDigits, type Day, daysBetween, readThaiDate} from '#thai'
import {hasSecrecyMark} from '../elements.ts'
import {parseArchivedDocumentViewModel} from '../frozen-content.ts'
import {issuedDocumentById} from '../issued.store.ts'
import {extractRegistryNumbers} from '../layout/registry-number.ts'
import {parseDocumentHtml} from '../sheet-html.ts'
import type {IssuedDocumentTable} from '../tables.ts'
import type {DocumentAuthorAccess, DocumentTemplate} from '../template.ts'
import {listWithheldPassages} from '../withheld.ts'
import {findSignedOriginal, listRegistryNumbersInYear} from './original.store.ts'

/**
 * Returns the date printed in an archived document's letterhead. It can be earlier than the issue date: a memorandum
 * bears the date of its submission but is archived only when it is decided.
 */
export const readPrintedDate = ({model, issuedOn}: IssuedDocumentTable): Day =>
  readDateFromModel(parseArchivedDocumentViewModel(model)) ?? issuedOn

/** Reads the date in the head of a view model, or of the first of its `leaves`. */
export function readDateFromModel(model: object): Day | null {
  const {date, leaves} = model as {date?: unknown; leaves?: {date?: unknown}[]}
  const printed = readThaiDate(String(date ?? leaves?.[0]?.date ?? ''))
  return printed.ok ? printed.day : null
}

/** The usual maximum number of days between a document's printed date and the date that the registry gives it. */
const maxUsualDelay = 30

/**
 * Asks the user to confirm a signing date that is more than `maxUsualDelay` days from the date printed on the document.
 * Returns an empty list if no confirmation is needed.
 */
export function listPrintedDateMismatchWarnings(row: IssuedDocumentTable, signedOn: Day | null): Message[] {
  const day = readPrintedDate(row)
  const isFar = signedOn && Math.abs(daysBetween(day, signedOn)) > maxUsualDelay
  return isFar ? [{key: 'original.question.farFromPrinted', values: {day}}] : []
}

/**
 * Whether a document's text can still be edited. Once an archived document has a registry number or a scan, it is
 * assumed to be signed and cannot be edited.
 */
export async function canEditDocumentWording(
  db: Reader,
  stage: DocumentAuthorAccess['stage'],
  lastEdition?: {id: string},
) {
  if (stage !== 'unsigned' || !lastEdition) return stage !== 'frozen'
  const original = await findSignedOriginal(db, lastEdition.id)
  if (original?.letter || original?.fileId) return false
  const row = await issuedDocumentById(db, lastEdition.id)
  return row !== undefined && extractRegistryNumbers(parseDocumentHtml(row.sheet)).length === 0
}

const normaliseNumber = (number: string): string => arabicDigits(number).replace(/^ที่|\s/g, '')

/**
 * Returns a confirmation question for a form if another letter of the same year has this number. The number is not
 * rejected, because the copies of a circular share a number. The other letter is not named, because it may be
 * confidential.
 */
export async function listDuplicateRegistryNumberQuestions(
  db: Reader,
  letter: string | null | undefined,
  day: Day | null | undefined,
  own?: {kind: string; subjectId: string},
): Promise<Message[]> {
  if (!letter || !day || !/\d/.test(normaliseNumber(letter))) return []
  const isTaken = (await listRegistryNumbersInYear(db, day)).some(
    ({kind, subjectId, number}) =>
      normaliseNumber(number) === normaliseNumber(letter) && (kind !== own?.kind || subjectId !== own.subjectId),
  )
  return isTaken ? [{key: 'original.question.duplicate', values: {letter}}] : []
}

/**
 * Whether a reader of an edition may also open its scan and read the signer's changes. A scan cannot be redacted, so
 * for a confidential or partly withheld document it is limited to authors who may read everything.
 */
export function canOpenEditionScan(
  template: DocumentTemplate,
  {sheet}: IssuedDocumentTable,
  author: DocumentAuthorAccess | null,
) {
  const passages = listWithheldPassages(sheet)
  if (!author) return passages.length === 0 && !template.hasPrivateScan && !hasSecrecyMark(parseDocumentHtml(sheet))
  return passages.every(({name}) => author.may?.(name) || author.fill?.[name] !== undefined)
}
