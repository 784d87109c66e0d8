// Role assignments, password links and second-factor resets can need a second person's confirmation. These tests check
// that a colleague with the same role can confirm them only for the units that the colleague's role covers.
import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {newId} from '#lib'
import {createPasswordLink, grantRole, resetSecondFactors} from '#services/accounts'
import {factorResetPath} from '#services/accounts/mfa/mfa.ts'
import {isSingleRecordRole, privilegedRoles} from '#services/accounts/role-grant/role-grant.ts'
import {overseerRoles} from '#services/alerts'
import {createMandateByOrder} from '#services/mandates'
import {type Client, serve, testDay, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {createTestPerson, replaceAccountRoles} from '../../support/people.ts'
import {insertStandaloneUnit} from './office.ts'

const clerk = 'agency-hr-clerk'
const reason = 'คำสั่งที่ 1/2570'

/** Makes a province with two agencies. A branch reports to the treasury. */
async function twoAgencies(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {db} = deps
  const nobody = await serve(t, deps)
  const province = await insertStandaloneUnit(deps, 'จังหวัด')
  async function unitBelow(reportsToId: string, name: string) {
    const id = await insertStandaloneUnit(deps, name)
    await db.updateTable('unit').set({reportsToId, provinceId: province}).where('id', '=', id).execute()
    return id
  }
  const treasury = await unitBelow(province, 'คลัง')
  const lands = await unitBelow(province, 'ที่ดิน')
  const branch = await unitBelow(treasury, 'สาขา')
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  const operator = await consoleCaller(deps)

  async function staff(unitId: string, ...roles: Role[]) {
    const {accountId, cookie} = await createTestPerson(deps, {roles, unitId})
    return {accountId, ...nobody.as(cookie)}
  }
  async function grant(accountId: string, role: Role, scopeId: string, caller = admin.caller) {
    const input = {role, scopeKind: 'unit', scopeId, fromDay: testDay, toDay: null, reason}
    const id = await transact(deps, caller, (tx) => grantRole(tx, accountId, input))
    const {waived} = await db.selectFrom('roleGrant').select('waived').where('id', '=', id).executeTakeFirstOrThrow()
    return {...decisionAt(`/accounts/grants/${id}`), waived}
  }
  const latest = (table: 'accountLink' | 'accountFactorReset') =>
    db.selectFrom(table).select(['id', 'waived']).orderBy('id', 'desc').executeTakeFirstOrThrow()
  async function link(accountId: string, caller = admin.caller) {
    await transact(deps, caller, (tx) => createPasswordLink(tx, accountId))
    const {id, waived} = await latest('accountLink')
    return {...decisionAt(`/accounts/links/${id}`), waived}
  }
  async function reset(accountId: string, caller = admin.caller) {
    await db
      .insertInto('accountFactor')
      .values({id: newId(), accountId, kind: 'app', createdAt: deps.clock.now()})
      .execute()
    await transact(deps, caller, (tx) => resetSecondFactors(deps, tx, accountId, reason))
    const {id, waived} = await latest('accountFactorReset')
    return {page: factorResetPath(id), confirmation: factorResetPath(id), refusal: factorResetPath(id), waived}
  }
  return {deps, province, treasury, lands, branch, operator, staff, grant, link, reset}
}

const decisionAt = (page: string) => ({page, confirmation: `${page}/confirmation`, refusal: `${page}/refusal`})
type Decision = ReturnType<typeof decisionAt>

const confirm = async (client: Client, {confirmation}: Decision) =>
  (await client.post(confirmation, {version: '1', answer: 'confirmed'})).status

const isListed = async (client: Client, {page}: Decision) =>
  (await client.getJson('/accounts/confirmations')).text.includes(page)

const hasTask = async (client: Client) => (await client.get('/')).text.includes('ยืนยันบทบาทและการกู้คืนบัญชี')

async function assertRefused(t: ExecutionContext, client: Client, decision: Decision, status = 404) {
  t.false(await isListed(client, decision))
  if (status === 404) t.is((await client.get(decision.page)).status, 404)
  t.is((await client.post(decision.refusal, {version: '1', answer: 'refused', reason})).status, status)
  t.is(await confirm(client, decision), status)
}

async function assertConfirms(t: ExecutionContext, client: Client, decision: Decision) {
  t.true(await isListed(client, decision))
  t.is((await client.get(decision.page)).status, 200)
  t.is(await confirm(client, decision), 303)
}

test('a user can confirm a colleague’s assignment to the user’s own role in their agency and its branches, but not in another agency or province-wide', async (t) => {
  const {province, treasury, lands, branch, staff, grant} = await twoAgencies(t)
  const chief = await staff(treasury, 'head-of-office')
  for (const role of privilegedRoles) {
    if (isSingleRecordRole(role) || overseerRoles.some((overseer) => overseer === role)) continue
    const peer = await staff(treasury, role)
    const {accountId} = await staff(treasury)
    for (const unitId of [lands, province]) {
      const waiting = await grant(accountId, role, unitId)
      // HR and the front office get 403 instead of 404. They can see every role assignment, because they handle the
      // signed orders.
      await assertRefused(t, peer, waiting, ['hr-officer', 'front-office'].includes(role) ? 403 : 404)
      t.is(await confirm(chief, waiting), 303)
    }
    for (const unitId of [treasury, branch]) await assertConfirms(t, peer, await grant(accountId, role, unitId))
  }
})

test('having a different role in another agency does not let a user confirm role assignments for that agency', async (t) => {
  const {province, treasury, lands, staff, grant} = await twoAgencies(t)
  const governor = await staff(province, 'governor')
  const peer = await staff(treasury, clerk)
  await confirm(governor, await grant(peer.accountId, 'unit-head', lands))
  const {accountId} = await staff(lands)
  await assertRefused(t, peer, await grant(accountId, clerk, lands))
  t.false(await hasTask(peer))
  const headship = await grant(accountId, 'unit-head', lands)
  t.true(await hasTask(peer))
  await assertConfirms(t, peer, headship)
})

test('during initial setup, a role assignment needs no confirmation if the only other user with that role is in another agency', async (t) => {
  const {treasury, lands, branch, staff, grant} = await twoAgencies(t)
  await staff(treasury, clerk)
  const {accountId} = await staff(lands)
  t.is((await grant(accountId, clerk, lands)).waived, 'nobody-could')
  t.is((await grant(accountId, clerk, branch)).waived, null)
})

for (const [kind, name] of [
  ['link', 'a password link'],
  ['reset', 'a factor reset'],
] as const) {
  test(`${name} can be confirmed only by holders of the same role whose scope includes the account's unit`, async (t) => {
    const {treasury, lands, branch, staff, [kind]: recover} = await twoAgencies(t)
    const peer = await staff(treasury, clerk)
    const waiting = await recover((await staff(treasury, clerk)).accountId)
    for (const unitId of [lands, branch]) {
      const outsider = await staff(unitId, clerk)
      t.false(await hasTask(outsider))
      await assertRefused(t, outsider, waiting)
    }
    await assertRefused(t, await staff(lands, clerk, 'administrator'), waiting, 403)
    t.true(await hasTask(peer))
    await assertConfirms(t, peer, waiting)
  })

  test(`${name} can no longer be confirmed by a holder of the same role if the account's roles or mandates change while it is pending`, async (t) => {
    const {deps, province, treasury, lands, operator, staff, grant, [kind]: recover} = await twoAgencies(t)
    const governor = await staff(province, 'governor')
    const peer = await staff(treasury, 'unit-head')
    const mandate = {
      ...({id: newId(), kind: 'acting-for', office: 'unit-head', position: 'คลังจังหวัด', unitId: lands} as const),
      ...{matters: null, amountLimit: null, agencies: '[]', awaitsSecond: 0, orderId: newId()},
      ...{fromDay: testDay, toDay: null, orderNumber: '1/2570', orderedOn: testDay},
    }
    const changes: ((accountId: string) => Promise<unknown>)[] = [
      (accountId) => grant(accountId, 'unit-head', lands),
      (accountId) => grant(accountId, 'auditor', treasury),
      (accountId) => transact(deps, operator, (tx) => createMandateByOrder(tx, {...mandate, accountId})),
      (accountId) => replaceAccountRoles(deps, accountId),
    ]
    for (const change of changes) {
      const {accountId} = await staff(treasury, 'unit-head')
      const waiting = await recover(accountId)
      t.true(await isListed(peer, waiting))
      await change(accountId)
      await assertRefused(t, peer, waiting)
      await assertConfirms(t, governor, waiting)
    }
  })

  test(`${name} from the console needs confirmation only if one other user holds the role for all of the account's units`, async (t) => {
    const {deps, province, treasury, lands, operator, staff, grant, [kind]: recover} = await twoAgencies(t)
    await replaceAccountRoles(deps, (await staff(province, 'hr-head')).accountId)
    await staff(treasury, clerk)
    await staff(lands, clerk)
    const {accountId} = await staff(treasury, clerk)
    await grant(accountId, clerk, lands)
    t.is((await recover(accountId, operator)).waived, 'console')
    const peer = await staff(province, clerk)
    await assertConfirms(t, peer, await recover(accountId, operator))
  })

  test(`${name} for the only oversight officer can be confirmed by a province-wide HR officer, but not by an agency’s HR officer`, async (t) => {
    const {province, treasury, operator, staff, [kind]: recover} = await twoAgencies(t)
    const {accountId} = await staff(province, 'hr-head')
    const ofAgency = await staff(treasury, 'hr-officer')
    t.is((await recover(accountId, operator)).waived, 'console')
    const ofProvince = await staff(province, 'hr-officer')
    const waiting = await recover(accountId)
    await assertRefused(t, ofAgency, waiting)
    await assertConfirms(t, ofProvince, waiting)
  })
}
