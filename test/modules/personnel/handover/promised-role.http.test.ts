import test, {type ExecutionContext} from 'ava'
import type {Tx} from '#core'
import {invalidField} from '#lib'
import {responsibilities} from '#services/accounts/role-grant/responsibilities.ts'
import {listRoleHolderIds} from '#services/accounts/role-grant/role-grant.store.ts'
import type {ResponsibilityTransfer} from '#services/handover'
import {runJobs} from '#services/jobs'
import {setUpWorkHandoverOffice} from '../../../support/modules/personnel/handover.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'

const successor = 'มานะ ใจดี'

/** Sets up a departing auditor with the real role, and with work that only an auditor may take over. */
async function office(t: ExecutionContext, {checksRole = true, dated = false} = {}) {
  async function pass({db, today}: Tx, {id, to}: ResponsibilityTransfer) {
    if (checksRole && !(await listRoleHolderIds(db, 'auditor', today)).includes(to?.accountId ?? ''))
      throw invalidField('ownerId', 'form.choiceUnknown')
    await db
      .updateTable('submission')
      .set({location: `task ${to?.officialId}`})
      .where('id', '=', id)
      .execute()
  }
  const o = await setUpWorkHandoverOffice(t, {role: responsibilities.role, task: {pass, dated}})
  await o.as('auditor', o.desk.official.id)
  const heir = await o.as(null, o.heir.id)
  const [admin, governor] = [await o.as('administrator'), await o.as('governor')]
  const listGrants = () =>
    o.deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', heir.accountId).execute()
  async function decideRole(noun: string) {
    const [grant] = await listGrants()
    const answer = await governor.post(`/accounts/grants/${grant?.id}/${noun}`, {version: '1', reason: 'ไม่เห็นชอบ'})
    t.is(answer.status, 303)
    await runJobs(o.deps)
  }
  return {...o, admin, listGrants, decideRole, roleKey: (await o.rows(o.chief))[0]?.key}
}

for (const fromDay of ['15/1/2570', '1/3/2570'])
  test(`work is accepted for the person who gets the role in the same form, and passes once the role is confirmed: ${fromDay}`, async (t) => {
    const o = await office(t)
    t.is((await o.send(o.chief, {successor, fromDay, [`way-${o.roleKey}`]: 'leave'})).status, 422)
    t.is((await o.send(o.chief, {successor, fromDay})).status, 303)
    t.deepEqual(await o.listGrants(), [])
    t.is((await o.send(o.admin)).status, 303)
    await o.night('2027-03-01')
    t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.chief)], [[], 'waiting'])
    await o.decideRole('confirmation')
    t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.chief)], [['task'], undefined])
  })

test('work that waits for a role becomes a failed handover when the role is rejected', async (t) => {
  const o = await office(t)
  await o.send(o.chief, {successor, fromDay: '15/1/2570'})
  await o.send(o.admin)
  await o.decideRole('refusal')
  t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.chief)], [[], 'failed'])
})

for (const [fromDay, dated, noun] of [
  ['15/1/2570', false, 'confirmation'],
  ['1/3/2570', true, 'confirmation'],
  ['1/3/2570', false, 'refusal'],
] as const)
  test(`work whose own form asks for no role waits for the ${noun} of the promised role: ${fromDay}`, async (t) => {
    const o = await office(t, {checksRole: false, dated})
    t.is((await o.send(o.chief, {successor, fromDay})).status, 303)
    t.is((await o.send(o.admin)).status, 303)
    await o.night('2027-03-02')
    t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.chief)], [[], 'waiting'])
    await o.decideRole(noun)
    const expected = noun === 'refusal' ? [[], 'failed'] : [['task'], undefined]
    t.deepEqual([await o.heldBy(o.heir.id), await o.step(o.chief)], expected)
  })

test('work does not wait for a role that the successor holds already', async (t) => {
  const o = await office(t)
  const colleague = await insertOfficialFromForm(o.deps, 3, o.desk.treasury, {firstName: 'ปิติ'})
  await o.as('auditor', colleague.id)
  t.is((await o.send(o.chief, {successor: 'ปิติ ใจดี', fromDay: '15/1/2570'})).status, 303)
  t.deepEqual(await o.heldBy(colleague.id), ['task'])
})
