// Lists of requests that wait for the reader, or that he proposed or signed; and their counts for the home page.
import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, cachedQuery, type Database, type Reader, type SqlCondition, visible, withoutIndex} from '#core'
import type {DecisionStepTable} from './tables.ts'

export const perPage = 50

const listed = [
  'decision.id',
  'decision.matter',
  'decision.subjectId',
  'decision.title',
  'decision.state',
  'decision.unitId',
  'decision.proposedBy',
  'decision.proposedByName',
  'decision.proposedOn',
  'decision.closedOn',
  'step.office',
  'step.kind',
  'step.sinceOn',
] as const

/** Steps that began after the given one. */
function begunAfter(where: ExpressionBuilder<Database & {step: DecisionStepTable}, 'step'>, id: string) {
  const last = where.selectFrom('decisionStep as last').where('last.id', '=', id).select('last.since')
  const later = where('step.since', '>', last)
  return where.or([later, where.and([where('step.since', '=', last), where('step.id', '>', id)])])
}

const currentSteps = cachedQuery((db: Reader, {rows, after}: {rows: SqlCondition; after: string | undefined}) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(listed)
    .select('step.id as stepId')
    .where('step.state', '=', 'current')
    .where(rows)
    .$if(after !== undefined, (query) => query.where((where) => begunAfter(where, after ?? '')))
    .orderBy('step.since')
    .orderBy('step.id')
    .limit(sql.lit(perPage + 1)),
)

/** Requests that wait for this reader to decide, or to record what was signed on paper; the oldest first. */
export const waiting = (db: Reader, ability: Ability, action: 'decide' | 'record', after: string | null) =>
  currentSteps(db, {rows: visible(ability, action, 'DecisionStep', 'step'), after: after ?? undefined})

const latestOf = (matters: readonly string[], column: string) =>
  sql<string | null>`max(case when matter in (${sql.join(['', ...matters])}) then ${sql.ref(column)} end)`

export const noRequests = {count: 0, latest: null, latestSecret: null}

const waitingCount = cachedQuery((db: Reader, {rows, secrets}: {rows: SqlCondition; secrets: readonly string[]}) =>
  db
    .selectFrom('decisionStep as step')
    .select(({fn}) => [fn.countAll<number>().as('count'), fn.max('step.since').as('latest')])
    .select(latestOf(secrets, 'step.since').as('latestSecret'))
    .where('step.state', '=', 'current')
    .where(rows),
)

/** Also returns when the latest request arrived, and when the latest of the matters in `secrets` did. */
export async function countWaiting(db: Reader, ability: Ability, action: 'decide' | 'record', secrets: string[] = []) {
  const [row = noRequests] = await waitingCount(db, {rows: visible(ability, action, 'DecisionStep', 'step'), secrets})
  return row
}

type Asker = {accountId: string; ability: Ability}

/** A module may hide a request even from whoever proposed it. */
const stillOpenTo = (ability: Ability) => visible(ability, 'read', 'Decision', 'decision')

/** Requests proposed by the account, latest first, with their current step. */
export const proposedBy = (db: Reader, {accountId, ability}: Asker, after: string | null) =>
  db
    .selectFrom('decision')
    .leftJoin('decisionStep as step', (join) =>
      join.onRef('step.decisionId', '=', 'decision.id').on('step.state', '=', 'current'),
    )
    .select(listed)
    .where('decision.proposedBy', '=', accountId)
    .where(withoutIndex(stillOpenTo(ability)))
    .$if(after !== null, (query) => query.where('decision.id', '<', after ?? ''))
    .orderBy('decision.id', 'desc')
    .limit(sql.lit(perPage + 1))
    .execute()

/** Steps signed before the given one. */
function signedBefore(where: ExpressionBuilder<Database & {step: DecisionStepTable}, 'step'>, id: string) {
  const last = where.selectFrom('decisionStep as last').where('last.id', '=', id).select('last.recordedAt')
  const before = where('step.recordedAt', '<', last)
  return where.or([before, where.and([where('step.recordedAt', '=', last), where('step.id', '<', id)])])
}

/** Steps signed by the account, latest first. */
export const signedBy = (db: Reader, {accountId, ability}: Asker, after: string | null) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(listed)
    .select(['step.id as stepId', 'step.outcome', 'step.signedOn', 'step.onPaper'])
    .where('step.signedBy', '=', accountId)
    .where(withoutIndex(visible(ability, 'read', 'DecisionStep', 'step')))
    .$if(after !== null, (query) => query.where((where) => signedBefore(where, after ?? '')))
    .orderBy('step.recordedAt', 'desc')
    .orderBy('step.id', 'desc')
    .limit(sql.lit(perPage + 1))
    .execute()

const pendingCount = cachedQuery((db: Reader, {rows, accountId}: {rows: SqlCondition; accountId: string}) =>
  db
    .selectFrom('decision')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('proposedBy', '=', accountId)
    .where('state', '=', 'open')
    .where(withoutIndex(rows)),
)

/** How many of the account's requests are not decided yet. */
export async function countPending(db: Reader, {accountId, ability}: Asker): Promise<number> {
  const [row] = await pendingCount(db, {rows: stillOpenTo(ability), accountId})
  return Number(row?.count ?? 0)
}

const returnedCount = cachedQuery(
  (db: Reader, {rows, accountId, secrets}: {rows: SqlCondition; accountId: string; secrets: readonly string[]}) =>
    db
      .selectFrom('decision')
      .select(({fn}) => [fn.countAll<number>().as('count'), fn.max('closedAt').as('latest')])
      .select(latestOf(secrets, 'closedAt').as('latestSecret'))
      .where('proposedBy', '=', accountId)
      .where('state', '=', 'returned')
      .where(withoutIndex(rows))
      .where((where) =>
        where.not(
          where.exists(
            where
              .selectFrom('decision as later')
              .select('later.id')
              .whereRef('later.subjectId', '=', 'decision.subjectId')
              .whereRef('later.subject', '=', 'decision.subject')
              .whereRef('later.id', '>', 'decision.id'),
          ),
        ),
      ),
)

/** How many of the account's requests were returned and not proposed again. */
export async function countReturned(db: Reader, {accountId, ability}: Asker, secrets: string[]) {
  const [row = noRequests] = await returnedCount(db, {rows: stillOpenTo(ability), accountId, secrets})
  return row
}
