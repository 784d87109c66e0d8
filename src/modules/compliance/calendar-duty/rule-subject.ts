import {type Action, can, type Permissions} from '#core'
import type {RuleSubject} from '#core/rules'
import {type CalendarDuty, type DutyRow, dutyPeriodFromId} from './calendar-duty.ts'
import {listDutyPeriodsToCheck} from './periods.ts'

/**
 * The rule subject options of a calendar duty. Set `name` if `subject` is shared with another rule subject, which must
 * then list the duty's rule in its `leaves`.
 */
type DutySubjectOptions<S extends keyof Permissions> = Pick<RuleSubject, 'subject' | 'leaves'> &
  Required<Pick<RuleSubject, 'keeper'>> & {name?: string; record: S; action: Action<S>; hears?: readonly string[]}

export function defineCalendarDuty<Row extends DutyRow, S extends keyof Permissions>(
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
    // The value 'all' is not a valid ID, which marks every period for a recheck. That is cheap, because periods are
    // few.
    touchedBy: {hears: [record, 'Unit', ...hears], ids: async () => ['all']},
  }
}
