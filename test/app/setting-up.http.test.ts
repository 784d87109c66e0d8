// Tests the administrator's setup checklist, the standard units, and the default scope of each role.
import test from 'ava'
import type {Client} from '../support/app.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpEmptyInstallation} from '../support/services/new-office.ts'

type Step = {place: number; href: string; isDone: boolean}
const stepsOf = async (client: Client): Promise<Step[]> =>
  (await client.getJson('/')).json().firstSteps.flatMap(({rows}: {rows: Step[]}) => rows)

test('a step of the administrator’s setup checklist keeps its number when other steps are done', async (t) => {
  const {admin, start} = await setUpEmptyInstallation(t)
  const marks = async () => (await stepsOf(admin)).map(({place, isDone}) => (isDone ? 'x' : place)).join('')
  t.is(await marks(), '123456')
  t.is((await admin.get('/')).text.split('href="/start/units"').length, 2, 'a step is not shown as a task too')
  await start()
  await admin.post('/start/units', {})
  t.is(await marks(), 'x23x56')
  for (const {href} of await stepsOf(admin)) t.is((await admin.get(href)).status, 200, href)
})

test('one form creates the province’s standard units and district offices, and submitting it again adds nothing', async (t) => {
  const {deps, admin, as, start} = await setUpEmptyInstallation(t)
  const units = () => deps.db.selectFrom('unit').select(['id', 'name', 'abbreviation', 'kind', 'reportsToId']).execute()
  t.like(await admin.get('/start/units'), {status: 303, location: '/start'})
  t.is((await admin.post('/start/units', {})).status, 409)
  await start()
  const districts = (await admin.getJson('/start/units')).json().form.fields.districts.value
  t.is(districts, 'เมืองยโสธร\nกุดชุม')
  t.is((await (await as('hr-head', null)).post('/start/units', {})).status, 403)
  t.is((await admin.post('/start/units', {districts: 'ก'.repeat(31)})).status, 422)
  t.is((await units()).length, 1)

  t.is((await admin.post('/start/units', {districts: `${districts}\nอำเภอกุดชุม\n\nอ. ป่าติ้ว`})).status, 303)
  const created = await units()
  t.notRegex(JSON.stringify(created), /มุกดาหาร|\.มห/)
  const ofKind = (wanted: string) => created.filter(({kind}) => kind === wanted)
  t.is(ofKind('district-office').length, 3)
  t.like(ofKind('provincial-office'), [{name: 'สำนักงานจังหวัดยโสธร', abbreviation: 'สนจ.ยส'}])
  t.like(ofKind('audit-unit'), [{reportsToId: ofKind('province')[0]?.id}])
  t.is((await admin.post('/start/units', {districts})).status, 303)
  t.deepEqual(await units(), created)
})

test('the standard units are created even when the letter prefix lacks the province’s abbreviation', async (t) => {
  const {deps, admin, start} = await setUpEmptyInstallation(t)
  await start({letterPrefix: '0017'})
  t.is((await admin.post('/start/units', {})).status, 303)
  const office = deps.db.selectFrom('unit').select('abbreviation').where('kind', '=', 'provincial-office')
  t.deepEqual(await office.execute(), [{abbreviation: 'สนจ.'}])
})

test('the role assignment form suggests the role’s usual scope, and asks for confirmation of another type of scope', async (t) => {
  const {deps, admin, start, addUnits} = await setUpEmptyInstallation(t)
  await start()
  const {named} = await addUnits()
  const [province, group] = [named('จังหวัดยโสธร').id, named('กลุ่มงานควบคุมโรคติดต่อ').id]
  const {accountId} = await createTestPerson(deps, {officialId: await insertTestOfficial(deps, group)})
  const fillsAt = async (path: string) => JSON.parse((await admin.getJson(path)).json().form.fields.role.fills)
  t.like(await fillsAt(`/accounts/${accountId}/grants/new`), {
    'chief-auditor': {unitId: province},
    'head-of-office': {unitId: named('สำนักงานจังหวัดยโสธร').id},
    'auditee-contact': {unitId: named('สำนักงานสาธารณสุขจังหวัดยโสธร').id},
    administrator: {unitId: ''},
  })
  t.like(await fillsAt('/accounts/new'), {'hr-head': {unitId: province}, 'unit-head': {unitId: ''}})

  const fields = {fromDay: '15/1/2570', reason: 'คำสั่งที่ 1/2570', confirmed: 'none'}
  const grant = (role: string, unitId: string, more = {}) =>
    admin.post(`/accounts/${accountId}/grants`, {...fields, role, unitId, ...more})
  const warning = 'ไม่ใช่หน่วยตรวจสอบภายใน'
  const asked = await grant('chief-auditor', group)
  t.true(asked.status === 409 && asked.text.includes(warning))
  const account = {accountName: 'somsri', name: 'สมศรี', lang: 'th', role: 'auditor', unitId: group}
  t.true((await admin.post('/accounts', {...fields, ...account})).text.includes(warning))
  t.is((await grant('hr-officer', group)).status, 409)
  t.is((await grant('auditee-contact', province)).status, 409)
  t.is((await grant('auditee-contact', group)).status, 303)
  t.is((await grant('auditor', province)).status, 303)

  t.false((await admin.get(`/accounts/${accountId}`)).text.includes('ขอบเขตต่างจาก'), 'usual scopes get no warning')
  const confirmed = /name="confirmed" value="(\w+)"/.exec(asked.text)?.[1]
  t.is((await grant('chief-auditor', group, {confirmed})).status, 303)
  const stored = deps.db.selectFrom('roleGrant').select('id').where('role', '=', 'chief-auditor')
  t.true((await admin.get(`/accounts/grants/${(await stored.executeTakeFirst())?.id}`)).text.includes(warning))
  t.true((await admin.get(`/accounts/${accountId}`)).text.includes(warning))
})
