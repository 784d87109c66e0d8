import test, {type ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {loadContractEntries} from '#modules/personnel/entry/entry.store.ts'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import type {JobRun} from '#services/jobs'
import {serve, testDeps} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'
import {importTable} from '../../../../support/services/import-table.ts'

const employee = {
  personnelType: 'พนักงานราชการ',
  positionType: '',
  positionLevel: '',
  positionTitle: 'นักจัดการงานทั่วไป',
}

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: units[0]?.provinceId ?? ''})
  const client = (await serve(t, deps)).as(hr.cookie)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName), employee)
  const kept = await client.post(`/personnel/officials/${official.id}/entries/contract`, {
    contractNumber: '1/2566',
    payGroup: 'administration',
    insured: 'yes',
    validFrom: '1/10/2566',
    validTo: '30/9/2570',
  })
  t.is(kept.status, 303)
  const night = async (today: string) =>
    applyOrders({...deps, clock: fixedDateClock(today)}, {
      caller: await consoleCaller(deps),
      signal: new AbortController().signal,
    } as JobRun)
  let number = 0
  const order = async (more: object = {}) => {
    number += 1
    const {location} = await client.post('/personnel/orders/recorded', {
      kind: 'renew',
      subject: 'ต่อสัญญาจ้างพนักงานราชการ',
      effectiveOn: '1/10/2570',
      issuer: 'สำนักงานปลัดกระทรวงมหาดไทย',
      number: `ร ${number}`,
      numberYear: '2570',
      orderedOn: '5/1/2570',
      signedByName: 'นายลงนาม ด้วยปากกา',
      signedByPost: 'ปลัดกระทรวงมหาดไทย',
      ...more,
    })
    return location?.split('?')[0] ?? ''
  }
  const line = (at: string, more: object = {}) =>
    client.post(`${at}/lines`, {officialId: official.id, untilOn: '30/9/2574', contractNumber: '9/2570', ...more})
  const enforced = async (at: string) => client.post(`${at}/enforcement`, {version: '1'})
  const contracts = async () => (await loadContractEntries(deps.db, [official.id])).get(official.id) ?? []
  return {deps, client, id, official, night, order, line, enforced, contracts}
}

test('a renewal order creates the next contract on its effective date, with the same pay group and insurance', async (t) => {
  const {client, official, night, order, line, enforced, contracts} = await house(t)
  const at = await order()
  t.regex((await client.get(`${at}/lines/new?q=${encodeURIComponent('สมชาย')}`)).text, /สัญญาใหม่/)
  t.is((await line(at)).status, 303)
  t.regex((await client.get(at)).text, /สัญญาเลขที่ 9\/2570/)
  t.is((await enforced(at)).status, 303)
  await night('2027-09-30')
  t.is((await contracts()).length, 1)
  await night('2027-10-01')
  await night('2027-10-02')
  t.like((await contracts())[1], {
    validFrom: '2027-10-01',
    validTo: '2031-09-30',
    details: {contractNumber: '9/2570', payGroup: 'administration', insured: 'yes'},
  })
  t.is((await contracts()).length, 2)
  t.regex((await client.get(`/personnel/officials/${official.id}`)).text, /9\/2570/)
})

test('a contract can be renewed only for a government employee, and only from after the current contract ends', async (t) => {
  const {deps, id, official, order, line, enforced} = await house(t)
  const refusedFor = async (at: string) => (await enforced(at)).text
  const early = await order({effectiveOn: '1/9/2570'})
  await line(early)
  t.regex(await refusedFor(early), /มีสัญญาจ้างตั้งแต่/)
  const civil = await insertOfficialFromForm(deps, 2, id(treasuryOfficeName))
  const other = await order()
  await line(other, {officialId: civil.id})
  t.regex(await refusedFor(other), /ไม่ใช่พนักงานราชการ/)
  const open = await line(await order(), {untilOn: '', q: 'สมชาย'})
  t.is(open.status, 422)
  t.true(open.text.includes(official.id))
})

test('a renewal can be cancelled by another order, unless its contract has been corrected since', async (t) => {
  const {client, deps, official, night, order, line, enforced, contracts} = await house(t)
  const first = await order()
  await line(first)
  await enforced(first)
  await night('2027-10-01')
  const cancel = () =>
    order({kind: 'cancel', effectiveOn: '2/10/2570', correctsOrderId: first.split('/').at(-1) ?? '', subject: 'ยกเลิก'})
  const back = await cancel()
  t.is((await enforced(back)).status, 303)
  await night('2027-10-02')
  t.is((await contracts()).length, 1)
  const second = await order({effectiveOn: '3/10/2570'})
  await line(second)
  await enforced(second)
  await night('2027-10-03')
  const {entryId, version} = (await contracts())[1] ?? {entryId: '', version: 0}
  const path = `/personnel/officials/${official.id}/entries/contract/${entryId}`
  const {fields} = (await client.getJson(`${path}/correction`)).json().form
  const ordered = Object.fromEntries(
    ['contractNumber', 'validFrom', 'validTo'].map((name) => [name, fields[name].value]),
  )
  const change = {...ordered, payGroup: 'technical', insured: 'yes', reason: 'พิมพ์ผิด', version: String(version)}
  const byHand = await client.postJson(`${path}/correction`, {...change, contractNumber: '99', validTo: '1/1/2572'})
  t.deepEqual(Object.keys(byHand.json().error.fields), ['contractNumber', 'validTo'])
  t.is((await client.post(`${path}/removal`, change)).status, 409)
  const corrected = await client.post(`${path}/correction`, change)
  t.is(corrected.status, 303, corrected.text.slice(0, 300))
  const third = await order({
    kind: 'cancel',
    effectiveOn: '4/10/2570',
    correctsOrderId: second.split('/').at(-1) ?? '',
    subject: 'ยกเลิก',
  })
  const refused = await enforced(third)
  t.is(refused.status, 422)
  const rows = await deps.db.selectFrom('officialEntry').select('id').where('removed', '=', 1).execute()
  t.is(rows.length, 1)
})

test('a contract is not renewed twice while the first renewal is out for signature or waits for its date', async (t) => {
  const {client, order, line, enforced} = await house(t)
  async function propose(effectiveOn: string, untilOn: string) {
    const {location} = await client.post('/personnel/orders', {kind: 'renew', subject: 'ต่อสัญญา', effectiveOn})
    const at = location?.split('?')[0] ?? ''
    t.is((await line(at, {untilOn})).status, 303)
    return client.post(`${at}/proposal`, {route: 'governor'})
  }
  const [first, second] = [await order(), await order()]
  for (const at of [first, second]) await line(at)
  t.is((await enforced(first)).status, 303)
  t.regex((await enforced(second)).text, /มีคำสั่งอื่นต่อสัญญาจ้าง/)
  t.regex((await propose('1/10/2570', '30/9/2571')).text, /มีคำสั่งอื่นต่อสัญญาจ้าง/)
  t.is((await propose('1/10/2574', '30/9/2575')).status, 303)
  t.regex((await propose('1/10/2574', '30/9/2575')).text, /มีคำสั่งอื่นต่อสัญญาจ้าง/)
})

test('an import corrects the pay group of a contract that an order wrote, but not its dates', async (t) => {
  const {client, night, order, line, enforced, contracts} = await house(t)
  const at = await order()
  await line(at)
  await enforced(at)
  await night('2027-10-01')
  const send = (cells: string) => {
    const csv = `ชื่อ-สกุล,เลขที่สัญญา,วันเริ่มสัญญา,วันสิ้นสุดสัญญา,กลุ่มงาน\nสมชาย ใจดี,9/2570,1/10/2570,${cells}`
    const file = {field: 'file', name: 'ก.csv', bytes: Buffer.from(csv)}
    return importTable(client, '/personnel/officials/contracts/import', {}, file)
  }
  t.regex((await send('30/9/2573,บริการ')).text, /ข้อมูลนี้มาจากคำสั่ง/)
  await send('30/9/2574,บริการ')
  t.like((await contracts())[1], {validTo: '2031-09-30', details: {payGroup: 'services'}})
})
