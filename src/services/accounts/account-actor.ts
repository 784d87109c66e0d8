// An account as an actor outside a browser's request: a job that runs later acts with the grants of that later day.
import type {Actor, Deps, Reader} from '#core'
import {accountIdOf} from './account.store.ts'
import {mandatesInForce} from './mandate.store.ts'
import {grantsInForce} from './role-grant.store.ts'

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

/** The same account with its grants and mandates in force on the day. */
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
