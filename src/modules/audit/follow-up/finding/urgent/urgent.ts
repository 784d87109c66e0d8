// The time limit for a serious finding: the governor must be informed within the number of working days set by the
// rule.
import type {Deps, Reader} from '#core'
import {type Deadlines, deadlines} from '#modules/compliance'
import {type Day, daysBetween} from '#thai'
import type {FindingTable} from '../../../tables.ts'
import {findingsPath} from '../finding.ts'

export const urgentPath = `${findingsPath}/urgent`

/**
 * The law says 'at once' (IA-08). One working day is our reading of it, and the office can change the number in this
 * rule.
 */
const rule = 'comptroller-general/serious-finding-reported-at-once'

export type UrgentClock = Pick<Deadlines<'report'>, 'dueOn'> & {workingDays: number}

export async function urgentClock(deps: Deps, db: Reader, today: Day): Promise<UrgentClock> {
  const {dueOn, number} = await deadlines(deps, db, {report: rule}, {workingDays: {rule, name: 'workingDays'}})
  return {dueOn, workingDays: number('workingDays', today)}
}

export type UrgentStanding = {
  dueOn: Day | null
  /** Days left until the last day. Negative if late, null if there is no table of holidays for it. */
  left: number | null
  reportedOn: Day | null
  late: boolean
}

type Noted = Pick<FindingTable, 'seriousNotedOn' | 'seriousReportedOn'>

/** Null if the finding is not serious. */
export function urgentStanding(finding: Noted, clock: UrgentClock, today: Day): UrgentStanding | null {
  const {seriousNotedOn: noted, seriousReportedOn: reportedOn} = finding
  if (noted === null) return null
  const dueOn = clock.dueOn('report', {seriousFindingNotedOn: noted, seriousFindingReportedOn: reportedOn})
  return {
    dueOn,
    left: dueOn === null ? null : daysBetween(today, dueOn),
    reportedOn,
    late: dueOn !== null && (reportedOn ?? today) > dueOn,
  }
}
