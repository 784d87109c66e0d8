import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {newId} from '#lib'
import {listOfficeHolderAccounts} from '#modules/integrity/docket/guard.store.ts'
import {createPasswordLink, grantRole} from '#services/accounts'
import {createMandateByOrder} from '#services/mandates'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../support/services/alerts.ts'

async function newOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const nobody = await serve(t, deps)
  async function staff(...roles: Role[]) {
    const {accountId, cookie} = await createTestPerson(deps, {roles, unitId})
    return {accountId, path: `/accounts/${accountId}`, client: nobody.as(cookie)}
  }
  const admin = (await staff('administrator')).client
  const grantOf = (id: string) =>
    deps.db
      .selectFrom('roleGrant')
      .selectAll()
      .where('accountId', '=', id)
      .orderBy('id', 'desc')
      .executeTakeFirstOrThrow()
  async function grant(role: Role) {
    const who = await staff()
    await admin.postJson(`${who.path}/grants`, {role, unitId, fromDay: '15/1/2570', reason: 'ตามคำสั่ง'})
    return {...who, ...(await grantOf(who.accountId))}
  }
  return {deps, unitId, admin, staff, grant, grantOf}
}

const confirm = async ({client}: {client: Client}, {id}: {id: string}) =>
  (await client.postJson(`/accounts/grants/${id}/confirmation`, {version: 1})).status

for (const overseer of ['hr-head', 'chief-auditor'] as const)
  test(`once the ${overseer} has signed in, privileged roles and their password links need confirmation`, async (t) => {
    const {admin, staff, grant} = await newOffice(t)
    const second = await staff(overseer)
    for (const role of ['deputy-governor', 'auditor', 'agency-hr-clerk', 'front-office'] as const) {
      const made = await grant(role)
      t.deepEqual([made.awaitsSecond, await confirm(second, made)], [1, 200], role)
      t.true((await admin.postJson(`${made.path}/links`)).json().waits)
    }
    t.is((await second.client.getJson('/accounts/confirmations')).json().total, 4)
    t.true((await admin.postJson(`${second.path}/links`)).json().waits, 'though nobody could confirm her own')
    t.deepEqual(await readOpenAlertTexts(second.client), [])
  })

test('a user who got a role before there was a head of HR cannot confirm others’ roles until the head of HR acknowledges the alert about that role', async (t) => {
  const {grant} = await newOffice(t)
  const early = await grant('auditor')
  const hr = await grant('hr-head')
  const later = await grant('auditor')
  t.is(await confirm(early, later), 409)
  const [own, other] = await readOpenAlerts(hr.client)
  t.is(own?.id, null)
  t.regex(other?.name ?? '', /ผู้ตรวจสอบภายในโดยไม่มีผู้ยืนยัน/)
  await hr.client.postJson('/alerts', {ids: [other?.id]})
  t.is(await confirm(early, later), 200)
  const chief = await grant('chief-auditor')
  t.is(await confirm(hr, chief), 200)
  t.regex((await readOpenAlertTexts(chief.client))[0] ?? '', /บทบาทของผู้ยืนยันเองยังไม่ผ่านการตรวจสอบ/)
})

test('closing an oversight officer’s account or revoking their role needs an order number, and alerts the other officers', async (t) => {
  const {admin, staff, grantOf} = await newOffice(t)
  const auditor = await staff('chief-auditor')
  const forms = async (role: Role) => [
    `${(await staff(role)).path}/closure`,
    `/accounts/grants/${(await grantOf((await staff(role)).accountId)).id}/revocation`,
  ]
  const input = {version: '1', reason: 'ย้าย'}
  for (const path of await forms('auditor')) t.is((await admin.post(path, input)).status, 303)
  for (const path of await forms('hr-head')) {
    t.regex((await admin.get(path)).text, /บุคคลนี้เป็นผู้กำกับดูแล/)
    t.is((await admin.post(path, input)).status, 422)
    t.is((await admin.post(path, {...input, orderNumber: '9/2570'})).status, 303)
  }
  t.deepEqual(
    (await readOpenAlertTexts(auditor.client)).map((text) => text.slice(-6)),
    ['9/2570', '9/2570'],
  )
})

test('the command line can skip a required confirmation when the confirming person is unreachable, which raises alerts', async (t) => {
  const {deps, staff, grant, grantOf, unitId} = await newOffice(t)
  const hr = await staff('hr-head')
  const {accountId, client, role, scopeKind, fromDay} = await grant('chief-auditor')
  const caller = await consoleCaller(deps)
  t.false((await transact(deps, caller, (tx) => createPasswordLink(tx, hr.accountId))).waits)
  const again = {role, scopeKind, scopeId: unitId, fromDay, toDay: null, reason: null}
  await transact(deps, caller, (tx) => grantRole(tx, accountId, again, {alone: true}))
  t.like(await grantOf(accountId), {awaitsSecond: 0, waived: 'console'})
  t.is((await readOpenAlertTexts(client)).length, 2)
})

test('HR gets one alert for each way in which the administrator alone gives access to a personnel file or grants authority', async (t) => {
  const {deps, admin, staff, grant, unitId} = await newOffice(t)
  const hr = await staff('hr-head')
  const {path} = await staff()
  const file = async (number: number) => ({officialId: (await insertOfficialFromForm(deps, number, unitId)).id})
  await admin.postJson(`${path}/links`)
  await admin.postJson('/accounts', {accountName: 'plain', name: 'ทดสอบ'})
  t.deepEqual(await readOpenAlertTexts(hr.client), [])
  await admin.postJson('/accounts', {accountName: 'tied', name: 'ทดสอบ', ...(await file(1))})
  await admin.postJson(`${path}/person`, await file(2))
  await admin.postJson(`${path}/links`)
  await admin.postJson((await grant('administrator')).path, {name: 'ผู้ว่าราชการจังหวัด', version: 1})
  await file(3)
  await hr.client.postJson('/accounts/from-register', {[`take-${unitId}`]: 'yes', delivery: 'slips'})
  await file(4)
  await admin.postJson('/accounts/from-register', {[`take-${unitId}`]: 'yes', delivery: 'slips'})
  t.regex(
    (await readOpenAlertTexts(hr.client)).toReversed().join('\n'),
    /^มีการผูก.*\nมีการผูก.*\nมีการสร้างลิงก์.*\n.*ผู้ดูแลระบบ\nเปลี่ยนชื่อ.*\nมีการเชิญบุคลากร 1 คน.*$/,
  )
})

test('a password link for someone acting for the governor needs confirmation, and ending that mandate raises an alert', async (t) => {
  const {deps, admin, staff, unitId} = await newOffice(t)
  const hr = await staff('hr-head')
  const {accountId, path} = await staff()
  await transact(deps, await consoleCaller(deps), (tx) =>
    createMandateByOrder(tx, {
      ...{
        id: newId(),
        kind: 'acting-for',
        office: 'governor',
        accountId,
        position: 'ปลัดจังหวัด',
        unitId,
        orderId: newId(),
      },
      ...{matters: null, amountLimit: null, agencies: '[]', awaitsSecond: 0},
      ...{fromDay: '2027-01-01', toDay: null, orderNumber: '1/2570', orderedOn: '2027-01-01'},
    }),
  )
  t.true((await admin.postJson(`${path}/links`)).json().waits)
  await deps.db.updateTable('mandate').set({orderId: null}).execute()
  const {id} = await deps.db.selectFrom('mandate').select('id').executeTakeFirstOrThrow()
  await (await staff('front-office')).client.post(`/mandates/${id}/end`, {version: '1'})
  t.regex((await readOpenAlertTexts(hr.client)).join(), /ลงนามแทนผู้ว่าราชการจังหวัดไม่ได้อีก/)
})

test('a user given a role during initial setup cannot manage complaint cases until HR acknowledges the role, and HR can reject the role instead', async (t) => {
  const {deps, grant, grantOf} = await newOffice(t)
  const [known, unknown] = [await grant('deputy-governor'), await grant('deputy-governor')]
  const hr = await grant('hr-head')
  await hr.client.postJson('/alerts', {ids: [(await readOpenAlerts(hr.client)).at(-1)?.id]})
  const keepers = (await listOfficeHolderAccounts(deps.db, deps.clock.today())).filter(({roles}) => roles.length > 0)
  t.deepEqual(keepers.map(({accountId}) => accountId).sort(), [known.accountId, hr.accountId])
  for (const [{id}, status] of [
    [known, 409],
    [unknown, 200],
  ] as const) {
    t.is((await hr.client.get(`/accounts/grants/${id}`)).text.includes('/refusal'), status === 200)
    t.is((await hr.client.postJson(`/accounts/grants/${id}/refusal`, {version: 1, reason: 'ไม่รู้จัก'})).status, status)
  }
  t.not((await grantOf(unknown.accountId)).revokedAt, null)
})

test('the administrator is reminded until the head of HR’s account is linked to a personnel file', async (t) => {
  const {deps, unitId, admin, staff} = await newOffice(t)
  const {path} = await staff('hr-head')
  const isReminded = async () => (await admin.get('/')).text.includes(`${path}/person`)
  t.false(await isReminded())
  const officialId = await insertTestOfficial(deps, unitId)
  t.true(await isReminded())
  await admin.post(`${path}/person`, {officialId})
  t.false(await isReminded())
})
