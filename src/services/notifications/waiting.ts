// What waits for somebody, asked of the modules as 'my work' asks them, and stripped of all that is personal.

import type {Caller, Deps, Module} from '#core'
import {blindIndex, once} from '#lib'
import {holidayCalendar} from '#services/settings'
import {type Task, type Tile, waits} from '#services/tasks'
import {addWorkingDays, type Day} from '#thai'
import type {Waiting} from './notice.ts'

/**
 * `between` is awaited before each module is asked.
 * @throws what a module throws: half an answer would make the other half news later
 */
export async function waitingFor(deps: Deps, caller: Caller, between?: () => Promise<void>): Promise<Waiting[]> {
  const found = new Map<string, Waiting>()
  const today = deps.clock.today()
  const next = once(() => nextWorkingDay(deps, today))
  for (const module of deps.modules.filter(({tiles, tasks}) => tiles || tasks)) {
    await between?.()
    const [tiles = [], tasks = []] = await Promise.all([module.tiles?.(deps, caller), module.tasks?.(deps, caller)])
    const all = [...tiles.filter(waits), ...tasks]
    const near = all.some(({dueOn}) => dueOn && dueOn > today) ? await next() : today
    for (const it of all.flatMap((it) => stripped(deps, module, it, near)))
      found.set(it.key, {...it, count: it.count + (found.get(it.key)?.count ?? 0)})
  }
  return [...found.values()]
}

/** A deadline is told on the last working day before it. A year without a table of holidays has only weekends. */
const nextWorkingDay = async ({db}: Deps, today: Day): Promise<Day> =>
  addWorkingDays(today, 1, {...(await holidayCalendar(db)), covers: () => true}) ?? today

/** A day that is near, and again one that has passed, is something to tell by itself. */
function stripped({keys, clock}: Deps, module: Module, it: Task | Tile, near: Day): Waiting[] {
  if (it.notice === 'none') return []
  const day = it.dueOn ?? null
  const today = clock.today()
  const count = 'count' in it ? it.count : null
  // where a count leads changes with what is counted
  const which = count === null ? [it.href, day] : it.label.values
  const keyOf = (...more: unknown[]) =>
    blindIndex(keys, 'notice', JSON.stringify([it.label.key, which, ...more])).slice(0, 16)
  const when = day === null || day > near ? null : day < today ? ('late' as const) : ('near' as const)
  // without a session `/health` answers monitoring programs, and does not ask to sign in
  const href = it.href.startsWith('/health') ? '/' : it.href
  const payload = module.discreet || it.secret ? {label: null, href: '/'} : {label: it.label.key, href}
  const unlisted = payload.label === null || it.unlisted === true
  const one = {...payload, unlisted, day, when, key: keyOf(), count: count ?? 1, latest: it.latest ?? ''}
  return [
    {...one, kind: it.notice ?? 'other'},
    ...(when ? [{...one, kind: 'deadline' as const, key: keyOf(day, when)}] : []),
  ]
}
