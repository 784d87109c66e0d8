import {defineInvariant, type Violation} from '#core'
import {type Day, fiscalYearEnd} from '#thai'
import {assessmentSubject, reportSubject, reviewSubject} from '../control.ts'
import type {ReportTable} from '../tables.ts'
import {listReportIdsOfParts, loadSignedReviewDates} from './report.store.ts'
import {parseMergedReport} from './report.ts'

type ReportDates = Pick<ReportTable, 'fiscalYear' | 'content' | 'signedOn' | 'sentOn'>

function listReportDateViolations(report: ReportDates, today: Day): Violation[] {
  const {fiscalYear, signedOn, sentOn} = report
  if (!signedOn) return []
  const violations: Violation[] = []
  const firstSignedOn = parseMergedReport(report)?.amends?.signedOn
  if (signedOn < fiscalYearEnd(fiscalYear))
    violations.push({field: 'doneOn', message: {key: 'control.problem.yearNotOver'}})
  else if (firstSignedOn && signedOn < firstSignedOn)
    violations.push({field: 'doneOn', message: {key: 'control.problem.beforeFirst', values: {day: firstSignedOn}}})
  if (sentOn && (sentOn < signedOn || sentOn > today))
    violations.push({field: ['sentOn', 'doneOn'], message: {key: 'control.problem.sentOn', values: {signedOn, sentOn}}})
  return violations
}

/** A report is signed after its year and after the report that it amends, and is sent between its signature and today. */
export const reportDateOrder = defineInvariant({
  name: 'control.report',
  record: reportSubject,
  table: 'controlReport',
  correctedBy: 'edit',
  check: listReportDateViolations,
})

type ReviewDates = {reviewedOn: Day | null; lastSubmittedOn: Day | null}

/** The auditors sign their review between the last of the assessments that it covers and today. */
export const reviewDateOrder = defineInvariant({
  name: 'control.review',
  record: reportSubject,
  table: 'controlReport',
  correctedBy: 'edit',
  touchedBy: {
    hears: [assessmentSubject, reviewSubject],
    ids: (db, events) => listReportIdsOfParts(db, [...new Set(events.map(({subjectId}) => subjectId))]),
  },
  load: loadSignedReviewDates,
  check({reviewedOn, lastSubmittedOn: day}: ReviewDates, today) {
    if (!reviewedOn || !day || (day <= reviewedOn && reviewedOn <= today)) return []
    return [{field: ['signedOn', 'doneOn'], message: {key: 'control.problem.reviewedOn', values: {day, reviewedOn}}}]
  },
})
