import test, {type ExecutionContext} from 'ava'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {openBulkAction} from '../../../../support/pages/bulk-action.ts'

const action = '/personnel/orders/selection'

async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const staff = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}
  return {...office, employee: await insertOfficialFromForm(office.deps, 2, office.treasury, staff)}
}

test('a renewal is proposed from the day after the contract ends, and a later date is warned of in preview and draft', async (t) => {
  const {hr, inForce, employee} = await setUp(t)
  await inForce({kind: 'renew'}, {officialId: employee.id, untilOn: '14/4/2570'})
  const opened = await openBulkAction(hr, action, [employee.id], {orderKind: 'renew'})
  const timely = await opened.preview({untilOn: '30/9/2571'})
  t.regex(timely.rows[0] ?? '', /ตั้งแต่ 15 เม.ย. 2570 · ถึง 30 ก.ย. 2571$/)
  const late = await timely.preview({effectiveOn: '1/10/2570'})
  const warning = /สิ้นสุด 14 เม.ย. 2570 จึงมีช่วงที่ไม่มีสัญญา/
  t.regex(late.rows[0] ?? '', warning)
  t.regex((await hr.get((await late.confirm()).location ?? '')).text, warning)
})

test('an employee in an order that cites only civil service law is warned of, until the authority covers employees', async (t) => {
  const {hr, official, employee} = await setUp(t)
  const opened = await openBulkAction(hr, action, [official.id, employee.id])
  const listWarned = ({rows}: {rows: string[]}) => rows.map((row) => row.includes('อ้างเฉพาะกฎหมายของข้าราชการพลเรือน'))
  const previewed = await opened.preview({kind: 'resign', effectiveOn: '1/3/2570'})
  t.deepEqual(listWarned(previewed), [false, true])
  const cites = 'พระราชบัญญัติระเบียบข้าราชการพลเรือน และระเบียบว่าด้วยพนักงานราชการ'
  t.deepEqual(listWarned(await previewed.preview({cites})), [false, false])
})

test('the form for one official’s promotion proposes the next level', async (t) => {
  const {page, official} = await setUp(t)
  const {form} = await page(`/personnel/orders/new?kind=promote&officialId=${official.id}`)
  t.is(form.fields.toPositionLevel.value, 'ชำนาญการพิเศษ')
})
