import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {changeSetting} from '#services/settings'
import {consoleCaller} from '../../../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertTestLeave} from '../../../../support/modules/personnel/leave.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../../../support/modules/personnel/official-form.ts'
import {openBulkAction} from '../../../../support/pages/bulk-action.ts'

const action = '/personnel/officials/selection'
const reason = 'ตามหนังสือที่ 1/2570'

async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {deps, treasury, official: first, hr} = office
  const second = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'สมหญิง'})
  const preview = async (typed: Record<string, string>, ids = [first.id, second.id], client = hr) =>
    (await openBulkAction(client, action, ids)).preview({reason, ...typed})
  return {...office, first, second, preview, other: office.named('สำนักงานจังหวัดมุกดาหาร').id}
}

test('each field is stored and logged as the form of one file does it', async (t) => {
  const {deps, hr, first, second, other, preview, file} = await setUp(t)
  async function readStored(id: string) {
    const tables = ['officialPosting', 'officialSalary', 'officialStatus'] as const
    const rows = await Promise.all(
      tables.map((table) => deps.db.selectFrom(table).selectAll().where('officialId', '=', id).orderBy('id').execute()),
    )
    const events = await deps.db
      .selectFrom('event')
      .select('type')
      .where('subjectId', '=', id)
      .where('type', 'like', '%corrected')
      .execute()
    const own = /^(id|officialId|firstName|email|positionNumber|nationalId\w+|sortKey|searchText|shelf|\w+At)$/
    const text = JSON.stringify([await file(id), rows, events], (key, value) => (own.test(key) ? !!value : value))
    return JSON.parse(text)
  }
  const cases: [name: string, value: string, kind: string, manner: string, since: string][] = [
    ['unitId', other, 'posting', 'change', '1/10/2569'],
    ['positionTitle', 'นักวิชาการคลัง', 'posting', 'correction', ''],
    ['positionLevel', 'ชำนาญการพิเศษ', 'posting', 'change', '1/6/2570'],
    ['salary', '26,000', 'salary', 'change', '1/10/2569'],
    ['status', 'ลาศึกษาต่อ', 'status', 'change', '1/11/2569'],
    ['education', 'ปริญญาโท', '', '', ''],
    ['phone', '042-111-222', '', '', ''],
    ['personnelType', 'พนักงานราชการ', 'posting', 'change', '1/12/2569'],
  ]
  for (const [name, value, kind, manner, since] of cases) {
    const timing = kind ? {[`${kind}Manner`]: manner, [`${kind}Since`]: since} : {}
    t.is((await postOfficialCorrection(hr, first.id, {[name]: value, ...timing})).status, 303, name)
    const typed = {field: name, [name]: value, text: value, [`${name}-${second.id}`]: value, manner, since}
    t.is((await (await preview(typed, [second.id])).confirm()).status, 303, name)
    t.deepEqual(await readStored(second.id), await readStored(first.id), name)
  }
})

test('the preview shows old and new, and leaves out one’s own file and a file that has the value', async (t) => {
  const {deps, as, treasury, first, second, preview, file} = await setUp(t)
  const third = await insertOfficialFromForm(deps, 3, treasury, {education: 'ปริญญาโท'})
  const self = await as({roles: ['hr-officer'], officialId: first.id})
  const page = await preview({field: 'education', text: 'ปริญญาโท'}, [first.id, second.id, third.id], self)
  t.regex(page.rows[0] ?? '', /ไม่ดำเนินการ:/)
  t.regex(page.rows[1] ?? '', /ปริญญาตรี → ปริญญาโท/)
  t.regex(page.rows[2] ?? '', /มีค่านี้อยู่แล้ว/)
  await page.confirm()
  t.like(
    [await file(first.id), await file(second.id), await file(third.id)],
    [{version: 1}, {version: 2}, {version: 1}],
  )
})

test('a clerk cannot move staff to another agency, and an incomplete form gets all its errors', async (t) => {
  const {as, treasury, other, first, preview} = await setUp(t)
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  const move = {field: 'unitId', unitId: other, manner: 'correction'}
  t.false((await preview(move, [first.id], clerk)).canConfirm)
  t.true((await preview(move, [first.id])).canConfirm)
  const empty = await preview({field: 'unitId', manner: 'change', reason: ''})
  t.like(empty, {status: 422, canConfirm: false})
  t.regex(empty.text, /3/)
})

test('a value that an order set is refused, and an unusual salary is a warning', async (t) => {
  const {first, second, inForce, preview, file} = await setUp(t)
  await inForce({}, {toSalary: '26,000'})
  const amounts = {[`salary-${first.id}`]: '26,100', [`salary-${second.id}`]: '35,000'}
  const page = await preview({field: 'salary', manner: 'correction', ...amounts})
  t.regex(page.rows[0] ?? '', /ไม่ดำเนินการ:.*77/)
  t.regex(page.text, /มีข้อสังเกต 1 รายการ/)
  await page.confirm()
  t.like([await file(first.id), await file(second.id)], [{salary: 2_600_000}, {salary: 3_500_000}])
})

test('of two officials who are given one position, only the first gets it', async (t) => {
  const {hr, treasury, first, second, preview, file} = await setUp(t)
  const position = {kind: 'ข้าราชการ', number: '77', title: first.positionTitle ?? '', unitId: treasury}
  const terms = {
    positionType: 'วิชาการ',
    levelLow: 'ปฏิบัติการ',
    since: '1/10/2560',
    levelHigh: 'ชำนาญการ',
    department: 'กรมบัญชีกลาง',
    ministry: 'กระทรวงการคลัง',
  }
  t.is((await hr.post('/personnel/positions', {...position, ...terms})).status, 303)
  const numbers = {[`positionNumber-${first.id}`]: '77', [`positionNumber-${second.id}`]: '77'}
  const typed = {field: 'positionNumber', manner: 'correction', ...numbers}
  const page = await preview(typed)
  t.regex(page.rows[1] ?? '', /ผู้ครองได้คนเดียว/)
  t.is((await page.confirm()).status, 303)
  t.truthy((await file(first.id))?.positionId)
  t.regex((await preview(typed)).rows[1] ?? '', /ไม่ดำเนินการ:.*สมชาย/)
  const renamed = await preview({field: 'positionTitle', text: 'นิติกร', manner: 'correction'})
  t.regex(renamed.rows[0] ?? '', /77.*ว่าง/)
})

test('the limit for imports applies to moves, and not to other fields', async (t) => {
  const {deps, first, other, preview} = await setUp(t)
  await transact(deps, await consoleCaller(deps), (tx) =>
    changeSetting(tx, 'imports.movedRows', {value: 1, from: null, to: null, reason, version: 0}),
  )
  const move = {field: 'unitId', unitId: other, manner: 'correction'}
  const refused = await preview(move)
  t.false(refused.canConfirm)
  t.regex(refused.text, /2 คน แต่สำนักงานกำหนดไว้ไม่เกิน 1 คน/)
  t.true((await preview(move, [first.id])).canConfirm)
  t.true((await preview({field: 'education', text: 'ปริญญาโท'})).canConfirm)
})

test('a change of affiliation adds an entry with the other values, and a correction replaces the current entry', async (t) => {
  const {deps, hr, first, second, preview} = await setUp(t)
  const entry = {department: 'กรมบัญชีกลาง', payer: 'คลังเขต', validFrom: '1/10/2568'}
  t.is((await hr.post(`/personnel/officials/${first.id}/entries/belonging`, entry)).status, 303)
  const change = {field: 'payer', text: 'คลังจังหวัด', manner: 'change'}
  t.regex((await preview({...change, since: '1/10/2567'})).rows[0] ?? '', /ไม่ดำเนินการ:/)
  await (await preview({...change, since: '1/10/2569'})).confirm()
  await (await preview({field: 'registerKeeper', text: 'จังหวัด', manner: 'correction'})).confirm()
  const rows = await deps.db
    .selectFrom('officialEntry')
    .selectAll()
    .where('supersededAt', 'is', null)
    .orderBy('id')
    .execute()
  const current = {validFrom: '2026-10-01', version: 2, payer: 'คลังจังหวัด', registerKeeper: 'จังหวัด'}
  t.like(
    rows.map((row) => ({...row, ...JSON.parse(row.details)})),
    [
      {officialId: first.id, payer: 'คลังเขต', version: 1},
      {...current, officialId: first.id, department: 'กรมบัญชีกลาง'},
      {...current, officialId: second.id, department: null},
    ],
  )
  t.false((await preview({...change, since: '1/11/2569'})).canConfirm)
})

test('a departure that cuts leave short is a warning, and can be confirmed', async (t) => {
  const {deps, first, preview} = await setUp(t)
  await insertTestLeave(deps, first.id, ['vacation', '2027-01-04', '2027-01-08'])
  const page = await preview({field: 'status', status: 'พ้นจากราชการ', manner: 'change', since: '6/1/2570'})
  t.deepEqual(
    page.rows.map((row) => row.includes('อยู่นอกช่วงที่รับราชการ')),
    [true, false],
  )
  t.is((await (await page.confirm()).confirm()).status, 303)
})

test('an unregistered number gets a warning if somebody of the department holds it or two rows take it', async (t) => {
  const {deps, hr, treasury, other, first, second} = await setUp(t)
  await insertOfficialFromForm(deps, 3, treasury, {firstName: 'สมปอง', positionNumber: '9003'})
  await insertOfficialFromForm(deps, 4, other, {firstName: 'สมใจ', positionNumber: '9004'})
  const forms = [
    [action, 'positionNumber', {field: 'positionNumber', manner: 'correction', reason}],
    [
      '/personnel/orders/selection',
      'toPositionNumber',
      {kind: 'transfer', effectiveOn: '1/2/2570', toUnitId: treasury},
    ],
  ] as const
  const cases = [
    ['9001', '๙๐๐๑', [true, true]],
    ['9003', '9002', [true, false]],
    ['9004', '9002', [false, false]],
    [second.positionNumber ?? '', first.positionNumber ?? '', [false, false]],
  ] as const
  for (const [path, name, typed] of forms)
    for (const [one, another, expected] of cases) {
      const numbers = {[`${name}-${first.id}`]: one, [`${name}-${second.id}`]: another}
      const page = await (await openBulkAction(hr, path, [first.id, second.id])).preview({...typed, ...numbers})
      const warned = page.rows.map((row) => row.includes('มีผู้อื่นครองอยู่ด้วย'))
      if (path !== action && one === '9001') t.regex(page.rows[1] ?? '', /9001 ซ้ำกัน/, 'an order refuses the second')
      else t.deepEqual([page.canConfirm, warned], [true, expected], `${path} ${one}`)
    }
})

test('a level is refused with the true reason, which has no Thai terms on an English page', async (t) => {
  const {deps, treasury, first, preview} = await setUp(t)
  const employee = await insertOfficialFromForm(deps, 3, treasury, {personnelType: 'พนักงานราชการ'})
  const typed = {field: 'positionLevel', positionLevel: 'เชี่ยวชาญ', manner: 'correction'}
  const page = await preview(typed, [employee.id, first.id])
  t.regex(page.rows[0] ?? '', /พนักงานราชการไม่มีประเภทตำแหน่งและระดับ/)
  t.true(page.canConfirm)
  await deps.db.updateTable('account').set({lang: 'en'}).execute()
  const [row = ''] = (await preview({...typed, positionType: 'ทั่วไป'}, [first.id])).rows
  t.regex(row, /Expert is not a valid level for the position type General/)
  t.notRegex(row, /เชี่ยวชาญ|ทั่วไป/)
})

test('neither form changes a status to not yet appointed from a date, but a mistake can be corrected to it', async (t) => {
  const {hr, first, preview} = await setUp(t)
  const status = 'ยังไม่ได้บรรจุ'
  const dated = {status, statusManner: 'change', statusSince: '1/11/2569'}
  t.false((await preview({field: 'status', status, manner: 'change', since: '1/11/2569'})).canConfirm)
  t.true((await preview({field: 'status', status, manner: 'correction'})).canConfirm)
  t.is((await postOfficialCorrection(hr, first.id, dated)).status, 422)
})
