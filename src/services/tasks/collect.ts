import {type Caller, type Deps, type Module, modulesFor} from '#core'
import type {AccountCaller} from './source.ts'
import type {Task} from './task.ts'

type Options = {
  /** By default all that the office uses. */
  modules?: readonly Module[]
  /** Answers in place of a source that fails. Without it the failure is thrown. */
  onError?: (error: unknown) => Task[]
}

const hasAccount = (caller: Caller): caller is AccountCaller => caller.actor.accountId !== null

/** A person's tasks. The sources that concern him are asked at once, so that a server works on several queries. */
export async function collectTasks(deps: Deps, caller: Caller, options: Options = {}): Promise<Task[]> {
  if (!hasAccount(caller)) return []
  const {modules = modulesFor(deps, caller), onError} = options
  const sources = modules.flatMap(({tasks = []}) => tasks).filter(({concerns}) => concerns(caller, deps))
  return (await Promise.all(sources.map(({read}) => read(deps, caller).catch(onError)))).flat()
}

/** For pages, which one failing source must not take from everybody. */
export async function availableTasks(deps: Deps, caller: Caller): Promise<{tasks: Task[]; incomplete: boolean}> {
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
