import test from 'ava'
import {markHiredEmployees, type PrintedOrderPerson} from '#modules/personnel/order/paper/paper.people.ts'

const appointee = (personnelType: string) => ({personnelType, line: {action: 'instate'}}) as PrintedOrderPerson

test('a civil servant’s appointment, and an order submitted in that wording, do not become a hiring', (t) => {
  const employee = appointee('พนักงานราชการ')
  t.true(markHiredEmployees([employee])[0]?.isHired)
  t.falsy(markHiredEmployees([appointee('ข้าราชการ')])[0]?.isHired)
  t.falsy(markHiredEmployees([employee], 'ให้บรรจุ นางสาวมาใหม่ ตั้งใจ เข้ารับราชการ')[0]?.isHired)
})
