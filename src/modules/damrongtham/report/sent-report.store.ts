import {type Ability, entity, type Reader, rowById} from '#core'
import {type Period, reportsPath} from './report.ts'
import {periodKey, sentReportSubject} from './sent-report.ts'

declare module '#core' {
  interface Permissions {
    CentreReport: 'read' | 'edit'
  }
}

export const sentReports = entity('centreReport', {
  subject: sentReportSubject,
  event: 'damrongtham.report',
  name: 'memoNumber',
  // the papers that are kept with it have the numbers and the first day
  unlogged: ['counts', 'firstSentOn'],
  page: {
    label: 'centreReport.one',
    messages: 'centreReport',
    href: () => reportsPath,
    abilities({allow, provinces}) {
      allow(['read', 'edit'], sentReportSubject, {unitId: {$in: provinces('centre-head', 'centre-officer')}})
      allow('read', sentReportSubject, {unitId: {$in: provinces('governor', 'deputy-governor', 'head-of-office')}})
    },
  },
})

export const sentReportOf = (db: Reader, ability: Ability, period: Period) =>
  sentReports.all(db, ability).where('period', '=', periodKey(period)).executeTakeFirst()

export const sentReportById = (db: Reader, id: string) => rowById(db, 'centreReport', id)
