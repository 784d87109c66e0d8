import test from 'ava'
import {translator} from '#core'
import {responsibilities} from '#services/mandates/responsibilities.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {submitWithReason} from '../../support/pages/retype.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {
  type ApprovalOffice,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const agriculture = 'สำนักงานเกษตรจังหวัดมุกดาหาร'

const order = ({id}: ApprovalOffice, whom: TestPersonWithClient, more: Record<string, string | string[]> = {}) => ({
  kind: 'delegated',
  office: 'governor',
  unitId: id('จังหวัดมุกดาหาร'),
  accountId: whom.accountId,
  position: 'ปลัดจังหวัดมุกดาหาร',
  orderNumber: 'คำสั่งจังหวัดมุกดาหาร ที่ 12/2570',
  orderedOn: '4 ม.ค. 2570',
  fromDay: '5/1/2570',
  toDay: '',
  limit: '',
  ...more,
})

test('a delegation order recorded by the front office has no effect until a second person confirms it', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const made = await front.client.post('/mandates', order(office, delegate))
  t.is(made.status, 303, made.text)
  const path = made.location ?? ''
  const paper = await office.proposed()
  t.is((await readApprovalPage(front, path)).badge.label, 'รอยืนยัน')
  t.is((await readApprovalPage(delegate, '/decisions')).total, 0)
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 404)
  t.is((await front.client.post(`${path}/confirmation`, {version: '1'})).status, 403, 'not by who recorded it')
  t.is((await delegate.client.post(`${path}/confirmation`, {version: '1'})).status, 403, 'not for himself')
  t.regex(JSON.stringify(await readApprovalPage(office.governor, '/')), /ยืนยันคำสั่งมอบอำนาจ/)
  t.is((await office.governor.client.post(`${path}/confirmation`, {version: '1'})).status, 303)
  t.is((await readApprovalPage(delegate, path)).badge.label, 'มีผล')
  t.is((await office.governor.client.post(`${path}/confirmation`, {version: '1'})).status, 409)
  t.is((await readApprovalPage(delegate, '/decisions')).total, 1, 'from his next request on')
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 303)
})

test('a delegation order that expired unconfirmed creates no confirmation task', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const asks = async () => JSON.stringify(await readApprovalPage(office.governor, '/')).includes('ยืนยันคำสั่งมอบอำนาจ')
  t.is((await front.client.post('/mandates', order(office, delegate, {toDay: '10/1/2570'}))).status, 303)
  t.false(await asks())
  t.is((await front.client.post('/mandates', order(office, delegate))).status, 303)
  t.true(await asks())
})

test('a delegation recorded by the governor is in force at once if it delegates the governor’s own authority, and otherwise awaits confirmation', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const own = await office.governor.client.post('/mandates', order(office, delegate))
  t.is((await readApprovalPage(office.governor, own.location ?? '')).badge.label, 'มีผล')
  const other = order(office, delegate, {office: 'head-of-office', unitId: office.home})
  const theirs = await office.governor.client.post('/mandates', other)
  t.is((await readApprovalPage(office.governor, theirs.location ?? '')).badge.label, 'รอยืนยัน')
})

test('a delegate can be entered by name, and the form suggests only other office holders', async (t) => {
  const office = await setUpApprovalOffice(t)
  const clerk = await office.staff(null, 'นายมานะ ใจดี')
  const deputy = await office.staff('deputy-governor', 'นายปิติ ใจดี')
  const suggested = async (who: TestPersonWithClient): Promise<string[]> =>
    (await readApprovalPage(who, '/mandates/new')).form.fields.accountId.suggestions
  const own = await suggested(office.governor)
  t.is((await suggested(await office.staff('front-office', 'หน้าห้อง'))).length, own.length + 1)
  t.notRegex(own.join(), /มานะ/)
  const record = (accountId = '') => office.governor.client.post('/mandates', order(office, clerk, {accountId}))
  t.regex((await record('ใจดี')).text, /ในวงเล็บ: .*นายมานะ ใจดี/)
  t.regex((await record('ไม่มี ตัวตน')).text, /ไม่พบบัญชี/)
  await record('มานะ ใจดี')
  await record(own.find((name) => name.includes('ปิติ')))
  const rows = await office.deps.db.selectFrom('mandate').select('accountId').orderBy('id').execute()
  t.deepEqual(rows, [{accountId: clerk.accountId}, {accountId: deputy.accountId}])
})

test('a delegate can neither record nor confirm their own delegation order', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const own = await front.client.post('/mandates', order(office, front))
  t.is(own.status, 422)
  t.regex(own.text, /บันทึกคำสั่งที่มอบอำนาจให้ตนเองไม่ได้/)
  const made = await front.client.post('/mandates', order(office, deputy))
  const path = made.location ?? ''
  t.is((await readApprovalPage(deputy, path)).confirm, null)
  t.is((await deputy.client.post(`${path}/confirmation`, {version: '1'})).status, 403)
  const waits = (await office.deps.db.selectFrom('mandate').select('confirmedAt').execute()).map(
    (row) => row.confirmedAt,
  )
  t.deepEqual(waits, [null])
})

test('the Chief of the Provincial Office can confirm an order to act for the governor', async (t) => {
  const office = await setUpApprovalOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const head = await office.staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: office.home})
  const made = await front.client.post('/mandates', order(office, deputy, {kind: 'acting-for'}))
  t.is((await head.client.post(`${made.location}/confirmation`, {version: '1'})).status, 303)
  t.is((await readApprovalPage(deputy, made.location ?? '')).badge.label, 'มีผล')
})

test('an ended delegation order grants no authority, and its page shows it as ended', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const path = `/mandates/${await office.mandate(delegate)}`
  await office.proposed()
  t.is((await readApprovalPage(delegate, '/decisions')).total, 1)
  t.is((await delegate.client.post(`${path}/end`, {version: '1'})).status, 403)
  t.is((await office.governor.client.post(`${path}/end`, {version: '1', reason: 'ผู้ว่ากลับมาแล้ว'})).status, 303)
  t.is((await readApprovalPage(delegate, '/decisions')).total, 0)
  const page = await readApprovalPage(delegate, path)
  t.is(page.badge.label, 'ยกเลิกแล้ว')
  t.is(page.end, null)
  t.is((await office.governor.client.post(`${path}/end`, {version: '2'})).status, 409)
})

test('a delegation order can cover several agencies, but only those under the delegating position', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {governor, id} = office
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const agencies = [id(treasury), id(agriculture)]
  const made = await governor.client.post(
    '/mandates',
    order(office, delegate, {agencies, matters: ['purchase', 'hiring']}),
  )
  t.is(made.status, 303)
  const page = await readApprovalPage(governor, made.location ?? '')
  const fact = (label: string) => page.facts.find((each: {label: string}) => each.label === label)?.value
  t.is(fact('หน่วยงานที่คำสั่งครอบคลุม'), `${treasury}, ${agriculture}`)
  const beyond = order(office, delegate, {office: 'head-of-office', unitId: office.home, agencies: [id(treasury)]})
  const refused = await governor.client.post('/mandates', beyond)
  t.is(refused.status, 422)
  t.regex(refused.text, /หน่วยงานบางแห่งที่เลือกไม่ได้อยู่ในสังกัดของตำแหน่งดังกล่าว/)
  const audit = order(office, delegate, {office: 'head-of-office', unitId: office.home, agencies: [office.unit]})
  t.is((await governor.client.post('/mandates', audit)).status, 422, 'the audit unit reports to the governor')
})

test('an invalid delegation order shows errors at its fields, and keeps the entered values and selections', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const wrong = order(office, delegate, {
    position: '',
    toDay: '1/1/2570',
    fromDay: '3/1/2570',
    limit: 'มาก',
    agencies: [office.id(treasury), office.id(agriculture)],
  })
  const answer = await office.governor.client.post('/mandates', wrong)
  t.is(answer.status, 422)
  for (const field of ['position', 'limit']) t.regex(answer.text, new RegExp(`href="#f-${field}"`), field)
  t.regex(answer.text, /value="มาก"/)
  for (const name of [treasury, agriculture])
    t.regex(answer.text, new RegExp(`value="${office.id(name)}" (checked|selected)`), name)
  t.deepEqual(await listHtmlValidationErrors(answer.text), [])
  const days = await office.governor.client.post('/mandates', {...wrong, position: 'ปลัดจังหวัด', limit: '500,000'})
  t.regex(days.text, /วันสิ้นสุดต้องไม่อยู่ก่อนวันเริ่มต้น/)
  t.regex(days.text, /วันเริ่มต้นต้องไม่อยู่ก่อนวันที่ของคำสั่ง/)
})

test('a delegation order’s scan is attached to it, and an order with an invalid file is not recorded', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const fields = order(office, delegate) as Record<string, string>
  const {client} = office.governor
  const bad = await client.upload('/mandates', fields, {field: 'scan', name: 'คำสั่ง.pdf', bytes: sampleFileBytes.exe})
  t.is(bad.status, 422)
  t.deepEqual(await office.deps.db.selectFrom('mandate').select('id').execute(), [])
  const good = await client.upload('/mandates', fields, {field: 'scan', name: 'คำสั่ง.pdf', bytes: sampleFileBytes.pdf})
  t.is(good.status, 303)
  t.is((await readApprovalPage(delegate, good.location ?? '')).files[0].name, 'คำสั่ง.pdf')
})

test('a delegation order is visible to the people it concerns and to the staff who record orders, and others get 404', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const path = `/mandates/${await office.mandate(delegate)}`
  for (const role of ['administrator', 'hr-head', 'unit-head', 'agency-hr-clerk', 'chief-auditor'] as const) {
    const {client} = await office.staff(role, `ผู้อื่น ${role}`)
    t.is((await client.get(path)).status, 404, role)
    const {total, items} = (await client.getJson('/mandates')).json()
    // HR gets only what the page of the unit announces.
    t.is(total, Number(role === 'hr-head'), role)
    for (const item of items) t.like(item, {href: null, order: null})
    t.is((await client.post('/mandates', order(office, delegate))).status, 403, role)
  }
  const front = await office.staff('front-office', 'หน้าห้อง')
  for (const who of [delegate, front, office.governor]) {
    t.is((await readApprovalPage(who, '/mandates')).total, 1)
    const page = await who.client.get(path)
    t.is(page.status, 200)
    t.deepEqual(await listHtmlValidationErrors(page.text), [])
  }
})

test('submitting the same delegation form twice creates one order', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const {submission} = (await readApprovalPage(office.governor, '/mandates/new')).form
  const sent = order(office, delegate, {submission})
  const one = await office.governor.client.post('/mandates', sent)
  const two = await office.governor.client.post('/mandates', sent)
  t.is(one.location, two.location)
  t.is((await readApprovalPage(office.governor, '/mandates')).total, 1)
})

test('a delegation order can be ended on a future or past date, and is listed for handover only while it is in force', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {deps, governor} = office
  const officialId = await insertTestOfficial(deps, office.home)
  const delegate = await office.staff(null, 'ปลัดจังหวัด', {officialId})
  const path = (await governor.client.post('/mandates', order(office, delegate))).location ?? ''
  const end = async (lastDay: string) => submitWithReason(governor.client, `${path}/end`, {lastDay})
  const holder = {officialId, accountId: delegate.accountId, name: ''}
  const toHandOver = () => responsibilities.mandate.of(deps.db, holder, '2027-02-01', translator('th'), deps)
  t.like(await toHandOver(), [{href: path}])
  t.true((await governor.client.get(path)).text.includes(`href="${path}/end"`))
  t.is((await delegate.client.get(`${path}/end`)).status, 403)
  t.is(await end('4/1/2570'), 422)
  t.is(await end('31/1/2570'), 303)
  t.is((await readApprovalPage(delegate, path)).badge.label, 'มีผล')
  t.deepEqual(await toHandOver(), [])
  t.is(await end('1/2/2570'), 422)
  t.is(await end('10/1/2570'), 303)
  t.like(await deps.db.selectFrom('mandate').selectAll().execute(), [{endedOn: '2027-01-11'}])
})

test('ending a delegation order or a role before the date of a signature made under it requires confirmation', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {deps, governor} = office
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const admin = await office.staff('administrator', 'ผู้ดูแล')
  const mandate = (await governor.client.post('/mandates', order(office, delegate))).location
  for (const [signer, {client}, path] of [
    [delegate, governor, `${mandate}/end`],
    [governor, admin, `/accounts/grants/${governor.caller.actor.grants[0]?.id}/revocation`],
  ] as const) {
    t.is((await signRequestOnScreen(office, signer, await office.proposed(), {outcome: 'approve'})).status, 303)
    t.is(await submitWithReason(client, path, {lastDay: '10/1/2570', orderNumber: '1/2570', confirmed: 'none'}), 409)
    t.is(
      await submitWithReason(client, path, {lastDay: deps.clock.today(), orderNumber: '1/2570', confirmed: 'none'}),
      303,
    )
  }
})

test('the same delegation cannot be recorded twice, unless the first was revoked', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const record = (more = {}) => office.governor.client.post('/mandates', order(office, delegate, more))
  const {location} = await record()
  t.regex((await record()).text, /id="f-orderNumber-error"/)
  t.is((await record({limit: '50,000'})).status, 303, 'other terms of the same order')
  t.is((await office.governor.client.post(`${location}/end`, {version: '1', reason: 'บันทึกผิด'})).status, 303)
  t.is((await record()).status, 303)
})
