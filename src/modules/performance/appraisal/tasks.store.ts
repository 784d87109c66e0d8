// Queries for the appraisals and segments (shares) that await a user's action, and for the user's own appraisals.
import {sql} from 'kysely'
import {
  type Ability,
  type Action,
  type Caller,
  cached,
  cachedQuery,
  can,
  createRowPrecheck,
  type Reader,
  type SqlCondition,
  sqlTrue,
  visible,
} from '#core'
import type {Day} from '#thai'
import {type AppraisalRow, selectAppraisalsWithNames} from './appraisal.store.ts'
import type {AppraisalSegmentTable} from './tables.ts'

const maxOwnAppraisals = 50

/** Lists an official's appraisals, latest round first. There are only two or three a year. */
export const listOfficialAppraisals = (db: Reader, officialId: string): Promise<AppraisalRow[]> =>
  queryOfficialAppraisals(db, {officialId})

const queryOfficialAppraisals = cachedQuery((db: Reader, {officialId}: {officialId: string}) =>
  selectAppraisalsWithNames(db)
    .where('appraisal.officialId', '=', officialId)
    .orderBy('appraisalRound.startsOn', 'desc')
    .orderBy('appraisal.id', 'desc')
    .limit(sql.lit(maxOwnAppraisals)),
)

const sharePermissionCondition = (ability: Ability, action: Action<'AppraisalShare'>) =>
  visible(ability, action, 'AppraisalShare', 'appraisalShare')

const shares = (db: Reader, rows: SqlCondition) =>
  db.selectFrom('appraisalShare').innerJoin('appraisalRound', 'appraisalRound.id', 'appraisalShare.roundId').where(rows)

const selectSharesWithNames = (db: Reader, ability: Ability) =>
  shares(db, sharePermissionCondition(ability, 'assess'))
    .innerJoin('official', 'official.id', 'appraisalShare.officialId')
    .innerJoin('unit', 'unit.id', 'appraisalShare.unitId')
    .selectAll('appraisalShare')
    .select(['official.title', 'official.firstName', 'official.surname', 'official.positionTitle'])
    .select(['unit.name as unitName', 'appraisalRound.staffKind', 'appraisalRound.fiscalYear'])
    .select(['appraisalRound.number as roundNumber', 'appraisalRound.startsOn as roundStartsOn'])
    .select(['appraisalRound.agreedBy', 'appraisalRound.scoredBy'])

export type AppraisalSegmentRow = Awaited<ReturnType<ReturnType<typeof selectSharesWithNames>['execute']>>[number]

/** The filter of the appraiser's task list. `after` is the ID of the last segment on the previous page. */
type AppraisalTasksQuery = {done: boolean; after: string | null; limit: number}

export const listAppraisalSegmentsToAssess = (
  db: Reader,
  ability: Ability,
  {done, after, limit}: AppraisalTasksQuery,
): Promise<AppraisalSegmentRow[]> =>
  selectSharesWithNames(db, ability)
    .where('appraisalShare.state', done ? '=' : '<>', 'scored')
    .$if(after !== null, (query) => query.where('appraisalShare.id', '>', after ?? ''))
    .orderBy('appraisalShare.id')
    .limit(sql.lit(limit))
    .execute()

const awaitsAssessor = ({state, endsOn}: Pick<AppraisalSegmentTable, 'state' | 'endsOn'>, today: Day): boolean =>
  state === 'agreeing' || (state === 'under-way' && endsOn <= today)

/**
 * Finds the appraisal segment that an appraiser should open after finishing the given ones. After scoring, it is
 * another segment to score. After finalising indicators, it is another segment whose indicators are not final. Returns
 * undefined if the given segments still need the appraiser's work.
 */
export async function findNextAppraisalSegmentToAssess(
  db: Reader,
  ability: Ability,
  shares: readonly AppraisalSegmentTable[],
  today: Day,
): Promise<AppraisalSegmentRow | undefined> {
  const own = shares.filter((share) => can(ability, 'assess', 'AppraisalShare', share))
  const last = own.at(-1)
  if (!last || own.some((share) => awaitsAssessor(share, today))) return undefined
  const query = selectSharesWithNames(db, ability).orderBy('appraisalShare.id').limit(sql.lit(1))
  return last.state === 'scored'
    ? query
        .where('appraisalShare.state', '=', 'under-way')
        .where('appraisalShare.endsOn', '<=', today)
        .executeTakeFirst()
    : query.where('appraisalShare.state', '=', 'agreeing').executeTakeFirst()
}

export const listAppraisalsToReview = (
  db: Reader,
  ability: Ability,
  after: string | null,
  limit: number,
): Promise<AppraisalRow[]> =>
  selectAppraisalsWithNames(db)
    .where(visible(ability, 'review', 'Appraisal', 'appraisal'))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(limit))
    .execute()

/** The number of pending items and their earliest due date. */
export type PendingAppraisalCount = {count: number; dueOn: Day | null; sole?: SoleShare}

/**
 * Identifies the appraisal segment (part of an appraisal period) that awaits the user, and its round's number and
 * fiscal year. The values come from SQL aggregates, so they are meaningful only if exactly one segment is pending.
 */
type SoleShare = {id: string; appraisalId: string; number: number; fiscalYear: number}

const toPendingCount = ([row]: {count: number | string | bigint; dueOn: string | null}[]): PendingAppraisalCount => ({
  count: Number(row?.count ?? 0),
  dueOn: row?.dueOn ?? null,
})

type ShareCount = SoleShare & {
  state: string
  count: number | string | bigint
  agreedBy: string | null
  scoredBy: string | null
}

/**
 * Selects the unscored appraisal segments (parts of an appraisal period) that need someone to act. Either their
 * indicators are not agreed yet, or they have ended and await a score.
 */
const openShares = (db: Reader, rows: SqlCondition, today: Day) =>
  shares(db, rows)
    .where('appraisalShare.state', 'in', ['agreeing', 'under-way'])
    .where((is) => is('appraisalShare.state', '=', 'agreeing').or('appraisalShare.endsOn', '<=', today))

const hasOpenShares = createRowPrecheck((db, today) =>
  openShares(db, sqlTrue, today).select(['appraisalShare.officialId', 'appraisalShare.assessorId']),
)

const countOpen = (db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  openShares(db, rows, today)
    .select(({fn}) => ['appraisalShare.state', fn.countAll().as('count')])
    .select(({fn}) => [
      fn.min('appraisalRound.agreedBy').as('agreedBy'),
      fn.min('appraisalRound.scoredBy').as('scoredBy'),
      fn.min('appraisalShare.id').as('id'),
      fn.min('appraisalShare.appraisalId').as('appraisalId'),
      fn.min('appraisalRound.number').as('number'),
      fn.min('appraisalRound.fiscalYear').as('fiscalYear'),
    ])
    .groupBy('appraisalShare.state')

function groupCountsByStep(rows: ShareCount[]): {agreeing: PendingAppraisalCount; ended: PendingAppraisalCount} {
  const inState = (state: string, day: 'agreedBy' | 'scoredBy'): PendingAppraisalCount => {
    const row = rows.find((each) => each.state === state)
    return row ? {count: Number(row.count), dueOn: row[day], sole: row} : toPendingCount([])
  }
  return {agreeing: inState('agreeing', 'agreedBy'), ended: inState('under-way', 'scoredBy')}
}

const queryAssessorCounts = cachedQuery(countOpen)

/**
 * Counts the appraisal segments (parts of an official's appraisal) that await the user as appraiser. There are two
 * counts: segments whose indicators need finalising, and segments that are ready to score.
 */
export async function countAppraisalSegmentsAwaitingAssessor(db: Reader, ability: Ability, today: Day) {
  if (!(await hasOpenShares(db, ability.rulesFor('assess', 'AppraisalShare'), today))) return groupCountsByStep([])
  return groupCountsByStep(await queryAssessorCounts(db, {rows: sharePermissionCondition(ability, 'assess'), today}))
}

const queryOfficialCounts = cachedQuery((db: Reader, values: {rows: SqlCondition; today: Day; officialId: string}) => {
  // Find the official's appraisals first, and then their segments. The table of appraisal segments has no index for
  // looking up an official directly.
  const forms = db.selectFrom('appraisal').select('appraisal.id').where('appraisal.officialId', '=', values.officialId)
  const indicators = db
    .selectFrom('appraisalItem')
    .select('appraisalItem.id')
    .where('appraisalItem.shareId', '=', sql.ref<string>('appraisalShare.id'))
    .where('appraisalItem.kind', '=', 'result')
  return countOpen(db, values)
    .where('appraisalShare.appraisalId', 'in', forms)
    .where((is) =>
      is.or([
        is('appraisalShare.state', '=', 'agreeing').and(is.not(is.exists(indicators))),
        is('appraisalShare.state', '=', 'under-way').and('appraisalShare.selfAssessedAt', 'is', null),
      ]),
    )
})

/** Counts the user's own segments that still need indicators, and those that still need a self-assessment. */
export async function countAppraisalSegmentsAwaitingOfficial(db: Reader, {ability, actor}: Caller, today: Day) {
  const officialId = actor.officialId ?? ''
  if (!(await hasOpenShares(db, {officialId}, today))) return groupCountsByStep([])
  return groupCountsByStep(
    await queryOfficialCounts(db, {rows: sharePermissionCondition(ability, 'self-assess'), today, officialId}),
  )
}

const formsDueBy = (day: 'reviewedBy' | 'acknowledgedBy') =>
  cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
    db
      .selectFrom('appraisal')
      .innerJoin('appraisalRound', 'appraisalRound.id', 'appraisal.roundId')
      .select(({fn}) => [fn.countAll().as('count'), fn.min(`appraisalRound.${day}`).as('dueOn')])
      .where(rows),
  )

const formsDue = {review: formsDueBy('reviewedBy'), acknowledge: formsDueBy('acknowledgedBy')}

const hasFormsDue = createRowPrecheck((db) =>
  db
    .selectFrom('appraisal')
    .select(['state', 'officialId', 'reviewerId', 'upperId'])
    .where('state', 'in', ['scored', 'forwarded', 'told']),
)

/** Counts the appraisals that await the user's review or acknowledgement. */
export async function countPendingAppraisals(
  db: Reader,
  ability: Ability,
  action: 'review' | 'acknowledge',
): Promise<PendingAppraisalCount> {
  if (!(await hasFormsDue(db, ability.rulesFor(action, 'Appraisal')))) return toPendingCount([])
  return toPendingCount(await formsDue[action](db, {rows: visible(ability, action, 'Appraisal', 'appraisal')}))
}

const queryOpenSegmentSteps = cachedQuery((db: Reader, {today}: {today: Day}) =>
  openShares(db, sqlTrue, today).select(['appraisalShare.state', 'agreedBy', 'scoredBy']).distinct(),
)

/** Asks each round whether it has an appraisal at each step, so that the time does not grow with the appraisals. */
const queryOpenFormSteps = cachedQuery((db: Reader) =>
  (['scored', 'forwarded', 'reviewed', 'told'] as const)
    .map((state) =>
      db
        .selectFrom('appraisalRound')
        .select([sql.lit(state).as('state'), 'reviewedBy', 'acknowledgedBy'])
        .where(({exists, selectFrom}) =>
          exists(
            selectFrom('appraisal')
              .select('appraisal.roundId')
              .whereRef('appraisal.roundId', '=', 'appraisalRound.id')
              .where('appraisal.state', '=', state),
          ),
        ),
    )
    .reduce((all, step) => all.unionAll(step)),
)

/**
 * Lists the steps at which any appraisal is open, with their due dates, without checking permissions. The status is that
 * of a segment or of a whole appraisal.
 */
export const listOpenAppraisalSteps = cached(async (db: Reader, today: Day) => {
  const [ofSegments, ofForms] = await Promise.all([queryOpenSegmentSteps(db, {today}), queryOpenFormSteps(db, {})])
  return [
    ...ofSegments.map(({state, agreedBy, scoredBy}) => ({state, dueOn: state === 'agreeing' ? agreedBy : scoredBy})),
    ...ofForms.map(({state, reviewedBy, acknowledgedBy}) => ({
      state,
      dueOn: state === 'scored' || state === 'forwarded' ? reviewedBy : acknowledgedBy,
    })),
  ]
})

/** Counts a round's appraisals by status. Released results from paper count as 'imported', since nobody acknowledged them. */
export async function countAppraisalsByStatus(
  db: Reader,
  ability: Ability,
  roundId: string,
): Promise<Map<string, number>> {
  const rows = await db
    .selectFrom('appraisal')
    .select(({fn}) => [
      sql<string>`case when state = 'acknowledged' and acknowledged_on is null then 'imported' else state end`.as(
        'status',
      ),
      fn.countAll().as('count'),
    ])
    .where('roundId', '=', roundId)
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
    .groupBy('status')
    .execute()
  return new Map(rows.map(({status, count}) => [status, Number(count)]))
}

/** Lists up to 100 appraisals in a round that have no appraiser for all or part of the appraisal period. */
export const listAppraisalsWithoutAssessor = (db: Reader, ability: Ability, roundId: string): Promise<AppraisalRow[]> =>
  selectAppraisalsWithNames(db)
    .where('appraisal.roundId', '=', roundId)
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
    .where('appraisal.id', 'in', (query) =>
      query
        .selectFrom('appraisalShare')
        .select('appraisalShare.appraisalId')
        .where('appraisalShare.roundId', '=', roundId)
        .where('appraisalShare.assessorId', 'is', null)
        .where('appraisalShare.assessorOffice', 'is', null),
    )
    .orderBy('appraisal.id')
    .limit(sql.lit(100))
    .execute()
