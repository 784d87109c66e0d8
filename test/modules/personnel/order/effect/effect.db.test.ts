import test, {type ExecutionContext} from 'ava'
import {type Deps, transact} from '#core'
import {fixedDateClock, newId, Refusal, readJson} from '#lib'
import {applyDueChangesNightly} from '#modules/personnel/official/forthcoming/forthcoming.actions.ts'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import type {RecordedOrder} from '#modules/personnel/order/draft/draft.fields.ts'
import {applyOrders, OrderBlockedError} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import type {NewOrderLine} from '#modules/personnel/order/line/line.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import type {OrderLineProblems} from '#modules/personnel/order/order.ts'
import {positionNumberSortKey} from '#modules/personnel/position/position.ts'
import type {JobRun} from '#services/jobs'
import {testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const unitId = id(treasuryOfficeName)
  const other = id('สำนักงานจังหวัดมุกดาหาร')
  const official = await insertOfficialFromForm(deps, 1, unitId)
  const order = (input: RecordedOrder, ...lines: NewOrderLine[]) =>
    transact(deps, hr.caller, async (tx) => {
      const orderId = await draftOrderFromExternalOriginal(tx, deps, provinceId, input)
      for (const each of lines) await addOrderLine(tx, orderId, each)
      await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
      return orderId
    })
  return {deps, hr, unitId, other, official, order, night: nightOf(deps)}
}

const nightOf = (deps: Deps) => async (today?: string) => {
  const run = {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  const on = today ? {...deps, clock: fixedDateClock(today)} : deps
  await applyOrders(on, run)
  await applyDueChangesNightly(on, run)
}

const rowOf = (deps: Deps, id: string) =>
  deps.db.selectFrom('official').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

const stateOf = async (deps: Deps, id: string) =>
  deps.db.selectFrom('personnelOrder').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

const keysOf = async (t: ExecutionContext, act: Promise<unknown>) => {
  const refused = await t.throwsAsync(act, {instanceOf: Refusal})
  return refused?.problems.map(({message}) => message.key)
}

const heldKeysOf = async (deps: Deps, id: string) =>
  readJson<OrderLineProblems[]>((await stateOf(deps, id)).heldUp ?? '[]').flatMap(({problems}) =>
    problems.map(({key}) => key),
  )

test('a backdated order applies from its effective date, and the file keeps the earlier values', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  const id = await order(
    orderHeadingInput({kind: 'relocate'}),
    orderLineInput(official.id, {toUnitId: other, toPositionTitle: 'นักทรัพยากรบุคคล', toSalary: 3_000_000}),
  )
  await night()
  t.like(await rowOf(deps, official.id), {unitId: other, positionTitle: 'นักทรัพยากรบุคคล', salary: 3_000_000})
  const {posting, salary, status} = await loadOfficialDatedRows(deps.db, official.id)
  t.deepEqual(
    posting.map(({validFrom, unitId}) => [validFrom, unitId]),
    [
      ['2027-01-10', other],
      ['2022-04-01', official.unitId],
    ],
  )
  t.is(salary.length, 2)
  t.is(status.length, 1)
  t.is((await stateOf(deps, id)).state, 'applied')
})

test('a future order is applied on its effective date, and only once however often the nightly job runs', async (t) => {
  const {deps, official, order, night} = await house(t)
  const id = await order(
    orderHeadingInput({effectiveOn: '2027-02-01'}),
    orderLineInput(official.id, {toSalary: 3_000_000}),
  )
  await night()
  t.is((await rowOf(deps, official.id)).salary, 2_547_000)
  await night('2027-02-01')
  await night('2027-02-02')
  t.is((await rowOf(deps, official.id)).salary, 3_000_000)
  t.is((await loadOfficialDatedRows(deps.db, official.id)).salary.length, 2)
  t.is((await stateOf(deps, id)).state, 'applied')
})

test('an order that fails while being applied is rolled back, and later applied in full exactly once', async (t) => {
  const {deps, unitId, official, order, night} = await house(t)
  const second = await insertOfficialFromForm(deps, 2, unitId)
  const id = await order(
    orderHeadingInput(),
    orderLineInput(official.id, {toSalary: 3_000_000}),
    orderLineInput(second.id, {toSalary: 3_100_000}),
  )
  const dying = {
    ...deps,
    listeners: [
      {
        listen() {
          throw new Error('the power fails')
        },
      },
    ],
  }
  const run = {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  await t.throwsAsync(() => applyOrders(dying, run), {message: 'the power fails'})
  t.is((await stateOf(deps, id)).state, 'in-force')
  t.is((await rowOf(deps, official.id)).salary, 2_547_000)
  await night()
  await night()
  for (const {id: each} of [official, second]) t.is((await loadOfficialDatedRows(deps.db, each)).salary.length, 2)
  t.is((await rowOf(deps, second.id)).salary, 3_100_000)
})

test('a secondment ends automatically, and the official keeps their position number during it', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  await order(
    orderHeadingInput({kind: 'second'}),
    orderLineInput(official.id, {toUnitId: other, untilOn: '2027-03-31'}),
  )
  await night()
  t.like(await rowOf(deps, official.id), {unitId: other, status: 'ช่วยราชการ', positionNumber: official.positionNumber})
  await night('2027-03-31')
  t.is((await rowOf(deps, official.id)).unitId, other)
  await night('2027-04-01')
  t.like(await rowOf(deps, official.id), {unitId: official.unitId, status: 'ปฏิบัติราชการ'})
})

test('a cancelling order restores the values that the file had before the cancelled order', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  const first = await order(
    orderHeadingInput({kind: 'second'}),
    orderLineInput(official.id, {toUnitId: other, untilOn: '2027-03-31'}),
  )
  await night()
  await order(orderHeadingInput({kind: 'cancel', correctsOrderId: first}))
  await night()
  t.like(await rowOf(deps, official.id), {unitId: official.unitId, status: 'ปฏิบัติราชการ'})
  t.is((await stateOf(deps, first)).state, 'cancelled')
  await night('2027-04-01')
  t.is((await rowOf(deps, official.id)).unitId, official.unitId)
  const {status} = await loadOfficialDatedRows(deps.db, official.id)
  t.is(status.filter(({supersededAt}) => supersededAt === null).length, 1)
})

test('a correcting order replaces the lines of the order that it corrects', async (t) => {
  const {deps, official, order, night} = await house(t)
  const first = await order(orderHeadingInput(), orderLineInput(official.id, {toSalary: 3_000_000}))
  await night()
  await order(
    orderHeadingInput({kind: 'correct', correctsOrderId: first}),
    orderLineInput(official.id, {toSalary: 3_010_000}),
  )
  await night()
  t.is((await rowOf(deps, official.id)).salary, 3_010_000)
  t.is((await stateOf(deps, first)).state, 'cancelled')
})

test('cancelling an order is blocked, with the reason, until a later order that depends on it is cancelled', async (t) => {
  const {deps, official, order, night} = await house(t)
  const first = await order(
    orderHeadingInput({kind: 'relocate'}),
    orderLineInput(official.id, {toPositionTitle: 'นิติกร', toSalary: 3_000_000}),
  )
  await night()
  const third = await order(orderHeadingInput({kind: 'cancel', correctsOrderId: first, effectiveOn: '2027-02-01'}))
  const second = await order(
    orderHeadingInput({kind: 'relocate', effectiveOn: '2027-01-12', number: '4521'}),
    orderLineInput(official.id, {toPositionTitle: 'นักวิชาการคลัง', toSalary: 3_200_000}),
  )
  await night()
  const refused = await t.throwsAsync(order(orderHeadingInput({kind: 'cancel', correctsOrderId: first})), {
    instanceOf: Refusal,
  })
  t.like(refused?.problems[0]?.message, {key: 'order.problem.restsOnOrder', values: {order: '4521/2570'}})
  await night('2027-02-01')
  t.like(await stateOf(deps, third), {state: 'in-force'})
  t.true((await stateOf(deps, third)).heldUp?.includes('restsOn'))
  t.is((await rowOf(deps, official.id)).salary, 3_200_000)
  await order(orderHeadingInput({kind: 'cancel', correctsOrderId: second}))
  await night('2027-02-01')
  await night('2027-02-02')
  t.is((await rowOf(deps, official.id)).salary, 2_547_000)
  t.is((await stateOf(deps, third)).state, 'applied')
})

test('an order is rejected with a specific error for a salary conflict, an invalid date, a used number or an official who has left', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  const pay = orderLineInput(official.id, {toSalary: 3_000_000})
  const first = orderHeadingInput()
  await order(first, pay)
  await night()
  t.deepEqual(await keysOf(t, order(orderHeadingInput({effectiveOn: '2027-01-10'}), pay)), [
    'order.problem.later.salary',
  ])
  t.true(
    (await keysOf(t, order(orderHeadingInput({effectiveOn: '2010-01-10'}), pay)))?.includes(
      'order.problem.beforeEntry',
    ),
  )
  const backwards = orderLineInput(official.id, {toUnitId: other, untilOn: '2027-01-01'})
  t.deepEqual(await keysOf(t, order(orderHeadingInput({kind: 'second'}), backwards)), [
    'order.problem.endsBeforeItBegins',
  ])
  t.deepEqual(await keysOf(t, order(orderHeadingInput({number: first.number}), pay)), ['register.problem.usedBy'])
  await order(orderHeadingInput({kind: 'resign'}), orderLineInput(official.id))
  await night()
  t.is((await rowOf(deps, official.id)).status, 'พ้นจากราชการ')
  const later = orderHeadingInput({effectiveOn: '2027-01-14'})
  t.deepEqual(await keysOf(t, order(later, pay)), ['order.problem.leftService'])
})

test('from the retirement date, an official can appear only in the retirement order or in a salary increase effective on that date', async (t) => {
  const {deps, official, other, order} = await house(t)
  await deps.db.updateTable('official').set({retiresOn: '2027-01-10'}).where('id', '=', official.id).execute()
  const moved = orderLineInput(official.id, {toUnitId: other})
  const paid = orderLineInput(official.id, {toSalary: 3_000_000})
  for (const effectiveOn of ['2027-01-10', '2027-03-01'])
    t.deepEqual(await keysOf(t, order(orderHeadingInput({kind: 'relocate', effectiveOn}), moved)), [
      'order.problem.retired',
    ])
  t.deepEqual(await keysOf(t, order(orderHeadingInput({effectiveOn: '2027-01-11'}), paid)), ['order.problem.retired'])
  await t.notThrowsAsync(order(orderHeadingInput({effectiveOn: '2027-01-10'}), paid))
  await t.notThrowsAsync(
    order(orderHeadingInput({kind: 'retire', effectiveOn: '2027-01-10'}), orderLineInput(official.id)),
  )
})

test('personnel orders cannot assign two officials to the same position on the same date', async (t) => {
  const {deps, unitId, other, official, order} = await house(t)
  const second = await insertOfficialFromForm(deps, 2, unitId)
  const post = {toUnitId: other, toPositionNumber: '77'}
  await order(orderHeadingInput({kind: 'relocate'}), orderLineInput(official.id, post))
  t.deepEqual(
    await heldKeysOf(deps, await order(orderHeadingInput({kind: 'relocate'}), orderLineInput(second.id, post))),
    ['order.problem.postGiven'],
  )
  const both = [
    orderLineInput(official.id, {...post, toPositionNumber: '78'}),
    orderLineInput(second.id, {...post, toPositionNumber: '78'}),
  ]
  t.deepEqual(await keysOf(t, order(orderHeadingInput({kind: 'relocate', effectiveOn: '2027-01-11'}), ...both)), [
    'order.problem.postTwice',
  ])
})

const postNumbered = async (deps: Deps, number: string, unitId: string, more: {frozen?: number} = {}) => {
  const post = {
    id: newId(),
    kind: 'ข้าราชการ',
    number,
    title: 'นักจัดการงานทั่วไป',
    positionType: 'วิชาการ',
    levelLow: 'ปฏิบัติการ',
    levelHigh: 'ชำนาญการ',
    unitId,
    ministry: 'กระทรวงมหาดไทย',
    department: 'สำนักงานปลัดกระทรวงมหาดไทย',
    administration: 'provincial',
    registerKeeper: null,
    payer: null,
    frozen: 0,
    numberKey: positionNumberSortKey(number),
    sortKey: number,
    searchText: number,
    abolishedOn: null,
    changedAt: '2027-01-01T00:00:00.000Z',
    version: 1,
    ...more,
  }
  await deps.db.insertInto('position').values(post).execute()
  return post.id
}

test('a reassigned official gets the position that the order names, with its unit and title', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  const postId = await postNumbered(deps, '901', other)
  await order(orderHeadingInput({kind: 'relocate'}), orderLineInput(official.id, {toPositionNumber: '901'}))
  await night()
  t.like(await rowOf(deps, official.id), {
    positionId: postId,
    positionNumber: '901',
    positionTitle: 'นักจัดการงานทั่วไป',
    unitId: other,
  })
  const {posting} = await loadOfficialDatedRows(deps.db, official.id)
  t.is(posting[0]?.positionId, postId)
})

test('an order’s position number is linked to a position that is created before the order takes effect', async (t) => {
  const {deps, official, other, order, night} = await house(t)
  await order(
    orderHeadingInput({kind: 'relocate', effectiveOn: '2027-02-01'}),
    orderLineInput(official.id, {toPositionNumber: '902', toUnitId: other, toPositionTitle: 'นักจัดการงานทั่วไป'}),
  )
  const postId = await postNumbered(deps, '902', other)
  await night('2027-02-01')
  t.is((await rowOf(deps, official.id)).positionId, postId)
})

test('an order does not link an official to a position with the same number but another ministry or title', async (t) => {
  const {deps, official, other, unitId, order, night} = await house(t)
  const second = await insertOfficialFromForm(deps, 2, unitId)
  await postNumbered(deps, '906', other)
  await order(
    orderHeadingInput({kind: 'relocate', effectiveOn: '2027-02-01'}),
    orderLineInput(official.id, {toPositionNumber: '906', toUnitId: unitId}),
    orderLineInput(second.id, {toPositionNumber: '907', toUnitId: other}),
  )
  await postNumbered(deps, '907', other)
  await night('2027-02-01')
  t.like(await rowOf(deps, official.id), {positionNumber: '906', positionId: null})
  t.like(await rowOf(deps, second.id), {positionNumber: '907', positionId: null})
})

test('an order can fill a position only if it is not frozen and any current occupant is moved out by the same order or by an order in force', async (t) => {
  const {deps, official, other, unitId, order, night} = await house(t)
  await postNumbered(deps, '903', other)
  await postNumbered(deps, '904', other, {frozen: 1})
  const second = await insertOfficialFromForm(deps, 2, unitId)
  const third = await insertOfficialFromForm(deps, 3, unitId)
  const to = (number: string) => ({toPositionNumber: number})
  await order(orderHeadingInput({kind: 'relocate'}), orderLineInput(official.id, to('903')))
  await night()
  const day = {kind: 'relocate' as const, effectiveOn: '2027-02-01'}
  const waiting = (await insertOfficialFromForm(deps, 4, unitId)).id
  t.deepEqual(await heldKeysOf(deps, await order(orderHeadingInput(day), orderLineInput(waiting, to('903')))), [
    'order.problem.postHeld',
  ])
  t.deepEqual(await heldKeysOf(deps, await order(orderHeadingInput(day), orderLineInput(waiting, to('904')))), [
    'order.problem.postFrozen',
  ])
  await order(
    orderHeadingInput(day),
    orderLineInput(second.id, to('903')),
    orderLineInput(official.id, {toUnitId: unitId, toPositionNumber: '905'}),
  )
  await night('2027-02-01')
  t.is((await rowOf(deps, official.id)).positionId, null)
  t.is((await rowOf(deps, second.id)).positionNumber, '903')
  await order(orderHeadingInput({kind: 'resign', effectiveOn: '2027-03-01'}), orderLineInput(second.id))
  t.deepEqual(
    await heldKeysOf(
      deps,
      await order(orderHeadingInput({...day, effectiveOn: '2027-02-20'}), orderLineInput(waiting, to('903'))),
    ),
    ['order.problem.postHeld'],
  )
  await order(orderHeadingInput({...day, effectiveOn: '2027-03-01'}), orderLineInput(third.id, to('903')))
  await night('2027-03-01')
  t.is((await rowOf(deps, third.id)).positionNumber, '903')
})

test('the error for a blocked order is a `Refusal` of kind `conflict`', (t) => {
  t.is(new OrderBlockedError([]).kind, 'conflict')
})
