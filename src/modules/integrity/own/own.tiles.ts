import type {Caller, Deps} from '#core'
import type {Tile} from '#services/tasks'
import {servedOn} from './own.store.ts'
import {ownPath} from './own.ts'

/** A quiet link: others may be looking at his screen. */
export async function ownTiles({db}: Deps, {actor}: Caller): Promise<Tile[]> {
  if (actor.officialId === null) return []
  if (!(await servedOn(db, actor).select('accused.id').limit(1).executeTakeFirst())) return []
  return [{label: {key: 'dockets.own.title'}, count: null, href: ownPath, tone: 'neutral', icon: 'mail'}]
}
