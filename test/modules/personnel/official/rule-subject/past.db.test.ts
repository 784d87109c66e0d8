import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {fixedDateClock} from '#lib'
import {officialRuleSubject} from '#modules/personnel/facts.ts'
import {toOfficialFormValues} from '#modules/personnel/official/change/change.page.ts'
import {correctOfficial} from '#modules/personnel/official/official.actions.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const {caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const official = (await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))).id
  const write = async (day: string, fields: Record<string, string>) => {
    deps.clock = fixedDateClock(day)
    await transact(deps, caller, async (tx) => {
      const row = await findVisibleOfficial(tx.db, tx.ability, official)
      if (!row) throw new Error('nobody')
      const stored = toOfficialFormValues(row, 'th') as Record<string, string>
      const body = {...stored, nationalId: '', version: String(row.version), reason: 'ตามหลักฐาน', ...fields}
      await correctOfficial(tx, deps.keys, official, body)
    })
  }
  const on = async (day: string) => (await officialRuleSubject.facts(deps, {ids: [official]}, day))[0]?.facts
  return {deps, caller, provinceId, official, write, on}
}

test('compliance checks for past dates see an absence on every day that it lasted, including days before it was recorded', async (t) => {
  const {write, on} = await register(t)
  await write('2027-02-10', {absentSince: '1/2/2570', absenceExcused: 'no'})
  await write('2027-03-01', {absentSince: '', absenceExcused: ''})
  t.like(await on('2027-01-31'), {absentSince: null})
  t.like(await on('2027-02-05'), {absentSince: '2027-02-01', absenceExcused: false})
  t.like(await on('2027-02-28'), {absentSince: '2027-02-01', absenceExcused: false})
  t.like(await on('2027-03-01'), {absentSince: null})
})

test('an excuse recorded later applies to the whole absence', async (t) => {
  const {write, on} = await register(t)
  await write('2027-02-10', {absentSince: '1/2/2570', absenceExcused: 'no'})
  await write('2027-02-20', {absenceExcused: 'yes'})
  t.like(await on('2027-02-12'), {absenceExcused: true})
})

test('compliance checks ignore an absence that was entered and removed on the same day', async (t) => {
  const {write, on} = await register(t)
  await write('2027-02-10', {absentSince: '1/2/2570', absenceExcused: 'no'})
  await write('2027-02-10', {absentSince: '', absenceExcused: ''})
  t.like(await on('2027-02-05'), {absentSince: null})
})

test('compliance checks for past dates see a probation that has since ended, but not an evaluation count that was recorded later', async (t) => {
  const {deps, caller, provinceId, official, write, on} = await register(t)
  await write('2027-02-10', {onProbationSince: '1/10/2569', probationEvaluations: '1'})
  const effectiveOn = '2027-04-01'
  deps.clock = fixedDateClock(effectiveOn)
  const order = async (more: object) =>
    transact(deps, caller, async (tx) => {
      const head = orderHeadingInput({kind: 'probation-passed', effectiveOn, orderedOn: effectiveOn, ...more})
      const id = await draftOrderFromExternalOriginal(tx, deps, provinceId, head)
      if (head.kind !== 'cancel') await addOrderLine(tx, id, orderLineInput(official))
      await putRecordedOrderInForce(tx, deps, id, {version: 1})
      await applyOrder(tx, id)
      return id
    })
  const passed = await order({})
  t.like(await on('2027-04-01'), {onProbationSince: null})
  t.like(await on('2027-03-31'), {onProbationSince: '2026-10-01', probationEvaluations: 1})
  const early = await on('2026-12-31')
  t.like(early, {onProbationSince: '2026-10-01', probationExtended: false})
  t.false('probationEvaluations' in (early ?? {}))
  t.like(await on('2026-09-30'), {onProbationSince: null})
  await order({kind: 'cancel', correctsOrderId: passed})
  t.like(await on('2027-04-02'), {onProbationSince: '2026-10-01'})
})
