// What engagements show: those whose fieldwork has begun, and those whose report has been submitted.
import type {Conduct} from '#modules/audit'
import type {Day} from '#thai'
import {type Collector, type Grounds, type Sight, sort} from './collector.ts'

type Begun = Conduct['begun'][number]
type Reported = Conduct['reported'][number]

const begun =
  (holds: (row: Begun) => boolean | null): Collector =>
  ({conduct}): Sight =>
    sort('engagement', conduct.begun, holds)

const reported =
  (holds: (row: Reported, grounds: Grounds) => boolean | null): Collector =>
  (grounds): Sight =>
    sort('engagement', grounds.conduct.reported, (row) => holds(row, grounds))

/** Whether `one` happened, and not later than `other`. */
const notAfter = (one: Day | null, other: Day | null): boolean => one !== null && (other === null || one <= other)

export const engagementCollectors = {
  noticeFirst: begun(({notifiedOn, startedOn}) => notAfter(notifiedOn, startedOn)),
  openingMeeting: reported(({openedOn, reportSubmittedOn}) => notAfter(openedOn, reportSubmittedOn)),
  exitMeeting: reported(({exitOn, reportSubmittedOn}) => notAfter(exitOn, reportSubmittedOn)),
  risksConsidered: begun(({risks}) => risks === 1),
  criteriaSet: begun(({criteria}) => criteria === 1),
  programmeFirst: begun(({programmeApprovedOn, startedOn}) => notAfter(programmeApprovedOn, startedOn)),
  ledFromStart: begun(({ledSince, startedOn}) => notAfter(ledSince, startedOn)),
  objectivesAndScope: reported(({report}) => report.hasObjectives && report.hasScope),
  noLookBack: reported(({report}) => report.auditorsWithinLookBack === 0),
  impairmentsDisclosed: reported(({report}) => report.impairmentsUndisclosed === 0),
  papersKept: reported(({papers}) => Number(papers) > 0),
  proceduresDocumented: reported(({proceduresWithoutPaper}) => Number(proceduresWithoutPaper) === 0),
  papersReviewed: reported(
    ({report, papers}) =>
      Number(papers) > 0 && report.workingPapersUnreviewed === 0 && report.workingPapersSelfReviewed === 0,
  ),
  concluded: reported(({report, objectivesOpen}) => report.hasConclusion && Number(objectivesOpen) === 0),
  reportComplete: reported(({report}) => report.hasObjectives && report.hasScope && report.hasConclusion),
  // a report that has not been submitted counts as late from the day after its deadline
  reportInTime: ({conduct: {reported, unreported, day}, dueOn}) =>
    sort('engagement', [...unreported, ...reported], ({fieldworkEndedOn, reportSubmittedOn}) => {
      const last = dueOn('report', {fieldworkEndedOn, reportSubmittedOn})
      if (last === null) return null
      if (reportSubmittedOn !== null && reportSubmittedOn <= day) return reportSubmittedOn <= last
      return day <= last ? null : false
    }),
  // a report that still waits for the governor shows nothing yet
  reportDecided: reported(({reportDecidedOn}, {conduct}) => ((reportDecidedOn ?? '9') <= conduct.day ? true : null)),
  reportSent: reported(({reportDecidedOn, reportSentOn}, {conduct}) =>
    (reportDecidedOn ?? '9') <= conduct.day ? (reportSentOn ?? '9') <= conduct.day : null,
  ),
} as const satisfies Record<string, Collector>
