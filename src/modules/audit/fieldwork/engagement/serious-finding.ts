// Compliance rules written by an office can check only one pair of dates per engagement: when a serious finding was
// noted and when it was reported. If there are several serious findings, this file picks the most delayed one for those
// rules.
import {addDays, type Calendar, type Day, isWorkingDay} from '#thai'

export type SeriousFinding = {id: string; notedOn: Day; reportedOn: Day | null}

/**
 * Picks the serious finding that has waited longest to be reported or, if all are reported, the finding whose report
 * took the most working days.
 */
export function findSlowestReportedSeriousFinding(
  findings: readonly SeriousFinding[],
  calendar: Calendar,
): SeriousFinding | undefined {
  const inOrder = findings.toSorted((one, other) => (one.notedOn < other.notedOn ? -1 : 1))
  const waiting = inOrder.find(({reportedOn}) => reportedOn === null)
  if (waiting) return waiting
  const taken = inOrder.map((one) => workingDaysTaken(one, calendar))
  return inOrder[taken.indexOf(Math.max(...taken))]
}

/**
 * Counts the working days from noting a serious finding to reporting it. If the holidays are unknown, every weekday
 * counts.
 */
function workingDaysTaken({notedOn, reportedOn}: SeriousFinding, calendar: Calendar): number {
  let days = 0
  for (let day = addDays(notedOn, 1); day <= (reportedOn ?? notedOn); day = addDays(day, 1))
    if (isWorkingDay(day, calendar) !== false) days += 1
  return days
}
