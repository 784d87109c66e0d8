import {type Caller, type Deps, type Module, modulesFor} from '#core'
import type {Task, Tile} from './task.ts'

/** `incomplete`: a module failed. The others' answers are there all the same. */
export type Collected = {tiles: Tile[]; tasks: Task[]; incomplete: boolean}

/** The tiles and tasks of all modules, asked for at once so that a server works on several queries. */
export async function collectTasks(deps: Deps, caller: Caller): Promise<Collected> {
  let incomplete = false
  async function fromModules<T>(ask: (module: Module) => Promise<T[]> | undefined): Promise<T[]> {
    const answers = await Promise.allSettled(modulesFor(deps, caller).map(async (module) => ask(module)))
    return answers.flatMap((answer) => {
      if (answer.status === 'fulfilled') return answer.value ?? []
      deps.log.error({err: answer.reason, id: caller.requestId}, 'tiles')
      incomplete = true
      return []
    })
  }
  const [tiles, tasks] = await Promise.all([
    fromModules((module) => module.tiles?.(deps, caller)),
    fromModules((module) => module.tasks?.(deps, caller)),
  ])
  return {tiles, tasks, incomplete}
}
