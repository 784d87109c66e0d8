import type {Caller, Deps} from '#core'
import type {Tile} from '#services/tasks'
import {firstServed} from './own.store.ts'
import {ownPath} from './own.ts'

/** A quiet link: others may be looking at his screen. */
export async function ownTiles({db}: Deps, {actor}: Caller): Promise<Tile[]> {
  const {accountId, officialId} = actor
  if (officialId === null || (await firstServed(db, {accountId, officialId})).length === 0) return []
  return [{label: {key: 'dockets.own.title'}, count: null, href: ownPath, tone: 'neutral', icon: 'mail'}]
}
