import test, {type ExecutionContext} from 'ava'
import {addMs, pluckIds} from '#lib'
import {addDays} from '#thai'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {
  type ApiClient,
  answerAll,
  createApiClient,
  readAllPages,
  readChangedIds,
} from '../../../support/services/tokens.ts'

const base = '/personnel/leave'
const signed = {decidedOn: '2027-01-14', decidedByName: 'นายลงนาม ด้วยปากกา'}
const flu = {kind: 'sick', from: '2027-01-11', to: '2027-01-12', reason: 'ไข้เลือดออก', contact: 'หอผู้ป่วยใน'}
const vacation = {kind: 'vacation', from: '2027-01-11', to: '2027-01-15'}

async function openOffice(t: ExecutionContext) {
  const office = await setUpOfficeForLeaveTests(t)
  const {deps, as, province} = office
  const program = await createApiClient(office.clerk)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const paper = `${base}/officials/${office.id}/paper`
  async function record(fields: object, by = program, path = paper): Promise<string> {
    const {status, text, json} = await by.postJson(path, {...signed, ...fields})
    t.is(status, 201, text)
    return json().id
  }
  /** Runs `change`, and returns what a program then reads as changes. */
  async function watch(change: () => Promise<unknown>, path = base) {
    const since = addMs(deps.clock.now(), 1)
    await change()
    return (who: ApiClient = program) => readChangedIds(who, path, since)
  }
  return {...office, program, hr, paper, record, watch}
}

test('a period is counted as the manual shows, and a wrong period is refused', async (t) => {
  const {program} = await openOffice(t)
  const count = async (query: string) => (await program.get(`${base}/count?kind=vacation&${query}`)).json()
  t.deepEqual(await count('from=2027-01-15&to=2027-01-18&startsAtNoon=yes'), {daysCounted: 1.5, daysInARow: 3.5})
  t.deepEqual(await count('from=2040-01-16'), {daysCounted: null, daysInARow: 1})
  t.deepEqual(Object.keys((await count('from=2027-01-15&to=2027-01-14')).error.fields), ['to'])
})

test('a program gets the checks and questions of the paper form, and cannot name its owner as the approver', async (t) => {
  const {as, head, self, program, paper, record} = await openOffice(t)
  const refused = async (fields: object, by = program) =>
    Object.keys((await by.postJson(paper, {...signed, ...fields})).json().error.fields)
  const both = await createApiClient(await as({roles: ['unit-head', 'agency-hr-clerk'], name: 'นายบันทึก เองได้'}))
  t.deepEqual(await refused({...flu, decidedByName: 'นายบันทึก เองได้'}, both), ['decidedByName'])
  t.deepEqual(await refused({...flu, decidedByName: undefined, decidedOn: undefined}), ['decidedOn', 'decidedByName'])
  t.deepEqual(await refused({...flu, standIn: 'นายแทน'}), ['standIn'])
  for (const owner of [head, self])
    t.is((await (await createApiClient(owner)).postJson(paper, {...flu, ...signed})).status, 403)
  await record({...flu, decidedByName: 'นางคลัง จังหวัด'}, both)
  t.is((await program.postJson(paper, {...flu, ...signed})).status, 422, 'the days are taken')
  const tooLong = {kind: 'Vacation', from: '2027-02-01', to: '2027-04-30', ...signed}
  const asked = await program.postJson(`${paper}?lang=en`, tooLong)
  t.regex(asked.json().error.questions[0].question, /the rule check will report a breach/)
  await record({...tooLong, answers: answerAll(asked)}, program, `${paper}?lang=en`)
})

test('a correction keeps the omitted fields, and only those who record leave can correct or withdraw it', async (t) => {
  const {head, program, record} = await openOffice(t)
  const id = await record({...flu, startsAtNoon: true, hasCertificate: true, isFullyPaid: false, signedAs: 'head'})
  const at = `${base}/${id}`
  const before = (await program.get(at)).json()
  t.like(before, {...flu, ...signed, startsAtNoon: true, hasCertificate: true, isFullyPaid: false, daysCounted: 1.5})
  const why = 'พิมพ์ผิด'
  const corrected = await program.postJson(`${at}/correction`, {to: '2027-01-13', contact: null, why})
  t.deepEqual(corrected.json(), {
    ...before,
    to: '2027-01-13',
    contact: null,
    daysCounted: 2.5,
    daysInARow: 2.5,
    version: 2,
  })
  const approver = await createApiClient(head)
  for (const form of ['correction', 'mistake']) {
    t.is((await approver.postJson(`${at}/${form}`, {why})).status, 403, form)
    t.is((await program.postJson(`${at}/${form}`, {why, version: 1})).status, 409, form)
  }
  t.is((await program.postJson(`${at}/mistake`, {why, wrong: 'decision'})).status, 422)
  t.is((await program.postJson(`${at}/mistake`, {why})).status, 200)
  t.is((await program.get(at)).status, 404)
})

test('the reason for sick leave reaches the tokens of those who see it on the page, and other agencies see nothing', async (t) => {
  const {as, named, province, id, self, head, clerk, record} = await openOffice(t)
  const at = `${base}/${await record({...flu, hasCertificate: true, decidedByName: 'นางคลัง จังหวัด'})}`
  const deputy = await as({roles: ['deputy-governor'], unitId: province})
  const seen = []
  for (const person of [self, head, clerk, deputy, await as({roles: ['unit-head']})]) {
    const program = await createApiClient(person)
    const answer = (await program.get(at)).json()
    const isOnPage = (await person.get(at)).text.includes(flu.reason)
    t.deepEqual(
      ['kind', 'reason', 'contact', 'hasCertificate'].map((field) => field in answer),
      [true, isOnPage, isOnPage, isOnPage],
    )
    t.like((await program.get(base)).json(), {total: 1})
    seen.push(isOnPage)
  }
  t.deepEqual(seen, [true, true, true, false, false])
  const other = await createApiClient(
    await as({roles: ['agency-hr-clerk'], unitId: named('ที่ทำการปกครองอำเภอดอนตาล').id}),
  )
  for (const path of [at, `${base}/officials/${id}`]) t.is((await other.get(path)).status, 404, path)
  t.deepEqual((await other.get(`${base}?official=${id}`)).json().items, [])
})

test('the balance is that of the official’s page, in any year', async (t) => {
  const {id, clerk, program, record} = await openOffice(t)
  await record(vacation)
  const at = `${base}/officials/${id}`
  const {year, balances} = (await program.get(at)).json()
  t.like(
    [year, balances],
    [
      2570,
      [
        {kind: 'vacation', used: 5, left: 5, isWhole: false},
        {kind: 'sick', isRecorded: false},
      ],
    ],
  )
  t.is((await clerk.getJson(at)).json().tiles[0].value, '5')
  for (const other of [2400, 2569, 2799])
    t.like((await program.get(`${at}?year=${other}`)).json().balances, [{used: 0}])
})

test('the list pages through all leave, and filters by official, unit, type, state and dates', async (t) => {
  const {deps, named, id, treasury, hr} = await openOffice(t)
  const ids = []
  for (let index = 0; index < 101; index++) {
    const day = addDays('2026-01-01', index)
    ids.push(await insertTestLeave(deps, id, ['personal', day, day]))
  }
  const otherId = await insertTestOfficial(deps, named('ที่ทำการปกครองอำเภอดอนตาล').id)
  const waiting = await insertTestLeave(deps, otherId, ['sick', '2026-12-30', '2027-01-05'], {state: 'waiting'})
  const program = await createApiClient(hr)
  const list = async (query: string) =>
    (await readAllPages(program, `${base}?${query}`)).flatMap(({items}) => pluckIds(items))
  t.deepEqual(await list(`unit=${treasury}`), ids.toReversed())
  for (const query of [
    `official=${otherId}`,
    'kind=sick',
    'state=Pending',
    'from=2027-01-05',
    'from=2026-06-01&to=2026-12-30',
  ])
    t.deepEqual(await list(query), [waiting], query)
  t.deepEqual(await list('to=2026-01-01'), ids.slice(0, 1))
})

test('`changedSince` gives cancelled and withdrawn leave, and the vacation whose days an illness or a holiday changes', async (t) => {
  const {hr, self, clerk, head, program, paper, record, watch} = await openOffice(t)
  const [january, february] = [await record(vacation), await record({kind: 'vacation', from: '2027-02-01'})]
  const daysOf = async (id: string) =>
    (await program.get(`${base}?changedSince=2000-01-01`)).json().items.find((item: {id: string}) => item.id === id)
      .daysCounted
  t.deepEqual(await (await watch(() => program.get(`${base}/${january}`)))(), {items: [], removed: []})
  let illness = ''
  let changes = await watch(async () => {
    const asked = await program.postJson(paper, {...flu, ...signed})
    illness = await record({...flu, answers: answerAll(asked)})
  })
  t.deepEqual([await changes(), await daysOf(january)], [{items: [january, illness], removed: []}, 3])
  changes = await watch(() => program.postJson(`${base}/${illness}/mistake`, {why: 'บันทึกผิดคน'}))
  for (const reader of [program, await createApiClient(self)])
    t.deepEqual(await changes(reader), {items: [january, february], removed: [illness]})
  changes = await watch(() => hr.post('/settings/holidays', {day: '13/1/2570', name: 'วันหยุดพิเศษ', reason: 'มติ ครม.'}))
  t.deepEqual([await changes(), await daysOf(january)], [{items: [january], removed: []}, 4])
  changes = await watch(async () => {
    await clerk.post(`${base}/${february}/cancellation`, {cancelFrom: '1/2/2570', remark: 'ติดราชการ', version: '1'})
    await head.post(`${base}/${february}/decision`, {outcome: 'approve', version: '2'})
  }, `${base}?state=approved`)
  t.deepEqual(await changes(), {items: [], removed: [february]})
})

test('`changedSince` moves leave with its official, and tells the former agency only of the leave that it knew', async (t) => {
  const {as, named, id, hr, record, watch} = await openOffice(t)
  const known = await record(flu)
  const clerkOf = async (name: string) =>
    createApiClient(await as({roles: ['agency-hr-clerk'], unitId: named(name).id}))
  const [next, stranger] = [await clerkOf('ที่ทำการปกครองอำเภอดอนตาล'), await clerkOf('สำนักงานจังหวัดมุกดาหาร')]
  const province = await createApiClient(hr)
  async function correct(fields: object) {
    const path = `/personnel/officials/${id}/correction`
    let answer = await province.postJson(path, {...fields, reason: 'แก้ไข'})
    if (answer.status === 409)
      answer = await province.postJson(path, {...fields, reason: 'แก้ไข', answers: answerAll(answer)})
    t.is(answer.status, 200, answer.text)
  }
  t.deepEqual(await (await watch(() => correct({phone: '042-000-111'})))(), {items: [], removed: []})
  let later = ''
  const changes = await watch(async () => {
    await correct({unitId: named('ที่ทำการปกครองอำเภอดอนตาล').id, postingManner: 'change', postingSince: '2027-01-13'})
    later = await record({kind: 'personal', from: '2027-01-14'}, next)
  })
  t.deepEqual(await changes(), {items: [], removed: [known]})
  t.deepEqual(await changes(next), {items: [known, later], removed: []})
  t.deepEqual(await changes(stranger), {items: [], removed: []})
})

test('`changedSince` gives the leave and orders of a merged file under the official that was kept', async (t) => {
  const {deps, treasury, id, hr, program, record, watch} = await openOffice(t)
  const twin = await insertTestOfficial(deps, treasury)
  const leaveId = await record(flu, program, `${base}/officials/${twin}/paper`)
  const province = await createApiClient(hr)
  const salary = {kind: 'salary', subject: 'ปรับเงินเดือน', effectiveOn: '2027-02-01', officialId: twin, toSalary: 26_000}
  const order = (await province.postJson('/personnel/orders', salary)).json()
  const since = addMs(deps.clock.now(), 1)
  const merger = `/personnel/officials/${id}/merger/${twin}`
  const changes = await watch(async () => {
    const version = String((await hr.getJson(merger)).json().form.version)
    t.is((await hr.post(merger, {version, reason: 'แฟ้มซ้ำ'})).status, 303)
  }, `${base}?official=${id}`)
  t.deepEqual(await changes(), {items: [leaveId], removed: []})
  t.deepEqual((await readChangedIds(province, `/personnel/orders?official=${id}`, since)).items, [order.id])
})
