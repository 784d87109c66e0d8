import type {Tx} from '#core'
import {periodsOf} from '../agreement/agreement.ts'
import {periodEnd} from '../dashboard/standing.ts'
import type {AgreementTable} from '../tables.ts'
import {deleteReport, reports, reportsOf} from './report.store.ts'

/** Makes sure that an agreement has one report for each of its periods, and no others. */
export async function settleReports(tx: Tx, agreement: AgreementTable): Promise<void> {
  const {id: agreementId, fiscalYear} = agreement
  const there = await reportsOf(tx.db, agreementId)
  const periods = periodsOf(agreement)
  for (const report of there) if (!periods.includes(report.period)) await deleteReport(tx.db, report.id)
  for (const period of periods)
    if (!there.some((report) => report.period === period))
      await reports.insert(tx, {agreementId, period, endsOn: periodEnd(fiscalYear, period)})
}
