// Maps each audit standard to its collectors: functions that check Mukda's records for evidence that the standard is
// met. If a standard has no collector, a person must add the evidence.

import type {AuditUnitWorkSummary} from '#modules/audit'
import {addMonths, addYears, type Day} from '#thai'
import {selfAssessmentKind} from '../assessment/assessment.ts'
import {
  type ConformanceCheck,
  type ConformanceCheckInput,
  type ConformanceCheckResult,
  classifyConformance,
  classifyRequiredRecordsConformance,
} from './collector.ts'
import {findingConformanceChecks} from './finding-collectors.ts'
import {auditPlanConformanceChecks, auditUnitConformanceChecks} from './unit-collectors.ts'

type StartedEngagement = AuditUnitWorkSummary['begun'][number]
type ReportedEngagement = AuditUnitWorkSummary['reported'][number]

const checkStartedEngagements =
  (holds: (row: StartedEngagement) => boolean | null): ConformanceCheck =>
  ({conduct}): ConformanceCheckResult =>
    classifyConformance('engagement', conduct.begun, holds)

const checkReportedEngagements =
  (holds: (row: ReportedEngagement, grounds: ConformanceCheckInput) => boolean | null): ConformanceCheck =>
  (grounds): ConformanceCheckResult =>
    classifyConformance('engagement', grounds.conduct.reported, (row) => holds(row, grounds))

/** Whether the date `one` is set, and is not later than `other`. */
const notAfter = (one: Day | null, other: Day | null): boolean => one !== null && (other === null || one <= other)

const engagementCollectors = {
  noticeFirst: checkStartedEngagements(({notifiedOn, startedOn}) => notAfter(notifiedOn, startedOn)),
  openingMeeting: checkReportedEngagements(({openedOn, reportSubmittedOn}) => notAfter(openedOn, reportSubmittedOn)),
  exitMeeting: checkReportedEngagements(({exitOn, reportSubmittedOn}) => notAfter(exitOn, reportSubmittedOn)),
  risksConsidered: checkStartedEngagements(({risks}) => risks === 1),
  criteriaSet: checkStartedEngagements(({criteria}) => criteria === 1),
  programmeFirst: checkStartedEngagements(({programmeApprovedOn, startedOn}) =>
    notAfter(programmeApprovedOn, startedOn),
  ),
  ledFromStart: checkStartedEngagements(({ledSince, startedOn}) => notAfter(ledSince, startedOn)),
  objectivesAndScope: checkReportedEngagements(({report}) => report.hasObjectives && report.hasScope),
  noLookBack: checkReportedEngagements(({report}) => report.auditorsWithinLookBack === 0),
  impairmentsDisclosed: checkReportedEngagements(({report}) => report.impairmentsUndisclosed === 0),
  papersKept: checkReportedEngagements(({papers}) => Number(papers) > 0),
  proceduresDocumented: checkReportedEngagements(({proceduresWithoutPaper}) => Number(proceduresWithoutPaper) === 0),
  papersReviewed: checkReportedEngagements(
    ({report, papers}) =>
      Number(papers) > 0 && report.workingPapersUnreviewed === 0 && report.workingPapersSelfReviewed === 0,
  ),
  concluded: checkReportedEngagements(
    ({report, objectivesOpen}) => report.hasConclusion && Number(objectivesOpen) === 0,
  ),
  reportComplete: checkReportedEngagements(
    ({report}) => report.hasObjectives && report.hasScope && report.hasConclusion,
  ),
  // a report that has not been submitted counts as late from the day after its deadline
  reportInTime: ({conduct: {reported, unreported, day}, dueOn}) =>
    classifyConformance('engagement', [...unreported, ...reported], ({fieldworkEndedOn, reportSubmittedOn}) => {
      const last = dueOn('report', {fieldworkEndedOn, reportSubmittedOn})
      if (last === null) return null
      if (reportSubmittedOn !== null && reportSubmittedOn <= day) return reportSubmittedOn <= last
      return day <= last ? null : false
    }),
  // A report that still awaits the governor's decision is not counted.
  reportDecided: checkReportedEngagements(({reportDecidedOn}, {conduct}) =>
    (reportDecidedOn ?? '9') <= conduct.day ? true : null,
  ),
  reportSent: checkReportedEngagements(({reportDecidedOn, reportSentOn}, {conduct}) =>
    (reportDecidedOn ?? '9') <= conduct.day ? (reportSentOn ?? '9') <= conduct.day : null,
  ),
} as const satisfies Record<string, ConformanceCheck>

/** The last self-assessment, or the last external one, that was completed by the day. */
function findLastAssessment({assessments, conduct: {day}}: ConformanceCheckInput, self: boolean) {
  const done = assessments.filter(
    ({kind, completedOn}) => (kind === selfAssessmentKind) === self && (completedOn ?? '9') <= day,
  )
  return done.toSorted((one, other) => ((one.completedOn ?? '') < (other.completedOn ?? '') ? -1 : 1)).slice(-1)
}

const isWithinMonths = (grounds: ConformanceCheckInput, on: Day | null, months: number | null): boolean | null =>
  months === null ? null : (on ?? '9') <= grounds.conduct.day && grounds.conduct.day <= addMonths(on ?? '', months)

const assessmentCollectors = {
  selfAssessed: (grounds): ConformanceCheckResult =>
    classifyRequiredRecordsConformance('assessment', findLastAssessment(grounds, true), ({completedOn}) =>
      isWithinMonths(grounds, completedOn, grounds.numbers.selfAssessmentMonths),
    ),
  assessmentReported: (grounds): ConformanceCheckResult =>
    classifyRequiredRecordsConformance('assessment', findLastAssessment(grounds, true), ({reportedOn}) =>
      isWithinMonths(grounds, reportedOn, grounds.numbers.reportedMonths),
    ),
  externallyAssessed: (grounds): ConformanceCheckResult =>
    classifyRequiredRecordsConformance('assessment', findLastAssessment(grounds, false), ({completedOn}) =>
      grounds.numbers.externalYears === null
        ? null
        : grounds.conduct.day <= addYears(completedOn ?? '', grounds.numbers.externalYears),
    ),
} as const satisfies Record<string, ConformanceCheck>

/**
 * All automatic checks of conformance with the audit standards, by name. Each check's label is the message
 * `readiness.collector.<name>`.
 */
export const conformanceChecksByName = {
  ...auditUnitConformanceChecks,
  ...auditPlanConformanceChecks,
  ...engagementCollectors,
  ...findingConformanceChecks,
  ...assessmentCollectors,
} as const satisfies Record<string, ConformanceCheck>

export type ConformanceCheckName = keyof typeof conformanceChecksByName

/**
 * The edition of the audit standards for which the automatic conformance checks are defined. Standards of other
 * editions are first mapped to their equivalents in this edition.
 */
export const conformanceChecksStandardsEdition = 'global-2024'

export const conformanceCheckNamesByStandard: Readonly<Record<string, readonly ConformanceCheckName[]>> = {
  '1.1': ['seriousAtOnce', 'disagreementReported'],
  '1.2': ['ethicsAcknowledged'],
  '2.1': ['noLookBack'],
  '2.2': ['noOtherDuty'],
  '2.3': ['impairmentsDisclosed'],
  '3.2': ['trained'],
  '4.1': ['selfAssessed'],
  '4.2': ['programmeFirst', 'papersReviewed'],
  '4.3': ['closureVerified', 'conditionAgainstCriteria'],
  '5.2': ['reportSent'],
  '6.1': ['charterApproved'],
  '6.2': ['charterApproved', 'charterPublished', 'charterReviewed'],
  '6.3': ['reportDecided'],
  '7.1': ['reportsToGovernor', 'independenceConfirmed'],
  '8.1': ['yearReported'],
  '8.2': ['daysPlanned'],
  '8.3': ['selfAssessed', 'assessmentReported'],
  '8.4': ['externallyAssessed'],
  '9.1': ['universeAssessed'],
  '9.2': ['longTermPlan'],
  '9.3': ['procedures'],
  '9.4': ['planFromRisk', 'planInTime'],
  '9.5': ['othersRegistered'],
  '10.1': ['budgetPlanned'],
  '10.2': ['daysPlanned', 'ledFromStart'],
  '11.1': ['planPublished', 'openingMeeting', 'exitMeeting'],
  '11.2': ['fiveParts'],
  '11.3': ['reportInTime', 'reportSent'],
  '11.5': ['disagreementReported'],
  '12.1': ['selfAssessed'],
  '12.2': ['planCarriedOut', 'yearReported'],
  '12.3': ['papersReviewed'],
  '13.1': ['noticeFirst', 'openingMeeting'],
  '13.2': ['risksConsidered'],
  '13.3': ['objectivesAndScope'],
  '13.4': ['criteriaSet'],
  '13.5': ['ledFromStart'],
  '13.6': ['programmeFirst'],
  '14.1': ['papersKept'],
  '14.2': ['conditionAgainstCriteria'],
  '14.3': ['effectStated'],
  '14.4': ['actionAgreed'],
  '14.5': ['concluded'],
  '14.6': ['proceduresDocumented', 'papersReviewed'],
  '15.1': ['reportComplete', 'reportSent'],
  '15.2': ['followedUp', 'closureVerified'],
}
