import {type Ability, buildNameLookup, entity, type Reader, rowById} from '#core'
import {type Day, fiscalYearOf, formatFiscalYear} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {PreviouslyReportedBalance} from '../finding/opening-balance.ts'
import {annualReportPath, readAnnualFigures} from './annual-report.ts'

export const annualReports = entity('annualAuditReport', {
  subject: 'AnnualAuditReport',
  event: 'audit.annual-report',
  name: buildNameLookup('annualAuditReport', ({fiscalYear}, lang) => formatFiscalYear(fiscalYear, lang)),
  page: {label: 'annualReport.one', table: 'annual_audit_report', href: annualReportPath},
  // Left out of the audit trail: the status and date, which the event shows, and the frozen text and figures. The
  // main findings are left out because external assessors read the history.
  unlogged: ['state', 'notedOn', 'document', 'figures', 'mainFindings'],
})

/** Lists the annual reports that the user may read, latest fiscal year first. */
export const visibleAnnualReports = (db: Reader, ability: Ability): Promise<AnnualAuditReportTable[]> =>
  annualReports.all(db, ability).orderBy('fiscalYear', 'desc').orderBy('id').execute()

/** Loads an annual report without a permission check, for generating documents. */
export const annualReportById = (db: Reader, id: string) => rowById(db, 'annualAuditReport', id)

export const findAnnualReportByYear = (db: Reader, unitId: string, year: number) =>
  db
    .selectFrom('annualAuditReport')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirst()

/**
 * Finds the year-end balance of open findings in the latest annual report submitted to the governor. Only fiscal years
 * before the one containing `from` are considered.
 */
export async function findPreviousYearEndBalance(
  db: Reader,
  unitId: string,
  from: Day,
): Promise<PreviouslyReportedBalance | undefined> {
  const report = await db
    .selectFrom('annualAuditReport')
    .select('figures')
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', fiscalYearOf(from))
    .where('figures', 'is not', null)
    .orderBy('fiscalYear', 'desc')
    .executeTakeFirst()
  if (!report?.figures) return undefined
  const {asOf, open, unreturned} = readAnnualFigures(report.figures)
  return {until: asOf, count: open, amount: unreturned?.reduce((sum, {amount}) => sum + amount, 0) ?? null}
}
