import type {Tx} from '#core'
import {parseAgreementPeriods} from '../agreement/agreement.ts'
import {getReportingPeriodEnd} from '../dashboard/scoring.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementReports, deleteAgreementReport, listAgreementReports} from './report.store.ts'

/** Makes sure that an agreement has one report for each of its periods, and no others. */
export async function syncReportsWithPeriods(tx: Tx, agreement: AgreementTable): Promise<void> {
  const {id: agreementId, fiscalYear} = agreement
  const existing = await listAgreementReports(tx.db, agreementId)
  const periods = parseAgreementPeriods(agreement)
  for (const report of existing) if (!periods.includes(report.period)) await deleteAgreementReport(tx.db, report.id)
  for (const period of periods)
    if (!existing.some((report) => report.period === period))
      await agreementReports.insert(tx, {agreementId, period, endsOn: getReportingPeriodEnd(fiscalYear, period)})
}
