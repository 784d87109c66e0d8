import test from 'ava'
import {newId} from '#lib'
import {createPasswordAccount, insertStandaloneUnit, listRecordedEventTypes, setUpAccountsOffice} from './office.ts'

const asked = <U extends string | null>(role: string, unitId: U, more: object = {}) => ({
  role,
  unitId,
  fromDay: '15/1/2570',
  toDay: '',
  reason: 'คำสั่งจังหวัดมุกดาหาร ที่ 12/2570',
  ...more,
})

test('a role is assigned over a unit for a period entered in Buddhist-era dates', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const malee = await createPasswordAccount(deps, 'malee')
  const unitId = await insertStandaloneUnit(deps)
  const path = `/accounts/${malee.accountId}/grants`
  const answer = await client
    .as(admin.cookie)
    .post(path, {...asked('auditee-contact', null), unitId, toDay: '30 ก.ย. 2570', submission: newId()})
  t.is(answer.location, `/accounts/${malee.accountId}`)
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', malee.accountId)
    .executeTakeFirst()
  t.like(grant, {
    role: 'auditee-contact',
    scopeKind: 'unit',
    scopeId: unitId,
    fromDay: '2027-01-15',
    toDay: '2027-09-30',
    grantedBy: admin.accountId,
    awaitsSecond: 0,
    waived: null,
  })
  const page = (await client.as(malee.cookie).getJson('/account')).json()
  t.is(page.grants[0].role, 'ผู้ประสานงานของหน่วยรับตรวจ')
  t.is(page.grants[0].where, 'สำนักงานคลังจังหวัดมุกดาหาร')
})

test('every error in a role assignment is reported at its field', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const malee = await createPasswordAccount(deps, 'malee')
  const unitId = await insertStandaloneUnit(deps)
  const fields = async (form: object) =>
    Object.keys((await admin.postJson(`/accounts/${malee.accountId}/grants`, form)).json().error?.fields ?? {})
  t.deepEqual(await fields({}), ['role', 'fromDay', 'reason'])
  t.deepEqual(await fields(asked('auditee-contact', null)), ['unitId'])
  t.deepEqual(await fields(asked('auditee-contact', newId(), {toDay: '14/1/2570'})), ['unitId', 'toDay'])
  t.deepEqual(await fields(asked('emperor', unitId)), ['role'])
  t.deepEqual(await fields(asked('auditee-contact', unitId)), [])
  t.deepEqual(await fields(asked('auditee-contact', unitId, {fromDay: '1/6/2570'})), ['role'])
})

test('users cannot assign a role to themselves, whatever roles they have', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator', 'governor'])
  const path = `/accounts/${admin.accountId}/grants`
  const unitId = await insertStandaloneUnit(deps)
  t.is((await client.as(admin.cookie).postJson(path, asked('auditee-contact', unitId))).status, 403)
  t.is((await client.as(admin.cookie).getJson(`${path}/new`)).status, 403)
  t.is((await deps.db.selectFrom('roleGrant').select('id').execute()).length, 2)
})

test('only an administrator can assign roles', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const malee = await createPasswordAccount(deps, 'malee')
  const unitId = await insertStandaloneUnit(deps)
  for (const role of ['governor', 'hr-head', 'chief-auditor'] as const) {
    const {cookie} = await createPasswordAccount(deps, role, [role])
    const answer = await client
      .as(cookie)
      .postJson(`/accounts/${malee.accountId}/grants`, asked('auditee-contact', unitId))
    t.true([403, 404].includes(answer.status), role)
  }
})

test('a privileged role takes effect when the governor confirms it, and neither its assigner nor its recipient can confirm it', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator', 'auditor'])
  const governor = await createPasswordAccount(deps, 'governor', ['governor'])
  const malee = await createPasswordAccount(deps, 'malee')
  const unitId = await insertStandaloneUnit(deps)
  await client.as(admin.cookie).postJson(`/accounts/${malee.accountId}/grants`, asked('auditor', unitId))
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', malee.accountId)
    .executeTakeFirstOrThrow()
  t.like(grant, {awaitsSecond: 1, confirmedAt: null, waived: null})
  const confirmation = `/accounts/grants/${grant.id}/confirmation`
  t.is((await client.as(admin.cookie).postJson(confirmation, {version: 1})).status, 403)
  t.is((await client.as(malee.cookie).postJson(confirmation, {version: 1})).status, 403)
  t.deepEqual((await client.as(malee.cookie).getJson('/account')).json().grants[0].state.label, 'รอการยืนยัน')
  const waiting = (await client.as(governor.cookie).getJson('/accounts/confirmations')).json()
  t.is(waiting.total, 1)
  t.regex(waiting.items[0].what, /ผู้ตรวจสอบภายใน/)
  const page = await client.as(governor.cookie).get(`/accounts/grants/${grant.id}`)
  t.regex(page.text, /คำสั่งจังหวัดมุกดาหาร ที่ 12\/2570/)
  const confirmed = await client.as(governor.cookie).post(confirmation, {version: '1', submission: newId()})
  t.is(confirmed.location, '/accounts/confirmations')
  t.deepEqual((await client.as(malee.cookie).getJson('/account')).json().grants[0].state.label, 'มีผล')
  t.is((await client.as(governor.cookie).postJson(confirmation, {version: 2})).status, 409)
  const types = await listRecordedEventTypes(deps)
  t.deepEqual(types, ['identity.role-grant.made', 'identity.role-grant.confirmed'])
})

test('a role assignment can be confirmed by a holder of the same role, but not by a holder of another role', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const auditor = await createPasswordAccount(deps, 'auditor', ['auditor'])
  const clerk = await createPasswordAccount(deps, 'hr', ['hr-officer'])
  const malee = await createPasswordAccount(deps, 'malee')
  await client
    .as(admin.cookie)
    .postJson(`/accounts/${malee.accountId}/grants`, asked('auditor', await insertStandaloneUnit(deps)))
  const {id} = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('accountId', '=', malee.accountId)
    .executeTakeFirstOrThrow()
  t.is((await client.as(clerk.cookie).getJson('/accounts/confirmations')).json().total, 0)
  t.is((await client.as(clerk.cookie).postJson(`/accounts/grants/${id}/confirmation`, {version: 1})).status, 403)
  t.is((await client.as(auditor.cookie).getJson('/accounts/confirmations')).json().total, 1)
  t.is((await client.as(auditor.cookie).postJson(`/accounts/grants/${id}/confirmation`, {version: 1})).status, 200)
})

test('the person asked to confirm a role assignment can reject it with a reason, and the role never takes effect', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const head = await createPasswordAccount(deps, 'head', ['head-of-office'])
  const malee = await createPasswordAccount(deps, 'malee')
  await client
    .as(admin.cookie)
    .postJson(`/accounts/${malee.accountId}/grants`, asked('hr-head', await insertStandaloneUnit(deps)))
  const {id} = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('accountId', '=', malee.accountId)
    .executeTakeFirstOrThrow()
  const refusal = `/accounts/grants/${id}/refusal`
  t.is((await client.as(head.cookie).get(refusal)).status, 200)
  const empty = await client.as(head.cookie).post(refusal, {version: '1'})
  t.is(empty.status, 422)
  t.is((await client.as(head.cookie).post(refusal, {version: '1', reason: 'ยังไม่มีคำสั่ง'})).status, 303)
  const page = (await client.as(admin.cookie).getJson(`/accounts/grants/${id}`)).json()
  t.is(page.state.label, 'ไม่ได้รับการยืนยัน')
  t.is(page.history[0].note, 'หัวหน้ากลุ่มงานบริหารทรัพยากรบุคคล · สำนักงานคลังจังหวัดมุกดาหาร · ยังไม่มีคำสั่ง')
})

test('a privileged role assigned while nobody exists to confirm it takes effect immediately, and is permanently marked as unconfirmed', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const unitId = await insertStandaloneUnit(deps)
  const governor = await createPasswordAccount(deps, 'governor')
  const head = await createPasswordAccount(deps, 'head')
  await client.as(admin.cookie).postJson(`/accounts/${governor.accountId}/grants`, asked('governor', unitId))
  await client.as(admin.cookie).postJson(`/accounts/${head.accountId}/grants`, asked('head-of-office', unitId))
  const grants = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('role', '!=', 'administrator')
    .orderBy('id')
    .execute()
  t.like(grants[0], {role: 'governor', awaitsSecond: 0, waived: 'nobody-could'})
  t.like(grants[1], {role: 'head-of-office', awaitsSecond: 1, waived: null})
  const shown = await client.as(admin.cookie).get(`/accounts/${governor.accountId}`)
  t.regex(shown.text, /มีผลโดยไม่มีผู้ยืนยัน/)
  await client
    .as(admin.cookie)
    .postJson(`/accounts/grants/${grants[0]?.id}/revocation`, {version: 1, reason: 'ย้าย', orderNumber: '1/2570'})
  const later = await client.as(admin.cookie).getJson(`/accounts/grants/${grants[0]?.id}`)
  t.regex(JSON.stringify(later.json().word), /มีผลโดยไม่มีผู้ยืนยัน/)
  t.regex(JSON.stringify(later.json().history), /มีผลโดยไม่มีผู้ยืนยัน/)
})

test('role assignments need confirmation even after all oversight officers have left, because only initial setup is exempt', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const old = await createPasswordAccount(deps, 'old', ['governor'])
  const gone = await createPasswordAccount(deps, 'gone', ['head-of-office'])
  await deps.db.updateTable('roleGrant').set({toDay: '2026-09-30'}).where('accountId', '=', old.accountId).execute()
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', gone.accountId).execute()
  const malee = await createPasswordAccount(deps, 'malee')
  await client
    .as(admin.cookie)
    .postJson(`/accounts/${malee.accountId}/grants`, asked('governor', await insertStandaloneUnit(deps)))
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', malee.accountId)
    .executeTakeFirst()
  t.like(grant, {awaitsSecond: 1, waived: null})
})

test('assigning or revoking a role takes effect on the user’s next request', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const malee = await createPasswordAccount(deps, 'malee')
  const own = client.as(malee.cookie)
  t.is((await own.getJson('/accounts')).status, 404)
  await client.as(admin.cookie).postJson(`/accounts/${malee.accountId}/grants`, asked('administrator', null))
  t.is((await own.getJson('/accounts')).status, 200)
  const {id} = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('accountId', '=', malee.accountId)
    .executeTakeFirstOrThrow()
  t.is(
    (await client.as(admin.cookie).post(`/accounts/grants/${id}/revocation`, {version: '1', reason: 'พ้นหน้าที่'})).status,
    303,
  )
  t.is((await own.getJson('/accounts')).status, 404)
})

test('a role is in force only from its start date through its end date', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const malee = await createPasswordAccount(deps, 'malee')
  const form = asked('administrator', null, {fromDay: '16/1/2570', toDay: '16/1/2570'})
  await client.as(admin.cookie).postJson(`/accounts/${malee.accountId}/grants`, form)
  const statusAfter = async (seconds: number) => {
    clock.forward(seconds)
    await deps.db.updateTable('session').set({lastSeenAt: clock.now(), createdAt: clock.now()}).execute()
    return (await client.as(malee.cookie).getJson('/accounts')).status
  }
  t.is(await statusAfter(0), 404)
  t.is(await statusAfter(86_400), 200)
  t.is(await statusAfter(86_400), 404)
})

test('the last administrator cannot be revoked', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const {id} = await deps.db.selectFrom('roleGrant').select('id').executeTakeFirstOrThrow()
  const revocation = {version: 1, reason: 'เกษียณ'}
  t.is((await client.as(admin.cookie).postJson(`/accounts/grants/${id}/revocation`, revocation)).status, 409)
  await createPasswordAccount(deps, 'second', ['administrator'])
  const revoked = await client
    .as(admin.cookie)
    .post(`/accounts/grants/${id}/revocation`, {version: '1', reason: 'เกษียณ'})
  t.is(revoked.status, 303)
})

test('of two concurrent revocations of a role assignment, only one succeeds', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  await createPasswordAccount(deps, 'malee', ['auditee-contact'])
  const {id} = await deps.db
    .selectFrom('roleGrant')
    .select('id')
    .where('role', '=', 'auditee-contact')
    .executeTakeFirstOrThrow()
  const revoke = () => client.as(admin.cookie).postJson(`/accounts/grants/${id}/revocation`, {version: 1, reason: 'x'})
  const statuses = (await Promise.all([revoke(), revoke()])).map(({status}) => status).sort()
  t.deepEqual(statuses, [200, 409])
})

test('a password link for an account with a privileged role works only after a second person confirms it', async (t) => {
  const {deps, client, clock} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const head = await createPasswordAccount(deps, 'head', ['head-of-office'])
  const clerk = await createPasswordAccount(deps, 'clerk', ['hr-officer'])
  const auditor = await createPasswordAccount(deps, 'auditor', ['auditor'])
  const {link, waits} = (await client.as(admin.cookie).postJson(`/accounts/${auditor.accountId}/links`)).json()
  t.true(waits)
  const path = new URL(link).pathname
  t.is((await client.getJson(path)).status, 409)
  const fresh = {password: 'แก่งกะเบา ยามเย็น', passwordAgain: 'แก่งกะเบา ยามเย็น'}
  t.is((await client.postJson(path, fresh)).status, 409)
  const {id} = await deps.db.selectFrom('accountLink').select('id').executeTakeFirstOrThrow()
  for (const other of [clerk, auditor])
    t.is((await client.as(other.cookie).postJson(`/accounts/links/${id}/confirmation`, {version: 1})).status, 404)
  t.is((await client.as(admin.cookie).postJson(`/accounts/links/${id}/confirmation`, {version: 1})).status, 403)
  t.is((await client.as(head.cookie).getJson('/accounts/confirmations')).json().items[0].href, `/accounts/links/${id}`)
  t.is((await client.as(head.cookie).get(`/accounts/links/${id}`)).status, 200)
  clock.forward(2 * 86_400)
  await deps.db.updateTable('session').set({lastSeenAt: clock.now(), createdAt: clock.now()}).execute()
  t.is((await client.as(head.cookie).postJson(`/accounts/links/${id}/confirmation`, {version: 1})).status, 200)
  clock.forward(2 * 86_400)
  t.is((await client.postJson(path, fresh)).status, 200)
})

test('a password link that the second person rejects never works', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  const head = await createPasswordAccount(deps, 'head', ['head-of-office'])
  const auditor = await createPasswordAccount(deps, 'auditor', ['auditor'])
  const {link} = (await client.as(admin.cookie).postJson(`/accounts/${auditor.accountId}/links`)).json()
  const {id} = await deps.db.selectFrom('accountLink').select('id').executeTakeFirstOrThrow()
  const refusal = `/accounts/links/${id}/refusal`
  t.is((await client.as(head.cookie).get(refusal)).status, 200)
  t.is((await client.as(head.cookie).post(refusal, {version: '1', reason: 'ไม่ได้ขอ'})).status, 303)
  t.is((await client.getJson(new URL(link).pathname)).status, 404)
})

test('assigning a privileged role invalidates the account’s existing password links', async (t) => {
  const {deps, client} = await setUpAccountsOffice(t)
  const admin = await createPasswordAccount(deps, 'admin', ['administrator'])
  await createPasswordAccount(deps, 'head', ['head-of-office'])
  const malee = await createPasswordAccount(deps, 'malee')
  const {link} = (await client.as(admin.cookie).postJson(`/accounts/${malee.accountId}/links`)).json()
  await client
    .as(admin.cookie)
    .postJson(`/accounts/${malee.accountId}/grants`, asked('auditor', await insertStandaloneUnit(deps)))
  t.is((await client.getJson(new URL(link).pathname)).status, 404)
  const {waits} = (await client.as(admin.cookie).postJson(`/accounts/${malee.accountId}/links`)).json()
  t.true(waits, 'the role has not taken effect yet, but whoever sets the password now would hold it then')
})
