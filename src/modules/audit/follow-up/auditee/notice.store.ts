import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type SqlCondition, type Translate, visible} from '#core'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import {isAgencyInformedSql, selectEngagementAgencies} from '../../fieldwork/agency/engagement-agency.store.ts'
import {agencyHeadRoles} from '../../fieldwork/engagement/abilities.ts'
import {isReportForSeveralAgencies, selectAgencyRows} from '../../fieldwork/report/agency-letter.ts'
import {addFindingStatusToOrders} from '../../fieldwork/report/order.ts'
import {listEngagementReports, listReportOrders} from '../../fieldwork/report/report.store.ts'
import {latestResponseSubquery} from '../finding/answer/answer.store.ts'
import {calculateFindingBalance} from '../finding/balance.ts'
import {buildFindingDebtColumns, listEngagementFindings} from '../finding/finding.store.ts'
import {openFindingStates} from '../finding/follow-up/follow-up.ts'
import {agencyResponseDueOnSql} from '../finding/others/others.ts'

/**
 * Builds the query for audits as an agency sees them, with one row for each agency that has received a letter. It selects
 * only the details that the auditors have already told that agency.
 */
const notices = (db: Reader, ability: Ability) =>
  selectEngagementAgencies(db)
    .select(['part.id', 'part.engagementId', 'part.agencyId', 'part.isAudited', 'part.fromDay', 'part.withdrawnOn'])
    .select([
      'engagement.fiscalYear',
      'engagement.number',
      'engagement.title',
      'engagement.kind',
      'engagement.state',
      'engagement.startedOn',
      'engagement.draftWithdrawnOn',
      'engagement.reportDecidedOn',
      'engagement.closedOn',
      'engagement.cancelledOn',
      'engagement.destroyedOn',
    ])
    .select(agencyColumns)
    .select(({selectFrom}) =>
      selectFrom('finding')
        .leftJoin('findingResponse as waiting', (join) =>
          join.onRef('waiting.findingId', '=', 'finding.id').on('waiting.confirmedOn', 'is', null),
        )
        .select('finding.id')
        .whereRef('finding.engagementId', '=', 'engagement.id')
        .where('finding.state', 'in', openFindingStates)
        .where((where) => where('finding.state', '=', 'issued').or('waiting.id', 'is not', null))
        .where(visible(ability, 'answer', 'Finding', 'finding'))
        .where(isNotOfOtherAgency)
        .limit(sql.lit(1))
        .as('unansweredId'),
    )
    .where(visible(ability, 'read', 'AuditNotice', 'part'))
    .where(isAgencyInformedSql)

/** A reader may see several agencies of one audit. This SQL condition keeps each one's findings with its own row. */
const isNotOfOtherAgency = sql<boolean>`not exists (select 1 from engagement_agency other
  where other.engagement_id = part.engagement_id and other.id <> part.id and other.agency_id = finding.agency_id)`

export type AuditNoticeRow = Awaited<ReturnType<typeof listAuditNotices>>[number]

/** Lists one page of the agency's audit notices, latest first, after the cursor `before`. */
export async function listAuditNotices(
  db: Reader,
  ability: Ability,
  {before, limit}: {before: string | null; limit: number},
) {
  const rows = await notices(db, ability)
    .$if(before !== null, (query) => query.where('part.id', '<', before ?? ''))
    .orderBy('part.id', 'desc')
    .limit(sql.lit(limit))
    .execute()
  return rows.map(withAgencyName)
}

/** Finds an agency's row by its ID. An engagement's ID finds the row of `agencyId`, or else the first that the reader may see. */
export async function findVisibleAuditNotice(
  db: Reader,
  ability: Ability,
  id: string,
  agencyId?: string,
): Promise<AuditNoticeRow | undefined> {
  const rows = await notices(db, ability)
    .where((where) => where('part.id', '=', id).or('part.engagementId', '=', id))
    .orderBy('part.position')
    .execute()
  const row = rows.find((each) => each.agencyId === agencyId) ?? rows[0]
  return row && withAgencyName(row)
}

/**
 * The SQL for a finding's next due date: that of the agency's response or, once it has responded, that of the
 * corrective action.
 */
const nextDueOn = sql<Day | null>`case when ${sql.ref('finding.state')} = 'issued' or ${sql.ref('waiting.id')} is not null
  then ${sql.raw(agencyResponseDueOnSql)} else ${sql.ref('finding.dueOn')} end`

/**
 * Builds the query for findings as the agency sees them, each with any response that awaits its head's confirmation.
 */
const findings = (db: Reader, rows: SqlCondition) =>
  db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .leftJoin('findingResponse as waiting', (join) =>
      join.onRef('waiting.findingId', '=', 'finding.id').on('waiting.confirmedOn', 'is', null),
    )
    .select([
      'finding.id',
      'finding.engagementId',
      'finding.agencyId',
      'finding.number',
      'finding.title',
      'finding.source',
      'finding.state',
      'finding.issuedOn',
      'finding.dueOn',
      'finding.edition',
      'finding.percent',
      'finding.doneAwaitsHeadOn',
      'finding.doneReportedOn',
      'finding.verifiedOn',
      'finding.extensionAskedOn',
      'engagement.title as engagementTitle',
      'waiting.id as waitingId',
      'waiting.returnedOn as waitingReturnedOn',
    ])
    .select((select) =>
      latestResponseSubquery(select as never)
        .select('findingResponse.repliedOn')
        .as('repliedOn'),
    )
    .select(nextDueOn.as('nextDueOn'))
    .select(({fn}) => fn.coalesce('finding.answerDueOn', 'engagement.responseDueOn').as('responseDueOn'))
    .select(agencyColumns)
    .where(rows)

export type AgencyFindingRow = Awaited<ReturnType<typeof listAgencyOpenFindings>>[number]

const openFindings = cachedQuery((db: Reader, {rows, limit}: {rows: SqlCondition; limit: number}) =>
  findings(db, rows)
    .where('finding.state', 'in', openFindingStates)
    .orderBy('nextDueOn')
    .orderBy('finding.id')
    .limit(limit),
)

/** Lists the findings that the user's agency still has to respond to or correct, earliest due date first. */
export const listAgencyOpenFindings = async (db: Reader, ability: Ability, limit: number) =>
  (await openFindings(db, {rows: visible(ability, 'answer', 'Finding', 'finding'), limit})).map(withAgencyName)

/** All issued findings of an engagement. */
export async function listAgencyEngagementFindings(
  db: Reader,
  ability: Ability,
  engagementId: string,
): Promise<AgencyFindingRow[]> {
  const rows = await findings(db, visible(ability, 'answer', 'Finding', 'finding'))
    .where('finding.engagementId', '=', engagementId)
    .orderBy('finding.number')
    .orderBy('finding.id')
    .execute()
  return rows.map(withAgencyName)
}

/** Lists the agency's closed findings that still have money outstanding. */
export async function listClosedFindingsWithDebt(db: Reader, ability: Ability) {
  const rows = await findings(db, visible(ability, 'answer', 'Finding', 'finding'))
    .select(['finding.toReturn', 'finding.returned', ...buildFindingDebtColumns()])
    .where('finding.state', '=', 'closed')
    .where('finding.toReturn', '>', 0)
    .orderBy('finding.id')
    .execute()
  return rows
    .map((row) => ({...withAgencyName(row), owed: calculateFindingBalance(row).outstanding}))
    .filter(({owed}) => owed)
}

/**
 * Lists the orders that the governor gave an agency on an audit report. Each order has the same number as in the
 * report's covering letter.
 */
export async function listOrdersToAgency(
  db: Reader,
  {engagementId: id, agencyId}: {engagementId: string; agencyId: string},
  t?: Translate,
) {
  const report = (await listEngagementReports(db, id)).find(({state}) => state === 'ordered')
  if (!report) return []
  const governorWords = (await isReportForSeveralAgencies(db, id)) ? null : report.governorWords
  const own = await selectAgencyRows(db, {engagementId: id, agencyId}, await listReportOrders(db, report.id))
  const orders = await addFindingStatusToOrders(db, own, await listEngagementFindings(db, id), t)
  return orders.map(({id, number, what, day, about}) => ({id, number, what, byWhen: day, about, governorWords}))
}

/**
 * Whether anyone with an active account may confirm on the agency's behalf: the head of the agency, of a unit it
 * reports to, or of a unit it was merged into.
 */
export async function hasAgencyHeadAccount(db: Reader, agencyId: string, today: Day): Promise<boolean> {
  const head = await db
    .withRecursive('above(unitId)', (query) =>
      query
        .selectFrom('unit')
        .select('unit.id as unitId')
        .where('unit.id', '=', agencyId)
        .union(
          query
            .selectFrom('unit')
            .innerJoin('above', 'above.unitId', 'unit.id')
            .innerJoin('unit as upper', 'upper.id', 'unit.reportsToId')
            .select('upper.id as unitId'),
        )
        .union(
          query
            .selectFrom('unitState')
            .innerJoin('above', 'above.unitId', 'unitState.unitId')
            .innerJoin('unit as into', 'into.id', 'unitState.mergedIntoId')
            .where('unitState.supersededAt', 'is', null)
            .select('into.id as unitId'),
        ),
    )
    .selectFrom('account')
    .select('account.id')
    .where('account.closedAt', 'is', null)
    .where('account.id', 'in', (query) =>
      selectRoleHolders(db, agencyHeadRoles, today).where(
        'roleGrant.scopeId',
        'in',
        query.selectFrom('above').select('above.unitId'),
      ),
    )
    .executeTakeFirst()
  return head !== undefined
}
