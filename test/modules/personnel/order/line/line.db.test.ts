import test from 'ava'
import {transact} from '#core'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {addOrderLine, changeOrderLine, lastOrderLineNumber} from '#modules/personnel/order/line/line.actions.ts'
import {listOrderLines} from '#modules/personnel/order/order.store.ts'
import {testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

test('`lastOrderLineNumber` returns the highest line position, so that a line added after a removal gets an unused position', (t) => {
  t.is(lastOrderLineNumber([]), 0)
  t.is(lastOrderLineNumber([{place: 2}, {place: 3}]), 3)
})

test('an order’s history records the changed fields of a line, but not the salary', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const {id: officialId} = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const toUnitId = id('สำนักงานจังหวัดมุกดาหาร')
  await transact(deps, caller, async (tx) => {
    const orderId = await draftOrderFromExternalOriginal(tx, deps, provinceId, orderHeadingInput({kind: 'relocate'}))
    await addOrderLine(
      tx,
      orderId,
      orderLineInput(officialId, {toUnitId, toPositionTitle: 'นักวิชาการคลัง', toSalary: 3_000_000}),
    )
    const [line] = await listOrderLines(tx.db, orderId)
    const input = orderLineInput(officialId, {toUnitId, toPositionTitle: 'นักจัดการงานทั่วไป', toSalary: 3_100_000})
    await changeOrderLine(tx, orderId, line?.id ?? '', input)
  })
  const {body} = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select('body')
    .where('type', '=', 'personnel.order.line-changed')
    .executeTakeFirstOrThrow()
  t.deepEqual(JSON.parse(String(body)), {
    before: {positionTitle: 'นักวิชาการคลัง'},
    after: {officialId, positionTitle: 'นักจัดการงานทั่วไป'},
  })
})
