import {type Ability, entity, type Reader, rowById} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import type {AnnualAuditReportTable} from '../../tables.ts'
import type {SentBalance} from '../finding/opening-balance.ts'
import {annualReportPath, readAnnualFigures} from './annual-report.ts'

export const annualReports = entity('annualAuditReport', {
  subject: 'AnnualAuditReport',
  event: 'audit.annual-report',
  name: 'fiscalYear',
  page: {label: 'annualReport.one', table: 'annual_audit_report', href: annualReportPath},
  // the event's type and day, and the paper as it went up
  unlogged: ['state', 'notedOn', 'document', 'figures'],
})

/** One for each year, the latest first. */
export const visibleAnnualReports = (db: Reader, ability: Ability): Promise<AnnualAuditReportTable[]> =>
  annualReports.all(db, ability).orderBy('fiscalYear', 'desc').orderBy('id').execute()

/** For a document, so without checking what the reader may see. */
export const annualReportById = (db: Reader, id: string) => rowById(db, 'annualAuditReport', id)

export const annualReportOfYear = (db: Reader, unitId: string, year: number) =>
  db
    .selectFrom('annualAuditReport')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .executeTakeFirst()

/** Finds the closing balance of the last annual report that went to the governor for a fiscal year before that of `from`. */
export async function findLastAnnualClosing(db: Reader, unitId: string, from: Day): Promise<SentBalance | undefined> {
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
