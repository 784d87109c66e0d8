import type {Caller, Deps} from '#core'
import type {Task} from '#services/tasks'
import {isServed} from './own.store.ts'
import {ownPath} from './own.ts'

/** A quiet link: others may be looking at his screen. */
export async function ownTasks({db}: Deps, {actor}: Caller): Promise<Task[]> {
  if (actor.officialId === null || !(await isServed(db, actor))) return []
  return [{label: {key: 'dockets.own.title'}, href: ownPath, tone: 'neutral', icon: 'mail'}]
}
