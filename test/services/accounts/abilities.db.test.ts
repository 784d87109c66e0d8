import test from 'ava'
import {modules} from '#app/modules.ts'
import {can, canSome, consoleActor, type roles, transact} from '#core'
import {
  accounts,
  confirmGrant,
  createAccount,
  createPasswordLink,
  findAccountActor,
  findOpenAccountId,
  grantRole,
  recordSignIn,
} from '#services/accounts'
import {accountRecordKinds} from '#services/accounts/records.ts'
import {grantsInForce} from '#services/accounts/role-grant/role-grant.store.ts'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {insertStandaloneUnit} from './office.ts'

test('an administrator has permissions for accounts and settings, but none for officials', async (t) => {
  const deps = await testDeps(t, {modules})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const subjects = new Set(caller.ability.rules.filter((rule) => !rule.inverted).map(({subject}) => String(subject)))
  t.false(subjects.has('Official'))
  t.false(subjects.has('all'))
  t.false(canSome(caller.ability, 'read', 'Official'))
  t.true(canSome(caller.ability, 'read', 'Account'))
  t.true(can(caller.ability, 'change', 'Setting', {}))
})

test('the trail of an account or role assignment is readable only by users who may read that record', async (t) => {
  const deps = await testDeps(t, {modules: [accounts]})
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  const governor = await createTestPerson(deps, {roles: ['governor']})
  const auditor = await createTestPerson(deps, {roles: ['auditor']})
  const ids = async (kind: string, {caller}: typeof admin) => {
    const readable = accountRecordKinds[kind]?.readable(deps.db, caller.ability)
    if (!readable) return null
    const rows = await (readable as unknown as {execute(): Promise<{id: string}[]>}).execute()
    return rows.length
  }
  t.is(await ids('Account', admin), 3)
  t.is(await ids('Account', governor), 1)
  t.is(await ids('RoleGrant', admin), 3)
  t.is(await ids('RoleGrant', governor), 2, 'her own and the auditor’s, which is of those she confirms')
  t.is(await ids('RoleGrant', auditor), 1)
})

test('the console creates accounts, role assignments and password links under the same rules as the web pages', async (t) => {
  const deps = await testDeps(t, {modules: [accounts]})
  const actor = consoleActor('root')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const scopeId = await insertStandaloneUnit(deps)
  const give = (role: (typeof roles)[number]) => ({
    role,
    scopeKind: 'unit',
    scopeId,
    fromDay: '2027-01-01',
    toDay: null,
    reason: null,
  })
  const make = (accountName: string, role: (typeof roles)[number]) =>
    transact(deps, caller, async (tx) => {
      const id = await createAccount(tx, {accountName, name: accountName, officialId: null, lang: 'th'})
      return {id, grant: await grantRole(tx, id, give(role)), link: await createPasswordLink(tx, id)}
    })
  const governor = await make('governor', 'governor')
  await transact(deps, caller, (tx) => recordSignIn(tx, governor.id))
  const auditor = await make('auditor', 'auditor')
  t.is(await findOpenAccountId(deps.db, 'auditor'), auditor.id)
  t.is(await findOpenAccountId(deps.db, 'nobody'), null)
  const waived = await deps.db
    .selectFrom('roleGrant')
    .select('waived')
    .where('id', '=', governor.grant)
    .executeTakeFirst()
  t.is(waived?.waived, 'nobody-could')
  t.true(auditor.link.waits)
  const alone = transact(deps, caller, (tx) => confirmGrant(tx, auditor.grant, {version: 1}))
  await t.throwsAsync(alone, {message: /needsPerson/})
  const second = await findAccountActor(deps.db, governor.id, '2027-01-15')
  if (!second) return t.fail()
  const asGovernor = {...caller, actor: second, ability: await deps.abilityOf(second)}
  await transact(deps, asGovernor, (tx) => confirmGrant(tx, auditor.grant, {version: 1}))
  t.deepEqual(
    (await grantsInForce(deps.db, auditor.id, '2027-01-15')).map(({role}) => role),
    ['auditor'],
  )
  const events = await deps.db.selectFrom('event').select('actor').execute()
  t.deepEqual([...new Set(events.map((event) => event.actor))], ['console:root', 'governor'])
})
