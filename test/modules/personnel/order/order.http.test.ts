import test from 'ava'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import type {JobRun} from '#services/jobs'
import {consoleCaller} from '../../../support/console.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {setUpOrderOffice} from '../../../support/modules/personnel/order-office.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {createTestPerson} from '../../../support/people.ts'

const draft = {kind: 'relocate', subject: 'ย้ายข้าราชการ', effectiveOn: '10/1/2570'}

test('a salary order shows the current salary beside the new salary', async (t) => {
  const {hr, official} = await setUpOrderOffice(t)
  const {location: order = ''} = await hr.post('/personnel/orders', {...draft, kind: 'salary', subject: 'เลื่อนเงินเดือน'})
  t.is(
    (await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '41,230', unusualConfirmed: 'yes'})).status,
    303,
  )
  const [line] = (await hr.getJson(order ?? '')).json().lines
  t.regex(line.before, /เงินเดือน [\d,]+ บาท$/)
  t.regex(line.after, /เงินเดือน 41,230 บาท/)
})

test('a new salary below the current one shows a warning at its line, but the order can still be submitted', async (t) => {
  const {hr, official} = await setUpOrderOffice(t)
  const warned = async (heading: object) => {
    const {location} = await hr.post('/personnel/orders', {...draft, kind: 'salary', ...heading})
    const order = location ?? ''
    await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '24,500'})
    const [line] = (await hr.getJson(order)).json().lines
    t.is((await hr.get(order)).text.includes('เงินเดือนใหม่ต่ำกว่าเงินเดือนปัจจุบัน'), line.warning !== null)
    return {order, warning: line.warning}
  }
  const {order, warning} = await warned({subject: 'เลื่อนเงินเดือน'})
  t.regex(warning, /ต่ำกว่าเงินเดือนปัจจุบัน/)
  const {lines, payNotice} = (await hr.getJson(`${order}?q=ไม่มีชื่อนี้`)).json()
  t.deepEqual([lines.length, payNotice.items.length], [0, 1], 'its line is on another page')
  t.is((await warned({subject: 'ลงโทษตัดเงินเดือน'})).warning, null, 'a penalty means to')
  t.is((await hr.post(`${order}/proposal`, {route: 'governor'})).status, 303)
})

test('the search for officials to add to an order excludes the HR officer’s own record', async (t) => {
  const {deps, hr, official, id} = await setUpOrderOffice(t)
  const {location: order} = await hr.post('/personnel/orders', draft)
  const own = await insertOfficialFromForm(deps, 2, id(treasuryOfficeName), {firstName: 'สมชายชาญ'})
  const provinceId = id('จังหวัดมุกดาหาร')
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId: provinceId, officialId: own.id})
  const found = (await hr.as(cookie).getJson(`${order}/lines/new?q=สมชาย`)).json().form.fields.officialId.options
  t.deepEqual(
    found.map((each: {value: string}) => each.value),
    [official.id],
  )
})

test('only HR and the governor can read a secret order, and only HR can read a draft', async (t) => {
  const {deps, hr, governor, deputy, as} = await setUpOrderOffice(t)
  const {location: order} = await hr.post('/personnel/orders', {...draft, secret: 'yes'})
  for (const reader of [governor, deputy]) t.is((await reader.get(order ?? '')).status, 404)
  await deps.db.updateTable('personnelOrder').set({issued: 1}).execute()
  t.is((await governor.get(order ?? '')).status, 200)
  t.is((await deputy.get(order ?? '')).status, 404)
  t.is((await (await as('auditor')).get('/personnel/orders')).status, 404)
})

test('the order form rejects an invalid date and a cancellation without a target order, and keeps the input', async (t) => {
  const {hr} = await setUpOrderOffice(t)
  for (const effectiveOn of ['31 เม.ย. 2570', '29 ก.พ. 2570', '29/2/2570']) {
    const sent = await hr.post('/personnel/orders', {...draft, kind: 'cancel', effectiveOn})
    t.is(sent.status, 422)
    t.true(sent.text.includes(`value="${effectiveOn}"`), effectiveOn)
    t.true(sent.text.includes('f-correctsOrderId'))
  }
  t.is((await hr.post('/personnel/orders', {...draft, effectiveOn: '29 ก.พ. 2571'})).status, 303, 'a leap year')
  for (const path of ['/personnel/orders', '/personnel/orders/new', '/personnel/orders/recorded/new'])
    t.is((await hr.get(path)).status, 200, path)
})

const paper = {
  ...draft,
  issuer: 'กรมบัญชีกลาง',
  number: '55',
  numberYear: '2570',
  orderedOn: '5/1/2570',
  signedByName: 'นายลงนาม ด้วยปากกา',
  signedByPost: 'อธิบดีกรมบัญชีกลาง',
}

test('future changes appear in the file’s timeline as pending, not struck through', async (t) => {
  const {deps, hr, official, id} = await setUpOrderOffice(t)
  const inForce = async (head: object, line: object) => {
    const {location} = await hr.post('/personnel/orders/recorded', {...paper, ...head})
    const order = location?.split('?')[0] ?? ''
    await hr.post(`${order}/lines`, {officialId: official.id, toUnitId: id('สำนักงานจังหวัดมุกดาหาร'), ...line})
    t.is((await hr.post(`${order}/enforcement`, {version: '1'})).status, 303)
  }
  await inForce({kind: 'second'}, {untilOn: '31/3/2570'})
  await applyOrders(deps, {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun)
  await inForce({number: '56', effectiveOn: '1/5/2570'}, {})
  const [{items}] = (await hr.getJson(`/personnel/officials/${official.id}`)).json().timeline
  t.like(items[0], {on: '2027-05-01', quiet: null})
  t.regex(items[0].note, /^ออกแล้ว รอมีผล · /)
  t.like(items[1], {on: '2027-04-01', quiet: null})
  t.regex(items[1].note, /^ยังไม่มีผล · /)
})

test('putting an empty or invalid recorded order in force redisplays its page with the error', async (t) => {
  const {hr, official, id} = await setUpOrderOffice(t)
  const {location} = await hr.post('/personnel/orders/recorded', paper)
  const order = location?.split('?')[0] ?? ''
  const enforce = () => hr.post(`${order}/enforcement`, {version: '1'})
  const empty = await enforce()
  t.is(empty.status, 409)
  t.regex(empty.text, /คำสั่งนี้ยังไม่มีรายชื่อ[\s\S]*id="lines"/)
  await hr.post(`${order}/lines`, {officialId: official.id, toUnitId: id('สำนักงานจังหวัดมุกดาหาร')})
  await hr.post(`${order}/heading`, {...paper, effectiveOn: '1/1/2540', version: '1'})
  const early = await hr.post(`${order}/enforcement`, {version: '2'})
  t.is(early.status, 422)
  t.regex(early.text, /สมชาย ใจดี[\s\S]*id="lines"/)
})

test('an order number entered in Thai digits is found by searching with either Thai or Arabic digits', async (t) => {
  const {hr} = await setUpOrderOffice(t)
  await hr.post('/personnel/orders/recorded', {...paper, number: '๕๕', numberYear: '๒๕๗๐'})
  for (const q of ['55/2570', '๕๕/๒๕๗๐', '55', '๕๕'])
    t.is((await hr.getJson(`/personnel/orders?q=${encodeURIComponent(q)}`)).json().items.length, 1, q)
})

test('a returned order shows the reason to readers of its approval request, until it is resubmitted', async (t) => {
  const {hr, governor, official, as} = await setUpOrderOffice(t)
  const order = (await hr.post('/personnel/orders', {...draft, kind: 'salary'})).location ?? ''
  await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '41,230', unusualConfirmed: 'yes'})
  const approval = (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
  await governor.post(`${approval}/signature`, {outcome: 'return', returnTo: '0', words: 'ทบทวนยอดเงิน', version: '1'})
  t.regex((await hr.get(order)).text, /เหตุผลที่ส่งกลับ.*ทบทวนยอดเงิน/)
  const other = await as('hr-officer')
  t.is((await other.get(approval)).status, 200)
  t.regex((await other.get(order)).text, /ทบทวนยอดเงิน/)
  await hr.post(`${order}/proposal`, {route: 'governor'})
  t.is((await hr.getJson(order)).json().remarks, null)
})
