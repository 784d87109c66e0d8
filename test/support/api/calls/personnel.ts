import {pluckIds} from '#lib'
import {insertTestOfficial} from '../../modules/personnel/officials.ts'
import type {ApiCalls} from '../generated-client.ts'

export const callPersonnel: ApiCalls = async ({t, deps, as}) => {
  const hr = await as('hr-head')
  const [unit] = (await hr.getPersonnelUnits({q: 'สำนักงานคลังจังหวัด'})).items
  t.like(unit, {name: 'สำนักงานคลังจังหวัดมุกดาหาร', kind: 'agency'})
  const [position] = (await hr.getPersonnelPositions({state: 'occupied'})).items
  t.is((await hr.getPersonnelOfficialsById(position.holders[0].officialId)).positionId, position.id)

  const officialId = await insertTestOfficial(deps, unit.id)
  const salary = {kind: 'salary', subject: 'ปรับเงินเดือน', effectiveOn: deps.clock.today(), officialId, toSalary: 26_000}
  const order = await hr.postPersonnelOrders(salary)
  t.like(await hr.getPersonnelOrdersById(order.id), {state: 'draft', lines: [{officialId, toSalary: 26_000}]})
  t.deepEqual(pluckIds((await hr.getPersonnelOrders({official: officialId})).items), [order.id])

  const period = {kind: 'vacation', from: '2026-12-17', to: '2026-12-21'}
  t.deepEqual(await hr.getPersonnelLeaveCount(period.kind, period.from, {to: period.to}), {
    daysCounted: 3,
    daysInARow: 5,
  })
  const signed = {decidedOn: '2026-12-15', decidedByName: 'นายลงนาม ด้วยปากกา'}
  const {id, version} = await hr.postPersonnelLeaveOfficialsByIdPaper(officialId, {...period, ...signed})
  await hr.postPersonnelLeaveByIdCorrection(id, {version, endsAtNoon: true, why: 'กลับมาช่วงบ่าย'})
  t.like(await hr.getPersonnelLeaveById(id), {...period, ...signed, state: 'approved', daysCounted: 2.5})
  t.like((await hr.getPersonnelLeaveOfficialsById(officialId, {year: 2570})).balances, [{kind: 'vacation', used: 2.5}])
  t.deepEqual(pluckIds((await hr.getPersonnelLeave({official: officialId})).items), [id])
  t.deepEqual(await hr.postPersonnelLeaveByIdMistake(id, {why: 'บันทึกผิดคน'}), {id, officialId})
}
