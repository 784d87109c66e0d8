import test, {type ExecutionContext} from 'ava'
import type {Rule} from '#core/rules'
import {seedPermitApplications} from '#example/damrongtham/permission.ts'
import {runComplianceCheck} from '#modules/compliance'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {manualsPath, permitRequestsPath} from '#modules/damrongtham/permission/permission.ts'
import type {TestResponse} from '../../../support/app.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {loadServiceCounterTaskDeadlines, serveCentreOfficeOnDate} from '../../../support/modules/damrongtham/counter.ts'
import {checkAndListRuleResults} from '../../../sweeps/duties/scenarios.ts'

const manual = {
  title: 'ค้าของเก่า',
  agency: 'ปกครองจังหวัด',
  steps: 'ยื่น\nพิจารณา',
  papers: 'คำขอ\nแผนที่\nรูปถ่าย',
  days: '15',
  fee: '0',
}
const applicant = {applicant: 'นายคำพอง ใจตรง', contact: '089-000-0077', papers: ['คำขอ', 'แผนที่', 'รูปถ่าย']}

const wrong = (answer: TestResponse) => Object.keys(answer.json().error.fields)

async function counter(t: ExecutionContext) {
  const office = await setUpDamrongthamCentre(t)
  const first = (await office.officer.post(`${manualsPath}/new`, manual)).location ?? ''
  const on = async (today: string) => {
    const {officer, deps} = await serveCentreOfficeOnDate(t, office, today)
    return {
      officer,
      deps,
      dues: () => loadServiceCounterTaskDeadlines(deps, office, 'permission.due.'),
      async take(path: string, form: Record<string, string | string[]>) {
        t.is((await officer.get(path)).status, 200, path)
        const {status, location} = await officer.post(path, form)
        t.is(status, 303, path)
        t.is((await officer.get(location ?? '')).status, 200)
        return location ?? ''
      },
    }
  }
  return {...office, first, on}
}

test('a 15-day application complete on 1 March is due on 16 March, and delay explanations are due on 23 and 30 March', async (t) => {
  const {first, on} = await counter(t)
  const at = await (await on('2027-03-01')).take(`${first}/request`, {...applicant, receivedOn: '1/3/2570'})
  const last = await on('2027-03-16')
  t.deepEqual(await last.dues(), {decision: '2027-03-16'})
  t.is((await last.officer.postJson(`${at}/delay`, {why: 'รอ', explainedOn: '16/3/2570'})).status, 409)

  const {officer, deps, take, dues} = await on('2027-03-23')
  t.deepEqual(await dues(), {decision: '2027-03-16', delay: '2027-03-23'})
  await take(`${at}/delay`, {why: 'รอตรวจสถานที่', explainedOn: '23/3/2570'})
  t.is((await dues()).delay, '2027-03-30')
  t.regex((await officer.get(`${at}/papers/delay?round=1`)).text, /นายคำพอง[\s\S]*รอตรวจสถานที่[\s\S]*เลขาธิการ ก\.พ\.ร\./)
  await runComplianceCheck(deps, {full: true})
  const results = deps.db.selectFrom('ruleResult').select('outcome').where('subject', '=', 'permission-request')
  t.deepEqual(await results.orderBy('ruleId').orderBy('dueOn').execute(), [
    {outcome: 'met'},
    {outcome: 'due'},
    {outcome: 'breached'},
  ])
  t.deepEqual(wrong(await officer.postJson(`${at}/decision`, {decision: 'refused', decidedOn: '24/3/2570'})).sort(), [
    'decidedOn',
    'grounds',
  ])
  await take(`${at}/decision`, {decision: 'granted', decidedOn: '23/3/2570'})
  t.deepEqual(await dues(), {telling: '2027-03-30'})
  t.is((await officer.get(`${at}/papers/result`)).status, 404)
  await take(`${at}/telling`, {toldOn: '23/3/2570'})
  t.regex((await officer.get(`${at}/papers/result`)).text, /ผลการพิจารณาคือ อนุญาต/)
  t.deepEqual(await dues(), {})
})

test('when a rule counts working days, the task and the compliance result have the same, later due date', async (t) => {
  const office = await counter(t)
  await (await office.on('2027-03-24')).take(`${office.first}/request`, {...applicant, receivedOn: '24/3/2570'})
  const shipped = await office.on('2027-04-09')
  t.is((await shipped.dues()).delay, '2027-04-15')

  // A copy of the module list gets its own rule library, so the change below affects no other test.
  const deps = {...shipped.deps, modules: [...shipped.deps.modules]}
  const id = 'public-sector-development/permission-delay-explained'
  const rules = currentRuleCatalogue(deps).rules as Map<string, Rule>
  const rule = rules.get(id) as Rule
  const dueOn = [{day: {fact: 'later', params: {than: 'countsFrom', workingDays: 'days'}}}]
  rules.set(id, {...rule, versions: rule.versions.map((version) => ({...version, dueOn}))})

  await runComplianceCheck(deps, {full: true})
  const results = await deps.db.selectFrom('ruleResult').select('dueOn').where('ruleId', '=', id).execute()
  t.deepEqual(results, [{dueOn: '2027-04-22'}], 'two weekends and Songkran lie between')
  t.is((await loadServiceCounterTaskDeadlines(deps, office, 'permission.due.')).delay, '2027-04-22')
})

test('after twelve weeks without explaining a permit’s delay, one letter is late for the first week and settles the others as missed', async (t) => {
  const {first, on} = await counter(t)
  const at = await (await on('2027-03-01')).take(`${first}/request`, {...applicant, receivedOn: '1/3/2570'})
  const {deps, take, dues} = await on('2027-06-10')
  const states = async () =>
    (await checkAndListRuleResults({deps}, 'public-sector-development/permission-delay-explained')).map(
      ({state}) => state,
    )
  await take(`${at}/delay`, {why: 'รอตรวจสถานที่', explainedOn: '8/6/2570'})
  t.deepEqual(await states(), ['late', ...Array(10).fill('past'), 'due'])
  t.is((await dues()).delay, '2027-06-15')
  await take(`${at}/delay`, {why: 'รอลงนาม', explainedOn: '9/6/2570'})
  await take(`${at}/decision`, {decision: 'granted', decidedOn: '10/6/2570'})
  t.deepEqual(await states(), ['late', ...Array(10).fill('past'), 'met'])
})

test('an applicant can be asked only for the documents listed as missing at receipt, and a later version of the citizens’ manual does not affect the application', async (t) => {
  const {first, on, deps, governor, contact} = await counter(t)
  const {officer, take, dues} = await on('2027-01-15')
  const form = {...applicant, receivedOn: '11/1/2570', papers: ['คำขอ']}
  t.deepEqual(wrong(await officer.postJson(`${first}/request`, {...form, contact: ''})), ['contact', 'supplyBy'])
  const at = await take(`${first}/request`, {...form, supplyBy: '20/1/2570'})
  const note = async () => /<main[\s\S]*<\/main>/.exec((await officer.get(`${at}/papers/note`)).text)?.[0] ?? ''
  const signed = await note()
  t.regex(signed, /ยังขาด[\s\S]*1\. แผนที่[\s\S]*2\. รูปถ่าย[\s\S]*ผู้ยื่นคำขอ[\s\S]*เจ้าหน้าที่ผู้รับคำขอ/)

  await take(`${first}/edition`, {...manual, days: '45', papers: 'คำขอ\nโฉนด'})
  t.is((await officer.postJson(`${first}/edition`, manual)).status, 409)
  t.is((await officer.postJson(`${first}/request`, form)).status, 409)
  t.deepEqual(wrong(await officer.postJson(`${at}/papers`, {brought: ['โฉนด'], broughtOn: '12/1/2570'})), ['brought'])
  await take(`${at}/papers`, {brought: 'แผนที่', broughtOn: '12/1/2570'})
  t.deepEqual(await dues(), {papers: '2027-01-20'})
  await take(`${at}/papers`, {brought: 'รูปถ่าย', broughtOn: '14/1/2570'})
  t.deepEqual(await dues(), {decision: '2027-01-29'})
  t.is(await note(), signed)

  t.regex((await officer.get(at)).text, /089-000-0077/)
  t.notRegex((await governor.get(at)).text, /089-000-0077/)
  t.is((await governor.postJson(`${at}/withdrawal`)).status, 403)
  t.is((await contact.get(at)).status, 404)
  const tables = ['permissionRequest', 'issuedPaper', 'eventPayload'] as const
  const stored = await Promise.all(tables.map((table) => deps.db.selectFrom(table).selectAll().execute()))
  t.notRegex(JSON.stringify(stored), /089-000-0077/)
})

test('anyone can read the current version of a citizens’ manual until it is withdrawn', async (t) => {
  const {first, officer, nobody} = await counter(t)
  const {location} = await officer.post(`${first}/edition`, {...manual, days: '45', papers: 'โฉนด'})
  const {text} = await nobody.get('/tell/manuals')
  t.regex(text, /ค้าของเก่า[\s\S]*45 วัน[\s\S]*โฉนด/)
  t.notRegex(text, /รูปถ่าย/)
  await officer.post(`${location}/withdrawal`)
  t.deepEqual((await nobody.getJson('/tell/manuals')).json().manuals, [])
})

test('an application with missing documents can be returned only after the deadline for supplying them', async (t) => {
  const {first, on} = await counter(t)
  const early = await on('2027-01-20')
  const at = await early.take(`${first}/request`, {
    ...applicant,
    papers: 'คำขอ',
    receivedOn: '11/1/2570',
    supplyBy: '20/1/2570',
  })
  t.is((await early.officer.postJson(`${at}/return`)).status, 409)
  const {take, officer} = await on('2027-01-28')
  await take(`${at}/return`, {decidedOn: '21/1/2570'})
  t.regex((await officer.get(`${at}/papers/result`)).text, /21 มกราคม[\s\S]*ขอคืนคำขอ[\s\S]*แผนที่/)
})

test('the demo data has open and ended permit applications, and one can be withdrawn', async (t) => {
  const {deps, bySystem, officer} = await setUpDamrongthamCentre(t)
  await bySystem((tx) => seedPermitApplications(tx, deps))
  const listed = async (query = '') => (await officer.getJson(permitRequestsPath + query)).json().items
  const [latest, ...others] = await listed()
  t.deepEqual(
    others.map(({state}: {state: string}) => state),
    ['กำลังพิจารณา', 'ล่าช้า'],
  )
  await officer.post(`${latest.href}/withdrawal`, {grounds: 'ขอถอน', withdrawnOn: '15/1/2570'})
  t.deepEqual([(await listed('?show=ended')).length, (await listed('?show=all')).length], [2, 4])
})
