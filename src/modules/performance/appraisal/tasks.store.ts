// Queries for the appraisals and segments (shares) that await a user's action, and for the user's own appraisals.
import {sql} from 'kysely'
import {
  type Ability,
  type Action,
  always,
  type Caller,
  cachedQuery,
  can,
  type Reader,
  type SqlCondition,
  visible,
  whoHas,
} from '#core'
import type {Day} from '#thai'
import {type AppraisalRow, appraisalsWithNames} from './appraisal.store.ts'
import type {AppraisalShareTable} from './tables.ts'

export const pageSize = 50

/** Lists an official's appraisals, latest round first. There are only two or three a year. */
export const ownAppraisals = (db: Reader, officialId: string): Promise<AppraisalRow[]> => ofOfficial(db, {officialId})

const ofOfficial = cachedQuery((db: Reader, {officialId}: {officialId: string}) =>
  appraisalsWithNames(db)
    .where('appraisal.officialId', '=', officialId)
    .orderBy('appraisalRound.startsOn', 'desc')
    .orderBy('appraisal.id', 'desc')
    .limit(sql.lit(pageSize)),
)

const sharesFor = (ability: Ability, action: Action<'AppraisalShare'>) =>
  visible(ability, action, 'AppraisalShare', 'appraisalShare')

const shares = (db: Reader, rows: SqlCondition) =>
  db.selectFrom('appraisalShare').innerJoin('appraisalRound', 'appraisalRound.id', 'appraisalShare.roundId').where(rows)

const namedShares = (db: Reader, ability: Ability) =>
  shares(db, sharesFor(ability, 'assess'))
    .innerJoin('official', 'official.id', 'appraisalShare.officialId')
    .innerJoin('unit', 'unit.id', 'appraisalShare.unitId')
    .selectAll('appraisalShare')
    .select(['official.title', 'official.firstName', 'official.surname', 'official.positionTitle'])
    .select(['unit.name as unitName', 'appraisalRound.staffKind', 'appraisalRound.fiscalYear'])
    .select(['appraisalRound.number as roundNumber', 'appraisalRound.startsOn as roundStartsOn'])
    .select(['appraisalRound.agreedBy', 'appraisalRound.scoredBy'])

export type ShareRow = Awaited<ReturnType<ReturnType<typeof namedShares>['execute']>>[number]

/**
 * The filter of the appraiser's task list. `after` is the ID of the last segment on the previous page. The query reads
 * one extra row to detect a further page.
 */
export type AppraisalTasksQuery = {done: boolean; after: string | null}

export const sharesToAssess = (db: Reader, ability: Ability, {done, after}: AppraisalTasksQuery): Promise<ShareRow[]> =>
  namedShares(db, ability)
    .where('appraisalShare.state', done ? '=' : '<>', 'scored')
    .$if(after !== null, (query) => query.where('appraisalShare.id', '>', after ?? ''))
    .orderBy('appraisalShare.id')
    .limit(sql.lit(pageSize + 1))
    .execute()

const awaitsAssessor = ({state, endsOn}: Pick<AppraisalShareTable, 'state' | 'endsOn'>, today: Day): boolean =>
  state === 'agreeing' || (state === 'under-way' && endsOn <= today)

/**
 * Finds the next segment for an appraiser who has dealt with the given segments. It awaits the step just completed:
 * scoring, or agreeing on indicators. Returns undefined while the given segments still await the appraiser.
 */
export async function nextToAssess(
  db: Reader,
  ability: Ability,
  shares: readonly AppraisalShareTable[],
  today: Day,
): Promise<ShareRow | undefined> {
  const own = shares.filter((share) => can(ability, 'assess', 'AppraisalShare', share))
  const last = own.at(-1)
  if (!last || own.some((share) => awaitsAssessor(share, today))) return undefined
  const query = namedShares(db, ability).orderBy('appraisalShare.id').limit(sql.lit(1))
  return last.state === 'scored'
    ? query
        .where('appraisalShare.state', '=', 'under-way')
        .where('appraisalShare.endsOn', '<=', today)
        .executeTakeFirst()
    : query.where('appraisalShare.state', '=', 'agreeing').executeTakeFirst()
}

export const formsToReview = (db: Reader, ability: Ability, after: string | null): Promise<AppraisalRow[]> =>
  appraisalsWithNames(db)
    .where(visible(ability, 'review', 'Appraisal', 'appraisal'))
    .$if(after !== null, (query) => query.where('appraisal.id', '>', after ?? ''))
    .orderBy('appraisal.id')
    .limit(sql.lit(pageSize + 1))
    .execute()

/** The number of pending items and their earliest due date. */
export type Waiting = {count: number; dueOn: Day | null; sole?: SoleShare}

/** Identifies a pending segment and its round. The values are meaningful only if exactly one segment is pending. */
type SoleShare = {id: string; appraisalId: string; number: number; fiscalYear: number}

const waiting = ([row]: {count: number | string | bigint; dueOn: string | null}[]): Waiting => ({
  count: Number(row?.count ?? 0),
  dueOn: row?.dueOn ?? null,
})

type ShareCount = SoleShare & {
  state: string
  count: number | string | bigint
  agreedBy: string | null
  scoredBy: string | null
}

/** Builds the query for unscored segments whose indicators are still being agreed or whose period has ended. */
const openShares = (db: Reader, rows: SqlCondition, today: Day) =>
  shares(db, rows)
    .where('appraisalShare.state', 'in', ['agreeing', 'under-way'])
    .where((is) => is('appraisalShare.state', '=', 'agreeing').or('appraisalShare.endsOn', '<=', today))

const hasOpenShares = whoHas((db, today) =>
  openShares(db, always, today).select(['appraisalShare.officialId', 'appraisalShare.assessorId']),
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

function byStep(rows: ShareCount[]): {agreeing: Waiting; ended: Waiting} {
  const inState = (state: string, day: 'agreedBy' | 'scoredBy'): Waiting => {
    const row = rows.find((each) => each.state === state)
    return row ? {count: Number(row.count), dueOn: row[day], sole: row} : waiting([])
  }
  return {agreeing: inState('agreeing', 'agreedBy'), ended: inState('under-way', 'scoredBy')}
}

const openToAssessor = cachedQuery(countOpen)

/**
 * Counts the segments whose indicators the user has yet to finalise as appraiser, and those that the user can now
 * score.
 */
export async function assessorsShares(db: Reader, ability: Ability, today: Day) {
  if (!(await hasOpenShares(db, ability.rulesFor('assess', 'AppraisalShare'), today))) return byStep([])
  return byStep(await openToAssessor(db, {rows: sharesFor(ability, 'assess'), today}))
}

const openToOfficial = cachedQuery((db: Reader, values: {rows: SqlCondition; today: Day; officialId: string}) => {
  // Segments have no index on the official, so they are found through the official's appraisals.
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
export async function ownShares(db: Reader, {ability, actor}: Caller, today: Day) {
  const officialId = actor.officialId ?? ''
  if (!(await hasOpenShares(db, {officialId}, today))) return byStep([])
  return byStep(await openToOfficial(db, {rows: sharesFor(ability, 'self-assess'), today, officialId}))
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

const hasFormsDue = whoHas((db) =>
  db
    .selectFrom('appraisal')
    .select(['state', 'officialId', 'reviewerId', 'upperId'])
    .where('state', 'in', ['scored', 'forwarded', 'told']),
)

/** Counts the appraisals that await the user's review or acknowledgement. */
export async function formsWaiting(db: Reader, ability: Ability, action: 'review' | 'acknowledge'): Promise<Waiting> {
  if (!(await hasFormsDue(db, ability.rulesFor(action, 'Appraisal')))) return waiting([])
  return waiting(await formsDue[action](db, {rows: visible(ability, action, 'Appraisal', 'appraisal')}))
}

/** Counts a round's appraisals by status. */
export async function formCounts(db: Reader, ability: Ability, roundId: string): Promise<Map<string, number>> {
  const rows = await db
    .selectFrom('appraisal')
    .select(({fn}) => ['state', fn.countAll().as('count')])
    .where('roundId', '=', roundId)
    .where(visible(ability, 'read', 'Appraisal', 'appraisal'))
    .groupBy('state')
    .execute()
  return new Map(rows.map(({state, count}) => [state, Number(count)]))
}

/** Lists the first 100 appraisals of a round that have a segment without an appraiser. */
export const withoutAssessor = (db: Reader, ability: Ability, roundId: string): Promise<AppraisalRow[]> =>
  appraisalsWithNames(db)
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
