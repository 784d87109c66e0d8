// Builds an account's `Actor` (its identity and roles), for requests and for background jobs. A job uses the roles that
// the account has when the job runs, not those it had when the job was queued.

import type {Actor, Caller, Deps, Reader, Tx} from '#core'
import {mandatesInForce} from '../mandate/mandate.store.ts'
import {grantsInForce, grantsOfAccount} from '../role-grant/role-grant.store.ts'
import {isGrantHeldOn, wasAccountOpenOn} from '../role-grant/role-grant.ts'
import {accountById, findOpenAccountId} from './account.store.ts'

/** Loads an account as an actor with its roles on a date. Returns null if the account is closed or unknown. */
export async function findAccountActor(db: Reader, accountId: string, day: string): Promise<Actor | null> {
  const account = await db
    .selectFrom('account')
    .select(['id', 'name', 'officialId', 'closedAt'])
    .where('id', '=', accountId)
    .executeTakeFirst()
  if (!account || account.closedAt) return null
  return buildAccountActor(db, account, day)
}

/**
 * Loads an account's roles and mandates as of any date, to check whether its owner could sign then. Never use the
 * result to perform actions.
 */
export async function findHistoricalActor(db: Reader, accountId: string, day: string): Promise<Actor | null> {
  const account = await accountById(db, accountId)
  if (!account || !wasAccountOpenOn(account, day)) return null
  const {name, officialId} = account
  const grants = (await grantsOfAccount(db, {accountId}))
    .filter((grant) => isGrantHeldOn({...account, ...grant}, day))
    .map(({id, role, scopeKind, scopeId, fromDay, toDay}) => ({id, role, scopeKind, scopeId, from: fromDay, to: toDay}))
  return {kind: 'account', accountId, name, officialId, grants, mandates: await mandatesInForce(db, accountId, day)}
}

/** Builds the actor for a loaded account, with its roles and mandates in force on a date. */
export async function buildAccountActor(
  db: Reader,
  {id, name, officialId}: {id: string; name: string; officialId: string | null},
  day: string,
): Promise<Actor> {
  const [grants, mandates] = await Promise.all([grantsInForce(db, id, day), mandatesInForce(db, id, day)])
  return {kind: 'account', accountId: id, name, officialId, grants, mandates}
}

/**
 * Loads the account with this username as an actor, with today's roles.
 * @throws Error if there is no such open account
 */
export async function loadActorByUsername(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  accountName: string,
): Promise<Actor> {
  const id = await findOpenAccountId(db, accountName)
  const actor = id ? await findAccountActor(db, id, clock.today()) : null
  if (!actor) throw new Error(`no open account ${accountName}`)
  return actor
}

type Account = {id: string; name: string; officialId: string | null; accessVersion: number}
type CachedCaller = Pick<Caller, 'actor' | 'ability'>

export const maxCachedCallers = 2500

const caches = new WeakMap<Deps, Map<string, {stamp: string; caller: CachedCaller}>>()

/**
 * Returns an account's actor and ability from a cache, because building them takes longer than most pages. An entry
 * expires when `accessVersion` rises, as it does on every change of access, or when the date changes, since roles begin
 * and end by date.
 * @param stores false in a job that goes through all accounts, which would push the signed-in users out of the cache
 */
export async function getCachedActorAndAbility(
  deps: Deps,
  account: Account,
  today: string,
  {stores = true} = {},
): Promise<CachedCaller> {
  const cache = caches.getOrInsertComputed(deps, () => new Map())
  const stamp = `${account.accessVersion} ${today}`
  const known = cache.get(account.id)
  if (known?.stamp === stamp) return known.caller
  const {db} = deps
  const actor = await buildAccountActor(db, account, today)
  const caller = {actor, ability: await deps.abilityOf(actor, db)}
  if (!stores) return caller
  cache.delete(account.id)
  if (cache.size >= maxCachedCallers) cache.delete(cache.keys().next().value ?? '')
  cache.set(account.id, {stamp, caller})
  return caller
}

/**
 * Returns `deps` with an `abilityOf` that builds each actor's ability only once. Use it within one action that changes
 * nobody's access, and that asks several times who may sign.
 */
export function withAbilitiesBuiltOnce<With extends Pick<Deps, 'abilityOf'>>(deps: With): With {
  const built = new Map<string, ReturnType<Deps['abilityOf']>>()
  const abilityOf: Deps['abilityOf'] = (actor, db) =>
    built.getOrInsertComputed(JSON.stringify(actor), () => deps.abilityOf(actor, db))
  return {...deps, abilityOf}
}

/**
 * Invalidates the cached abilities of all accounts in every process. Call it in any transaction that changes what
 * scopes cover, such as the unit trees.
 */
export async function invalidateAllAbilities({db}: Pick<Tx, 'db'>): Promise<void> {
  await db
    .updateTable('account')
    .set((account) => ({accessVersion: account('accessVersion', '+', 1)}))
    .where('closedAt', 'is', null)
    .execute()
}
