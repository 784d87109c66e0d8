import {sql} from 'kysely'
import {columnContains, type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {parseTickSheets} from './tick-sheet.ts'

export const findPaperOfTickSheetFinding = (db: Reader, engagementId: string, findingId: string) =>
  db
    .selectFrom('workingPaper')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .where(columnContains(sql.ref('tickSheets'), findingId))
    .executeTakeFirst()

/** Lists the findings that were drafted from the tick sheets of these working papers, and still exist. */
export async function listTickSheetFindingIds(db: Reader, paperIds: Iterable<string>): Promise<string[]> {
  const papers = await readInBatches(paperIds, (ids) =>
    db.selectFrom('workingPaper').select('tickSheets').where('id', 'in', ids),
  )
  const named = papers.flatMap(parseTickSheets).flatMap(({finding}) => finding?.id ?? [])
  return pluckIds(await readInBatches(named, (ids) => db.selectFrom('finding').select('id').where('id', 'in', ids)))
}
