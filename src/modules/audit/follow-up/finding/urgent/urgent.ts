// The time limit for a serious finding: the governor must be informed within the number of working days set by the
// rule.
import type {Deps, Reader} from '#core'
import {loadRuleDeadlines, type RuleDeadlineCalculator} from '#modules/compliance'
import {type Day, daysBetween} from '#thai'
import type {FindingTable} from '../../../tables.ts'
import {findingsPath} from '../finding.ts'

export const urgentFindingsPath = `${findingsPath}/urgent`

/**
 * The rule that sets the deadline for reporting a serious finding. The law says 'at once' (IA-08), which Mukda
 * interprets as one working day. The office can change that number.
 */
const rule = 'comptroller-general/serious-finding-reported-at-once'

export type UrgentReportDeadline = Pick<RuleDeadlineCalculator<'report'>, 'dueOn'> & {workingDays: number}

export async function loadUrgentReportDeadline(deps: Deps, db: Reader, today: Day): Promise<UrgentReportDeadline> {
  const {dueOn, number} = await loadRuleDeadlines(deps, db, {report: rule}, {workingDays: {rule, name: 'workingDays'}})
  return {dueOn, workingDays: number('workingDays', today)}
}

export type UrgentReportStatus = {
  dueOn: Day | null
  /**
   * The days left until the due date, negative if overdue. Null if the due date is unknown because the holiday table is
   * missing.
   */
  left: number | null
  reportedOn: Day | null
  late: boolean
}

type SeriousFindingDates = Pick<FindingTable, 'seriousNotedOn' | 'seriousReportedOn'>

/**
 * Calculates when a finding must be reported to the governor and whether the report is late. Returns null if the
 * finding is not serious.
 */
export function urgentReportStatus(
  finding: SeriousFindingDates,
  clock: UrgentReportDeadline,
  today: Day,
): UrgentReportStatus | null {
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
