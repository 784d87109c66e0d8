// Stores the centre's sent reports and finds those still due. An unsent report has no database row for a compliance
// rule to check. The rule therefore checks one virtual record per province, which has the province's ID and stands for
// all its monthly reports.
import {type Ability, canSome, entity, type Reader, type RecordKind, rowById, visible, withEvents} from '#core'
import {readJson} from '#lib'
import {addMonths, type Day} from '#thai'
import {type CentreReportPeriod, centreReportsPath} from './report.ts'
import {reportPeriodKey, sentReportSubject} from './sent-report.ts'

declare module '#core' {
  interface Permissions {
    CentreReport: 'read' | 'edit'
  }
}

export const sentReports = entity('centreReport', {
  subject: sentReportSubject,
  event: 'damrongtham.report',
  name: 'memoNumber',
  // Not logged, because the archived documents already contain the counts and the date of first sending.
  unlogged: ['counts', 'firstSentOn'],
  say: {openingDifference: (json) => readJson<{explanation: string}>(json).explanation},
  page: {
    label: 'centreReport.one',
    messages: 'centreReport',
    href: () => centreReportsPath,
    abilities({allow, provinces}) {
      allow(['read', 'edit'], sentReportSubject, {unitId: {$in: provinces('centre-head', 'centre-officer')}})
      allow('read', sentReportSubject, {unitId: {$in: provinces('governor', 'deputy-governor', 'head-of-office')}})
    },
  },
})

export const findSentCentreReport = (db: Reader, ability: Ability, period: CentreReportPeriod) =>
  sentReports.all(db, ability).where('period', '=', reportPeriodKey(period)).executeTakeFirst()

export const sentReportById = (db: Reader, id: string) => rowById(db, 'centreReport', id)

declare module '#core' {
  interface Permissions {
    CentreReporting: 'read' | 'correct'
  }
}

export const centreReportingSubject = 'CentreReporting'

export const centreReportingRecordKind: RecordKind = {
  label: 'centreReport.reporting',
  messages: 'centreReport',
  href: () => centreReportsPath,
  abilities({allow, provinces}) {
    allow(['read', 'correct'], centreReportingSubject, {id: {$in: provinces('centre-head', 'centre-officer')}})
    allow('read', centreReportingSubject, {id: {$in: provinces('governor', 'deputy-governor', 'head-of-office')}})
  },
  readable: (db, ability) =>
    canSome(ability, 'read', centreReportingSubject)
      ? db
          .selectFrom('unit')
          .select('id')
          .where(visible(ability, 'read', centreReportingSubject, 'unit'))
      : null,
}

export const paperCentreReportWriter = withEvents('centrePaperReport', {
  subject: centreReportingSubject,
  of: 'unitId',
  event: 'damrongtham.paper-report',
  known: ['period'],
})

export const findPaperCentreReport = (db: Reader, ability: Ability, period: CentreReportPeriod) =>
  db
    .selectFrom('centrePaperReport')
    .selectAll()
    .where(visible(ability, 'read', sentReportSubject, 'centrePaperReport'))
    .where('period', '=', reportPeriodKey(period))
    .executeTakeFirst()

/** Reads the last monthly report, the last yearly report and the last report on paper before a period. */
export async function readPreviousCentreReports(db: Reader, unitId: string, {year, from}: CentreReportPeriod) {
  const month = from.slice(0, 7)
  const last = db.selectFrom('centreReport').selectAll().where('unitId', '=', unitId).orderBy('period', 'desc').limit(1)
  const monthly = await last.where('period', 'like', '%-%').where('period', '<', month).execute()
  const yearly = await last.where('period', 'not like', '%-%').where('period', '<', String(year)).execute()
  const onPaper = await db
    .selectFrom('centrePaperReport')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('period', '<', month)
    .orderBy('period', 'desc')
    .limit(1)
    .execute()
  return {numbered: [...monthly, ...yearly], onPaper}
}

/** Lists the monthly reports that were sent, whether issued in Mukda or recorded from paper, earliest first. */
export const listSentMonthlyReports = (db: Reader, unitId: string) =>
  db
    .selectFrom('centreReport')
    .select(['period', 'firstSentOn'])
    .where('unitId', '=', unitId)
    .where('period', 'like', '%-%')
    .unionAll(
      db.selectFrom('centrePaperReport').select(['period', 'sentOn as firstSentOn']).where('unitId', '=', unitId),
    )
    .orderBy('firstSentOn')
    .execute()

/**
 * Returns the first day of the earliest month whose report had not been sent by `day`, or null if no report had been
 * sent at all. The search starts at the earliest report that has a `firstSentOn` date. Before that, Mukda could not
 * record reports sent on paper, so a month that looks missing may have been reported.
 */
export async function findFirstUnreportedMonth(db: Reader, unitId: string, day: Day): Promise<Day | null> {
  const rows = await listSentMonthlyReports(db, unitId)
  const sent = rows.filter(({firstSentOn}) => (firstSentOn ?? day) <= day)
  const months = new Set(sent.map(({period}) => `${period}-01`))
  let [month = null] = sent.flatMap(({period, firstSentOn}) => (firstSentOn ? `${period}-01` : [])).sort()
  while (month && months.has(month)) month = addMonths(month, 1)
  return month
}
