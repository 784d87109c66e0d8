import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import type {Client} from '../../../support/app.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const base = '/personnel/leave'
const songkran = {kind: 'vacation', from: '9/4/2570', to: '19/4/2570'}
const flu = {kind: 'sick', from: '11/1/2570', to: '12/1/2570', reason: 'ไข้เลือดออก'}
const signed = {decidedOn: '14/1/2570', decidedByName: 'นายลงนาม ด้วยปากกา'}
const left = (days: string) => ({vacationLeft: days})

const textOf = (html: string) => html.replace(/<[^>]+>/g, ' ')
const read = async (client: Client, path: string) => (await client.getJson(path)).json()
const post = (client: Client, path: string, fields: object) => client.postJson(path, fields)

async function ask(t: ExecutionContext, client: Client, fields: object, path = `${base}/new`): Promise<string> {
  const answer = await post(client, path, fields)
  t.is(answer.status, 201, answer.text)
  return answer.location ?? ''
}

/** Submits one of a leave's forms, using the leave's current version. */
const send = async (client: Client, at: string, form: string, fields: object) =>
  post(client, `${at}/${form}`, {version: (await read(client, at)).version, ...fields})

async function refused(t: ExecutionContext, sent: ReturnType<typeof post>, field: string, words: RegExp) {
  const answer = await sent
  t.is(answer.status, 422, answer.text)
  t.regex(JSON.stringify(answer.json().error.fields), new RegExp(`"${field}".*${words.source}`))
}

const balance = async (client: Client, id: string, kind: string, year = 2570) =>
  (await read(client, `${base}/officials/${id}?year=${year}`)).balances.find((it: {kind: string}) => it.kind === kind)

test('the days deducted from the leave allowance and the consecutive days of absence match hand-calculated examples', async (t) => {
  const {self} = await setUpOfficeForLeaveTests(t)
  async function count(query: string) {
    const {text} = await self.get(`${base}/count?kind=${query}`)
    return /นับเป็นวันลา ([\d.]+) วัน \(ติดต่อกัน ([\d.]+) วัน\)/.exec(text)?.slice(1).map(Number)
  }
  t.deepEqual(await count('vacation&from=2027-04-09&to=2027-04-19'), [4, 11])
  t.deepEqual(await count('sick&from=2027-03-29&to=2027-04-02&endsAtNoon=yes'), [4.5, 4.5])
  t.deepEqual(await count('maternity&from=2027-01-11&to=2027-04-10'), [90, 90])
  t.deepEqual(await count('personal&from=2027-04-09&to=2027-04-12&startsAtNoon=yes&endsAtNoon=yes'), [1, 3])
  t.deepEqual(await count('paternity&from=2027-04-09&to=2027-04-19'), [4, 11])
  t.deepEqual(await count('ordination&from=2027-04-09&to=2027-04-19'), [11, 11])
  t.regex((await read(self, `${base}/count?kind=sick&from=2040-04-09&to=2040-04-10`)).count.title, /วันหยุด/)
  for (const [query, field] of [
    ['holiday&from=2027-04-09', 'kind'],
    ['sick&from=2027-02-30', 'from'],
    ['sick&from=2027-04-09&to=2027-04-08', 'to'],
    ['sick&from=2027-04-09&to=2057-04-08', 'to'],
    ['sick&from=2027-04-09&startsAtNoon=yes&endsAtNoon=yes', 'endsAtNoon'],
  ] as const) {
    const {status, text} = await self.get(`${base}/count?kind=${query}`)
    t.is(status, 422)
    t.regex(text, new RegExp(`href="#[\\w-]*${field}"`))
    t.is((await self.get(`${base}/count?kind=${query}`, {'hx-request': 'true'})).status, 200, 'half typed')
  }
})

test('the day count shows the balance and approver only to users who may read the official’s leave', async (t) => {
  const {self, as, id} = await setUpOfficeForLeaveTests(t)
  const path = `${base}/count?kind=vacation&from=2027-04-09&to=2027-04-19&official=${id}`
  t.regex(JSON.stringify((await read(self, path)).count), /จะเหลือวันลาพักผ่อน 6 วันทำการ ไม่รวมวันสะสม.*คลังจังหวัด/)
  t.is((await read(await as({roles: ['auditor']}), path)).count.items, null)
})

test('with 14 days carried over, vacation is 20 days after 6 years of service, 24 after 12 years, and 15 for a government employee', async (t) => {
  const {deps, clerk, treasury} = await setUpOfficeForLeaveTests(t)
  for (const [own, days] of [
    [{enteredOn: '2020-10-01'}, 20],
    [{enteredOn: '2014-10-01'}, 24],
    [{enteredOn: '2016-10-01'}, 24],
    [{enteredOn: '2016-10-02'}, 20],
    [{enteredOn: '2023-10-01', personnelType: 'พนักงานราชการ'}, 15],
    [{enteredOn: '2025-10-01', personnelType: 'พนักงานราชการ'}, 15],
    [{enteredOn: '2025-10-02', personnelType: 'พนักงานราชการ'}, 10],
    [{enteredOn: '2026-04-01'}, 10],
  ] as const) {
    const id = await insertTestOfficial(deps, treasury, own)
    t.is((await post(clerk, `${base}/totals/2026-04-01/officials/${id}`, left('14'))).status, 200)
    t.like(await balance(clerk, id, 'vacation'), {days, isWhole: true}, JSON.stringify(own))
  }
})

test('vacation beyond the balance is rejected, and unused days carry over to the next year', async (t) => {
  const {self, head, clerk, id} = await setUpOfficeForLeaveTests(t)
  t.like(await balance(self, id, 'vacation'), {days: 10, isWhole: false})
  const twelve = {kind: 'vacation', from: '1/2/2570', to: '16/2/2570'}
  const unsure = await ask(t, self, twelve)
  t.like((await read(head, unsure)).law.at(-1), {outcome: 'undecided'})
  await send(self, unsure, 'cancellation', {remark: 'เปลี่ยนใจ'})
  await post(clerk, `${base}/totals/2026-04-01/officials/${id}`, left('1.5'))
  await refused(t, post(self, `${base}/new`, twelve), 'to', /12 วันทำการ เกินสิทธิ 11.5/)
  await ask(t, self, songkran)
  t.like(await balance(self, id, 'vacation'), {days: 11.5, used: 4, left: 7.5})
  t.like(await balance(self, id, 'vacation', 2571), {days: 17.5, isWhole: true})
  t.like(await balance(self, id, 'vacation', 2572), {days: 10, isWhole: false})
})

test('a new official cannot take vacation before six months of service, and has 9 of 10 days left after taking one day afterwards', async (t) => {
  const {self, id} = await setUpOfficeForLeaveTests(t, {enteredOn: '2026-11-02'})
  await refused(t, post(self, `${base}/new`, {kind: 'vacation', from: '30/4/2570'}), 'to', /ไม่ครบ 6 เดือน/)
  await ask(t, self, {kind: 'vacation', from: '3/5/2570'})
  t.like(await balance(self, id, 'vacation'), {left: 9, isWhole: true})
  t.like(await balance(self, id, 'personal'), {days: 15})
  await refused(t, post(self, `${base}/new`, {...flu, from: '30/10/2569', to: ''}), 'from', /ต้องไม่อยู่ก่อนวันบรรจุ/)
})

test('4.5 days of sick leave reduce the 60 paid sick days to 55.5, and maternity leave of more than 90 days is rejected', async (t) => {
  const {self, id} = await setUpOfficeForLeaveTests(t)
  const maternity = {kind: 'maternity', from: '11/1/2570', to: '11/4/2570'}
  await refused(t, post(self, `${base}/new`, maternity), 'to', /91 วัน เกิน 90/)
  const at = await ask(t, self, {...maternity, to: '10/4/2570'})
  await refused(t, post(self, `${base}/new`, {kind: 'maternity', from: '12/4/2570'}), 'to', /เกิน 90/)
  await send(self, at, 'cancellation', {remark: 'ทดสอบ'})
  await ask(t, self, {...flu, from: '29/3/2570', to: '2/4/2570', endsAtNoon: true})
  t.like(await balance(self, id, 'sick'), {used: 4.5, left: 55.5})
})

test('overlapping leave is rejected, even when submitted concurrently, but the other half of a day can be requested', async (t) => {
  const {self} = await setUpOfficeForLeaveTests(t)
  const both = await Promise.all([1, 2].map(() => post(self, `${base}/new`, {...flu, endsAtNoon: true})))
  t.deepEqual(both.map(({status}) => status).sort(), [201, 422])
  const next = {kind: 'personal', from: '12/1/2570', reason: 'ธุระ'}
  await refused(t, post(self, `${base}/new`, next), 'from', /ซ้อนกับการลาตั้งแต่ 11 ม.ค./)
  await ask(t, self, {...next, startsAtNoon: true})
})

test('an invalid leave request is rejected at the relevant field, and the form keeps the input', async (t) => {
  const {self, as, deps, treasury} = await setUpOfficeForLeaveTests(t)
  for (const [fields, field, words] of [
    [{...flu, reason: ''}, 'reason', /./],
    [{...flu, from: '16/1/2570', to: '17/1/2570'}, 'to', /ไม่มีวันทำการ/],
    [{...flu, from: '10/1/2583', to: ''}, 'to', /ยังไม่มีตารางวันหยุด/],
    [{kind: 'vacation', from: '30/9/2570', to: '1/10/2570'}, 'to', /แยกใบลา/],
    [{kind: 'paternity', from: '1/2/2570'}, 'birthOn', /./],
    [{kind: 'paternity', from: '1/2/2570', birthOn: '2/2/2570'}, 'birthOn', /ตั้งแต่วันที่คลอด/],
    [{kind: 'paternity', from: '1/2/2570', birthOn: '1/10/2569'}, 'to', /พ้น 90 วัน/],
  ] as const)
    await refused(t, post(self, `${base}/new`, fields), field, words)
  const page = await self.post(`${base}/new`, {...flu, to: '1/1/2570', contact: 'บ้านเลขที่ 9'})
  t.regex(page.text, /ไข้เลือดออก.*บ้านเลขที่ 9/s)
  const gone = await as({officialId: await insertTestOfficial(deps, treasury, {status: 'พ้นจากราชการ'})})
  t.true([401, 409].includes((await post(gone, `${base}/new`, flu)).status))
})

test('the first unpaid day of leave depends on the child’s birth date, the years of service and the staff category', async (t) => {
  const {deps, clerk, treasury} = await setUpOfficeForLeaveTests(t)
  const employee = {personnelType: 'พนักงานราชการ', enteredOn: '2024-10-01'} as const
  const ordination = {kind: 'ordination', from: '1/3/2570', to: '29/6/2570'}
  for (const [own, fields, day] of [
    [{}, {kind: 'paternity', from: '1/2/2570', to: '5/2/2570', birthOn: '4/1/2570'}, '2027-02-04'],
    [{}, ordination, '2027-06-29'],
    [{}, {...ordination, to: '28/6/2570'}, null],
    [{enteredOn: '2026-03-02'}, ordination, '2027-03-01'],
    [employee, ordination, '2027-03-01'],
    [employee, {kind: 'maternity', from: '11/1/2570', to: '10/4/2570'}, '2027-02-25'],
  ] as const) {
    const id = await insertTestOfficial(deps, treasury, own)
    await ask(t, clerk, {...fields, ...signed}, `${base}/officials/${id}/paper`)
    const rows = await deps.db.selectFrom('officialLeave').select('unpaidFrom').where('officialId', '=', id).execute()
    t.deepEqual(rows, [{unpaidFrom: day}])
  }
})

test('a unit head approves leave up to a limit of consecutive days, the governor approves longer leave, and no one approves their own', async (t) => {
  const {deps, as, self, head, clerk, treasury, province} = await setUpOfficeForLeaveTests(t)
  const governor = await as({roles: ['governor'], unitId: province})
  const approve = {outcome: 'approve'}
  const personal = (from: string, to: string) => ask(t, self, {kind: 'personal', from, to, reason: 'ธุระ'})
  const thirty = await personal('1/2/2570', '2/3/2570')
  const more = await personal('3/3/2570', '3/3/2570')
  const beyond = await personal('4/3/2570', '18/3/2570')
  const waiting = async (client: Client) =>
    (await read(client, base)).others.waiting.map((it: {href: string}) => it.href)
  t.deepEqual([await waiting(head), await waiting(governor), (await waiting(clerk)).length], [[thirty], [more], 3])
  t.regex((await head.get('/')).text, /พิจารณาใบลาหรือบันทึกผลการพิจารณา/)
  t.is((await send(self, thirty, 'decision', approve)).status, 403)
  t.is((await send(head, more, 'decision', approve)).status, 403)
  t.is((await send(governor, beyond, 'decision', approve)).status, 403)
  await refused(t, send(head, thirty, 'decision', {outcome: 'refuse'}), 'remark', /./)
  t.like((await send(head, thirty, 'decision', approve)).json(), {state: 'approved'})
  t.is((await send(governor, thirty, 'decision', approve)).status, 409)
  t.is((await post(governor, `${more}/decision`, {...approve, version: 9})).status, 409)
  t.like((await send(governor, more, 'decision', {outcome: 'refuse', remark: 'งานเร่ง'})).json(), {state: 'refused'})
  await refused(t, send(clerk, beyond, 'decision', approve), 'decidedOn', /./)
  await refused(t, send(clerk, beyond, 'decision', {...approve, ...signed, decidedOn: '16/1/2570'}), 'decidedOn', /./)
  t.regex((await send(clerk, beyond, 'decision', {...approve, ...signed})).text, /นายลงนาม ด้วยปากกา/)
  const ownId = await insertTestOfficial(deps, treasury)
  const both = await as({roles: ['unit-head', 'agency-hr-clerk'], officialId: ownId})
  const own = await ask(t, both, songkran)
  t.deepEqual(await waiting(governor), [own])
  t.is((await send(both, own, 'decision', {...approve, ...signed})).status, 403)
  t.is((await post(both, `${base}/officials/${ownId}/paper`, {...flu, ...signed})).status, 403)
})

test('the head of a district-level office has a lower approval limit, which the office can configure', async (t) => {
  const {deps, as, named, treasury, province} = await setUpOfficeForLeaveTests(t)
  const office = named('ที่ทำการปกครองอำเภอดอนตาล').id
  const id = await insertTestOfficial(deps, office)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const approver = async (to: string) =>
    (await read(hr, `${base}/count?kind=personal&from=2027-02-01&to=${to}&official=${id}`)).count.items.at(-1).text
  t.regex(await approver('2027-02-16'), /นายอำเภอ/)
  const lower = {name: 'สำนักงานเกษตรอำเภอดอนตาล', reportsToId: treasury}
  await deps.db.updateTable('unit').set(lower).where('id', '=', office).execute()
  const fresh = await as({roles: ['hr-head'], unitId: province})
  const now = async (to: string) =>
    (await read(fresh, `${base}/count?kind=personal&from=2027-02-01&to=${to}&official=${id}`)).count.items.at(-1).text
  t.regex(await now('2027-02-15'), /เกษตรอำเภอ/)
  t.regex(await now('2027-02-16'), /คลังจังหวัด/)
  const path = '/compliance/rules/interior/leave-approver/parameters/districtPersonalDays'
  const set = await post(fresh, path, {value: '20', fromDay: '15/1/2570', reason: 'ตามคำสั่งมอบอำนาจ', version: 0})
  t.true(set.status < 300, set.text)
  t.regex(await now('2027-02-16'), /เกษตรอำเภอ/)
})

test('a leave’s reason is visible only to the official, the approver and HR, and the leave is hidden from unrelated users', async (t) => {
  const {deps, as, named, province} = await setUpOfficeForLeaveTests(t)
  const group = named('กลุ่มงานปกครอง').id
  const agency = named('ที่ทำการปกครองจังหวัดมุกดาหาร').id
  const id = await insertTestOfficial(deps, group)
  const self = await as({officialId: id})
  const at = await ask(t, self, flu)
  const knowing = [
    self,
    await as({roles: ['unit-head'], unitId: agency}),
    await as({roles: ['hr-officer'], unitId: province}),
  ]
  for (const client of knowing)
    for (const path of [at, `${at}/print`]) t.regex((await client.get(path)).text, /ไข้เลือดออก/)
  const superior = await as({roles: ['unit-head'], unitId: group})
  for (const path of [at, base, `${base}/officials/${id}`, '/trail']) {
    const {status, text} = await superior.getJson(path)
    t.is(status, 200)
    t.notRegex(text, /ไข้เลือดออก/)
  }
  for (const end of ['print', 'decision', 'cancellation', 'correction', 'mistake'])
    t.is((await superior.get(`${at}/${end}`)).status, 403, end)
  for (const who of [
    {roles: ['unit-head' as const]},
    {roles: ['agency-hr-clerk' as const]},
    {officialId: await insertTestOfficial(deps, group)},
  ]) {
    const client = await as(who)
    for (const path of [at, `${base}/officials/${id}`]) t.is((await client.get(path)).status, 404)
  }
  t.is((await self.post(`${at}/cancellation`, {remark: 'กลายเป็นปอดอักเสบ', version: '1'})).status, 303)
  // The head cannot see the remark, because the leave was withdrawn before the head decided it.
  for (const client of knowing) t.is((await client.get(at)).text.includes('ปอดอักเสบ'), client !== knowing[1])
  t.notRegex((await superior.get(at)).text, /ปอดอักเสบ/)
})

test('approved leave stays in force until its shortening or cancellation is approved', async (t) => {
  const {self, head, id} = await setUpOfficeForLeaveTests(t)
  const at = await ask(t, self, songkran)
  await send(head, at, 'decision', {outcome: 'approve'})
  const cancel = (cancelFrom: string, more = {}) =>
    send(self, at, 'cancellation', {cancelFrom, remark: 'มีงานด่วน', ...more})
  for (const day of ['8/4/2570', '20/4/2570']) await refused(t, cancel(day), 'cancelFrom', /ต้องอยู่ในช่วงวันลา/)
  t.like((await cancel('12/4/2570')).json(), {state: 'approved', daysCounted: 4})
  t.like((await send(head, at, 'decision', {outcome: 'refuse', remark: 'ไม่จำเป็น'})).json(), {
    daysCounted: 4,
    notices: [],
  })
  await cancel('12/4/2570', {cancelFromNoon: true})
  const shortened = (await send(head, at, 'decision', {outcome: 'approve'})).json()
  t.like(shortened, {state: 'approved', toDay: '2027-04-12', daysCounted: 1.5})
  t.deepEqual(shortened.notices, [])
  await cancel('9/4/2570')
  t.like((await send(head, at, 'decision', {outcome: 'approve'})).json(), {state: 'cancelled'})
  t.is((await cancel('9/4/2570')).status, 409)
  t.like(await balance(self, id, 'vacation'), {used: 0})
})

test('a holiday announced during approved leave is credited back, with a notice on the leave’s page', async (t) => {
  const {as, self, head, id, province} = await setUpOfficeForLeaveTests(t)
  const at = await ask(t, self, songkran)
  await send(head, at, 'decision', {outcome: 'approve'})
  const hr = await as({roles: ['hr-head'], unitId: province})
  const added = await post(hr, '/settings/holidays', {day: '12/4/2570', name: 'วันหยุดพิเศษ', reason: 'มติคณะรัฐมนตรี'})
  t.true(added.status < 300, added.text)
  t.regex(textOf((await self.get(at)).text), /เปลี่ยนจาก 4 วัน เป็น 3 วัน.*12 เม.ย. 2570 วันหยุดพิเศษ/s)
  t.like(await balance(self, id, 'vacation'), {used: 3})
})

test('a clerk can record leave from a paper form, correct its dates, and withdraw what was recorded by mistake', async (t) => {
  const {self, head, clerk, id} = await setUpOfficeForLeaveTests(t)
  const paper = `${base}/officials/${id}/paper`
  t.is((await post(head, paper, {...flu, ...signed})).status, 403)
  const at = await ask(t, clerk, {...flu, ...signed, reason: ''}, paper)
  t.like(await read(self, at), {state: 'approved', daysCounted: 2})
  t.is((await read(head, base)).others.away.length, 0)
  const corrected = await send(clerk, at, 'correction', {...flu, to: '15/1/2570', why: 'พิมพ์ผิด'})
  t.like(corrected.json(), {daysCounted: 5})
  t.regex(JSON.stringify(corrected.json().history), /12 มกราคม.*→ 15 มกราคม.*พิมพ์ผิด/)
  t.is((await read(head, base)).others.away[0].href, at)
  const undo = (wrong: string) => send(clerk, at, 'mistake', {wrong, why: 'บันทึกผิด'})
  await undo('decision')
  t.like(await read(self, at), {state: 'waiting'})
  await refused(t, undo('decision'), 'wrong', /ยังรออนุญาต/)
  await send(self, at, 'cancellation', {remark: 'ถอน'})
  await ask(t, self, flu)
  await refused(t, undo('decision'), 'wrong', /ซ้อนกับ/)
  await undo('leave')
  t.is((await self.get(at)).status, 404)
})

test('the sick-leave and vacation forms print with the days already taken, also as Word documents', async (t) => {
  const {deps, self, clerk, id} = await setUpOfficeForLeaveTests(t)
  await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-04'])
  const sick = await ask(t, self, flu)
  const text = textOf((await self.get(`${sick}/print`)).text)
  t.regex(
    text,
    /เรียน หัวหน้าสำนักงานคลังจังหวัด.*ขอลาป่วย เนื่องจากไข้เลือดออก.*มีกำหนด 2 วัน.*ครั้งสุดท้ายตั้งแต่วันที่ 2 พฤศจิกายน.*ลาป่วย\s*3\s*2\s*5/s,
  )
  const vacation = await ask(t, self, songkran)
  t.regex(textOf((await self.get(`${vacation}/print`)).text), /สะสม \.{10} วันทำการ/)
  await post(clerk, `${base}/totals/2026-04-01/officials/${id}`, left('14'))
  const word = await fetch(`${self.url}${vacation}/print?as=word`, {headers: {cookie: self.cookie ?? ''}})
  t.regex((await readWordXml(await word.bytes())).replace(/<[^>]+>|\u200b/g, ''), /สะสม 14 วันทำการ.*รวมเป็น 24/)
  t.is((await self.get(`${await ask(t, self, {kind: 'study', from: '1/6/2570'})}/print`)).status, 404)
})

test('the yearly leave table counts only approved days, and distinguishes zero from not recorded', async (t) => {
  const {deps, head, id, treasury, named} = await setUpOfficeForLeaveTests(t)
  await insertTestOfficial(deps, treasury, {firstName: 'อารี'})
  await insertTestOfficial(deps, named('กลุ่มงานปกครอง').id)
  await insertTestLeave(deps, id, ['sick', '2026-09-30', '2026-10-02'])
  await insertTestLeave(deps, id, ['study', '2027-01-01', '2027-01-10'])
  await insertTestLeave(deps, id, ['personal', '2027-02-01', '2027-02-01'], {state: 'waiting'})
  const {items} = await read(head, `${base}/officials`)
  t.like(items, [
    {sick: 2, personal: null, other: 10, total: 12, left: null},
    {sick: null, total: null},
  ])
  t.is(items.length, 2)
  t.is((await read(head, `${base}/officials?q=${encodeURIComponent('อารี')}`)).items.length, 1)
  const book = await fetch(`${head.url}${base}/officials/export.xlsx?year=2569`, {headers: {cookie: head.cookie ?? ''}})
  t.regex(JSON.stringify(await parseSheet(await book.bytes())), /สมชาย.*อารี/)
})

test('compliance checks store results for finished leave only if it breaches a rule', async (t) => {
  const {deps, id} = await setUpOfficeForLeaveTests(t)
  const lawful = await insertTestLeave(deps, id, ['personal', '2026-12-01', '2026-12-01'])
  const finished = await insertTestLeave(deps, id, ['sick', '2026-10-01', '2026-11-23'], {hasCertificate: 0})
  const long = await insertTestLeave(deps, id, ['sick', '2027-01-04', '2027-02-02'], {hasCertificate: 0})
  await runComplianceCheck(deps)
  const results = deps.db.selectFrom('ruleResult').select(['subjectId', 'ruleId']).where('subject', '=', 'leave')
  t.deepEqual(await results.where('subjectId', '=', lawful).execute(), [])
  t.deepEqual(await results.where('outcome', '=', 'breached').orderBy('subjectId').execute(), [
    {subjectId: finished, ruleId: 'prime-minister/sick-leave-certificate'},
    {subjectId: long, ruleId: 'prime-minister/sick-leave-certificate'},
  ])
})

test('a decided leave request is still addressed to the same job title after the unit head’s post becomes vacant', async (t) => {
  const {deps, treasury, self, head} = await setUpOfficeForLeaveTests(t)
  const director = await insertTestOfficial(deps, treasury, {
    positionTitle: 'ผู้อำนวยการ',
    positionType: 'อำนวยการ',
    positionLevel: 'สูง',
  })
  const {location} = await self.post('/personnel/leave/new', {kind: 'vacation', from: '26/1/2570'})
  t.is((await head.post(`${location}/decision`, {outcome: 'approve', version: '1'})).status, 303)
  await deps.db.updateTable('official').set({status: 'พ้นจากราชการ'}).where('id', '=', director).execute()
  t.regex((await self.getJson(`${location}/print`)).json().to, /^ผู้อำนวยการ/)
})

test('the printed form of a pending request includes the warnings from its page and the approver’s position', async (t) => {
  const {deps, self, id, as, province} = await setUpOfficeForLeaveTests(t)
  await as({roles: ['governor'], unitId: province})
  await insertTestLeave(deps, id, ['sick', '2026-10-01', '2027-01-08'])
  const request = await ask(t, self, flu)
  const {notices, law} = (await self.getJson(request)).json()
  const warnings = [...notices, ...law].filter(({isMet}) => !isMet).map(({text, sentence}) => text ?? sentence)
  const printed = await fetchPrintedDocumentText(self, `${request}/print`)
  t.not(warnings.length, 0)
  for (const warning of warnings) t.true(printed.includes(warning), warning)
  t.regex(printed, /ไม่อนุญาต.*\)\s*ผู้ว่าราชการจังหวัด\s*วันที่/s)
})
