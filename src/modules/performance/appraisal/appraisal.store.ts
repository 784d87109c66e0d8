import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, cachedQuery, type Database, type Reader, type SqlCondition, visible, type Writer} from '#core'
import {fullName} from '#thai'
import type {
  AppraisalDevelopmentTable,
  AppraisalGrievanceTable,
  AppraisalItemTable,
  AppraisalReviewTable,
  AppraisalSegmentTable,
} from './tables.ts'

export const selectAppraisalsWithNames = (db: Reader) =>
  db
    .selectFrom('appraisal')
    .innerJoin('official', 'official.id', 'appraisal.officialId')
    .innerJoin('unit', 'unit.id', 'appraisal.unitId')
    .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
    .selectAll('appraisal')
    .select(['official.title', 'official.firstName', 'official.surname', 'unit.name as unitName'])
    .select(['appraisalRound.staffKind', 'appraisalRound.fiscalYear', 'appraisalRound.number as roundNumber'])
    .select(['appraisalRound.startsOn', 'appraisalRound.endsOn', 'appraisalRound.agreedBy', 'appraisalRound.scoredBy'])
    .select(['appraisalRound.reviewedBy', 'appraisalRound.acknowledgedBy'])

export type AppraisalRow = Awaited<ReturnType<ReturnType<typeof selectAppraisalsWithNames>['execute']>>[number]

export const findVisibleAppraisal = (db: Reader, ability: Ability, id: string): Promise<AppraisalRow | undefined> =>
  selectAppraisalsWithNames(db)
    .where('appraisal.id', '=', id)
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
    .executeTakeFirst()

export const appraisalById = (db: Reader, id: string): Promise<AppraisalRow | undefined> =>
  selectAppraisalsWithNames(db).where('appraisal.id', '=', id).executeTakeFirst()

export const findVisibleAppraisalSegment = (
  db: Reader,
  ability: Ability,
  appraisalId: string,
  id: string,
): Promise<AppraisalSegmentTable | undefined> =>
  db
    .selectFrom('appraisalShare')
    .selectAll()
    .where('id', '=', id)
    .where('appraisalId', '=', appraisalId)
    .where(visible(ability, 'read', 'AppraisalShare', 'appraisalShare'))
    .executeTakeFirst()

/** Lists the segments (shares) of an appraisal, earliest first. */
export const listAppraisalSegments = (db: Reader, appraisalId: string): Promise<AppraisalSegmentTable[]> =>
  db
    .selectFrom('appraisalShare')
    .selectAll()
    .where('appraisalId', '=', appraisalId)
    .orderBy('startsOn')
    .orderBy('id')
    .execute()

/** Lists the items of these appraisal segments, with indicators before competencies. */
export async function listAppraisalItems(db: Reader, shareIds: readonly string[]): Promise<AppraisalItemTable[]> {
  if (shareIds.length === 0) return []
  return db
    .selectFrom('appraisalItem')
    .selectAll()
    .where('shareId', 'in', shareIds)
    .orderBy('kind', 'desc')
    .orderBy('number')
    .execute()
}

export const listAppraisalReviews = (db: Reader, appraisalId: string): Promise<AppraisalReviewTable[]> =>
  db.selectFrom('appraisalReview').selectAll().where('appraisalId', '=', appraisalId).orderBy('id').execute()

export const listAppraisalDevelopmentNeeds = (db: Reader, appraisalId: string): Promise<AppraisalDevelopmentTable[]> =>
  db.selectFrom('appraisalDevelopment').selectAll().where('appraisalId', '=', appraisalId).orderBy('id').execute()

export const listAppraisalGrievances = (
  db: Reader,
  ability: Ability,
  appraisalId: string,
): Promise<AppraisalGrievanceTable[]> =>
  db
    .selectFrom('appraisalGrievance')
    .selectAll()
    .where('appraisalId', '=', appraisalId)
    .where(visible(ability, 'read', 'AppraisalGrievance', 'appraisalGrievance'))
    .orderBy('id')
    .execute()

/** The names of officials and units, by id. */
export async function loadOfficialAndUnitNames(
  db: Reader,
  officialIds: readonly (string | null)[],
  unitIds: readonly string[],
) {
  const officials = [...new Set(officialIds.flatMap((id) => id ?? []))]
  const names = new Map<string, string>()
  if (officials.length > 0)
    for (const row of await db
      .selectFrom('official')
      .select(['id', 'title', 'firstName', 'surname'])
      .where('id', 'in', officials)
      .execute())
      names.set(row.id, fullName(row))
  if (unitIds.length > 0)
    for (const {id, name} of await db
      .selectFrom('unit')
      .select(['id', 'name'])
      .where('id', 'in', [...new Set(unitIds)])
      .execute())
      names.set(id, name)
  return names
}

/** Finds an official's appraiser in a round. Returns undefined if the official has no appraisal in that round. */
export const findAssessorInRound = (db: Reader, roundId: string, officialId: string) =>
  db
    .selectFrom('appraisal')
    .select('assessorId')
    .where('roundId', '=', roundId)
    .where('officialId', '=', officialId)
    .executeTakeFirst()

export const updateAppraisalItem = (db: Writer, id: string, changes: Partial<AppraisalItemTable>) =>
  db.updateTable('appraisalItem').set(changes).where('id', '=', id).execute()

export const insertAppraisalItems = (db: Writer, rows: AppraisalItemTable[]) =>
  db.insertInto('appraisalItem').values(rows).execute()

export const deleteAppraisalItems = (db: Writer, ids: string[]) =>
  db.deleteFrom('appraisalItem').where('id', 'in', ids).execute()

/** Deletes the reviews of an appraisal, for use when its scores or reviews are withdrawn. */
export const deleteAppraisalReviews = (db: Writer, appraisalId: string) =>
  db.deleteFrom('appraisalReview').where('appraisalId', '=', appraisalId).execute()

/**
 * The SQL condition for appraisals that are reviewed and ready for release. It excludes those with an undecided
 * objection from the screening committee.
 */
const isReadyForRelease = ({and, eb, not, exists, selectFrom}: ExpressionBuilder<Database, 'appraisal'>) =>
  and([
    eb('appraisal.state', '=', 'reviewed'),
    not(
      exists(
        selectFrom('appraisalOpinion')
          .select('appraisalOpinion.id')
          .whereRef('appraisalOpinion.roundId', '=', 'appraisal.roundId')
          .whereRef('appraisalOpinion.appraisalId', '=', 'appraisal.id')
          .where('appraisalOpinion.agrees', '=', 0)
          .where('appraisalOpinion.answer', 'is', null),
      ),
    ),
  ])

/**
 * Marks a round's unreleased imported results as released. These results go straight to the final status
 * 'acknowledged', because officials do not acknowledge an imported result in Mukda.
 * @returns The number of results released.
 */
export async function markImportedResultsReleased(db: Writer, roundId: string, toldOn: string): Promise<number> {
  const [done] = await db
    .updateTable('appraisal')
    .set((set) => ({state: 'acknowledged', toldOn, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where('resultsScore', 'is', null)
    .where('behaviourScore', 'is', null)
    .where(isReadyForRelease)
    .execute()
  return Number(done?.numUpdatedRows ?? 0)
}

/**
 * Marks all reviewed appraisals of a round as released, including imported results.
 * @returns The number of results released.
 */
export async function markReviewedResultsReleased(db: Writer, roundId: string, toldOn: string): Promise<number> {
  const imported = await markImportedResultsReleased(db, roundId, toldOn)
  const [done] = await db
    .updateTable('appraisal')
    .set((set) => ({state: 'told', toldOn, version: set('version', '+', 1)}))
    .where('roundId', '=', roundId)
    .where(isReadyForRelease)
    .execute()
  return imported + Number(done?.numUpdatedRows ?? 0)
}

/** Returns true if any result in the round has not been released yet. */
export async function hasUnreleasedResults(db: Reader, roundId: string): Promise<boolean> {
  const row = await db
    .selectFrom('appraisal')
    .select('id')
    .where('roundId', '=', roundId)
    .where('state', 'not in', ['told', 'acknowledged'])
    .limit(sql.lit(1))
    .executeTakeFirst()
  return row !== undefined
}

const queryReleasableByRound = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('appraisal')
    .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
    .select(({fn}) => ['appraisalRound.id as roundId', 'appraisalRound.acknowledgedBy', fn.countAll().as('count')])
    .where('appraisalRound.state', 'in', ['open', 'told'])
    .where(rows)
    .where(isReadyForRelease)
    .groupBy(['appraisalRound.id', 'appraisalRound.acknowledgedBy'])
    .orderBy('appraisalRound.acknowledgedBy'),
)

/**
 * Counts the results ready for release in each round that the user manages, with the deadline for acknowledging them.
 */
export const countReleasableResults = (db: Reader, ability: Ability) =>
  queryReleasableByRound(db, {rows: visible(ability, 'edit', 'AppraisalRound', 'appraisalRound')})

/** Lists the released results of a round. */
export const listReleasedResults = (db: Reader, roundId: string) =>
  db
    .selectFrom('appraisal')
    .select(['officialId', 'unitId', 'grade', 'score'])
    .where('roundId', '=', roundId)
    .where('state', 'in', ['told', 'acknowledged'])
    .where('grade', 'is not', null)
    .execute()

/** Lists an official's released appraisals in the rounds that end on the given date. */
export const listReleasedAppraisalsEndingOn = (db: Reader, officialId: string, endsOn: string) =>
  db
    .selectFrom('appraisal')
    .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
    .select(['appraisal.id', 'appraisal.roundId'])
    .where('appraisal.officialId', '=', officialId)
    .where('appraisal.state', 'in', ['told', 'acknowledged'])
    .where('appraisalRound.endsOn', '=', endsOn)
    .execute()
