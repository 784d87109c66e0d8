// Keeps the actor and the ability of those who are at work, because building them takes longer than most pages.
import type {Caller, Deps} from '#core'
import {actorOn} from './account-actor.ts'

type Account = {id: string; name: string; officialId: string | null; accessVersion: number}
type Cached = Pick<Caller, 'actor' | 'ability'>

export const mostCachedCallers = 2500

const caches = new WeakMap<Deps, Map<string, {stamp: string; caller: Cached}>>()

/** Whatever changes somebody's access raises `accessVersion`. Grants also begin and end by day. */
export async function cachedCaller(deps: Deps, account: Account, today: string): Promise<Cached> {
  const cache = caches.getOrInsertComputed(deps, () => new Map())
  const stamp = `${account.accessVersion} ${today}`
  const known = cache.get(account.id)
  if (known?.stamp === stamp) return known.caller
  const {db} = deps
  const actor = await actorOn(db, account, today)
  const caller = {actor, ability: await deps.abilityOf(actor, db)}
  cache.delete(account.id)
  if (cache.size >= mostCachedCallers) cache.delete(cache.keys().next().value ?? '')
  cache.set(account.id, {stamp, caller})
  return caller
}
