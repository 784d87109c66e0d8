import {sql} from 'kysely'
import {type Ability, entity, lockRow, type Reader, readInBatches, visible, type Writer} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import type {FindingTable} from '../../tables.ts'
import {responseDraftEvents} from './answer/answer.drafts.store.ts'
import {responseSummaryColumns} from './answer/answer.store.ts'
import type {FindingResponseSummary} from './answer/answer.ts'
import {findingPath} from './finding.ts'

export const findings = entity('finding', {
  subject: 'Finding',
  event: 'audit.finding',
  seenBy: 'inspect',
  name: 'title',
  page: {
    label: 'finding.record',
    messages: 'finding',
    table: 'finding',
    href: findingPath,
    draftEvents: responseDraftEvents,
  },
  unlogged: ['letterId', 'commonId'],
  as: {
    damage: 'damageAmount',
    wronglyPaid: 'wronglyPaidAmount',
    toReturn: 'toReturnAmount',
    returned: 'returnedAmount',
    source: 'findingSource',
  },
})

export type FindingRow = FindingTable & {
  agencyName: string
  agencyClosedOn: string | null
  engagementTitle: string | null
  recovered: number | null
  reason: string | null
}

const withNames = (db: Reader) =>
  db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .selectAll('finding')
    .select(selectAgencyColumnsAsOf(sql.ref('finding.closedOn')))
    .select(buildFindingDebtColumns())
    .select('engagement.title as engagementTitle')

/** Loads a draft or issued finding in full, if the user may inspect it, as the audit unit and the governor may. */
export async function findInspectableFinding(
  db: Reader,
  ability: Ability,
  id: string,
): Promise<FindingRow | undefined> {
  const row = await withNames(db)
    .where('finding.id', '=', id)
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .executeTakeFirst()
  return row && withAgencyName(row)
}

export async function listInspectableFindings(
  db: Reader,
  ability: Ability,
  engagementId: string,
): Promise<(FindingRow & FindingResponseSummary)[]> {
  const rows = await withNames(db)
    .select((select) => responseSummaryColumns(select as never))
    .where('finding.engagementId', '=', engagementId)
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .orderBy('finding.number')
    .orderBy('finding.id')
    .execute()
  return rows.map(withAgencyName)
}

/** Loads a finding without a permission check, for generating documents. */
export async function findingById(db: Reader, id: string): Promise<FindingRow | undefined> {
  const row = await withNames(db).where('finding.id', '=', id).executeTakeFirst()
  return row && withAgencyName(row)
}

/** Lists all findings of an engagement, without a permission check, for generating documents. */
export async function listAllEngagementFindings(db: Reader, engagementId: string): Promise<FindingRow[]> {
  const rows = await withNames(db)
    .where('finding.engagementId', '=', engagementId)
    .orderBy('finding.number')
    .orderBy('finding.id')
    .execute()
  return rows.map(withAgencyName)
}

/** Lists an engagement's findings that are not withdrawn, without a permission check. */
export const listEngagementFindings = async (db: Reader, engagementId: string): Promise<FindingRow[]> =>
  (await listAllEngagementFindings(db, engagementId)).filter(({state}) => state !== 'withdrawn')

/** Serious findings the governor has not been informed of, the oldest first; at most `limit`. */
export async function listUnreportedSeriousFindings(
  db: Reader,
  ability: Ability,
  limit: number,
): Promise<FindingRow[]> {
  const rows = await withNames(db)
    .where('finding.seriousNotedOn', 'is not', null)
    .where('finding.seriousReportedOn', 'is', null)
    .where('finding.state', '<>', 'withdrawn')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
    .orderBy('finding.seriousNotedOn')
    .orderBy('finding.id')
    .limit(sql.lit(limit))
    .execute()
  return rows.map(withAgencyName)
}

export const lockEngagementFindings = (
  db: Writer,
  engagementId: string,
  state?: FindingTable['state'],
): Promise<FindingTable[]> =>
  lockRow(
    db,
    db
      .selectFrom('finding')
      .selectAll()
      .where('engagementId', '=', engagementId)
      .where((where) => where.and(state ? {state} : {}))
      .orderBy('number')
      .orderBy('id'),
  ).execute()

type FindingRef = Pick<FindingTable, 'id' | 'engagementId'>

const listEngagementIds = (rows: readonly FindingRef[]) => new Set(rows.flatMap(({engagementId}) => engagementId ?? []))

export const listEngagementsOfFindings = (db: Reader, rows: readonly FindingRef[]) =>
  readInBatches(listEngagementIds(rows), (ids) => db.selectFrom('engagement').selectAll().where('id', 'in', ids))

/** Locks the engagements first, as the forms of one finding do. */
export async function lockFindingsWithEngagements(db: Writer, rows: readonly FindingRef[]): Promise<void> {
  const lock = (table: 'engagement' | 'finding', all: Iterable<string>) =>
    readInBatches(all, (ids) => lockRow(db, db.selectFrom(table).select('id').where('id', 'in', ids)))
  await lock('engagement', listEngagementIds(rows))
  await lock('finding', pluckIds(rows))
}

/** Returns the next finding number of an engagement. The engagement must be locked. */
export async function nextFindingNumber(db: Writer, engagementId: string): Promise<number> {
  const {last} = await db
    .selectFrom('finding')
    .select(({fn}) => fn.max('number').as('last'))
    .where('engagementId', '=', engagementId)
    .executeTakeFirstOrThrow()
  return (last ?? 0) + 1
}

/**
 * Builds two columns for a query of findings, as of `day`: the amount paid in the tort case (`recovered`), and the
 * `reason` for closing with money outstanding.
 */
export const buildFindingDebtColumns = (day: Day = '9999-12-31') =>
  [
    sumTortPaymentsSql(day).as('recovered'),
    // The second subquery handles a finding that was closed as fully repaid, so that no reason was recorded. If a
    // repayment is later withdrawn as a mistake, the finding shows a debt on earlier dates too. Use the reason given
    // for that withdrawal, even if it came after `day`.
    sql<string | null>`coalesce((select unreturned_reason from follow_up where follow_up.finding_id = finding.id
      and follow_up.kind in ('closed', 'debt-raised') and on_day <= ${day} order by follow_up.id desc limit 1),
      (select words from follow_up where follow_up.finding_id = finding.id
      and follow_up.kind = 'debt-raised' order by follow_up.id limit 1))`.as('reason'),
  ] as const

export const sumTortPaymentsSql = (day: Day) => sql<number | null>`(select sum(tort_step.amount) from tort_case
  join tort_step on tort_step.case_id = tort_case.id where tort_case.finding_id = finding.id
  and tort_step.kind = 'payment' and tort_step.withdrawn_reason is null and tort_step.on_day <= ${day})`
