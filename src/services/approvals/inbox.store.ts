// Queries for the approval requests that await the user, that the user's office submitted, or that the user signed, and
// their counts for the home page.

import {type ExpressionBuilder, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  type Caller,
  cachedQuery,
  createRowPrecheck,
  type Database,
  preventIndexUse,
  type Reader,
  type SqlCondition,
  visible,
} from '#core'
import {isOnPaper, selectRequestsNeedingAmendment} from './decision.store.ts'
import {ownRequestsCondition} from './own-requests.store.ts'
import type {DecisionStepRow} from './tables.ts'

export const inboxPageSize = 50

const listColumns = [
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

/** The pagination condition for steps that began after the step `id`. */
function begunAfter(where: ExpressionBuilder<Database & {step: DecisionStepRow}, 'step'>, id: string) {
  const last = where.selectFrom('decisionStep as last').where('last.id', '=', id).select('last.since')
  const later = where('step.since', '>', last)
  return where.or([later, where.and([where('step.since', '=', last), where('step.id', '>', id)])])
}

const currentSteps = cachedQuery((db: Reader, {rows, after}: {rows: SqlCondition; after: string | undefined}) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(listColumns)
    .select('step.id as stepId')
    .where('step.state', '=', 'current')
    .where(rows)
    .$if(after !== undefined, (query) => query.where((where) => begunAfter(where, after ?? '')))
    .orderBy('step.since')
    .orderBy('step.id')
    .limit(sql.lit(inboxPageSize + 1)),
)

/** Requests that wait for this reader to decide; the oldest first. */
export const listWaitingRequests = (db: Reader, ability: Ability, after: string | null) =>
  currentSteps(db, {rows: visible(ability, 'decide', 'DecisionStep', 'step'), after: after ?? undefined})

const selectCurrentSteps = (db: Reader) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(['decision.id', 'decision.matter', 'decision.subjectId', 'decision.title', 'decision.proposedByName'])
    .select(['decision.proposedOn', 'step.office', 'step.kind', 'step.sinceOn', 'step.since'])
    .where('step.state', '=', 'current')

const allCurrentSteps = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  selectCurrentSteps(db).where(rows).orderBy('step.since').orderBy('step.id'),
)

export const listOpenOfficeRequests = (db: Reader, ability: Ability) =>
  selectCurrentSteps(db)
    .where(preventIndexUse(ownRequestsCondition(db, ability)))
    .execute()

/** Lists the user's whole inbox without paging, oldest first, so that one query gives both the count and the titles. */
export const listAllWaitingRequests = (db: Reader, ability: Ability, action: 'decide' | 'record') =>
  allCurrentSteps(db, {rows: visible(ability, action, 'DecisionStep', 'step')})

const latestAmongMatters = (matters: readonly string[], column: string) =>
  sql<string | null>`max(case when matter in (${sql.join(['', ...matters])}) then ${sql.ref(column)} end)`

export const emptyRequestCount = {count: 0, latest: null, latestSecret: null}

const waitingCount = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('decisionStep as step')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('step.state', '=', 'current')
    .where(rows),
)

export async function countWaitingRequests(db: Reader, ability: Ability) {
  const [row = emptyRequestCount] = await waitingCount(db, {rows: visible(ability, 'decide', 'DecisionStep', 'step')})
  return row
}

type InboxUser = {accountId: string; ability: Ability}

/** The requests of the reader's office, latest first, with their current step. */
export const listOfficeRequests = (db: Reader, ability: Ability, after: string | null, limit: number) =>
  db
    .selectFrom('decision')
    .leftJoin('decisionStep as step', (join) =>
      join.onRef('step.decisionId', '=', 'decision.id').on('step.state', '=', 'current'),
    )
    .select(listColumns)
    .select('decision.names')
    .where(preventIndexUse(ownRequestsCondition(db, ability)))
    .$if(after !== null, (query) => query.where('decision.id', '<', after ?? ''))
    .orderBy('decision.id', 'desc')
    .limit(sql.lit(limit + 1))
    .execute()

/** Lists one page of the approval steps that this user has signed, each with its request, newest first. */
export const listRequestsSignedBy = (
  db: Reader,
  {accountId, ability}: InboxUser,
  after: string | null,
  limit: number,
) =>
  db
    .selectFrom('decisionStep as step')
    .innerJoin('decision', 'decision.id', 'step.decisionId')
    .select(listColumns)
    .innerJoin('signature', 'signature.id', 'step.signatureId')
    .select(['signature.id as stepId', 'step.outcome', 'doneOn as signedOn', isOnPaper.as('onPaper'), 'decision.names'])
    .where('step.signedBy', '=', accountId)
    .where(({or}) =>
      preventIndexUse(
        or((['read', 'follow'] as const).map((action) => visible(ability, action, 'DecisionStep', 'step'))),
      ),
    )
    .$if(after !== null, (query) => query.where('step.signatureId', '<', after ?? ''))
    .orderBy('step.signatureId', 'desc')
    .limit(sql.lit(limit + 1))
    .execute()

/**
 * Builds a query for the requests that are open, or were returned and not resubmitted. It filters on `proposedBy` even
 * without `author`, so that the index on that column is used.
 */
const selectUnresolved = (db: Reader, author: string | undefined) =>
  db
    .selectFrom('decision')
    .where('decision.proposedBy', author === undefined ? '>' : '=', author ?? '')
    .where('decision.state', 'in', ['open', 'returned'])
    .where(sql<SqlBool>`(decision.state = 'open' or not exists (select 1 from decision as later
      where later.subject = decision.subject and later.subject_id = decision.subject_id and later.id > decision.id))`)

export const listUnresolvedRequestsByAuthor = (db: Reader, author: string) =>
  selectUnresolved(db, author).selectAll().orderBy('id').execute()

const unsettledSubjects = cachedQuery((db: Reader, {author}: {author: string | undefined}) =>
  selectUnresolved(db, author).select(sql<string>`coalesce(decision.subject, '')`.as('subject')).distinct(),
)

type CountParameters = {
  author: string | undefined
  me: string
  own: SqlCondition
  decides: SqlCondition
  secrets: string[]
}

const unsettledCounts = cachedQuery((db: Reader, {author, me, own, decides, secrets}: CountParameters) =>
  selectUnresolved(db, author)
    .select(({fn}) => ['state', fn.countAll<number>().as('count'), fn.max('closedAt').as('latest')])
    .select(latestAmongMatters(secrets, 'closedAt').as('latestSecret'))
    .where(preventIndexUse(own))
    // Always count the approval requests that the user submitted. Count a colleague's request too, unless the user is
    // its current signer or sent it back.
    .where(sql<SqlBool>`(decision.proposed_by = ${me} or not exists (select 1 from decision_step as step
      where step.decision_id = decision.id
      and ${preventIndexUse(sql`(step.state = 'current' and ${decides}) or (step.outcome = 'return' and step.signed_by = ${me})`)}))`)
    .groupBy('state'),
)

const hasUnsettled = createRowPrecheck((db) => selectUnresolved(db, undefined).select('decision.proposedBy').distinct())

/**
 * Counts the open and the returned requests of the user's office. For a user without a role, only their own submissions
 * count.
 */
export async function countUnresolvedRequests(
  db: Reader,
  {actor, ability}: Pick<Caller, 'actor' | 'ability'>,
  secrets: string[],
) {
  const me = actor.accountId ?? ''
  const author = actor.grants.length > 0 ? undefined : me
  const mayHave = author === undefined || (await hasUnsettled(db, {proposedBy: author}))
  const subjects = mayHave ? (await unsettledSubjects(db, {author})).map(({subject}) => subject) : []
  if (subjects.length === 0) return {open: emptyRequestCount, returned: emptyRequestCount}
  const decides = visible(ability, 'decide', 'DecisionStep', 'step')
  const rows = await unsettledCounts(db, {
    author,
    me,
    own: ownRequestsCondition(db, ability, subjects),
    decides,
    secrets,
  })
  const inState = (wanted: string) => rows.find(({state}) => state === wanted) ?? emptyRequestCount
  return {open: inState('open'), returned: inState('returned')}
}

const subjectsToAmend = cachedQuery((db: Reader, _: object) => selectRequestsNeedingAmendment(db).select('subject'))

/**
 * Lists the requests of the user's office that need an amendment, because they differed from the records when signed.
 */
export async function listOwnRequestsToAmend(db: Reader, ability: Ability) {
  const subjects = (await subjectsToAmend(db, {})).map(({subject}) => subject)
  if (subjects.length === 0) return []
  return selectRequestsNeedingAmendment(db)
    .select(['id', 'matter', 'subjectId', 'title', 'toAmendSince'])
    .where(preventIndexUse(ownRequestsCondition(db, ability, subjects)))
    .execute()
}
