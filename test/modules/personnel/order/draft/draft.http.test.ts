import test, {type ExecutionContext} from 'ava'
import {serve, testDeps} from '../../../../support/app.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

const paper = {
  kind: 'salary',
  subject: 'เลื่อนเงินเดือน',
  effectiveOn: '10/1/2570',
  issuer: 'กรมบัญชีกลาง',
  number: '77',
  numberYear: '2570',
  orderedOn: '5/1/2570',
  signedByName: 'นายลงนาม ด้วยปากกา',
  signedByPost: 'อธิบดีกรมบัญชีกลาง',
}

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const home = {unitId: units[0]?.provinceId ?? ''}
  const served = await serve(t, deps)
  const client = served.as((await createTestPerson(deps, {roles: ['hr-head'], ...home})).cookie)
  const governor = served.as((await createTestPerson(deps, {roles: ['governor'], ...home})).cookie)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], ...home, officialId: official.id})
  const recorded = async (more: object = {}) => {
    const answer = await client.post('/personnel/orders/recorded', {...paper, ...more})
    return {answer, at: answer.location?.split('?')[0] ?? ''}
  }
  return {deps, client, governor, official, own: served.as(cookie), recorded}
}

test('a draft order’s heading can be edited, and a concurrent edit causes a conflict', async (t) => {
  const {client, recorded} = await house(t)
  const {at} = await recorded()
  const form = (await client.get(`${at}/heading`)).text
  t.regex(form, /value="77"/)
  t.notRegex(form, /name="kind"/)
  const {kind: _, ...heading} = paper
  const changed = {...heading, subject: 'เลื่อนเงินเดือนกรณีพิเศษ', number: '78', effectiveOn: '12/1/2570', version: '1'}
  t.is((await client.post(`${at}/heading`, changed)).status, 303)
  t.regex((await client.get(at)).text, /เลื่อนเงินเดือนกรณีพิเศษ \(78\/2570\)/)
  const late = await client.post(`${at}/heading`, {...changed, subject: 'ชื่ออื่น'})
  t.is(late.status, 409)
  t.regex(late.text, /ชื่ออื่น/)
  const wrong = await client.post(`${at}/heading`, {...changed, subject: '', orderedOn: '31 เม.ย. 2570', version: '2'})
  t.is(wrong.status, 422)
  t.true((wrong.text.match(/is-invalid|aria-invalid/g) ?? []).length >= 2)
  t.is((await recorded({number: '78'})).answer.status, 422, 'its new number is its own')
  t.is((await recorded({number: '77'})).answer.status, 303, 'the old one is free again')
})

test('a draft order is discarded with a reason, and its number can be reused', async (t) => {
  const {deps, client, recorded, official} = await house(t)
  const {at} = await recorded()
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  t.is((await client.post(`${at}/discard`, {version: '1', reason: ''})).status, 422)
  t.is((await client.post(`${at}/discard`, {version: '1', reason: 'บันทึกซ้ำ'})).status, 303)
  const page = (await client.get(at)).text
  t.regex(page, /ยกเลิกร่าง/)
  t.regex(page, /บันทึกซ้ำ/)
  t.is((await client.post(`${at}/enforcement`, {version: '2'})).status, 409)
  t.is((await client.get(`${at}/heading`)).status, 409)
  t.is((await client.post(`${at}/discard`, {version: '2', reason: 'อีกครั้ง'})).status, 409)
  t.is((await recorded()).answer.status, 303)
  const [order] = await deps.db.selectFrom('personnelOrder').select('state').orderBy('id').execute()
  t.is(order?.state, 'discarded')
})

test('only users who may draft orders can edit or discard a draft', async (t) => {
  const {client, governor, recorded, official} = await house(t)
  const {at} = await recorded()
  for (const noun of ['heading', 'discard']) {
    t.is((await governor.get(`${at}/${noun}`)).status, 404)
    t.is((await governor.post(`${at}/${noun}`, {version: '1', reason: 'x'})).status, 404)
  }
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  await client.post(`${at}/enforcement`, {version: '1'})
  for (const noun of ['heading', 'discard']) t.is((await governor.get(`${at}/${noun}`)).status, 403)
  t.is((await client.get(`${at}/heading`)).status, 409)
})

test('an HR officer named in an order can neither remove themselves from it nor put an order that cancels it into force', async (t) => {
  const {client, official, own, recorded} = await house(t)
  const {at} = await recorded({subject: 'ตัดเงินเดือน'})
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '20,000', unusualConfirmed: 'yes'})
  const [line] = (await own.getJson(at)).json().lines
  t.like(line, {change: null, removal: null})
  t.is((await own.post(`${at}/lines/${line.id}/removal`)).status, 403)
  await client.post(`${at}/enforcement`, {version: '1'})
  const back = {...paper, kind: 'cancel', subject: 'ยกเลิกคำสั่ง', number: '78', correctsOrderId: at.slice(-26)}
  const {location = ''} = await own.post('/personnel/orders/recorded', back)
  const refused = await own.postJson(`${location}/enforcement`, {version: '1'})
  t.is(refused.status, 403)
  t.regex(refused.json().error.message, /มีชื่อท่านอยู่ด้วย/)
  t.is((await client.post(`${location}/enforcement`, {version: '1'})).status, 303, 'a colleague looked at it')
})

test('a draft order cannot be discarded by an HR officer who is named in it', async (t) => {
  const {deps, client, official, own, recorded} = await house(t)
  const input = {version: '1', reason: 'ไม่ออกแล้ว'}
  const {at} = await recorded({subject: 'ตัดเงินเดือน'})
  t.true((await own.get(at)).text.includes(`${at}/discard`), 'not named yet')
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '20,000', unusualConfirmed: 'yes'})
  t.false((await own.get(at)).text.includes(`${at}/discard`))
  t.is((await own.post(`${at}/discard`, input)).status, 403)
  await client.post(`${at}/enforcement`, {version: '1'})
  const {at: back} = await recorded({kind: 'cancel', number: '78', correctsOrderId: at.slice(-26)})
  t.is((await own.post(`${back}/discard`, input)).status, 403, 'nor one that takes such an order back')
  const {at: other} = await recorded({number: '79'})
  const someone = await insertOfficialFromForm(deps, 2, official.unitId)
  await client.post(`${other}/lines`, {officialId: someone.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  await client.post(`${other}/enforcement`, {version: '1'})
  const {kind: _, ...heading} = {...paper, number: '78', correctsOrderId: other.slice(-26), version: '1'}
  t.is((await own.post(`${back}/heading`, heading)).status, 403, 'nor turns it to another order')
  t.is((await client.post(`${back}/discard`, input)).status, 303)
})

test('an HR officer who changes a cancellation draft to target an order that names them cannot put that cancellation into force', async (t) => {
  const {deps, client, official, own, recorded} = await house(t)
  const {at: harmless} = await recorded({number: '1'})
  const {at} = await recorded({number: '2'})
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '20,000', unusualConfirmed: 'yes'})
  const someone = await insertOfficialFromForm(deps, 2, official.unitId)
  await client.post(`${harmless}/lines`, {officialId: someone.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  for (const each of [harmless, at]) await client.post(`${each}/enforcement`, {version: '1'})
  const {kind: _, ...heading} = {...paper, number: '3', subject: 'ยกเลิกคำสั่ง', correctsOrderId: harmless.slice(-26)}
  const {at: back} = await recorded({...heading, kind: 'cancel'})
  const turned = {...heading, correctsOrderId: at.slice(-26), version: '1'}
  t.is((await own.post(`${back}/heading`, turned)).status, 303)
  t.is((await own.post(`${back}/enforcement`, {version: '2'})).status, 403)
})

test('an official can be removed from a draft personnel order', async (t) => {
  const {client, official, recorded} = await house(t)
  const {at} = await recorded()
  await client.post(`${at}/lines`, {officialId: official.id, toSalary: '30,000', unusualConfirmed: 'yes'})
  const [{id}] = (await client.getJson(at)).json().lines
  t.is((await client.post(`${at}/lines/${id}/removal`)).status, 303)
  t.deepEqual((await client.getJson(at)).json().lines, [])
})
