import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {createTestPerson} from '../../support/people.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../support/services/alerts.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

async function office(t: ExecutionContext) {
  const {deps, nobody, admin, addUnits} = await setUpEmptyInstallation(t)
  await addUnits()
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  async function staff(role: Role) {
    const who = await createTestPerson(deps, {roles: [role], unitId: province.id})
    return {...who, client: nobody.as(who.cookie)}
  }
  const [hr, auditor, chief] = [await staff('hr-head'), await staff('chief-auditor'), await staff('head-of-office')]
  const alert = {
    key: 'paperRecord.panel.signer',
    values: {name: ['<ก>', {key: 'layout.none'}]},
    concerns: chief.accountId,
  }
  const raise = (subject: string) =>
    transact(deps, hr.caller, async (tx) =>
      tx.record({type: 'settings.setting.changed', subject, subjectId: chief.accountId, alert}),
    )
  return {admin, hr, auditor, chief, raise}
}

test('an alert stays open until acknowledged by an oversight officer who neither caused it nor is its subject', async (t) => {
  const {hr, auditor, chief, raise} = await office(t)
  await raise('Setting')
  t.deepEqual(await readOpenAlertTexts(auditor.client), ['ลงนามโดย <ก>, ไม่มีข้อมูล'])
  t.regex((await auditor.client.get('/')).text, /ตรวจสอบรายการที่มีผู้ดำเนินการโดยลำพัง/)
  const ids = String((await readOpenAlerts(auditor.client))[0]?.id)

  for (const {client} of [hr, chief]) t.is((await client.postJson('/alerts', {ids})).status, 409)
  t.is((await readOpenAlerts(hr.client)).length, 1)
  t.is((await auditor.client.post('/alerts', {ids})).status, 303)

  t.deepEqual(await readOpenAlerts(hr.client), [])
  t.notRegex((await auditor.client.get('/')).text, /ตรวจสอบรายการที่มีผู้ดำเนินการโดยลำพัง/)
  t.true((await hr.client.get('/alerts?show=acknowledged')).text.includes(`${auditor.caller.actor.name} รับทราบเมื่อ`))
})

test('the administrator reads only the alerts about accounts and roles, and acknowledges none', async (t) => {
  const {admin, raise} = await office(t)
  await raise('Official')
  t.deepEqual(await readOpenAlerts(admin), [])
  await raise('Account')
  t.like(await readOpenAlerts(admin), [{id: null}])
})
