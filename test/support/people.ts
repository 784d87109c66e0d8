import type {Caller, Deps, Role} from '#core'
import {newId} from '#lib'
import {buildAccountActor, findOpenAccountId, sessionCookie} from '#services/accounts'
import {openSession} from '#services/accounts/session/session.store.ts'
import type {Client} from './app.ts'

/** Returns a signed-in client for an existing account, such as one of the example province. */
export async function signedInClient(deps: Deps, nobody: Client, account: string): Promise<Client> {
  return clientForAccountId(deps, nobody, (await findOpenAccountId(deps.db, account)) ?? '')
}

export async function clientForAccountId(deps: Deps, nobody: Client, accountId: string): Promise<Client> {
  const token = await openSession(deps.db, {accountId, now: deps.clock.now(), address: '127.0.0.1', agent: 'test'})
  return nobody.as(`${sessionCookie}=${token}`)
}

type Person = {roles?: Role[]; unitId?: string | null; officialId?: string | null; name?: string}

export type TestPerson = {accountId: string; cookie: string; caller: Caller}

/**
 * Creates a test account with a session and the given roles. The roles cover the unit `unitId` and its subordinate
 * units, or all units if no unit is given.
 */
export async function createTestPerson(deps: Deps, who: Person = {}): Promise<TestPerson> {
  const {accountId, name} = await addAccount(deps, who)
  const token = await openSession(deps.db, {accountId, now: deps.clock.now(), address: '127.0.0.1', agent: 'test'})
  const caller = await callerForTestAccount(deps, accountId, name, who.officialId ?? null)
  return {accountId, cookie: `${sessionCookie}=${token}`, caller}
}

export async function addAccount(deps: Deps, {roles = [], unitId = null, officialId = null, name}: Person) {
  const accountId = newId()
  const now = deps.clock.now()
  const called = name ?? `ผู้ทดสอบ ${accountId.slice(-6)}`
  await deps.db
    .insertInto('account')
    .values({
      id: accountId,
      accountName: accountId.toLowerCase(),
      name: called,
      passwordHash: null,
      officialId,
      lang: 'th',
      accessVersion: 1,
      createdAt: now,
      lastSignInAt: now,
      closedAt: null,
      version: 1,
    })
    .execute()
  if (roles.length > 0) await grant(deps, accountId, roles, unitId)
  return {accountId, name: called}
}

async function grant(deps: Deps, accountId: string, roles: Role[], unitId: string | null) {
  await deps.db
    .insertInto('roleGrant')
    .values(
      roles.map((role) => ({
        id: newId(),
        accountId,
        role,
        scopeKind: unitId ? 'unit' : 'everywhere',
        scopeId: unitId,
        fromDay: '2020-01-01',
        toDay: null,
        grantedBy: null,
        grantedAt: deps.clock.now(),
        awaitsSecond: 0,
        confirmedBy: null,
        confirmedAt: null,
        revokedBy: null,
        revokedAt: null,
        reason: null,
        version: 1,
      })),
    )
    .execute()
}

export async function callerForTestAccount(
  deps: Deps,
  accountId: string,
  name: string,
  officialId: string | null,
): Promise<Caller> {
  const actor = await buildAccountActor(deps.db, {id: accountId, name, officialId}, deps.clock.today())
  return {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
}

/** Revokes all roles of an account, and then assigns the roles in `roles`, if any. */
export async function replaceAccountRoles(deps: Deps, accountId: string, {roles = [], unitId = null}: Person = {}) {
  await deps.db.updateTable('roleGrant').set({revokedAt: deps.clock.now()}).where('accountId', '=', accountId).execute()
  if (roles.length > 0) await grant(deps, accountId, roles, unitId)
  await deps.db
    .updateTable('account')
    .set((row) => ({accessVersion: row('accessVersion', '+', 1)}))
    .execute()
}
