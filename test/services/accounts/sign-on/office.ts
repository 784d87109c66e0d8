import type {ExecutionContext} from 'ava'
import type {Deps, Role} from '#core'
import {once} from '#lib'
import {hashPassword} from '#services/accounts/password/password.ts'
import {serve, testDeps} from '../../../support/app.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'
import {createCookieBrowser, startTestIdentityProvider} from '../../../support/services/provider.ts'

export const signOnTestPassword = 'ข้าวเหนียวริมโขง 2570'
const passwordHash = once(() => hashPassword(signOnTestPassword))

/**
 * Creates an account with a password. Unless `pid` is null, the account is linked to a new personnel file with that
 * national ID.
 */
export async function createSignOnAccount(
  deps: Deps,
  unitId: string,
  accountName: string,
  pid: string | null,
  roles: Role[] = [],
) {
  const officialId = pid === null ? null : await insertTestOfficial(deps, unitId, {nationalId: pid})
  const made = await createTestPerson(deps, {officialId, roles, unitId, name: `ผู้ใช้ ${accountName}`})
  const known = {accountName, passwordHash: await passwordHash()}
  await deps.db.updateTable('account').set(known).where('id', '=', made.accountId).execute()
  return {...made, officialId}
}

/**
 * Sets up an office with a test OpenID Connect provider. The provider identifies the user `somchai` by national ID in
 * the `sub` claim, as ThaiD (the Thai government's digital ID) does.
 */
export async function setUpSignOnOffice(t: ExecutionContext, roles: Role[] = []) {
  const deps = await testDeps(t)
  const client = await serve(t, deps)
  const provider = await startTestIdentityProvider(t, deps, client.url)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const pid = fakeNationalId(1)
  provider.people[pid] = {pid}
  const somchai = await createSignOnAccount(deps, unitId, 'somchai', pid, roles)
  const admin = await createSignOnAccount(deps, unitId, 'admin', fakeNationalId(2), ['administrator'])
  const browser = (cookie?: string) => createCookieBrowser(client.url, cookie)
  const links = () => deps.db.selectFrom('signOnLink').selectAll().execute()
  return {deps, client, provider, unitId, pid, somchai, admin, browser, links}
}
