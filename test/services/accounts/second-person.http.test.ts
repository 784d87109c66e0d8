import test, {type ExecutionContext} from 'ava'
import type {Actor, Role} from '#core'
import {findAccountActor} from '#services/accounts'
import {files} from '#services/files'
import {lateEntries} from '#services/late-entries'
import {mandates} from '#services/mandates'
import {loadRoleAppointmentOrderTasks} from '#services/mandates/role-order.tasks.ts'
import {signatures} from '#services/signatures'
import {sampleFileBytes} from '../../support/services/files.ts'
import {createPasswordAccount, insertStandaloneUnit, setUpAccountsOffice} from './office.ts'

async function newOffice(t: ExecutionContext) {
  const {deps, client, clock} = await setUpAccountsOffice(t, {modules: [files, signatures, lateEntries, mandates]})
  const admin = client.as((await createPasswordAccount(deps, 'admin', ['administrator'])).cookie)
  const unitId = await insertStandaloneUnit(deps)
  const governor = await createPasswordAccount(deps, 'governor', ['governor'], unitId)
  await deps.db.updateTable('account').set({lastSignInAt: null}).where('id', '=', governor.accountId).execute()
  async function grant(name: string, role: Role) {
    const {accountId, cookie} = await createPasswordAccount(deps, name)
    await admin.postJson(`/accounts/${accountId}/grants`, {role, unitId, fromDay: '15/1/2570', reason: 'ตามคำสั่ง'})
    const made = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId)
    return {...(await made.executeTakeFirstOrThrow()), own: client.as(cookie)}
  }
  return {deps, client, clock, admin, governor, grant, unitId}
}

test('a role assignment does not wait for confirmation by a governor who has never signed in', async (t) => {
  const {grant} = await newOffice(t)
  t.like(await grant('hr', 'hr-head'), {awaitsSecond: 0, waived: 'nobody-could'})
  t.like(await grant('auditor', 'chief-auditor'), {awaitsSecond: 1, waived: null})
})

test('a password link for a governor who has never signed in needs confirmation once a head of HR exists', async (t) => {
  const {admin, governor, grant} = await newOffice(t)
  const link = async () => (await admin.postJson(`/accounts/${governor.accountId}/links`, {})).json().waits
  t.false(await link())
  const hr = await grant('hr', 'hr-head')
  t.true(await link())
  const [waiting] = (await hr.own.getJson('/accounts/confirmations')).json().items
  t.is((await hr.own.postJson(`${waiting.href}/confirmation`, {version: 1})).status, 200)
})

const order = {doneOn: '4/1/2570', paperNumber: '12/2570', signer: 'นายสมชาย ใจดี'}
const scan = {field: 'scans', name: 'คำสั่ง.pdf', bytes: sampleFileBytes.pdf}

test('once there is a head of HR, a governor’s role assignment is confirmed by recording the signed order, and the front office gets a task for it', async (t) => {
  const {deps, admin, grant} = await newOffice(t)
  const hr = await grant('hr', 'hr-head')
  const tasksOf = async (accountId: string) => {
    const actor = (await findAccountActor(deps.db, accountId, deps.clock.today())) as Actor
    return loadRoleAppointmentOrderTasks(deps, {actor, ability: await deps.abilityOf(actor)})
  }
  const front = await grant('front', 'front-office')
  await hr.own.postJson(`/accounts/grants/${front.id}/confirmation`, {version: 1})
  const governor = await grant('new', 'governor')
  const chief = await grant('chief', 'head-of-office')
  t.like([governor, chief], [{awaitsSecond: 1}, {awaitsSecond: 1}])
  t.like(await tasksOf(hr.accountId), [{href: '/role-orders/new', count: 2, tone: 'due'}])
  const path = '/role-orders/new'
  const fields = {...order, grants: [governor.id, chief.id]}
  t.regex((await hr.own.post(path, fields)).text, /โปรดแนบไฟล์สแกน/)
  for (const other of [admin, front.own]) t.is((await other.upload(path, fields, scan)).status, 403)
  t.is((await hr.own.upload(path, fields, scan)).status, 303)
  t.is((await governor.own.get('/accounts/confirmations')).status, 200)
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 1, 'the scan is kept once')
  t.like(await tasksOf(front.accountId), [{href: '/role-orders', count: 2}])
  t.is((await front.own.getJson('/role-orders')).json().items.length, 2)
  const [{model}] = (await front.own.getJson(`/accounts/grants/${chief.id}`)).json().panels
  t.is((await front.own.get(model.acts[0].shared[0])).status, 200)
})

test('the head of HR cannot confirm their own role by recording an order', async (t) => {
  const {deps, admin, grant, unitId} = await newOffice(t)
  const hr = await grant('hr', 'hr-head')
  await grant('auditor', 'auditor')
  const other = await grant('second', 'auditor')
  const fields = {role: 'auditor', unitId, fromDay: '15/1/2570', reason: 'ตามคำสั่ง'}
  await admin.postJson(`/accounts/${hr.accountId}/grants`, fields)
  const waiting = deps.db.selectFrom('roleGrant').select('id').where('awaitsSecond', '=', 1)
  const own = await waiting.where('accountId', '=', hr.accountId).executeTakeFirstOrThrow()
  t.is((await hr.own.upload('/role-orders/new', {...order, grants: [own.id, other.id]}, scan)).status, 422)
})
