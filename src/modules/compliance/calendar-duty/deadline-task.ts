import type {Deps} from '#core'
import {addDays} from '#thai'
import type {DeadlineWording, RuleDeadline} from '../deadline/deadline.ts'
import {type CalendarDuty, dutyPeriodFromId, isRowInPeriod} from './calendar-duty.ts'
import {calculateDutyReminderDays, dutyPeriodName} from './periods.ts'

/** Words a period of a calendar duty for the Today page. The task leads to the period's record, once there is one. */
export async function wordDutyDeadline(
  duty: CalendarDuty,
  {ruleId, subjectId, unitId, dueOn}: RuleDeadline,
  {db, clock}: Deps,
): Promise<DeadlineWording> {
  if (!unitId || dueOn > addDays(clock.today(), calculateDutyReminderDays(duty.months))) return null
  if (ruleId !== duty.rule) return {}
  const period = dutyPeriodFromId(duty, subjectId)
  const row = duty.recordHref !== undefined && (await duty.rows(db, unitId)).find((it) => isRowInPeriod(period, it))
  const href = row ? duty.recordHref?.(row.id) : duty.href(period)
  return href ? {label: {key: duty.task}, about: dutyPeriodName(period), href, isAboutPublic: true} : null
}
