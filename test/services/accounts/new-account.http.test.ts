import test, {type ExecutionContext} from 'ava'
import {serve, testDeps} from '../../support/app.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const client = await serve(t, deps)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const hr = client.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'มานะ'})
  const form = {accountName: 'mana', person: 'มานะ ใจดี', role: 'auditor', unitId, fromDay: '15/1/2570', reason: 'ย้าย'}
  const stored = () =>
    deps.db
      .selectFrom('account')
      .leftJoin('roleGrant', 'accountId', 'account.id')
      .select(['name', 'officialId', 'role', 'scopeId', 'awaitsSecond'])
      .where('accountName', '=', 'mana')
      .executeTakeFirst()
  return {deps, admin, hr, unitId, officialId, form, stored}
}

test('one form creates an official’s account, alerts HR, and assigns a role that awaits a second person’s confirmation', async (t) => {
  const {admin, hr, unitId, officialId, form, stored} = await office(t)
  const {text} = await admin.post('/accounts', form)
  t.deepEqual(await stored(), {name: 'นายมานะ ใจดี', officialId, role: 'auditor', scopeId: unitId, awaitsSecond: 1})
  t.regex(text, /ผู้ตรวจสอบภายใน · จังหวัดมุกดาหาร.*รอการยืนยัน/s)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.regex((await readOpenAlertTexts(hr)).join('\n'), /^มีการผูกบัญชี.*$/)
})

test('an account can be created without a personnel file, and a role that needs no confirmation raises an alert', async (t) => {
  const {admin, hr, form, stored} = await office(t)
  const {link, waits} = (
    await admin.postJson('/accounts', {...form, person: '', name: 'คนนอก', role: 'administrator'})
  ).json()
  t.like(await stored(), {name: 'คนนอก', officialId: null, role: 'administrator', scopeId: null})
  t.true(Boolean(link) && !waits)
  t.regex((await readOpenAlertTexts(hr)).join('\n'), /ผู้ดูแลระบบ/)
})

test('a partial or ambiguous name makes the form ask which official is meant', async (t) => {
  const {deps, admin, unitId, form, stored} = await office(t)
  const officialId = await insertTestOfficial(deps, unitId, {firstName: 'มานะ'})
  await insertTestOfficial(deps, unitId, {firstName: 'ปิติ'})
  for (const person of ['มาน', form.person]) {
    const {status, text} = await admin.post('/accounts', {...form, person})
    t.deepEqual([status, text.match(/name="officialId"/g)?.length, text.includes(officialId)], [422, 2, true])
  }
  t.is((await admin.post('/accounts', {...form, person: 'ปิติ ใจดี', officialId})).status, 422)
  await admin.post('/accounts', {...form, officialId})
  t.like(await stored(), {officialId})
})

test('errors in the person, account and role fields are reported together, and nothing is saved', async (t) => {
  const {admin, form, stored} = await office(t)
  const wrong = async (more: object) =>
    Object.keys((await admin.postJson('/accounts', {...form, ...more})).json().error.fields).sort()
  t.deepEqual(await wrong({person: 'ไม่มี ตัวตน', toDay: '1/1/2570'}), ['person', 'toDay'])
  t.deepEqual(await wrong({person: '', role: ''}), ['name', 'role'])
  t.is(await stored(), undefined)
  t.is((await admin.postJson('/accounts', form)).status, 201)
  t.deepEqual(await wrong({unitId: '', reason: ''}), ['accountName', 'person', 'reason', 'unitId'])
})

test('creating an account for a second governor needs confirmation first', async (t) => {
  const {deps, admin, unitId, form, stored} = await office(t)
  await createTestPerson(deps, {roles: ['governor'], unitId})
  const confirmed = (html: string) => /name="confirmed" value="([^"]*)"/.exec(html)?.[1] ?? ''
  const send = (html: string) => admin.post('/accounts', {...form, role: 'governor', confirmed: confirmed(html)})
  const asked = await send((await admin.get('/accounts/new')).text)
  t.is(await stored(), undefined)
  await send(asked.text)
  t.like(await stored(), {role: 'governor'})
})
