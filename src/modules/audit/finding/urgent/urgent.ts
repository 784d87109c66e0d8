import type {Module, Reader} from '#core'
import {numberInForce} from '#modules/compliance'
import {holidayCalendar} from '#services/settings'
import {addWorkingDays, type Calendar, type Day, daysBetween} from '#thai'
import type {FindingTable} from '../../tables.ts'
import {findingsPath} from '../finding.ts'

export const urgentPath = `${findingsPath}/urgent`

/**
 * The law says 'at once' (IA-08). One working day is our reading of it, and the office can change the number in this
 * rule.
 */
const rule = {rule: 'comptroller-general/serious-finding-reported-at-once', name: 'workingDays'}
const usualWorkingDays = 1

export type UrgentClock = {workingDays: number; calendar: Calendar}

export const urgentClock = async (
  deps: {modules: readonly Module[]},
  db: Reader,
  today: Day,
): Promise<UrgentClock> => ({
  workingDays: (await numberInForce(deps, db, rule, today)) ?? usualWorkingDays,
  calendar: await holidayCalendar(db),
})

export type UrgentStanding = {
  dueOn: Day | null
  /** Days left until the last day. Negative if late, null if there is no table of holidays for it. */
  left: number | null
  reportedOn: Day | null
  late: boolean
}

type Noted = Pick<FindingTable, 'seriousNotedOn' | 'seriousReportedOn'>

/** Null if the finding is not serious. */
export function urgentStanding(
  finding: Noted,
  {workingDays, calendar}: UrgentClock,
  today: Day,
): UrgentStanding | null {
  const {seriousNotedOn: noted, seriousReportedOn: reportedOn} = finding
  if (noted === null) return null
  const dueOn = addWorkingDays(noted, workingDays, calendar)
  return {
    dueOn,
    left: dueOn === null ? null : daysBetween(today, dueOn),
    reportedOn,
    late: dueOn !== null && (reportedOn ?? today) > dueOn,
  }
}
