import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {formatCellAsText, writeWorkbook} from '#lib/sheets'
import {decryptNationalId} from '#modules/personnel/official/official-row.ts'
import {type AnnexField, annexHeadings} from '#modules/personnel/order/annex/annex.ts'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import {serve, testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {parseSheet} from '../../../../support/formats/sheet.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {positionInput} from '../../../../support/modules/personnel/positions.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

type Row = Partial<Record<AnnexField, string | number>>

const workbook = (rows: Row[], fields: AnnexField[]) =>
  writeWorkbook({
    sheet: 'บัญชี',
    headings: fields.map((field) => annexHeadings[field]),
    rows: rows.map((row) => fields.map((field) => row[field] ?? null)),
  })

const salaries: AnnexField[] = ['nationalId', 'name', 'toSalary']
const moves: AnnexField[] = ['nationalId', 'name', 'toUnitId', 'toPositionTitle', 'toPositionNumber', 'toPositionLevel']

async function house(t: ExecutionContext, people = 5) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const unitId = units[0]?.provinceId ?? ''
  const served = await serve(t, deps)
  const as = async (role: 'governor' | 'agency-hr-clerk') =>
    served.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId})
  const hr = served.as(cookie)
  const download = async (path: string) =>
    new Uint8Array(await (await fetch(hr.url + path, {headers: {cookie}})).arrayBuffer())
  const officials: {id: string; nationalId: string}[] = []
  for (let at = 1; at <= people; at++) {
    const row = await insertOfficialFromForm(deps, at, id(treasuryOfficeName))
    officials.push({id: row.id, nationalId: decryptNationalId(deps.keys, row.nationalIdSealed)})
  }
  const draft = async (kind: string) =>
    (await hr.post('/personnel/orders', {kind, subject: 'บัญชีทดสอบ', effectiveOn: '1/4/2570'})).location ?? ''
  const send = async (order: string, bytes: Uint8Array, by = hr) =>
    by.upload(`${order}/annexes`, {}, {field: 'file', name: 'บัญชี.xlsx', bytes})
  const lines = () => deps.db.selectFrom('personnelOrderLine').selectAll().orderBy('place').execute()
  return {deps, hr, as, download, officials, draft, send, lines, id}
}

type Item = {row: number; problems: {column: string; problem: string; todo: string | null}[]}

test('an annex is previewed and applied to the draft order, and applying it again adds no duplicates', async (t) => {
  const {hr, officials, draft, send, lines} = await house(t)
  const order = await draft('salary')
  const page = await hr.get(`${order}/annexes`)
  t.is(page.status, 200)
  t.true(page.text.includes('เงินเดือนใหม่'))
  t.false(page.text.includes('หน่วยงานใหม่'), 'a salary list moves nobody')
  const rows = officials.map(({nationalId}, at) => ({nationalId, toSalary: 30_000 + at}))
  const {location, status} = await send(order, await workbook(rows, salaries))
  const annex = location ?? ''
  t.is(status, 303)
  t.is((await hr.get(annex)).status, 200)
  t.deepEqual(await lines(), [])
  t.is((await hr.post(`${annex}/application`, {})).status, 303)
  t.deepEqual(
    (await lines()).map(({place, officialId, toSalary}) => [place, officialId, toSalary]),
    officials.map(({id}, at) => [at + 1, id, (30_000 + at) * 100]),
  )
  t.is((await hr.post(`${annex}/application`, {})).status, 409)
  const again = (await hr.getJson(annex)).json()
  t.deepEqual([again.apply, again.refusedFile, again.total], [null, null, 5])
  t.is((await lines()).length, 5)
})

test('invalid annex rows show errors at their cells and can be downloaded with reasons, while valid rows are applied', async (t) => {
  const {deps, hr, officials, draft, send, lines, download} = await house(t, 9)
  const [gone, old, ...others] = officials
  await deps.db
    .updateTable('official')
    .set({status: 'พ้นจากราชการ'})
    .where('id', '=', gone?.id ?? '')
    .execute()
  await deps.db
    .updateTable('official')
    .set({retiresOn: '2026-10-01'})
    .where('id', '=', old?.id ?? '')
    .execute()
  const order = await draft('salary')
  const [a, b, c, d, e, f] = others.map(({nationalId}) => nationalId)
  const sent = await send(
    order,
    await workbook(
      [
        {nationalId: a, toSalary: 31_000},
        {nationalId: gone?.nationalId, toSalary: 31_000},
        {nationalId: old?.nationalId, toSalary: 31_000},
        {nationalId: b, toSalary: '๓๑,๐๐๐'},
        {nationalId: c, toSalary: 'สามหมื่น'},
        {nationalId: d},
        {nationalId: e, toSalary: 31_000},
        {nationalId: a, toSalary: 32_000},
        {nationalId: f, toSalary: 31_000, name: 'ชื่อของคนอื่น'},
        {name: 'ไม่มี ในทะเบียน', toSalary: 31_000},
        {toSalary: 31_000},
        {nationalId: '1234567890123', toSalary: 31_000},
      ],
      salaries,
    ),
  )
  const annex = sent.location ?? ''
  const {items, total} = (await hr.getJson(annex)).json() as {items: Item[]; total: number}
  t.is(total, 8)
  t.regex((await hr.getJson(annex)).json().reading.remarks.items[0].text, /แถวที่ 12/, 'a number alone is no person')
  t.deepEqual(
    items.map(({row, problems}) => [row, problems.map(({column}) => column).join()]),
    [
      [3, 'ชื่อและนามสกุล'],
      [4, 'ชื่อและนามสกุล'],
      [6, 'เงินเดือนใหม่'],
      [7, 'เงินเดือนใหม่'],
      [9, 'ชื่อและนามสกุล'],
      [10, 'ชื่อและนามสกุล'],
      [11, 'ชื่อและนามสกุล'],
      [13, 'เลขประจำตัวประชาชน'],
    ],
  )
  for (const {problems} of items)
    for (const {problem, todo} of problems) t.regex(`${problem} ${todo ?? ''}`, /^[^a-z{}]*$/, problem)
  const file = await download(`${annex}/refused.xlsx`)
  const {rows} = await parseSheet(file)
  t.is(rows.length, 9)
  const heads = rows[0]?.cells.map(formatCellAsText) ?? []
  t.true(heads.includes('เหตุผล – เงินเดือนใหม่'))
  t.regex(formatCellAsText(rows[1]?.cells[heads.indexOf('เหตุผล – ชื่อและนามสกุล')]), /พ้นจากราชการแล้ว/)
  await hr.post(`${annex}/application`, {})
  t.is((await lines()).length, 3)
  t.is((await hr.get(order)).status, 200)
  t.is((await send(order, file)).status, 303, 'it can be sent again')
})

test('a reassignment annex accepts abbreviated units and levels, and rejects duplicate positions and invalid dates', async (t) => {
  const {hr, officials, draft, send, lines, id} = await house(t)
  const order = await draft('relocate')
  const to = {toUnitId: 'สนง.จังหวัดมุกดาหาร', toPositionTitle: 'นักจัดการงานทั่วไป', toPositionLevel: 'K2'}
  const [a, b, c] = officials.map(({nationalId}) => nationalId)
  const {location: moved} = await send(
    order,
    await workbook(
      [
        {...to, nationalId: a, toPositionNumber: 77},
        {...to, nationalId: b, toPositionNumber: 77},
        {...to, nationalId: c, toUnitId: 'สำนักงานจังหวัดมุกดาหา'},
      ],
      moves,
    ),
  )
  const annex = moved ?? ''
  const {items} = (await hr.getJson(annex)).json() as {items: Item[]}
  t.deepEqual(
    items.map(({row, problems}) => [row, problems[0]?.column]),
    [
      [3, 'เลขที่ตำแหน่งใหม่'],
      [4, 'หน่วยงานใหม่'],
    ],
  )
  await hr.post(`${annex}/application`, {})
  const [line] = await lines()
  t.like(line, {toUnitId: id('สำนักงานจังหวัดมุกดาหาร'), toPositionNumber: '77', toPositionLevel: 'ชำนาญการ'})
  const seconded = await draft('second')
  const until = async (untilOn: string) => {
    const {location} = await send(
      seconded,
      await workbook([{nationalId: a, toUnitId: to.toUnitId, untilOn}], ['nationalId', 'name', 'toUnitId', 'untilOn']),
    )
    return ((await hr.getJson(location ?? '')).json() as {items: Item[]}).items[0]?.problems.map(({column}) => column)
  }
  for (const day of ['31 เม.ย. 2570', '29 ก.พ. 2570', '1/3/2570', '']) t.deepEqual(await until(day), ['ถึงวันที่'], day)
  t.deepEqual(await until('30 ก.ย. 2570'), [])
})

test('a file that is not a valid annex is rejected, and users who cannot draft orders cannot access annexes', async (t) => {
  const {hr, as, officials, draft, send} = await house(t, 1)
  const order = await draft('salary')
  const good = await workbook([{nationalId: officials[0]?.nationalId, toSalary: 31_000}], salaries)
  t.is((await send(order, await workbook([{nationalId: '1'}], ['nationalId', 'name']))).status, 422)
  t.is((await send(order, Buffer.from('%PDF-1.7 no workbook'))).status, 422)
  t.is((await send(order, await workbook([], salaries))).status, 422)
  const annex = (await send(order, good)).location ?? ''
  const acting = await draft('act-in')
  t.is((await hr.get(`${acting}/annexes`)).status, 409)
  t.is((await send(acting, good)).status, 409)
  t.is((await hr.get(`${order}/annexes/example.xlsx`)).status, 200)
  for (const role of ['governor', 'agency-hr-clerk'] as const) {
    const other = await as(role)
    t.is((await other.get(annex)).status, 404)
    t.is((await send(order, good, other)).status, 404)
    t.is((await other.post(`${annex}/application`, {})).status, 404)
  }
  t.is((await hr.post(`${order}/discard`, {version: '1', reason: 'เลิก'})).status, 303)
  t.is((await hr.post(`${annex}/application`, {})).status, 409)
})

test('an order line is edited in place, in a form pre-filled with its current values', async (t) => {
  const {hr, officials, draft, lines} = await house(t, 2)
  const order = await draft('salary')
  for (const {id} of officials)
    await hr.post(`${order}/lines`, {officialId: id, toSalary: '30,000', unusualConfirmed: 'yes'})
  const [first, second] = await lines()
  const form = (await hr.get(`${order}/lines/${first?.id}/change`)).text
  t.regex(form, /value="30,000"/)
  t.notRegex(form, /name="officialId"/)
  const wrong = await hr.post(`${order}/lines/${first?.id}/change`, {toSalary: 'มาก'})
  t.is(wrong.status, 422)
  t.regex(wrong.text, /value="มาก"/)
  const changed = {toSalary: '31,500', unusualConfirmed: 'yes', officialId: officials[1]?.id ?? ''}
  t.is((await hr.post(`${order}/lines/${first?.id}/change`, changed)).status, 303)
  const after = await lines()
  t.deepEqual(after[0], {...first, toSalary: 3_150_000} as never)
  t.deepEqual(after[1], second)
  t.is((await hr.post(`${order}/lines/${order.slice(-26)}/change`, changed)).status, 404)
})

test('an annex for a correction changes the copied entries and adds the other people', async (t) => {
  const {deps, hr, officials, draft, send, lines} = await house(t, 2)
  const original = await draft('salary')
  await hr.post(`${original}/lines`, {officialId: officials[0]?.id ?? '', toSalary: '26000'})
  await deps.db.updateTable('personnelOrder').set({state: 'in-force', issued: 1}).execute()
  const heading = {
    kind: 'correct',
    copyOriginal: 'yes',
    correctsOrderId: original.slice(-26),
    subject: 'แก้ไข',
    effectiveOn: '1/4/2570',
  }
  const order = (await hr.post('/personnel/orders', heading)).location ?? ''
  const rows = officials.map(({nationalId}) => ({nationalId, toSalary: 27_000}))
  const {location} = await send(order, await workbook(rows, salaries))
  t.is((await hr.post(`${location}/application`, {})).status, 303)
  t.deepEqual(
    (await lines()).filter(({orderId}) => order.endsWith(orderId)).map(({place, toSalary}) => [place, toSalary]),
    [1, 2].map((place) => [place, 2_700_000]),
  )
})

test('an annex row into an occupied position is refused for a draft, but entered and held for a signed order', async (t) => {
  const {deps, hr, treasury, official, record, enforce, file, page} = await setUpPersonnelOrderOffice(t)
  await insertOfficialFromForm(deps, 2, treasury, {firstName: 'มานี', positionNumber: '1002'})
  const position = {...positionInput(treasury, {number: '1002'}), since: null}
  await transact(deps, await consoleCaller(deps), (tx) => createPosition(tx, position))
  const nationalId = decryptNationalId(deps.keys, official.nationalIdSealed)
  const bytes = await workbook([{nationalId, toPositionNumber: '1002'}], moves)
  async function upload({location}: {location: string | null}) {
    const order = location?.split('?')[0] ?? ''
    const annex = await hr.upload(`${order}/annexes`, {}, {field: 'file', name: 'บัญชี.xlsx', bytes})
    await hr.post(`${annex.location}/application`, {})
    return order
  }
  const heading = {kind: 'relocate', subject: 'ย้าย', effectiveOn: '10/1/2570'}
  t.is((await page(await upload(await hr.post('/personnel/orders', heading)))).total, 0)
  const signed = await upload(await record(heading))
  t.is(await enforce(signed), 303)
  t.regex((await page(signed)).notice.items[0].text, /1002 ยังมีผู้ครอง/)
  t.is((await file())?.positionNumber, '1001')
})
