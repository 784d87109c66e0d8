// An account as an actor, also outside a browser's request: a job that runs later acts with the grants of that later day.

import type {Actor, Caller, Deps, Reader, Tx} from '#core'
import {accountById, accountIdOf} from './account.store.ts'
import {mandatesInForce} from './mandate.store.ts'
import {grantsInForce, grantsOfAccount} from './role-grant.store.ts'
import {isHeldOn, wasOpenOn} from './role-grant.ts'

/** The account with its grants in force on the day; null when it is closed or unknown. */
export async function actorOfAccount(db: Reader, accountId: string, day: string): Promise<Actor | null> {
  const account = await db
    .selectFrom('account')
    .select(['id', 'name', 'officialId', 'closedAt'])
    .where('id', '=', accountId)
    .executeTakeFirst()
  if (!account || account.closedAt) return null
  return actorOn(db, account, day)
}

/** Who he was on any day, to tell whether he could sign then. Nobody may act as this actor. */
export async function actorAsOf(db: Reader, accountId: string, day: string): Promise<Actor | null> {
  const account = await accountById(db, accountId)
  if (!account || !wasOpenOn(account, day)) return null
  const {name, officialId} = account
  const grants = (await grantsOfAccount(db, {accountId}))
    .filter((grant) => isHeldOn({...account, ...grant}, day))
    .map(({id, role, scopeKind, scopeId, fromDay, toDay}) => ({id, role, scopeKind, scopeId, from: fromDay, to: toDay}))
  return {kind: 'account', accountId, name, officialId, grants, mandates: await mandatesInForce(db, accountId, day)}
}

/** An account with its grants and mandates in force on the day. */
export async function actorOn(
  db: Reader,
  {id, name, officialId}: {id: string; name: string; officialId: string | null},
  day: string,
): Promise<Actor> {
  const [grants, mandates] = await Promise.all([grantsInForce(db, id, day), mandatesInForce(db, id, day)])
  return {kind: 'account', accountId: id, name, officialId, grants, mandates}
}

/** The account of this name as an actor of today. @throws Error when no such account is open */
export async function actorNamed({db, clock}: Pick<Deps, 'db' | 'clock'>, accountName: string): Promise<Actor> {
  const id = await accountIdOf(db, accountName)
  const actor = id ? await actorOfAccount(db, id, clock.today()) : null
  if (!actor) throw new Error(`no open account ${accountName}`)
  return actor
}

// Keeps the actor and the ability of those who are at work, because building them takes longer than most pages.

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

/**
 * Makes every running program build all abilities anew at the next request. Call it in the transaction that changes
 * what scopes reach, such as the trees of units.
 */
export async function renewAbilities({db}: Pick<Tx, 'db'>): Promise<void> {
  await db
    .updateTable('account')
    .set((account) => ({accessVersion: account('accessVersion', '+', 1)}))
    .where('closedAt', 'is', null)
    .execute()
}
