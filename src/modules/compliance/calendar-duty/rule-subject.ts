import {type Action, can, type Permissions} from '#core'
import type {RuleSubject} from '#core/rules'
import {type CalendarDuty, type CalendarDutyRecord, dutyPeriodFromId} from './calendar-duty.ts'
import {wordDutyDeadline} from './deadline-task.ts'
import {listDutyPeriodsToCheck} from './periods.ts'

/**
 * The options for registering a recurring duty with the compliance rules. If another `RuleSubject` uses the same
 * `subject`, give this duty its own `name`. The other `RuleSubject` must then exclude the duty's rule by listing it in
 * `leaves`.
 */
type DutySubjectOptions<S extends keyof Permissions> = Pick<RuleSubject, 'subject' | 'leaves'> &
  Required<Pick<RuleSubject, 'keeper'>> & {name?: string; record: S; action: Action<S>; hears?: readonly string[]}

export function defineCalendarDuty<Row extends CalendarDutyRecord, S extends keyof Permissions>(
  duty: CalendarDuty<Row> & DutySubjectOptions<S>,
): RuleSubject {
  const {name, record, keeper, leaves = [], hears = []} = duty
  const subject = name ? {...duty.subject, name} : duty.subject
  return {
    ...{subject, record, keeper, leaves, duty},
    ...(name && {borrows: [duty.rule]}),
    facts: (deps, which, on) => listDutyPeriodsToCheck(deps, subject, duty, which, on),
    mend: (id, fact, context) => (duty.form ?? duty.href)(dutyPeriodFromId(duty, id), fact, context),
    mayMend: (ability, {unitId}) => can(ability, duty.action, record, {id: unitId, unitId, ...duty.columns}),
    deadlineTask: (deadline, deps) => wordDutyDeadline(duty, deadline, deps),
    // Returning a value that is not a valid ID, here 'all', causes every period of the duty to be checked again. That
    // is cheap, because a duty has few periods.
    touchedBy: {hears: [record, 'Unit', ...hears], ids: async () => ['all']},
  }
}
