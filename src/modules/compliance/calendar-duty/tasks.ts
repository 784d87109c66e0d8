import {type Caller, can, type Deps, hasRole, listEnabledModules} from '#core'
import type {Task} from '#services/tasks'
import {addDays, addYears} from '#thai'
import {loadFollowUpStatusLookup} from '../follow-up/follow-up.store.ts'
import {isPastBreach} from '../result.ts'
import {listPermittedRecurringDuties} from '../rule-subject.ts'
import {listOpenDutyPeriods} from './calendar-duty.store.ts'
import {dutyPeriodFromId, dutyPeriodOnDate, isRowInPeriod} from './calendar-duty.ts'
import {calculateDutyReminderDays, dutyPeriodName} from './periods.ts'

/**
 * Lists the open calendar duties that the user may carry out. A duty stays listed until it is done, has an exception,
 * or is a year overdue and superseded by a later period.
 */
export async function calendarDutyTasks(deps: Deps, caller: Caller): Promise<Task[]> {
  const {db} = deps
  const {ability, actor} = caller
  const today = deps.clock.today()
  const own = listPermittedRecurringDuties(listEnabledModules(deps, caller), ability)
  if (own.length === 0) return []
  const subjects = own.map(({subject}) => subject.name)
  const rules = own.map(({work}) => work.rule)
  const results = (
    await listOpenDutyPeriods(db, subjects, rules, addYears(today, -1), addDays(today, calculateDutyReminderDays()))
  ).filter((result) => !isPastBreach(result))
  const marks = await loadFollowUpStatusLookup(
    db,
    results.filter(({outcome}) => outcome === 'breached'),
    today,
  )
  const tasks = results.map(async (result): Promise<Task[]> => {
    const {subjectId: id, unitId, dueOn} = result
    const found = own.find(({subject}) => subject.name === result.subject)
    if (!found || !unitId || marks(result).exceptedUntil) return []
    const {duty, work, record, yearsWork, keeper} = found
    if (!can(ability, work.action, record, {id: duty ? unitId : id, unitId, ...duty?.columns})) return []
    if (dueOn === null || dueOn > addDays(today, calculateDutyReminderDays(duty?.months))) return []
    // Users in the role responsible for this duty already see its deadline in their calendar. Set `hasCalendarEntry`
    // for them, so that the task does not add the date a second time.
    const due = {
      dueOn,
      isAboutPublic: true,
      hasCalendarEntry: result.outcome === 'due' && keeper !== undefined && hasRole(actor, keeper),
    }
    if (!duty)
      return yearsWork
        ? [
            {
              label: {key: work.task},
              about: dutyPeriodName(dutyPeriodOnDate({}, dueOn)),
              href: yearsWork.href(id),
              ...due,
            },
          ]
        : []
    const period = dutyPeriodFromId(duty, id)
    const row =
      duty.recordHref !== undefined && (await duty.rows(db, unitId)).find((each) => isRowInPeriod(period, each))
    const href = row ? duty.recordHref?.(row.id) : duty.href(period)
    return href ? [{label: {key: duty.task}, about: dutyPeriodName(period), href, ...due}] : []
  })
  return (await Promise.all(tasks)).flat()
}
