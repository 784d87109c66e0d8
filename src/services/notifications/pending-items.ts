// Collects the pending tasks that a user may be notified about. They come from the modules, as on the home page, but
// with all personal data removed.

import {type Caller, type Deps, listEnabledModules, type Module} from '#core'
import {blindIndex, once} from '#lib'
import {holidayCalendar} from '#services/settings'
import {collectTasks, isTaskPending, type Task} from '#services/tasks'
import {addWorkingDays, type Day} from '#thai'
import type {PendingNoticeItem} from './notice.ts'

/**
 * Collects a user's pending tasks from all modules, without personal data. The callback `between` is awaited before
 * each module is read.
 * @throws if any module fails. A partial list is not returned, because the missing tasks would look new on the next
 * run.
 */
export async function collectPendingNoticeItems(
  deps: Deps,
  caller: Caller,
  between?: () => Promise<void>,
): Promise<PendingNoticeItem[]> {
  const found = new Map<string, PendingNoticeItem>()
  const today = deps.clock.today()
  const next = once(() => nextWorkingDay(deps, today))
  for (const module of listEnabledModules(deps, caller).filter(({tasks}) => tasks)) {
    await between?.()
    const all = (await collectTasks(deps, caller, {modules: [module]})).filter(isTaskPending)
    const near = all.some(({dueOn}) => dueOn && dueOn > today) ? await next() : today
    for (const it of all.flatMap((it) => toNoticeItems(deps, module, it, near)))
      found.set(it.key, {...it, count: it.count + (found.get(it.key)?.count ?? 0)})
  }
  return [...found.values()]
}

/**
 * Returns the next working day, so that a deadline can be notified on the last working day before it. In a year without
 * a holiday table, only weekends are skipped.
 */
const nextWorkingDay = async ({db}: Deps, today: Day): Promise<Day> =>
  addWorkingDays(today, 1, {...(await holidayCalendar(db)), covers: () => true}) ?? today

/**
 * Converts a task to notification items without personal data. Each of its deadlines yields an extra item when the
 * deadline is near, and another when it is overdue, so that the user is reminded each time.
 */
function toNoticeItems({keys, clock}: Deps, module: Module, it: Task, near: Day): PendingNoticeItem[] {
  if (it.notice === 'none') return []
  const day = it.dueOn ?? null
  const today = clock.today()
  // A summary task, such as '3 requests are waiting', links to different pages as its items change. Leave the link out
  // of its key, so that it is still recognised as the same task.
  const which = it.count === undefined ? [it.href, day] : it.label.values
  const keyOf = (...more: unknown[]) =>
    blindIndex(keys, 'notice', JSON.stringify([it.label.key, which, ...more])).slice(0, 16)
  const urgencyOf = (dueOn: Day | null) =>
    dueOn === null || dueOn > near ? null : dueOn < today || it.isOverdueToday ? 'late' : 'near'
  // Replace links to `/health` with the home page. A signed-out recipient who opened `/health` would get the response
  // meant for monitoring tools, instead of the sign-in page.
  const href = it.href.startsWith('/health') ? '/' : it.href
  const payload = module.discreet || it.secret || it.isDiscreet ? {label: null, href: '/'} : {label: it.label.key, href}
  const unlisted = payload.label === null || it.unlisted === true
  const shared = {...payload, unlisted}
  const days = new Set([day, ...(it.items ?? []).flatMap(({dueOn}) => dueOn ?? [])])
  const reminders = [...days].flatMap((dueOn): PendingNoticeItem[] => {
    const when = urgencyOf(dueOn)
    return when ? [{...shared, kind: 'deadline', day: dueOn, when, key: keyOf(dueOn, when), count: 1, latest: ''}] : []
  })
  const {count = 1} = it
  const latest = it.latest ?? ''
  return [{...shared, kind: it.notice ?? 'other', day, when: urgencyOf(day), key: keyOf(), count, latest}, ...reminders]
}
