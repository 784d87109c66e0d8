import test, {type ExecutionContext} from 'ava'
import {canSome, type Deps, type Role, transact} from '#core'
import {findRootUnitId} from '#modules/compliance'
import {runJobs, scheduleJob} from '#services/jobs'
import {issueRegisterNumber, nextOrderNumber} from '#services/registers'
import {changeSettings, readSetting, requireLetterNumberPrefix} from '#services/settings'
import {type Client, depsWithDatabase, serve, testDay} from '../support/app.ts'
import {consoleCaller} from '../support/console.ts'
import {countQueries} from '../support/databases/queries.ts'
import {insertTestCommittee} from '../support/modules/committee/committees.ts'
import {setUpReferralOffice} from '../support/modules/damrongtham/links.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {readOpenAlertTexts} from '../support/services/alerts.ts'
import {setUpEmptyInstallation, yasothonSetupInput} from '../support/services/new-office.ts'
import {listOpenSetupSteps} from '../support/services/tasks.ts'

const without = (...off: string[]) => ({modules: yasothonSetupInput.modules.filter((name) => !off.includes(name))})
const hrefsOn = async (client: Client) =>
  [...(await client.get('/')).text.matchAll(/href="([^"]+)"/g)].map(([, href]) => href)
const subjectsJudged = async ({db}: Deps) =>
  (await db.selectFrom('ruleResult').select('subject').distinct().execute()).map(({subject}) => subject)

async function officeWithUnits(t: ExecutionContext) {
  const office = await setUpEmptyInstallation(t)
  return {...office, province: (await seedTestUnits(office.deps)).named('จังหวัดมุกดาหาร').id}
}

test('the initial setup form saves the province, letter prefix, districts and last document numbers, and the Today page links to the form until it is saved', async (t) => {
  const {deps, admin, start} = await setUpEmptyInstallation(t)
  t.true((await hrefsOn(admin)).includes('/start'))
  t.regex((await admin.get('/start')).text, /value="15\/0?1\/2570"/)
  t.is((await start({'last-order': '๑๒๐'})).status, 200)
  t.is(await readSetting(deps.db, 'office.name', testDay), 'สำนักงานจังหวัดยโสธร')
  t.is(await requireLetterNumberPrefix(deps.db, testDay), 'ยส 0017.1')
  t.deepEqual(await readSetting(deps.db, 'centre.places', testDay), ['เมืองยโสธร ในเมือง ตาดทอง', 'กุดชุม'])
  const province = (await findRootUnitId(deps.db)) ?? ''
  t.is(await nextOrderNumber(deps.db, province, 2570), 121)
  const next = await listOpenSetupSteps(admin).then((steps) => steps.map(({href}) => href))
  t.false(next.includes('/start'))
  t.true(next.includes('/start/units'))

  const stored = () => deps.db.selectFrom('setting').select('id').execute()
  const before = await stored()
  t.is((await start({province: 'ร้อยเอ็ด', 'last-order': '102'})).status, 200)
  t.deepEqual(await stored(), before)
  t.is(await nextOrderNumber(deps.db, province, 2570), 103)
  t.deepEqual(await deps.db.selectFrom('unit').select('name').execute(), [{name: 'จังหวัดยโสธร'}])
})

test('the start form reports all invalid fields at once, and rejects a stale version', async (t) => {
  const {start} = await setUpEmptyInstallation(t)
  const wrong = await start({
    province: '',
    letterPrefix: '',
    'last-letter': 'สิบ',
    recordsBegin: '15/1/2571',
    ...without('audit'),
  })
  t.is(wrong.status, 422)
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), [
    'last-letter',
    'letterPrefix',
    'modules',
    'province',
    'recordsBegin',
  ])
  await start()
  t.is((await start({version: '0'})).status, 409)
})

test('the start form cannot change the last number of a register that has already issued a number', async (t) => {
  const {deps, admin, start, province} = await officeWithUnits(t)
  const holder = {subject: null, subjectId: null, label: 'คำสั่งแรก', on: testDay}
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await issueRegisterNumber(tx, deps, {provinceId: province, code: 'order'}, {manner: 'next'}, holder)
  })
  t.notRegex((await admin.get('/start')).text, /last-order/)
  await start({'last-order': '500'})
  t.is(await nextOrderNumber(deps.db, province, 2570), 2)
})

test('a disabled module loses its menu, pages, permissions and rules in every process, and regains them when enabled', async (t) => {
  const {deps, admin, start, province} = await officeWithUnits(t)
  const committee = await insertTestCommittee(deps, province)
  const other = await serve(t, depsWithDatabase(deps.db, {keys: deps.keys}))
  const {cookie, caller} = await createTestPerson(deps, {roles: ['committee-secretary'], unitId: province})
  const secretary = other.as(cookie)
  const seen = async () => {
    await runJobs(deps)
    return [
      (await hrefsOn(secretary)).includes('/committees'),
      (await secretary.get(`/committees/${committee}`)).status === 200,
      canSome(await deps.abilityOf(caller.actor), 'read', 'Committee'),
      (await subjectsJudged(deps)).includes('committee'),
    ]
  }
  await start()
  t.deepEqual(await seen(), [true, true, true, true])
  await start(without('committee'))
  t.deepEqual(await seen(), [false, false, false, false])
  t.regex((await secretary.get('/meetings')).text, /ปิดการใช้งานส่วนนี้/)
  t.regex((await admin.get('/meetings')).text, /href="\/start"/)
  await start()
  t.deepEqual(await seen(), [true, true, true, true])
})

test('a disabled module runs no nightly jobs and closes its public form', async (t) => {
  const {deps, nobody, start} = await officeWithUnits(t)
  await transact(deps, await consoleCaller(deps), (tx) => changeSettings(tx, 'เปิดรับเรื่อง', {'centre.open': 'on'}))
  const seen = async () => {
    const id = await scheduleJob(deps.db, {kind: 'damrongtham.remind'})
    await runJobs(deps)
    const {result} = await deps.db.selectFrom('job').select('result').where('id', '=', id).executeTakeFirstOrThrow()
    return [
      result !== '{}',
      (await nobody.get('/tell')).status,
      (await nobody.get('/sign-in')).text.includes('"/tell"'),
    ]
  }
  t.deepEqual(await seen(), [true, 200, true])
  await start(without('damrongtham'))
  t.deepEqual(await seen(), [false, 404, false])
})

test('disabling a module also disables the modules that depend on it, and adds no query to a page', async (t) => {
  const {deps, admin, as, province} = await officeWithUnits(t)
  const auditor = await as('chief-auditor', province)
  const queries = countQueries(deps)
  const queriesOfPage = async () => {
    await auditor.getJson('/settings/holidays')
    queries.reset()
    await auditor.getJson('/settings/holidays')
    return queries.count()
  }
  const before = await queriesOfPage()
  t.is((await admin.post('/settings/modules.off', {value: ['audit'], reason: 'ยังไม่ใช้'})).status, 303)
  t.is(await queriesOfPage(), before)
  t.deepEqual(await deps.modulesOff(), ['audit', 'quality'])
  t.deepEqual(
    (await hrefsOn(auditor)).filter((href) => href?.startsWith('/audit')),
    [],
  )
})

test('an approval request of a disabled module is hidden and cannot be signed until the module is enabled', async (t) => {
  const {chief, sorted, bySystem} = await setUpReferralOffice(t)
  const {id, version} = await (await (await sorted()).proposed()).paper()
  const switchOff = (off: string[]) => bySystem((tx) => changeSettings(tx, 'ทดลอง', {'modules.off': off}))
  const sign = async () =>
    (await chief.post(`/decisions/${id}/signature`, {version: String(version), outcome: 'approve'})).status
  await switchOff(['damrongtham'])
  t.false((await chief.get('/decisions')).text.includes(id))
  t.is(await sign(), 404)
  await switchOff([])
  t.is(await sign(), 303)
})

test('the administrator can correct a mistyped province name, but cannot rename any other unit', async (t) => {
  const {deps, admin, start, addUnits} = await setUpEmptyInstallation(t)
  await start({province: 'ยโสทร'})
  const naming = {name: 'จังหวัดยโสธร', ministry: 'กระทรวงมหาดไทย', manner: 'correction', version: '1'}
  t.is((await admin.post(`/personnel/units/${await findRootUnitId(deps.db)}/naming`, naming)).status, 303)
  const {units, named} = await addUnits()
  t.is(units.filter(({kind}) => kind === 'province').length, 1)
  t.is((await admin.post(`/personnel/units/${named('สำนักงานจังหวัดยโสธร').id}/naming`, naming)).status, 403)
})

test('oversight officers are alerted when the administrator later disables a module or changes the start date of the records', async (t) => {
  const {deps, admin, start} = await setUpEmptyInstallation(t)
  await start(without('privacy'))
  const later = depsWithDatabase(deps.db, {today: '2027-01-16', keys: deps.keys})
  const client = await serve(t, later)
  const signedIn = async (role: Role, unitId: string | null) =>
    client.as((await createTestPerson(later, {roles: [role], unitId})).cookie)
  const hr = await signedIn('hr-head', await findRootUnitId(deps.db))
  t.deepEqual(await readOpenAlertTexts(hr), [])
  const version = String((await admin.getJson('/start')).json().form.version)
  const changed = {...yasothonSetupInput, ...without('privacy', 'control'), recordsBegin: '16/1/2570', version}
  t.is((await (await signedIn('administrator', null)).post('/start', changed)).status, 303)
  const text = String(await readOpenAlertTexts(hr))
  t.regex(text, /เป็น “[^”]*ควบคุมภายใน/)
  t.regex(text, /จาก “15 ม.ค. 2570” เป็น “16 ม.ค. 2570”/)
})
