// How far an engagement is behind its schedule and the deadline of its report.
import {type Day, daysBetween} from '#thai'

export const timedSteps = ['start', 'fieldwork', 'report'] as const

type Dates = Record<
  'scheduledFrom' | 'scheduledTo' | 'reportDueOn' | 'startedOn' | 'fieldworkEndedOn' | 'reportSubmittedOn' | 'closedOn',
  Day | null
>

/**
 * Judges the latest step that was taken or is overdue, so an engagement that has caught up is not late. A step without a
 * date of its own counts as taken with the next, because consulting has no end of fieldwork.
 * @returns null if no step has a deadline, and 0 days if the engagement is not late
 */
export function calculateEngagementDelay(dates: Dates, today: Day) {
  const reportedOn = dates.reportSubmittedOn ?? dates.closedOn
  const endedOn = dates.fieldworkEndedOn ?? reportedOn
  const steps = [
    {step: 'start', dueOn: dates.scheduledFrom, doneOn: dates.startedOn ?? endedOn},
    {step: 'fieldwork', dueOn: dates.scheduledTo, doneOn: endedOn},
    {step: 'report', dueOn: dates.reportDueOn, doneOn: reportedOn},
  ].flatMap(({dueOn, ...step}) => (dueOn ? {...step, dueOn} : []))
  const judged = steps.findLast(({dueOn, doneOn}) => doneOn !== null || dueOn < today) ?? steps[0]
  return judged ? {step: judged.step, days: Math.max(0, daysBetween(judged.dueOn, judged.doneOn ?? today))} : null
}

export type EngagementDelay = ReturnType<typeof calculateEngagementDelay>
