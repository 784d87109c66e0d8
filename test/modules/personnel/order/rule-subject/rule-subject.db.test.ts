import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {fixedDateClock} from '#lib'
import {discardOrder, draftOrder, draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import type {RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import type {NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {appointmentRuleSubject} from '#modules/personnel/order/rule-subject/rule-subject.ts'
import {testDeps} from '../../../../support/app.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const officials: string[] = []
  for (let number = 1; number <= 4; number += 1)
    officials.push((await insertOfficialFromForm(deps, number, id(treasuryOfficeName))).id)
  const order = async (head: Partial<RecordedOrder>, lines: NewOrderLine[]) => {
    deps.clock = fixedDateClock(head.effectiveOn ?? '2027-01-10')
    return transact(deps, caller, async (tx) => {
      const order = await draftOrderFromExternalOriginal(tx, deps, provinceId, orderHeadingInput(head))
      for (const line of lines) await addOrderLine(tx, order, line)
      await putRecordedOrderInForce(tx, deps, order, {version: 1})
      await applyOrder(tx, order)
      return order
    })
  }
  const judged = async (day: string | null = null) => appointmentRuleSubject.facts(deps, {after: null, limit: 2}, day)
  return {deps, caller, provinceId, officials, order, judged}
}

const risen = {toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'} as const

test('an order is subject to rule checks from its issue date until its cancellation takes effect', async (t) => {
  const {officials, order, judged} = await house(t)
  const head = {kind: 'promote', orderedOn: '2027-01-05', orderedBy: 'department'} as const
  const promoted = await order({...head, effectiveOn: '2027-01-10'}, [orderLineInput(officials[0] ?? '', risen)])
  const [row] = await judged()
  t.like(row?.facts, {orderedBy: 'department', action: 'promote', fromLevelRank: 2, toLevelRank: 3})
  await order({kind: 'cancel', effectiveOn: '2027-01-20', orderedOn: '2027-01-19', correctsOrderId: promoted}, [])
  t.is((await judged()).length, 0)
  for (const [day, count] of [
    ['2027-01-04', 0],
    ['2027-01-05', 1],
    ['2027-01-19', 1],
    ['2027-01-20', 0],
  ] as const)
    t.is((await judged(day)).length, count, day)
})

test('a draft order is subject to appointment rules until it is discarded, and a salary-only order never is', async (t) => {
  const {deps, caller, provinceId, officials, order, judged} = await house(t)
  await order({kind: 'salary'}, [orderLineInput(officials[0] ?? '', {toSalary: 3_000_000})])
  const draft = await transact(deps, caller, async (tx) => {
    const input = orderHeadingInput({kind: 'promote', effectiveOn: '2027-03-01'})
    const id = await draftOrder(tx, provinceId, 'จังหวัดมุกดาหาร', input)
    await addOrderLine(tx, id, orderLineInput(officials[1] ?? '', risen))
    return id
  })
  t.deepEqual(
    (await judged()).map(({facts}) => facts.orderedBy),
    ['governor'],
  )
  await transact(deps, caller, (tx) => discardOrder(tx, draft, {version: 1, reason: 'ผิดคน'}))
  t.is((await judged()).length, 0)
})

test('compliance data for the lines of personnel orders is loaded in batches with a fixed number of queries, and no line is missed', async (t) => {
  const {deps, officials, order} = await house(t)
  await order(
    {kind: 'promote'},
    officials.map((id) => orderLineInput(id, risen)),
  )
  const queries = countQueries(deps)
  const counts: number[] = []
  const found: string[] = []
  for (const limit of [1, 3, 10]) {
    const before = queries.count()
    const after: string | null = found.at(-1) ?? null
    found.push(...(await appointmentRuleSubject.facts(deps, {after, limit})).map(({id}) => id))
    counts.push(queries.count() - before)
  }
  t.is(new Set(found).size, 4)
  t.is(counts[0], counts[1])
})
