import {type ExpressionBuilder, sql} from 'kysely'
import {type Actor, cachedQuery, type Database, type Reader} from '#core'
import type {Day} from '#thai'
import {caseManagerRoles} from './docket/docket.ts'
import {expiredAssignmentCondition} from './docket/duty-over.store.ts'

const maxRecentlyEnded = 20

type AccessQueryParams = Pick<Actor, 'accountId' | 'officialId'> & {ownDesks: string[]; day: Day}

const queryAccessRows = cachedQuery((db: Reader, {accountId, officialId, ownDesks, day}: AccessQueryParams) => {
  const activeDuties = db.selectFrom('docketDuty').where('accountId', '=', accountId).where('endedOn', 'is', null)
  const own = activeDuties
    .where('restedOn', 'is', null)
    .where((where) => where.not(expiredAssignmentCondition(db, day)))
  const tie = (name: string) => sql.lit(name).as('tie')
  const isKeeper = (where: ExpressionBuilder<Database, 'docket'>) =>
    where.or([
      ...ownDesks.map((desk) => where(sql`coalesce(docket.desk, '')`, '=', desk)),
      where('docket.id', 'in', own.select('docketId').where('duty', '=', 'officer')),
    ])
  const bars = db
    .selectFrom('docketBar')
    .select('docketId')
    .where('liftedReason', 'is', null)
    .where((where) => where.or([where('accountId', '=', accountId), where('officialId', '=', officialId)]))
  const steps = db.selectFrom('docketStep').innerJoin('docket', 'docket.id', 'docketStep.docketId')
  const ownDecisions = steps
    .innerJoin('decision', 'decision.id', 'docketStep.decisionId')
    .where(isKeeper)
    .where('docket.id', 'not in', bars)
    .select([tie('kept'), 'decision.id'])
  // Also include recently closed approval requests. Otherwise a user would lose access the moment a request closes, for
  // example on recording its signature, and could not see the outcome.
  const justEnded = ownDecisions.orderBy('decision.closedAt', 'desc').limit(sql.lit(maxRecentlyEnded))
  // Find each step's approval requests through `decision.subjectId`. The step's own reference cannot be used, because
  // it is not yet set while a request is being submitted.
  const approvalRequests = steps
    .innerJoin('decision', (on) =>
      on.on('decision.subject', '=', 'DocketStep').onRef('decision.subjectId', '=', 'docketStep.id'),
    )
    .select([tie('barred'), 'decision.id'])
  return ownDecisions
    .where('docketStep.state', '=', 'proposed')
    .union(db.selectFrom(justEnded.as('ended')).select(['ended.tie', 'ended.id']))
    .union(approvalRequests.where('docket.id', 'in', bars))
    .union(
      approvalRequests
        .where('decision.proposedBy', '=', accountId)
        .where((where) => where.not(where.or([isKeeper(where), where('docket.id', 'in', own.select('docketId'))]))),
    )
    .union(own.select([tie('duties'), sql<string>`duty`.as('id')]))
    .union(activeDuties.where(expiredAssignmentCondition(db, day)).select([tie('lapsed'), 'id']))
})

/**
 * Checks whether a user has any connection to a docket. Most users have none, and this query is ten times faster than
 * loading their access lists.
 */
const queryAnyInvolvement = cachedQuery(
  (db: Reader, {accountId, officialId}: Pick<Actor, 'accountId' | 'officialId'>) =>
    db
      .selectFrom('docketDuty')
      .select('id')
      .where('accountId', '=', accountId)
      .unionAll(db.selectFrom('docketBar').select('id').where('accountId', '=', accountId))
      .unionAll(db.selectFrom('docketBar').select('id').where('officialId', '=', officialId))
      .unionAll(db.selectFrom('decision').select('id').where('proposedBy', '=', accountId))
      .limit(1),
)

export async function selectUserDocketAccessLists(db: Reader, {accountId, officialId, grants}: Actor, day: Day) {
  const ownDesks = caseManagerRoles.filter((desk) => grants.some(({role}) => role === desk))
  const takesPart = ownDesks.length > 0 || (await queryAnyInvolvement(db, {accountId, officialId})).length > 0
  const rows = takesPart ? await queryAccessRows(db, {accountId, officialId, ownDesks, day}) : []
  const of = (name: string) => rows.flatMap((row) => (row.tie === name ? [row.id] : []))
  return {duties: of('duties'), lapsed: of('lapsed'), kept: of('kept'), barred: of('barred')}
}
