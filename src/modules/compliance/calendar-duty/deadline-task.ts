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
  const today = clock.today()
  const isEarly = dueOn > addDays(today, calculateDutyReminderDays(duty.months))
  if (!unitId || (isEarly && !duty.recordTask)) return null
  if (ruleId !== duty.rule) return isEarly ? null : {}
  const period = dutyPeriodFromId(duty, subjectId)
  const row = duty.recordHref && (await duty.rows(db, unitId)).find((it) => isRowInPeriod(period, it))
  const href = (row && duty.recordHref?.(row.id)) ?? duty.href(period)
  // The task names only a period, so it is not secret even in a module whose records are.
  const task = {label: {key: duty.task}, about: dutyPeriodName(period), href, isAboutPublic: true, secret: false}
  if (!row || !duty.recordTask) return isEarly ? null : task
  const step = duty.recordTask(row, today)
  return step && {...task, ...step}
}
