import test, {type ExecutionContext} from 'ava'
import {translateTerms} from '#core'
import {leaveGridPath, leavePath, officialLeavePath} from '#modules/personnel/leave/leave.ts'
import type {TestResponse} from '../../../support/app.ts'
import {extractFieldError} from '../../../support/modules/personnel/hr-papers.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {readSignerOptions} from '../../../support/services/signer-field.ts'

const name = 'สมชาย ใจดี'
const headName = 'นางคลัง จังหวัด'
const governorName = 'นายผู้ว่า ราชการ'
const nationalId = fakeNationalId(77)
const columns = ['name', 'kind', 'from', 'to', 'decidedOn', 'decidedByName']

const gridOf = (...rows: string[][]): Record<string, string> => ({
  decidedOn: '4/1/70',
  ...Object.fromEntries(rows.flatMap((cells, row) => cells.map((text, at) => [`${columns[at]}-${row + 1}`, text]))),
})

const digestOf = ({text}: TestResponse) => /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''

async function setUp(t: ExecutionContext) {
  const office = await setUpOfficeForLeaveTests(t, {nationalId})
  await office.as({roles: ['governor'], unitId: office.province, name: governorName})
  const stored = () => office.deps.db.selectFrom('officialLeave').selectAll().orderBy('fromDay').execute()
  return {...office, stored}
}

test('a check saves nothing, counts a person’s rows together, and proposes each row’s own approver', async (t) => {
  const {clerk, stored} = await setUp(t)
  const grid = gridOf(
    ['ชื่อ-สกุล', 'ประเภทการลา', 'ตั้งแต่'],
    [name, 'พักร้อน', '11/1/70 บ่าย'],
    [nationalId, 'พ', '5-7 ม.ค. 70'],
    [name, 'กิจ', '1/2/70', '10/3/70'],
  )
  const {rows} = (await clerk.postJson(leaveGridPath, {...grid, check: 'yes'})).json().grid
  t.regex(rows[0].summary, /หัวตาราง/)
  t.regex(rows[1].summary, /0\.5 วัน.*พักผ่อน 6\.5 วัน/)
  t.regex(rows[2].summary, /^นายสมชาย ใจดี.* 3 วัน.*พักผ่อน 7 วัน/)
  t.like(rows, [{proposed: ''}, {proposed: headName}, {proposed: headName}, {proposed: governorName}])
  t.deepEqual(await stored(), [])

  const question = await clerk.post(leaveGridPath, {...grid, confirmed: 'none', 'basis:decidedByName-2': headName})
  t.is(question.status, 409)
  t.deepEqual(question.text.match(/แถวที่ \d(?=: ระบบเสนอ)/g), ['แถวที่ 3', 'แถวที่ 4'], 'only unseen proposals')
  const confirmed = {confirmed: digestOf(question), 'basis:decidedByName-2': headName}
  t.is((await clerk.post(leaveGridPath, {...grid, ...confirmed})).status, 303)
  t.like(await stored(), [
    {toDay: '2027-01-07', decidedOn: '2027-01-04', decidedByName: headName, signedAs: 'head', state: 'approved'},
    {startsAtNoon: 1, approvedHalves: 1},
    {kind: 'personal', decidedByName: governorName, signedAs: 'governor'},
  ])
})

test('all errors are shown at their cells with the typed text, and no row is saved', async (t) => {
  const {deps, clerk, id, named, treasury, as, stored} = await setUp(t)
  await insertTestOfficial(deps, named('ที่ทำการปกครองอำเภอดอนตาล').id, {
    firstName: 'ต่างถิ่น',
    nationalId: fakeNationalId(78),
  })
  const own = await insertTestOfficial(deps, treasury, {firstName: 'เสมียน'})
  await insertTestLeave(deps, id, ['personal', '2027-01-21', '2027-01-21'])
  const good = [name, 'ป่วย', '4/1/70']
  const grid = gridOf(
    good,
    [name, 'กิจ', '5-6/1/70'],
    [name, 'ป่วย', '6/1/70'],
    ['ต่างถิ่น ใจดี', 'เที่ยว<b>', '31/2/2570'],
    ['สมชา', 'ป่วย', '8/1/70', '7/1/70', '1/6/70'],
    [name, 'ป่วย', '21/1/70'],
    [name, 'กิจ', '1/2/70', '10/3/70', '', headName],
    [name, 'ช่วยภริยา', '12/1/70'],
    ['เสมียน ใจดี', 'ป่วย', '4/1/70'],
    [fakeNationalId(78), 'ป่วย', '4/1/70'],
  )
  const refused = await (await as({roles: ['agency-hr-clerk'], officialId: own})).post(leaveGridPath, grid)
  t.is(refused.status, 422)
  const expected = {
    ...{'from-2': /แถวที่ 3/, 'from-3': /แถวที่ 2/, 'name-4': /ไม่พบ/, 'kind-4': /ไม่รู้จัก/, 'from-4': /31/},
    ...{'name-5': /นายสมชาย ใจดี/, 'to-5': /./, 'decidedOn-5': /./, 'from-6': /21/},
    ...{'decidedByName-7': /ผู้ว่า ราชการ/, 'birthOn-8': /./, 'name-9': /ท่านอื่น/, 'name-10': /ไม่พบ/},
  }
  for (const [cell, error] of Object.entries(expected)) t.regex(extractFieldError(refused, cell), error, cell)
  t.is(refused.text.match(/class="field-error"/g)?.length, Object.keys(expected).length)
  t.true(refused.text.includes('value="เที่ยว&lt;b&gt;"'))
  t.is((await stored()).length, 1)
  t.regex(extractFieldError(await clerk.post(leaveGridPath, {}), 'name-1'), /อย่างน้อย/)
  t.not(extractFieldError(await clerk.post(leaveGridPath, {...gridOf(good), decidedOn: ''}), 'decidedOn'), '')
  t.is((await clerk.post(leaveGridPath, {...gridOf(good), 'reason-1': 'ไข้', 'hasCertificate-1': 'yes'})).status, 303)
  t.like(await stored(), [{reason: 'ไข้', hasCertificate: 1}, {kind: 'personal'}])
})

test('the grid asks the single form’s questions about a breach and a distant date', async (t) => {
  const {clerk} = await setUp(t)
  const grid = gridOf([name, 'คลอด', '1/2/70', '30/6/70', '', governorName], [name, 'ป่วย', '6/1/69', '', '', headName])
  const {status, text} = await clerk.post(leaveGridPath, {...grid, confirmed: 'none'})
  t.is(status, 409)
  t.regex(text, /แถวที่ 1: .*แถวที่ 2: ตั้งแต่วันที่/)
})

test('every approver that the single forms offer is accepted', async (t) => {
  const {deps, as, clerk, id, self, treasury} = await setUp(t)
  const chief = await insertTestOfficial(deps, treasury, {firstName: 'หัวหน้า'})
  await as({roles: ['unit-head'], officialId: chief, name: 'นายหัวหน้า ใจดี'})
  const decidedOn = '4/1/2570'
  async function saveProposal(path: string, typed: Record<string, string>, expected: string[]) {
    const options = await readSignerOptions(t, clerk, `${path}?${new URLSearchParams(typed)}`, 'decidedByName')
    t.deepEqual(options.map(({value}) => value).sort(), expected.sort())
    const decidedByName = options.find(({selected}) => selected)?.value ?? ''
    t.is((await clerk.post(path, {...typed, decidedByName})).status, 303)
  }
  const paper = `${officialLeavePath(id)}/paper`
  t.like((await clerk.getJson(paper)).json().form.fields.decidedByName, {kind: 'text', value: ''})
  await saveProposal(paper, {kind: 'personal', from: '1/2/2570', to: '10/3/2570', decidedOn}, [governorName])
  await saveProposal(`${officialLeavePath(chief)}/paper`, {kind: 'sick', from: decidedOn, decidedOn}, [governorName])
  const request = (await self.post('/personnel/leave/new', {kind: 'vacation', from: '1/4/2570'})).location?.split(
    '?',
  )[0]
  await saveProposal(`${request}/decision`, {outcome: 'approve', version: '1', decidedOn, signedAs: 'governor'}, [
    governorName,
  ])
})

test('the printed form does not name the applicant as the approver through an account without a personnel file', async (t) => {
  const {deps, as, treasury} = await setUp(t)
  const officialId = await insertTestOfficial(deps, treasury, {title: 'นาง', firstName: 'คลัง', surname: 'จังหวัด'})
  const applicant = await as({officialId})
  const {location} = await applicant.post('/personnel/leave/new', {kind: 'vacation', from: '1/4/2570'})
  t.like((await applicant.getJson(`${location?.split('?')[0]}/print`)).json(), {name: headName, approverName: null})
})

test('every paper form stores the recorded name of a deputy governor, and presumes no capacity', async (t) => {
  const {as, clerk, id, self, province, stored} = await setUp(t)
  const deputyName = 'นายพิพัฒน์ ธำรงเขต'
  await as({roles: ['deputy-governor'], unitId: province, name: deputyName})
  const signed = {decidedOn: '4/1/2570', decidedByName: 'พิพัฒน์ ธำรงเขต'}
  const request = (await self.post('/personnel/leave/new', {kind: 'vacation', from: '1/4/2570'})).location
  const forms: [string, object][] = [
    [leaveGridPath, gridOf([name, 'กิจ', '5/1/70', '', '', signed.decidedByName])],
    [`${officialLeavePath(id)}/paper`, {kind: 'personal', from: '12/1/2570', ...signed}],
    [`${request?.split('?')[0]}/decision`, {outcome: 'approve', version: '1', ...signed}],
  ]
  for (const [path, typed] of forms) t.is((await clerk.post(path, {...typed, confirmed: 'none'})).status, 303, path)
  const byHead = gridOf([name, 'กิจ', '19/1/70', '', '', 'คลัง จังหวัด'])
  t.is((await clerk.post(leaveGridPath, {...byHead, confirmed: 'none'})).status, 303)
  const byDeputy = {decidedByName: deputyName, signedAs: null}
  const leaves = await stored()
  t.like(leaves, [byDeputy, byDeputy, {decidedByName: headName, signedAs: 'head'}, byDeputy])
  const {text} = await clerk.get(`${leavePath(leaves[0]!.id)}/print`)
  t.regex(text, new RegExp(`${deputyName}[^]*รองผู้ว่าราชการจังหวัด`))
})

test('leave for illness that starts long after its decision must be confirmed', async (t) => {
  const {clerk, id} = await setUp(t)
  for (const [kind, label, from, decidedOn, isQuestioned] of [
    ['sick', 'ป่วย', '6/5/2570', '4/1/2570', true],
    ['sick', 'ป่วย', '5/1/2570', '1/12/2569', true],
    ['sick', 'ป่วย', '18/1/2570', '4/1/2570', false],
    ['personal', 'กิจ', '11/5/2570', '4/1/2570', false],
  ] as const)
    for (const [path, typed] of [
      [leaveGridPath, gridOf([name, label, from, '', decidedOn, headName])],
      [`${officialLeavePath(id)}/paper`, {kind, from, decidedOn, decidedByName: headName}],
    ] as const) {
      const {text} = await clerk.post(path, {...typed, confirmed: 'none'})
      t.is(text.includes('วันกับเดือนสลับกัน'), isQuestioned, `${path} ${from}`)
    }
})

test('a person’s page leaves out unknown figures and a half-year to come, and English pages translate the approver', async (t) => {
  const {deps, clerk, id} = await setUp(t)
  const leave = await insertTestLeave(deps, id, ['personal', '2027-01-05', '2027-01-05'])
  const {text} = await clerk.get(officialLeavePath(id))
  t.notRegex(text, /ไม่มีข้อมูล|30 ก\.ย\. 2570/)
  t.regex(text, /31 มี\.ค\. 2570/)
  const english = await clerk.get(`${leavePath(leave)}?lang=en`)
  t.regex(/Approver<\/dt><dd>([^<]*)/.exec(english.text)?.[1] ?? '', /^[^ก-๙]+$/)
  t.is(translateTerms('เจ้าพนักงานที่ดินจังหวัดมุกดาหาร', 'en'), 'Provincial Chief of Land, Mukdahan')
})
