import {type Ability, entity, type Reader, rowById} from '#core'
import type {AnnualAuditReportTable} from '../../tables.ts'
import {annualReportPath} from './annual-report.ts'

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
