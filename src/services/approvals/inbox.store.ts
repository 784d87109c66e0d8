// Lists of requests that wait for the reader, or that he proposed or signed; and their counts for the home page.
import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, type Database, type Reader, visible, withoutIndex} from '#core'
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

/** Requests that wait for this reader to decide, or to record what was signed on paper; the oldest first. */
export const waiting = (db: Reader, ability: Ability, action: 'decide' | 'record', after: string | null) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(listed)
    .select('step.id as stepId')
    .where('step.state', '=', 'current')
    .where(visible(ability, action, 'DecisionStep', 'step'))
    .$if(after !== null, (query) => query.where((where) => begunAfter(where, after ?? '')))
    .orderBy('step.since')
    .orderBy('step.id')
    .limit(sql.lit(perPage + 1))
    .execute()

const latestOf = (matters: readonly string[], column: string) =>
  sql<string | null>`max(case when matter in (${sql.join(['', ...matters])}) then ${sql.ref(column)} end)`

/** Also returns when the latest request arrived, and when the latest of the matters in `secrets` did. */
export const countWaiting = (db: Reader, ability: Ability, action: 'decide' | 'record', secrets: string[] = []) =>
  db
    .selectFrom('decisionStep as step')
    .select(({fn}) => [fn.countAll<number>().as('count'), fn.max('step.since').as('latest')])
    .select(latestOf(secrets, 'step.since').as('latestSecret'))
    .where('step.state', '=', 'current')
    .where(visible(ability, action, 'DecisionStep', 'step'))
    .executeTakeFirstOrThrow()

type Asker = {accountId: string; ability: Ability}

/** A module may hide a request even from whoever proposed it. */
const stillOpenTo = (ability: Ability) => withoutIndex(visible(ability, 'read', 'Decision', 'decision'))

/** Requests proposed by the account, latest first, with their current step. */
export const proposedBy = (db: Reader, {accountId, ability}: Asker, after: string | null) =>
  db
    .selectFrom('decision')
    .leftJoin('decisionStep as step', (join) =>
      join.onRef('step.decisionId', '=', 'decision.id').on('step.state', '=', 'current'),
    )
    .select(listed)
    .where('decision.proposedBy', '=', accountId)
    .where(stillOpenTo(ability))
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

/** How many of the account's requests are not decided yet. */
export async function countPending(db: Reader, {accountId, ability}: Asker): Promise<number> {
  const {count} = await db
    .selectFrom('decision')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('proposedBy', '=', accountId)
    .where('state', '=', 'open')
    .where(stillOpenTo(ability))
    .executeTakeFirstOrThrow()
  return Number(count)
}

/** How many of the account's requests were returned and not proposed again. */
export const countReturned = (db: Reader, {accountId, ability}: Asker, secrets: string[]) =>
  db
    .selectFrom('decision')
    .select(({fn}) => [fn.countAll<number>().as('count'), fn.max('closedAt').as('latest')])
    .select(latestOf(secrets, 'closedAt').as('latestSecret'))
    .where('proposedBy', '=', accountId)
    .where('state', '=', 'returned')
    .where(stillOpenTo(ability))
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
    )
    .executeTakeFirstOrThrow()
