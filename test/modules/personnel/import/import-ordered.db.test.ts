// A workbook is often older than the latest orders, and must not undo them.
import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {importOfficials} from '#modules/personnel'
import {applyDueChangesNightly} from '#modules/personnel/official/forthcoming/forthcoming.actions.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import type {RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import type {NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {type JobRun, runJobs} from '#services/jobs'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {orderHeadingInput, orderLineInput} from '../../../support/modules/personnel/orders.ts'
import {
  buildPersonnelWorkbook,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const other = 'สำนักงานจังหวัดมุกดาหาร'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const caller = await consoleCaller(deps)
  const send = async (...people: PersonnelWorkbookRow[]) =>
    importOfficials(deps, caller, await buildPersonnelWorkbook(people))
  await send(personnelWorkbookRow(1), personnelWorkbookRow(2))
  const row = () => deps.db.selectFrom('official').selectAll().orderBy('id').executeTakeFirstOrThrow()
  const official = await row()
  const order = async (head: Partial<RecordedOrder>, line: Partial<NewOrderLine> = {}) => {
    const made = await transact(deps, hr.caller, async (tx) => {
      const orderId = await draftOrderFromExternalOriginal(tx, deps, provinceId, orderHeadingInput(head))
      if (head.kind !== 'cancel') await addOrderLine(tx, orderId, orderLineInput(official.id, line))
      await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
      return orderId
    })
    const run = {caller, signal: new AbortController().signal} as JobRun
    await applyOrders(deps, run)
    await applyDueChangesNightly(deps, run)
    return made
  }
  return {deps, id, hr, send, row, order}
}

const columnsOf = ({problems}: {problems: {column: string}[]}) => problems.map(({column}) => column)

test('an outdated workbook cannot return a resigned official to service, and the error names the order', async (t) => {
  const {deps, hr, send, row, order} = await house(t)
  await order({kind: 'resign', number: '12'})
  const report = await send(personnelWorkbookRow(1), personnelWorkbookRow(2, {phone: '042-111-111'}))
  t.like(report, {refused: 1, changed: 1})
  t.like(report.problems[0], {row: 2, column: 'สถานะ', value: 'ปฏิบัติราชการ'})
  t.regex(report.problems[0]?.problem ?? '', /คำสั่งที่ 12\/2570 ซึ่งมีผลตั้งแต่ 10 ม\.ค\. 2570/)
  t.regex(report.problems[0]?.hint ?? '', /บันทึกคำสั่ง/)
  t.is((await row()).status, 'พ้นจากราชการ')
  const client = (await serve(t, deps)).as(hr.cookie)
  const file = {field: 'file', name: 'เก่า.xlsx', bytes: await buildPersonnelWorkbook([personnelWorkbookRow(1)])}
  const sent = await client.upload('/personnel/imports', {}, file)
  await runJobs(deps)
  const at = sent.location?.split('?')[0] ?? ''
  t.regex(JSON.stringify((await client.getJson(`${at}?view=refused`)).json()), /12\/2570/)
})

test('an import cannot revert a promotion’s level, salary or start date, but can correct the official’s other fields', async (t) => {
  const {send, row, order} = await house(t)
  await order({kind: 'promote'}, {toPositionLevel: 'ชำนาญการพิเศษ', toSalary: 3_000_000})
  t.deepEqual(columnsOf(await send(personnelWorkbookRow(1))), ['ระดับ', 'เงินเดือน', 'วันที่ดำรงตำแหน่งปัจจุบัน'])
  const now = {positionLevel: 'ชำนาญการพิเศษ', salary: 30_000, positionSince: '10 ม.ค. 2570'}
  t.like(await send(personnelWorkbookRow(1, {...now, phone: '042-111-111', positionNumber: '77'})), {
    changed: 1,
    refused: 0,
  })
  t.like(await row(), {phone: '042-111-111', positionNumber: '77', positionLevel: 'ชำนาญการพิเศษ'})
  t.deepEqual(
    columnsOf(await send(personnelWorkbookRow(1, {...now, positionLevel: 'ชำนาญการ'}))),
    ['ระดับ'],
    'also after another change',
  )
})

test('an import cannot revert a secondment by secret order, and the error does not name the order', async (t) => {
  const {id, send, row, order} = await house(t)
  await order({kind: 'second', secret: true}, {toUnitId: id(other), untilOn: '2030-01-01'})
  const report = await send(personnelWorkbookRow(1))
  t.deepEqual(columnsOf(report), ['หน่วยงาน', 'สถานะ'])
  t.notRegex(report.problems[0]?.problem ?? '', /\/2570/)
  t.is((await row()).unitId, id(other))
})

test('a workbook made during a secondment does not restore the secondment after it has ended', async (t) => {
  const {id, send, row, order} = await house(t)
  await order({kind: 'second'}, {toUnitId: id(other), untilOn: '2027-01-11'})
  t.is((await row()).unitId, id(treasuryOfficeName))
  const seconded = {unit: other, status: 'ช่วยราชการ'}
  t.deepEqual(columnsOf(await send(personnelWorkbookRow(1, seconded))), ['หน่วยงาน', 'สถานะ'])
  t.like(await send(personnelWorkbookRow(1, {status: 'ลาศึกษาต่อ'})), {changed: 1})
})

test('an import can change a value again once the order that set it is cancelled', async (t) => {
  const {send, order} = await house(t)
  const first = await order({kind: 'salary'}, {toSalary: 3_000_000})
  t.like(await send(personnelWorkbookRow(1)), {refused: 1})
  await order({kind: 'cancel', correctsOrderId: first, effectiveOn: '2027-01-11'})
  t.like(await send(personnelWorkbookRow(1)), {unchanged: 1})
  t.like(await send(personnelWorkbookRow(1, {salary: 26_000})), {changed: 1})
})

test('a sheet with only the ID and the salary cannot revert the salary that an order set', async (t) => {
  const {deps, hr, order} = await house(t)
  await order({kind: 'salary'}, {toSalary: 3_000_000})
  const bytes = await buildPersonnelWorkbook(
    [personnelWorkbookRow(1), personnelWorkbookRow(2, {salary: 26_000})],
    ['nationalId', 'salary'],
  )
  t.like(await importOfficials(deps, hr.caller, bytes), {changed: 1, problems: [{row: 2, column: 'เงินเดือน'}]})
})
