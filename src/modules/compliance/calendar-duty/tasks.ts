import {type Caller, type Deps, modulesFor} from '#core'
import type {Task} from '#services/tasks'
import {addDays, addYears} from '#thai'
import {marksOf} from '../follow-up/follow-up.store.ts'
import {readGrounds} from '../grounds.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {openPeriods} from './calendar-duty.store.ts'
import {isIn, periodOfId} from './calendar-duty.ts'
import {periodName} from './periods.ts'

/** How long before its last day a duty stands on Today: ten days for each month of its period, two months at most. */
const daysAhead = (months = 12) => Math.min(10 * months, 60)

/** A duty waits for all who may do it until it is done, excepted, or a year overdue. */
export async function dutyTasks(deps: Deps, caller: Caller): Promise<Task[]> {
  const {db} = deps
  const {ability} = caller
  const today = deps.clock.today()
  const own = ruleSubjectsOf(modulesFor(deps, caller)).filter(
    ({duty, record}) => duty && ability.can(duty.action, record),
  )
  if (own.length === 0) return []
  const rules = own.flatMap(({duty}) => duty?.rule ?? [])
  const results = (await openPeriods(db, rules, addYears(today, -1), addDays(today, daysAhead()))).filter(
    ({outcome, grounds, asOf}) =>
      outcome === 'due' || readGrounds(grounds, asOf).reasons.some(({actual}) => actual === null),
  )
  const marks = await marksOf(
    db,
    results.filter(({outcome}) => outcome === 'breached'),
    today,
  )
  const tasks = results.map(async (result): Promise<Task[]> => {
    const {subjectId: id, unitId, dueOn} = result
    const {duty, mayMend} = own.find(({subject}) => subject.name === result.subject) ?? {}
    if (!duty || !unitId || !mayMend?.(ability, {id, unitId}) || marks(result).exceptedUntil) return []
    if (dueOn === null || dueOn > addDays(today, daysAhead(duty.months))) return []
    const period = periodOfId(duty, id)
    const row = duty.recordHref !== undefined && (await duty.rows(db, unitId)).find((each) => isIn(period, each))
    const href = row ? duty.recordHref?.(row.id) : duty.href(period)
    return href ? [{label: {key: duty.task}, about: periodName(period), href, dueOn}] : []
  })
  return (await Promise.all(tasks)).flat()
}
