import {type Caller, type Deps, listEnabledModules, type Module} from '#core'
import type {CallerWithAccount} from './source.ts'
import type {Task} from './task.ts'

type Options = {
  /** The modules to collect tasks from. Defaults to all enabled modules. */
  modules?: readonly Module[]
  /** Returns fallback tasks for a source that fails. If omitted, the error is thrown. */
  onError?: (error: unknown) => Task[]
}

const hasAccount = (caller: Caller): caller is CallerWithAccount => caller.actor.accountId !== null

/**
 * Collects a user's tasks. All relevant sources are queried concurrently, so that a database server can work in
 * parallel.
 */
export async function collectTasks(deps: Deps, caller: Caller, options: Options = {}): Promise<Task[]> {
  if (!hasAccount(caller)) return []
  const {modules = listEnabledModules(deps, caller), onError} = options
  const sources = modules.flatMap(({tasks = []}) => tasks).filter(({concerns}) => concerns(caller, deps))
  return (await Promise.all(sources.map(({read}) => read(deps, caller).catch(onError)))).flat()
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
