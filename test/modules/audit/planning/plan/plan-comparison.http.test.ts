import test, {type ExecutionContext} from 'ava'
import {
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../../../support/modules/audit/auditables.ts'

/** Sets up plans for two consecutive years. The second year's auditable areas are copied from the first. */
async function twoYears(t: ExecutionContext) {
  const office = await setUpAuditPlanning(t)
  const {auditor} = office
  await postAndAssertAccepted(t, auditor, '/audit/universe/copies/2572')
  const {items} = await readPageJson(auditor, '/audit/universe?year=2572')
  const copies = new Map<string, string>(items.map(({name, id}: {name: string; id: string}) => [name, id]))
  const next = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2572'})
  const add = (plan: string, more: Record<string, string>) =>
    postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, more))
  const lines = async () =>
    (await readPageJson(auditor, `${next}/comparison`)).items.map(
      ({what, was, badge}: {what: string; was: string | null; badge: {label: string}}) => [what, badge.label, was],
    )
  return {...office, next, copies, add, lines}
}

test('two years’ plan items are matched if one’s auditable area was copied from the other’s, even if their titles differ', async (t) => {
  const {plan, next, road, well, copies, add, lines} = await twoYears(t)
  await add(plan, {what: 'ตรวจจัดซื้อจัดจ้าง', auditableId: idFromPath(road)})
  await add(plan, {what: 'ตรวจบ่อบาดาล', auditableId: idFromPath(well)})
  await add(next, {what: 'ตรวจจัดซื้อจัดจ้าง', auditableId: copies.get('โครงการขุดบ่อบาดาล') ?? ''})
  t.deepEqual(await lines(), [
    ['ตรวจจัดซื้อจัดจ้าง', 'ตรวจต่อเนื่อง', 'ปีก่อน: ตรวจบ่อบาดาล'],
    ['ตรวจจัดซื้อจัดจ้าง', 'ไม่อยู่ในแผนปีนี้', null],
  ])
  await add(next, {what: 'ติดตามถนน', auditableId: copies.get('โครงการปรับปรุงถนน') ?? ''})
  t.deepEqual((await lines())[1], ['ติดตามถนน', 'ตรวจต่อเนื่อง', 'ปีก่อน: ตรวจจัดซื้อจัดจ้าง'])
})

test('plan items without a copied auditable area are matched by name, and each of last year’s items is matched only once', async (t) => {
  const {auditor, agency, plan, next, add, lines} = await twoYears(t)
  const cars = {kind: 'vehicles', name: 'รถราชการ', budgetSource: ''}
  const typed = {
    last: await postAndAssertAccepted(t, auditor, '/audit/universe', auditableInput(agency, cars)),
    now: await postAndAssertAccepted(t, auditor, '/audit/universe', auditableInput(agency, {...cars, year: '2572'})),
  }
  await add(plan, {what: 'งานการเงิน'})
  await add(plan, {what: 'ตรวจการใช้รถ', auditableId: idFromPath(typed.last)})
  await add(next, {what: 'งาน การเงิน'})
  await add(next, {what: 'งานการเงิน'})
  await add(next, {what: 'ตรวจรถราชการ', auditableId: idFromPath(typed.now)})
  t.deepEqual(await lines(), [
    ['งาน การเงิน', 'ตรวจต่อเนื่อง', 'ปีก่อน: งานการเงิน'],
    ['งานการเงิน', 'รายการใหม่', null],
    ['ตรวจรถราชการ', 'ตรวจต่อเนื่อง', 'ปีก่อน: ตรวจการใช้รถ'],
  ])
  const english = await (await auditor.client.getJson(`${next}/comparison?lang=en`)).json()
  t.is(english.items[0].was, 'Last year: งานการเงิน')
})
