// What waits for somebody, asked of the slices as 'my work' asks them, and stripped of all that is personal.
import {blindIndex} from '../encryption.ts'
import type {Parts, Slice, Task, Tile} from '../slice.ts'
import {addDays, type Day, weekdayOf} from '../thai/day.ts'
import {waits} from '../tiles.ts'
import type {Caller} from '../work.ts'
import type {Waiting} from './notice.ts'

/**
 * `between` is awaited before each slice is asked.
 * @throws what a slice throws: half an answer would make the other half news later
 */
export async function waitingFor(parts: Parts, caller: Caller, between?: () => Promise<void>): Promise<Waiting[]> {
  const found = new Map<string, Waiting>()
  for (const slice of parts.slices.filter(({tiles, tasks}) => tiles || tasks)) {
    await between?.()
    const [tiles = [], tasks = []] = await Promise.all([slice.tiles?.(parts, caller), slice.tasks?.(parts, caller)])
    for (const it of [...tiles.filter(waits), ...tasks].flatMap((it) => stripped(parts, slice, it)))
      found.set(it.key, {...it, count: it.count + (found.get(it.key)?.count ?? 0)})
  }
  return [...found.values()]
}

/** Monday's deadlines are told on Friday. */
const nextWeekday = (today: Day): Day => addDays(today, {5: 3, 6: 2}[weekdayOf(today)] ?? 1)

/** A day that is near, and again one that has passed, is something to tell by itself. */
function stripped({keys, clock}: Parts, slice: Slice, it: Task | Tile): Waiting[] {
  if (it.notice === 'none') return []
  const [day, today] = [it.dueOn ?? null, clock.today()]
  const count = 'count' in it ? it.count : null
  // where a count leads changes with what is counted
  const which = count === null ? [it.href, day] : it.label.values
  const keyOf = (...more: unknown[]) =>
    blindIndex(keys, 'notice', JSON.stringify([it.label.key, which, ...more])).slice(0, 16)
  const when = day === null || day > nextWeekday(today) ? null : day < today ? ('late' as const) : ('near' as const)
  // without a session `/health` answers monitoring programs, and does not ask to sign in
  const href = it.href.startsWith('/health') ? '/' : it.href
  const said = slice.discreet || it.secret ? {label: null, href: '/'} : {label: it.label.key, href}
  const one = {...said, day, when, key: keyOf(), count: count ?? 1, latest: it.latest ?? ''}
  return [
    {...one, kind: it.notice ?? 'other'},
    ...(when ? [{...one, kind: 'deadline' as const, key: keyOf(day, when)}] : []),
  ]
}
