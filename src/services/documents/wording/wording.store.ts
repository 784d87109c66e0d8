import {cachedQuery, type Reader, type Writer} from '#core'
import type {WordingTable} from '../tables.ts'

const versionsQuery = cachedQuery((db, {kind, unitId, subjectId}: {kind: string; unitId: string; subjectId: string}) =>
  db
    .selectFrom('documentWording')
    .selectAll()
    .where('kind', '=', kind)
    .where((eb) => eb('subjectId', '=', subjectId).or(eb('subjectId', 'is', null).and('unitId', '=', unitId)))
    .orderBy('id', 'desc'),
)

/** Returns the versions of one document's wording and of its unit's default wording, the newest first. */
export const listWordingVersions = (
  db: Reader,
  {kind, unitId}: Pick<WordingTable, 'kind' | 'unitId'>,
  subjectId: string,
): Promise<WordingTable[]> => versionsQuery(db, {kind, unitId, subjectId})

/** Finds the custom wording saved for a single document, unless it has been reset to the default. */
export async function findCustomWording(
  db: Reader,
  kind: string,
  subjectId: string,
): Promise<WordingTable | undefined> {
  const [latest] = await listWordingVersions(db, {kind, unitId: ''}, subjectId)
  return latest?.wording ? latest : undefined
}

export const insertWording = (db: Writer, row: WordingTable) => db.insertInto('documentWording').values(row).execute()

export const selectDefaultWordingIds = (db: Reader) =>
  db.selectFrom('documentWording').select('id').where('subjectId', 'is', null)
