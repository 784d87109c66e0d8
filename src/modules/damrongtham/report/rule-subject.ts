import {calendarDuty} from '#modules/compliance'
import {unrecordedIn} from './report.store.ts'
import {periodOf, reportPath, reportsPath} from './report.ts'
import {reportingSubject, sendings} from './reporting.store.ts'
import {sentReportSubject} from './sent-report.ts'

export const reportingRuleSubject = calendarDuty({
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
  record: reportingSubject,
  action: 'correct',
  keeper: 'centre-head',
  hears: [sentReportSubject],
  // A report without `firstSentOn` is not checked, and does not start the sequence of required months.
  rows: async (db, id) =>
    (await sendings(db, id)).map((row) => ({...row, id, day: row.firstSentOn && `${row.period}-01`})),
  facts: ({endsOn, row, rows}) =>
    !row && rows.some(({period}) => endsOn.startsWith(period))
      ? null
      : {owedMonthEndsOn: endsOn, sentOn: row?.firstSentOn ?? null},
  hasNoGaps: true,
  href: ({startsOn}) => `${reportsPath}?month=${startsOn.slice(0, 7)}`,
  async form({startsOn, endsOn}, _fact, {deps: {db, clock}, isPast}) {
    const today = clock.today()
    const period = periodOf({month: startsOn.slice(0, 7)}, today)
    if (today <= endsOn) return {waitsFor: 'period'}
    const isUnrecorded = (await unrecordedIn(db, period, today))?.isWhole
    // The earliest sending date counts, so recording a report sent on paper can also resolve a result that shows it as
    // late.
    return reportPath(period, isPast || isUnrecorded ? '/from-paper' : '/sending')
  },
  task: 'calendarDuty.task.centreReport',
})
