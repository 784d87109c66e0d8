import test, {type ExecutionContext} from 'ava'
import {type Role, transact} from '#core'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import {wordMediaType} from '#services/documents'
import type {JobRun} from '#services/jobs'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {recordOrderAndPutInForce} from '../../../support/modules/personnel/leaving.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const served = await serve(t, deps)
  const as = async (role: Role | null, unitId = provinceId, officialId: string | null = null) =>
    served.as(
      (await createTestPerson(deps, {roles: role ? [role] : [], unitId: role ? unitId : null, officialId})).cookie,
    )
  const keeper = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const pay = async (effectiveOn: string, toSalary: number, more = {}) => {
    await transact(deps, keeper.caller, async (tx) => {
      const orderId = await draftOrderFromExternalOriginal(
        tx,
        deps,
        provinceId,
        orderHeadingInput({effectiveOn, ...more}),
      )
      await addOrderLine(tx, orderId, orderLineInput(official.id, {toSalary}))
      await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
    })
    await applyOrders(deps, {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun)
  }
  return {
    deps,
    official,
    as,
    pay,
    hr: served.as(keeper.cookie),
    unitId: id(treasuryOfficeName),
    address: `/personnel/officials/${official.id}/record`,
  }
}

test('the printed service record lists positions and salaries with their dates and orders, says what it omits, and says that it is not the official record', async (t) => {
  const {hr, address: path, pay} = await house(t)
  await pay('2027-01-10', 2_600_000, {number: '4521'})
  const {text} = await hr.get(path)
  t.regex(text, /ไม่ใช่ทะเบียนประวัติข้าราชการ \(ก\.พ\.7\)/)
  t.regex(text, /ไม่แสดงวันลา และมีเฉพาะโทษทางวินัยที่บันทึกไว้/)
  t.regex(text, /10 ม\.ค\. 2570<\/td><td[^>]*><\/td><td[^>]*>26,000<\/td><td[^>]*>4521\/2570/)
  t.regex(text, /นักวิชาการเงินและบัญชีชำนาญการ/)
  t.regex(text, />ไม่ทราบวันเริ่ม</, 'an undated row does not claim to precede the appointment')
  t.notRegex(text, /9\d{12}/, 'the national id is masked')
  t.is((await hr.get(`${path}?as=word`)).headers.get('content-type'), wordMediaType)
})

test('the printed record as of a date shows only what was true on that date', async (t) => {
  const {hr, address: path, pay} = await house(t)
  await pay('2027-01-10', 2_600_000, {number: '4521'})
  const {text} = await hr.get(`${path}?asOf=2027-01-09`)
  t.notRegex(text, /26,000|4521/)
  t.regex(text, /9 มกราคม พ\.ศ\. 2570/)
  t.is((await hr.get(`${path}?asOf=31 เม.ย. 2570`)).status, 422)
})

test('the number of a secret order is shown only to users who may read orders', async (t) => {
  const {hr, as, address: path, official, pay} = await house(t)
  await pay('2027-01-10', 2_600_000, {number: '4521', secret: true})
  t.regex((await hr.get(path)).text, /4521/)
  const own = await as(null, '', official.id)
  const {status, text} = await own.get(path)
  t.is(status, 200)
  t.regex(text, /26,000/)
  t.notRegex(text, /4521/)
})

test('only users who may read the whole personnel file can print its record', async (t) => {
  const {as, address: path, unitId} = await house(t)
  for (const role of ['unit-head', 'auditor', 'committee-secretary'] as const) {
    const client = await as(role, unitId)
    t.is((await client.get(path)).status, 404, role)
  }
  const clerk = await as('agency-hr-clerk', unitId)
  t.is((await clerk.get(path)).status, 200)
  t.is((await (await as(null)).get(path)).status, 404)
})

type Told = {on: string; what: string; note: string | null; quiet: string | null}

const storyOf = async (client: Client, path: string): Promise<Told[]> =>
  (await client.getJson(path)).json().timeline.flatMap(({items}: {items: Told[]}) => items)

test('a file’s timeline names the order behind each change, and shows only the order to users who may not see the change', async (t) => {
  const {hr, as, official, pay, unitId} = await house(t)
  const base = `/personnel/officials/${official.id}`
  await pay('2027-01-10', 2_600_000, {number: '4521'})
  await pay('2027-01-12', 2_700_000, {number: '4522', secret: true})
  const paid = (story: Told[], day: string) => story.find(({on, what}) => on === day && /เงินเดือน/.test(what))
  t.is(paid(await storyOf(hr, base), '2027-01-10')?.note, 'ตามคำสั่งเลื่อนเงินเดือน 4521/2570 ของกรมบัญชีกลาง')
  t.regex(paid(await storyOf(hr, base), '2027-01-12')?.note ?? '', /4522/)
  const own = await as(null, '', official.id)
  t.is(paid(await storyOf(own, base), '2027-01-12')?.note, null, 'a secret order is not named')

  const head = await as('head-of-office', unitId)
  const seen = await storyOf(head, base)
  t.is(paid(seen, '2027-01-10')?.what, 'คำสั่งเลื่อนเงินเดือน 4521/2570', 'who may not see pay hears that there was an order')
  t.false(JSON.stringify(seen).includes('4522'))
  t.false(JSON.stringify(await storyOf(head, `${base}?asOf=2027-01-09`)).includes('4521'))
})

test('earlier postings and orders show the name that their unit had at the time', async (t) => {
  const {deps, hr, official, address, unitId} = await house(t)
  const file = `/personnel/officials/${official.id}`
  const line = {officialId: official.id, otherOffice: 'นครพนม'}
  const order = await recordOrderAndPutInForce(t, deps, hr, {kind: 'move-out', effectiveOn: '1/2/2570'}, line)
  await deps.db.updateTable('officialPosting').set({validFrom: '2023-10-01'}).execute()
  const naming = {manner: 'change', since: '12/1/2570', version: '1', name: 'สำนักงานชื่อใหม่', ministry: 'กระทรวงการคลัง'}
  t.is((await hr.post(`/personnel/units/${unitId}/naming`, naming)).status, 303)
  const shown = async (path: string, part: string) => JSON.stringify((await hr.getJson(path)).json()[part])
  for (const [path, part] of [
    [address, 'service'],
    [`${address}?for=new-office`, 'service'],
    [`${address}?asOf=2027-01-11`, 'facts'],
    [order, 'lines'],
    [file, 'timeline'],
    [file, 'dated'],
    [`${file}?asOf=2027-01-11`, 'lead'],
    [`${file}?asOf=2027-01-11`, 'post'],
  ] as const)
    t.true((await shown(path, part)).includes(treasuryOfficeName), `${path} ${part}`)
  t.regex(await shown(`${address}?asOf=2027-01-12`, 'facts'), /ชื่อใหม่/)
  t.regex(await shown(file, 'lead'), /ชื่อใหม่/)
})
