import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {account, office, unit} from './office.ts'

async function newOffice(t: ExecutionContext) {
  const {deps, client, clock} = await office(t)
  const admin = client.as((await account(deps, 'admin', ['administrator'])).cookie)
  const unitId = await unit(deps)
  const governor = await account(deps, 'governor', ['governor'], unitId)
  await deps.db.updateTable('account').set({lastSignInAt: null}).where('id', '=', governor.accountId).execute()
  async function grant(name: string, role: Role) {
    const {accountId, cookie} = await account(deps, name)
    await admin.postJson(`/accounts/${accountId}/grants`, {role, unitId, fromDay: '15/1/2570', reason: 'ตามคำสั่ง'})
    const made = deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId)
    return {...(await made.executeTakeFirstOrThrow()), own: client.as(cookie)}
  }
  return {deps, client, clock, admin, governor, grant, unitId}
}

test('no role waits for a governor who has never signed in', async (t) => {
  const {grant} = await newOffice(t)
  t.like(await grant('hr', 'hr-head'), {awaitsSecond: 0, waived: 'nobody-could'})
  t.like(await grant('auditor', 'chief-auditor'), {awaitsSecond: 0, waived: 'nobody-could'})
})

test('a new link for the account of a governor who never came waits for HR', async (t) => {
  const {admin, governor, grant} = await newOffice(t)
  const link = async () => (await admin.postJson(`/accounts/${governor.accountId}/links`, {})).json().waits
  t.false(await link())
  const hr = await grant('hr', 'hr-head')
  t.true(await link())
  const [waiting] = (await hr.own.getJson('/accounts/confirmations')).json().items
  t.is((await hr.own.postJson(`${waiting.href}/confirmation`, {version: 1})).status, 200)
})
