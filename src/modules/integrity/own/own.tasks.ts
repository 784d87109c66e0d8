import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import {isServed} from './own.store.ts'
import {ownPath} from './own.ts'

/**
 * Returns a task that links an accused to the documents served on them. The task is deliberately inconspicuous, because
 * others may see the screen.
 */
export async function ownTasks({db}: Deps, {actor}: Caller): Promise<Task[]> {
  if (actor.officialId === null || !(await isServed(db, actor))) return []
  return [{label: {key: 'dockets.own.title'}, href: ownPath, tone: 'neutral', icon: 'mail'}]
}
