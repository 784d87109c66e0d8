import {isDuplicateKeyError, type Reader, type Writer} from '#core'
import {newId, readJson} from '#lib'
import type {Day} from '#thai'
import type {DocumentDraftTable} from '../tables.ts'

/** A document, by the name of its template and the ID of its record. */
export type DocumentAddress = {kind: string; subjectId: string}

export const findDocumentDraft = (db: Reader, {kind, subjectId}: DocumentAddress) =>
  db
    .selectFrom('documentDraft')
    .selectAll()
    .where('subjectId', '=', subjectId)
    .where('kind', '=', kind)
    .executeTakeFirst()

/** Finds the latest printout of a draft that has this kind of wording. */
export const findPrintedDraft = (db: Reader, wordingKind: string, subjectId: string) =>
  db
    .selectFrom('documentDraft')
    .select(['kind', 'printedId'])
    .where('subjectId', '=', subjectId)
    .where('wordingKind', '=', wordingKind)
    .orderBy('printedId', 'desc')
    .executeTakeFirst()

/** Finds the latest choice of a signer for a unit's documents of this kind. */
export const findLastSignerChoice = (db: Reader, kind: string, unitId: string) =>
  db
    .selectFrom('documentDraft')
    .select(['signerId', 'chosenId', 'subjectId'])
    .where('kind', '=', kind)
    .where('unitId', '=', unitId)
    .where('chosenId', 'is not', null)
    .orderBy('chosenId', 'desc')
    .limit(1)
    .executeTakeFirst()

type Changes = Partial<Omit<DocumentDraftTable, 'id' | 'kind' | 'subjectId'>> & {unitId: string}

const blank = {
  signerId: null,
  chosenId: null,
  letters: null,
  wordingKind: null,
  printedId: null,
  printedSignerId: null,
  printedHash: null,
  printedContent: null,
  copyPrintedAt: null,
  copyPrintedOn: null,
}

export async function saveDocumentDraft(db: Writer, {kind, subjectId}: DocumentAddress, changes: Changes) {
  if (!(await findDocumentDraft(db, {kind, subjectId})))
    try {
      await db
        .insertInto('documentDraft')
        .values({...blank, id: newId(), kind, subjectId, ...changes})
        .execute()
      return
    } catch (error) {
      // Another printout of the document has just added the row.
      if (!isDuplicateKeyError(error)) throw error
    }
  await db
    .updateTable('documentDraft')
    .set(changes)
    .where('subjectId', '=', subjectId)
    .where('kind', '=', kind)
    .execute()
}

/** Forgets the signer or the text of the printed draft, once that draft is archived. */
export const clearPrintout = (
  db: Writer,
  {kind, subjectId}: DocumentAddress,
  column: 'printedSignerId' | 'printedHash',
) =>
  db
    .updateTable('documentDraft')
    .set({[column]: null, ...(column === 'printedHash' && {printedContent: null})})
    .where('subjectId', '=', subjectId)
    .where('kind', '=', kind)
    .execute()

/** Finds the `BuiltDocument.changing` of the latest copy for signing that was printed by `signedOn`. */
export async function findPrintedContent<Content>(db: Reader, address: DocumentAddress, signedOn: Day) {
  const byDay = readJson((await findDocumentDraft(db, address))?.printedContent ?? '{}')
  const days = Object.keys(byDay).filter((day) => day <= signedOn)
  return byDay[days.sort().at(-1) ?? '']?.content as Content | undefined
}
