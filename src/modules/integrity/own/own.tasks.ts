import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import {wasServedAsAccused} from './own.store.ts'
import {ownCasesPath} from './own.ts'

/**
 * Returns a task that links an accused to the documents served on them. The task is deliberately inconspicuous, because
 * others may see the screen.
 */
export async function ownCaseTasks({db}: Deps, {actor}: Caller): Promise<Task[]> {
  if (actor.officialId === null || !(await wasServedAsAccused(db, actor))) return []
  return [{label: {key: 'dockets.own.title'}, href: ownCasesPath, tone: 'neutral'}]
}
