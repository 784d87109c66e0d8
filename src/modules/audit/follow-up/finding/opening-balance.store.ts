// Reads what an audit unit's periodic reports carry over: the open findings, and the money that is still owed.

import type {Reader} from '#core'
import {pluckIds} from '#lib'
import {addDays, type Day} from '#thai'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import {calculateFindingBalance} from './balance.ts'
import {buildFindingDebtColumns} from './finding.store.ts'
import type {FindingsBalance, PeriodBalances, PreviouslyReportedBalance} from './opening-balance.ts'
import {loadReceiptsByFinding} from './receipt/receipt.store.ts'
import {findingSnapshotOnDate, loadFollowUpStepsByFinding} from './rule-subject/rule-subject.store.ts'

/**
 * Loads an audit unit's issued findings with their status as of `asOf`. Later closures, reopenings and repayments are
 * ignored.
 */
export async function loadFindingsAsOfDate(db: Reader, unitId: string, asOf: Day) {
  const found = await db
    .selectFrom('finding')
    .innerJoin('unit as agency', 'agency.id', 'finding.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .select(['finding.number', 'engagement.title as audit', 'engagement.number as auditNumber', 'fiscalYear'])
    .select('engagement.planItemId')
    .select(['finding.engagementId', 'finding.category', 'finding.doneReportedOn', 'finding.verifiedOn'])
    .select(['finding.severity', 'finding.issuedOn', 'finding.closedOn', 'finding.closureVerified'])
    .select(['finding.damage', 'finding.wronglyPaid', 'finding.toReturn', 'finding.returned'])
    .select(['finding.id', 'finding.title', 'finding.source', 'finding.dueOn', 'finding.lastFollowedUpOn'])
    .select(buildFindingDebtColumns(asOf))
    .select(selectAgencyColumnsAsOf(asOf))
    .where('finding.unitId', '=', unitId)
    .where('finding.state', '<>', 'withdrawn')
    .where('finding.issuedOn', '<=', asOf)
    .orderBy('finding.id')
    .execute()
  const histories = await loadFollowUpStepsByFinding(db, pluckIds(found))
  const receipts = await loadReceiptsByFinding(db, pluckIds(found))
  return found.map(withAgencyName).map((row) => {
    const steps = histories.get(row.id) ?? []
    // The annual report is kept longer than the engagement's records, so it names the finding by number. Only the
    // editable list of main findings adds its `summary`, unless the audit was outside the plan and may concern a suspect.
    const title =
      row.audit === null
        ? row.title
        : `ข้อตรวจพบที่ ${row.number} ${row.audit} (งานที่ ${row.auditNumber}/${row.fiscalYear})`
    const summary = row.planItemId ? row.title : null
    return {...row, title, summary, ...findingSnapshotOnDate(row, steps, receipts.get(row.id) ?? [], asOf)}
  })
}

const sumBalance = (findings: Awaited<ReturnType<typeof loadFindingsAsOfDate>>): FindingsBalance => ({
  count: findings.filter(({closedOn}) => closedOn === null).length,
  amount: findings.reduce((sum, finding) => sum + (calculateFindingBalance(finding).outstanding ?? 0), 0),
})

/**
 * Calculates an audit unit's open findings and outstanding money at the end of `day`, according to the current records.
 */
export const readFindingsBalance = async (db: Reader, unitId: string, day: Day): Promise<FindingsBalance> =>
  sumBalance(await loadFindingsAsOfDate(db, unitId, day))

/**
 * Calculates the number of open findings and the money owed at the start and end of a period. Only each finding's
 * status on those two dates matters; one that was closed and reopened in between is simply open at both.
 */
export async function readPeriodBalances(
  db: Reader,
  {unitId, from, asOf}: {unitId: string; from: Day; asOf: Day},
  sent: PreviouslyReportedBalance | undefined,
): Promise<PeriodBalances> {
  const atStart = await loadFindingsAsOfDate(db, unitId, addDays(from, -1))
  const atEnd = await loadFindingsAsOfDate(db, unitId, asOf)
  const closedAtStart = new Set(pluckIds(atStart.filter(({closedOn}) => closedOn !== null)))
  const added = atEnd.filter(({issuedOn}) => (issuedOn ?? '') >= from)
  return {
    opening: sumBalance(atStart),
    added: {count: added.length, amount: added.reduce((sum, {toReturn}) => sum + (toReturn ?? 0), 0)},
    reopened: atEnd.filter(({id, closedOn}) => closedOn === null && closedAtStart.has(id)).length,
    closed: atEnd.filter(({id, closedOn}) => closedOn !== null && !closedAtStart.has(id)).length,
    closing: sumBalance(atEnd),
    lastReport: sent ? {...sent, recounted: await readFindingsBalance(db, unitId, sent.until)} : null,
  }
}
