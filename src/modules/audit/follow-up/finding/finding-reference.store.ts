// The working papers that support a finding, stored as cross references of the engagement.
import type {Reader, Writer} from '#core'
import type {CrossReferenceTable} from '../../tables.ts'

export type WorkingPaperCitation = {id: string; reference: string; title: string}

/** Lists the engagement's working papers that a finding can cite, ordered by reference. */
export const listCitableWorkingPapers = (db: Reader, engagementId: string): Promise<WorkingPaperCitation[]> =>
  db
    .selectFrom('workingPaper')
    .select(['id', 'reference', 'title'])
    .where('engagementId', '=', engagementId)
    .orderBy('reference')
    .execute()

/** Lists the working papers cross-referenced with a finding in either direction, ordered by reference. */
export const listFindingWorkingPapers = (
  db: Reader,
  engagementId: string,
  findingId: string,
): Promise<WorkingPaperCitation[]> =>
  db
    .selectFrom('workingPaper')
    .select(['workingPaper.id', 'workingPaper.reference', 'workingPaper.title'])
    .where('workingPaper.engagementId', '=', engagementId)
    .where((where) =>
      where.exists(
        where
          .selectFrom('crossReference')
          .select('crossReference.fromId')
          .where('crossReference.engagementId', '=', engagementId)
          .where((either) =>
            either.or([
              either.and([
                either('crossReference.fromId', '=', findingId),
                either('crossReference.toId', '=', either.ref('workingPaper.id')),
              ]),
              either.and([
                either('crossReference.toId', '=', findingId),
                either('crossReference.fromId', '=', either.ref('workingPaper.id')),
              ]),
            ]),
          ),
      ),
    )
    .orderBy('workingPaper.reference')
    .execute()

/**
 * Lists the ids of the working papers that a finding cites. References from a working paper to the finding are not
 * included.
 */
export async function listCitedPaperIds(db: Reader, engagementId: string, findingId: string): Promise<string[]> {
  const rows = await db
    .selectFrom('crossReference')
    .select('toId')
    .where('engagementId', '=', engagementId)
    .where('fromId', '=', findingId)
    .where('toKind', '=', 'paper')
    .orderBy('toId')
    .execute()
  return rows.map(({toId}) => toId)
}

/** Replaces the list of working papers that a finding cites. */
export async function setCitedWorkingPapers(
  db: Writer,
  of: Omit<CrossReferenceTable, 'fromKind' | 'toKind' | 'toId'>,
  papers: readonly string[],
): Promise<void> {
  await db
    .deleteFrom('crossReference')
    .where('engagementId', '=', of.engagementId)
    .where('fromId', '=', of.fromId)
    .where('toKind', '=', 'paper')
    .execute()
  const rows = papers.map((toId) => ({...of, fromKind: 'finding' as const, toKind: 'paper' as const, toId}))
  if (rows.length > 0) await db.insertInto('crossReference').values(rows).execute()
}
