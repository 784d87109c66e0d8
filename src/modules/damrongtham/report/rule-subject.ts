import {defineCalendarDuty} from '#modules/compliance'
import {findPeriodWithoutCentreRecords} from './report.store.ts'
import {centreReportPath, centreReportsPath, parseReportPeriod} from './report.ts'
import {centreReportingSubject, listSentMonthlyReports} from './reporting.store.ts'
import {sentReportSubject} from './sent-report.ts'

export const centreReportingRuleSubject = defineCalendarDuty({
  rule: 'interior/monthly-report-sent',
  months: 1,
  owedBy: 'province',
  subject: {
    name: 'centre-reporting',
    label: {th: 'การรายงานประจำเดือนของศูนย์ดำรงธรรม', en: 'monthly reporting of the centre'},
    facts: {
      owedMonthEndsOn: {type: 'date', plan: true, label: {th: 'วันสิ้นเดือนที่รายงาน', en: 'last day of the month'}},
      sentOn: {type: 'date', label: {th: 'วันที่ส่งรายงานครั้งแรก', en: 'day the report was first sent'}},
    },
  },
  record: centreReportingSubject,
  action: 'correct',
  keeper: 'centre-head',
  hears: [sentReportSubject],
  // Monthly reports are required from the first report that has a `firstSentOn` date. Legacy reports lack that date, so
  // they are not checked for lateness and do not set the starting month.
  rows: async (db, id) =>
    (await listSentMonthlyReports(db, id)).map((row) => ({...row, id, day: row.firstSentOn && `${row.period}-01`})),
  facts: ({endsOn, row, rows}) =>
    !row && rows.some(({period}) => endsOn.startsWith(period))
      ? null
      : {owedMonthEndsOn: endsOn, sentOn: row?.firstSentOn ?? null},
  hasNoGaps: true,
  href: ({startsOn}) => `${centreReportsPath}?month=${startsOn.slice(0, 7)}`,
  async form({startsOn, endsOn}, _fact, {deps: {db, clock}, isPast}) {
    const today = clock.today()
    const period = parseReportPeriod({month: startsOn.slice(0, 7)}, today)
    if (today <= endsOn) return {waitsFor: 'period'}
    const isUnrecorded = (await findPeriodWithoutCentreRecords(db, period, today))?.isWhole
    // The rule uses the earliest date on which a month's report was sent. A user can therefore clear a 'sent late'
    // breach by recording that the report had already been sent on paper.
    return centreReportPath(period, isPast || isUnrecorded ? '/from-paper' : '/sending')
  },
  task: 'calendarDuty.task.centreReport',
})
