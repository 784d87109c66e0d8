import {type Caller, type Deps, listEnabledModules, type Module} from '#core'
import type {Clock} from '#lib'
import {bangkokDay, type Day} from '#thai'
import type {CallerWithAccount} from './source.ts'
import type {Task} from './task.ts'

type Options = {
  /** The modules to collect tasks from. Defaults to all enabled modules. */
  modules?: readonly Module[]
  /** Returns fallback tasks for a source that fails. If omitted, the error is thrown. */
  onError?: (error: unknown) => Task[]
}

const hasAccount = (caller: Caller): caller is CallerWithAccount => caller.actor.accountId !== null

/** Whether a deadline that is counted in hours has passed. Dates are compared first, because a demo's date is fixed. */
export const isInstantOverdue = (dueAt: string, clock: Clock): boolean =>
  bangkokDay(dueAt) === clock.today() ? dueAt < clock.now() : bangkokDay(dueAt) < clock.today()

/** Whether a deadline's hours have run out today. An approved exception moves `dueOn`, and `dueAt` then no longer counts. */
export const hasExpiredToday = (
  {dueOn, dueAt}: {dueOn?: Day | null; dueAt?: string | undefined},
  clock: Clock,
): boolean =>
  dueAt !== undefined && dueOn === clock.today() && dueOn === bangkokDay(dueAt) && isInstantOverdue(dueAt, clock)

/**
 * Collects a user's tasks. All relevant sources are queried concurrently, so that a database server can work in
 * parallel.
 */
export async function collectTasks(deps: Deps, caller: Caller, options: Options = {}): Promise<Task[]> {
  if (!hasAccount(caller)) return []
  const {modules = listEnabledModules(deps, caller), onError} = options
  const sources = modules.flatMap(({tasks = []}) => tasks).filter(({concerns}) => concerns(caller, deps))
  const tasks = (await Promise.all(sources.map(({read}) => read(deps, caller).catch(onError)))).flat()
  return tasks.map((task) => (hasExpiredToday(task, deps.clock) ? {...task, isOverdueToday: true} : task))
}

/**
 * Collects tasks for a page. A failing source is logged and sets `incomplete`, so that it does not break the page for
 * everyone.
 */
export async function collectAvailableTasks(deps: Deps, caller: Caller): Promise<{tasks: Task[]; incomplete: boolean}> {
  let incomplete = false
  const tasks = await collectTasks(deps, caller, {
    onError(err) {
      deps.log.error({err, id: caller.requestId}, 'tasks')
      incomplete = true
      return []
    },
  })
  return {tasks, incomplete}
}
