// For an amended quality assessment report, finds the letter with which its previous version was sent to the
// Comptroller General's Department.
import type {Reader} from '#core'
import {
  findSignedOriginal,
  listDocumentEditions,
  loadDocumentEdition,
  loadLastEditionModel,
  parseArchivedLetterNumber,
} from '#services/documents'
import {formatDay} from '#thai'
import {assessmentPath} from './assessment.ts'
import type {QualityAssessmentTable} from './tables.ts'

export const assessmentLetterKind = 'quality-assessment-letter'

export type PreviousLetter = {number: string | null; day: string; href: string; isLatest: boolean}

/** Finds the last letter that was archived before the current report was proposed. Ids sort by their creation. */
export async function findPreviousLetter(db: Reader, row: QualityAssessmentTable): Promise<PreviousLetter | null> {
  const {id, decisionId, state, sentOn} = row
  if (decisionId === null || (state !== 'reported' && sentOn !== null)) return null
  const editions = await listDocumentEditions(db, assessmentLetterKind, id)
  const previous = editions.findLast((each) => each.id < decisionId)
  if (!previous) return null
  const {model} = await loadDocumentEdition(db, assessmentLetterKind, id, previous.edition)
  const original = await findSignedOriginal(db, previous.id)
  return {
    number: original?.letter ?? parseArchivedLetterNumber(model).letter ?? null,
    day: original?.signedOn ?? previous.issuedOn,
    href: `${assessmentPath(id)}/letter?edition=${previous.edition}`,
    isLatest: previous === editions.at(-1),
  }
}

/**
 * Returns the letter's reference line (อ้างถึง), which cites the previous letter. Once a letter has been sent, its
 * reference line no longer changes, even if it is empty.
 */
export async function readPreviousLetterReference(
  db: Reader,
  row: QualityAssessmentTable,
  office: string,
): Promise<string | null> {
  const previous = await findPreviousLetter(db, row)
  if (!previous) return null
  if (!previous.isLatest)
    return (await loadLastEditionModel<{refers?: string | null}>(db, assessmentLetterKind, row.id))?.refers ?? null
  const number = previous.number ? ` ที่ ${previous.number}` : ''
  return `หนังสือ${office}${number} ลงวันที่ ${formatDay(previous.day, 'th', 'long')}`
}
