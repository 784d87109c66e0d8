// The forms with which a new office gets its units, accounts, positions and committee members.
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {findOpenAccountId} from '#services/accounts'
import {runJobs} from '#services/jobs'
import {readSetting} from '#services/settings'
import {type Client, testDay} from '../support/app.ts'
import {insertTestCommittee} from '../support/modules/committee/committees.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpEmptyInstallation} from '../support/services/new-office.ts'

const password = {password: 'บั้งไฟเดือนหกริมแม่น้ำชี', passwordAgain: 'บั้งไฟเดือนหกริมแม่น้ำชี'}
const listAlerts = ({db}: Deps) => db.selectFrom('alert').select('message').execute()
const listSlipPaths = (html: string) => html.match(/\/links\/[\w-]{20,}/g) ?? []
const isUsable = async (nobody: Client, link = '') => (await nobody.get(link)).status === 200

async function setUpOffice(t: ExecutionContext, fields: Record<string, string> = {}) {
  const office = await setUpEmptyInstallation(t)
  const {deps, start} = office
  await start({standardUnits: 'yes', ...fields})
  const units = await deps.db.selectFrom('unit').select(['id', 'name']).execute()
  const unitId = (name: string) => units.find((unit) => unit.name === name)?.id ?? ''
  const addOfficial = (firstName: string, unit = 'กลุ่มงานอำนวยการ', more = {}) =>
    insertTestOfficial(deps, unitId(unit), {title: 'นาง', firstName, surname: 'ใจดี', ...more})
  return {...office, units, unitId, addOfficial, province: (await findRootUnitId(deps.db)) ?? ''}
}

test('the setup form offers the 76 provinces, and creates the units and the head of HR without an alert', async (t) => {
  const {deps, admin, nobody, start} = await setUpEmptyInstallation(t)
  const {options} = (await admin.getJson('/start')).json().form.fields.province
  t.is(options.length, 76)
  t.true(options.some(({label}: {label: string}) => label === 'ยโสธร (Yasothon)'))
  t.is((await start({hrAccountName: 'somsri'})).status, 422)
  const saved = await start({standardUnits: 'yes', hrName: 'นางสมศรี ใจดี'})
  t.is(saved.status, 201)
  t.is((await nobody.post(listSlipPaths(saved.text)[0] ?? '', password)).status, 303)
  t.is((await deps.db.selectFrom('unit').select('id').where('kind', '=', 'district-office').execute()).length, 2)
  t.deepEqual(await listAlerts(deps), [])
  await start({hrName: 'นายอื่น คนอื่น'})
  const heads = await deps.db.selectFrom('roleGrant').select('waived').where('role', '=', 'hr-head').execute()
  t.deepEqual(heads, [{waived: 'first-run'}])
})

test('the setup form creates no head of HR once there is a personnel file', async (t) => {
  const {deps, start, addOfficial} = await setUpOffice(t)
  await addOfficial('สมศรี')
  await start({hrName: 'นายอื่น คนอื่น', hrAccountName: 'other'})
  t.is(await findOpenAccountId(deps.db, 'other'), null)
})

test('a corrected province name reaches the letterhead and every unit that bears it', async (t) => {
  const {deps, as, province} = await setUpOffice(t, {
    province: 'ยโส',
    address: 'ศาลากลางจังหวัดยโส ถนนแจ้งสนิท',
    places: 'เมืองยโส\nเมืองยโสธร',
  })
  const naming = {name: 'จังหวัดร้อยเอ็ด', ministry: 'กระทรวงมหาดไทย', manner: 'correction', version: '1'}
  t.is((await (await as('hr-head', province)).post(`/personnel/units/${province}/naming`, naming)).status, 303)
  t.is(await readSetting(deps.db, 'office.name', testDay), 'สำนักงานจังหวัดร้อยเอ็ด')
  t.is(await readSetting(deps.db, 'office.address', testDay), 'ศาลากลางจังหวัดร้อยเอ็ด ถนนแจ้งสนิท')
  const stale = await deps.db.selectFrom('unit').select('name').where('name', 'like', '%ยโส%').execute()
  t.deepEqual(stale, [{name: 'ที่ทำการปกครองอำเภอเมืองยโสธร'}])
})

test('staff roles and their slips wait for the head of HR, whose account is linked in the same form, and raise no alert', async (t) => {
  const {deps, admin, nobody, province, addOfficial} = await setUpOffice(t)
  const head = await createTestPerson(deps, {roles: ['hr-head'], unitId: province, name: 'นางสมศรี ใจดี'})
  const hr = nobody.as(head.cookie)
  for (const name of ['สมศรี', 'เที่ยง', 'ดูแล']) await addOfficial(name)
  const file = `file-${head.accountId}`
  t.is((await admin.getJson('/accounts/staff')).json().form.fields[file].value, 'นางสมศรี ใจดี')
  t.is((await admin.post('/accounts/staff', {})).status, 422)
  t.is((await admin.post('/accounts/staff', {'role-1': 'auditor', 'person-1': 'เทียง ใจดี'})).status, 422)
  const rows = {'role-1': 'chief-auditor', 'person-1': 'เที่ยง ใจดี', 'role-2': 'administrator', 'person-2': 'ดูแล ใจดี'}
  const slips = listSlipPaths(
    (await admin.post('/accounts/staff', {...rows, 'role-3': 'auditor', [file]: 'นางสมศรี ใจดี'})).text,
  )
  const usable = () => Promise.all(slips.map((link) => isUsable(nobody, link)))
  t.deepEqual(await usable(), [false, false])
  const waiting: {href: string}[] = (await hr.getJson('/accounts/confirmations')).json().items
  t.is(waiting.length, 2)
  for (const {href} of waiting) {
    t.is((await admin.post(`${href}/confirmation`, {version: '1'})).status, 403)
    t.is((await hr.get(href)).status, 200)
    t.is((await hr.post(`${href}/confirmation`, {version: '1'})).status, 303)
  }
  t.deepEqual(await usable(), [true, true])
  t.deepEqual(await listAlerts(deps), [])
  t.is((await admin.post('/accounts/staff', rows)).status, 422)
})

test('linking the head of HR to a file with another name raises an alert', async (t) => {
  const {deps, admin, province, addOfficial} = await setUpOffice(t)
  const {accountId} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province, name: 'นางสมศรี ใจดี'})
  await addOfficial('สมใจ')
  t.is((await admin.post('/accounts/staff', {[`file-${accountId}`]: 'สมใจ ใจดี'})).status, 303)
  t.is((await listAlerts(deps)).length, 1)
})

test('every standard office has its department proposed, and the step is done only when all offices have positions', async (t) => {
  const {deps, as, units, unitId, province, addOfficial} = await setUpOffice(t)
  const held = {positionTitle: 'นักจัดการงานทั่วไป', positionType: 'วิชาการ', positionLevel: 'ชำนาญการ'} as const
  for (const [at, {id}] of units.entries())
    await insertTestOfficial(deps, id, {...held, positionNumber: String(at + 1)})
  await addOfficial('ไม่มีเลข', 'กลุ่มงานอำนวยการ', {positionNumber: null})
  const hr = await as('hr-head', province)
  const path = '/personnel/positions/from-officials'
  const proposed = async (): Promise<Record<string, string>> =>
    Object.fromEntries(
      (await hr.getJson(path)).json().form.list.map(({name, value}: Record<string, string>) => [name, value]),
    )
  const isStepOpen = async () => (await hr.getJson('/')).json().firstSteps.length > 0
  t.false(Object.values(await proposed()).includes(''))
  const treasury = `department-${unitId('สำนักงานคลังจังหวัดยโสธร')}`
  t.is((await proposed())[treasury], 'กรมบัญชีกลาง')
  await hr.post(path, {[treasury]: 'กรมบัญชีกลาง', apply: 'yes'})
  await runJobs(deps)
  t.true(await isStepOpen())
  await hr.post(path, await proposed())
  await runJobs(deps)
  t.is((await deps.db.selectFrom('position').select('id').execute()).length, units.length)
  t.false(await isStepOpen())
})

test('one form seats a committee by name and by title, and its slips work once the head of HR confirms them', async (t) => {
  const {deps, as, nobody, province, unitId, addOfficial} = await setUpOffice(t)
  const treasury = 'สำนักงานคลังจังหวัดยโสธร'
  await addOfficial('มั่งมี', treasury, {
    positionTitle: 'คลังจังหวัด',
    positionNumber: '1',
    positionType: 'อำนวยการ',
    positionLevel: 'สูง',
  })
  await addOfficial('สมใจ')
  await createTestPerson(deps, {officialId: await addOfficial('มีบัญชี')})
  const hr = await as('hr-head', province)
  await hr.post('/personnel/positions/from-officials', {[`department-${unitId(treasury)}`]: 'กรมบัญชีกลาง', apply: 'yes'})
  await runJobs(deps)
  const secretary = await as('committee-secretary', province)
  const path = `/committees/${await insertTestCommittee(deps, province, {kind: 'ordinary'})}/members/all`
  t.is((await secretary.get(path)).status, 200)
  const form = {
    'name-chair_1': 'ผู้ว่าราชการจังหวัดยโสธร',
    'name-member_1': 'คลังจังหวัดยโสธร',
    'name-member_2': 'สมใจ ใจดี',
    'name-member_3': 'มีบัญชี ใจดี',
    'name-expert_1': 'นายรอบรู้ นอกราชการ',
    'post-expert_1': 'ทนายความ',
    fromDay: '15/1/2570',
    invite: 'yes',
    version: '0',
    confirmed: 'none',
  }
  const twice = await secretary.postJson(path, {...form, 'name-member_4': 'นางสมใจ ใจดี'})
  t.deepEqual(Object.keys(twice.json().error.fields), ['name-member_4'])
  t.regex((await secretary.post(path, {...form, 'name-member_2': 'สมไจ ใจดี'})).text, /เป็นบุคคลภายนอกใช่หรือไม่/)
  const slips = listSlipPaths((await secretary.post(path, form)).text)
  const usable = () => Promise.all(slips.map((link) => isUsable(nobody, link)))
  t.deepEqual(await usable(), [false, false, false])
  const seats = await deps.db.selectFrom('committeeMember').select(['positionId', 'grantId']).execute()
  t.deepEqual(
    [seats.length, seats.filter((seat) => seat.positionId).length, seats.filter((seat) => seat.grantId).length],
    [5, 1, 4],
  )
  t.is((await secretary.post(path, {...form, 'name-chair_1': ''})).status, 409)

  const confirmation = '/accounts/confirmations/invitations'
  t.true((await hr.get('/')).text.includes(`href="${confirmation}"`))
  const links = (await hr.getJson(confirmation))
    .json()
    .form.fields.links.options.map(({value}: {value: string}) => value)
  t.is((await secretary.post(confirmation, {links})).status, 422)
  t.is((await hr.post(confirmation, {links})).status, 303)
  t.deepEqual(await usable(), [true, true, true])
  t.deepEqual(await listAlerts(deps), [])
})
