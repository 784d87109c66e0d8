import test, {type ExecutionContext} from 'ava'
import type {NewMandate} from '#services/mandates/mandate.fields.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  type ApprovalOffice,
  loadLastSignatureLines,
  postPaperSignature,
  readApprovalPage,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../support/services/paper-office.ts'

const agriculture = 'สำนักงานเกษตรจังหวัดมุกดาหาร'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

test('a delegate approves within the delegation order, and signs with their own position on the governor’s authority', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  await office.mandate(delegate, {matters: ['purchase'], limit: 500_000_00, agencies: [office.id(treasury)]})
  const paper = await office.proposed({unit: office.id(treasury), amount: 500_000_00})
  t.is((await readApprovalPage(delegate, '/decisions')).total, 1)
  t.is((await readApprovalPage(delegate, paper)).sign.capacity, 'ท่านจะลงนามในฐานะ ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน')
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 303)
  t.deepEqual(await loadLastSignatureLines(office, paper), [
    '(ปลัดจังหวัด)',
    'ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน',
    'ผู้ว่าราชการจังหวัดมุกดาหาร',
  ])
  t.like(office.bought.ended, [{state: 'approved', office: 'governor'}])
  const print = await delegate.client.get(`${paper}/print`)
  t.regex(print.text, /ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน/)
})

test('the signature block shows when the signer is acting for a head or acting in a vacant position', async (t) => {
  const office = await setUpApprovalOffice(t)
  const lines = async (kind: NewMandate['kind'], input: Partial<NewMandate>, route: string) => {
    const acting = await office.staff(null, 'นายสมชาย ใจดี')
    await office.confirmed(await office.mandate(acting, {kind, ...input}, await office.staff('front-office', 'หน้าห้อง')))
    const paper = await office.proposed({route})
    t.is((await signRequestOnScreen(office, acting, paper, {outcome: 'approve'})).status, 303)
    return loadLastSignatureLines(office, paper)
  }
  t.deepEqual(await lines('acting-for', {position: 'รองผู้ว่าราชการจังหวัดมุกดาหาร'}, 'governor'), [
    '(นายสมชาย ใจดี)',
    'รองผู้ว่าราชการจังหวัดมุกดาหาร รักษาราชการแทน',
    'ผู้ว่าราชการจังหวัดมุกดาหาร',
  ])
  const position = 'ผู้อำนวยการกลุ่มงานอำนวยการ'
  t.deepEqual(await lines('acting-in', {position, office: 'head-of-office', unitId: office.home}, 'head'), [
    '(นายสมชาย ใจดี)',
    'ผู้อำนวยการกลุ่มงานอำนวยการ รักษาการในตำแหน่ง',
    'หัวหน้าสำนักงานจังหวัดมุกดาหาร',
  ])
})

test('a governor who also has an order to act for the governor signs as governor, not as acting governor', async (t) => {
  const office = await setUpApprovalOffice(t)
  const second = await office.staff('governor', 'ผู้ว่าคนใหม่')
  await office.mandate(second, {kind: 'acting-for'})
  const paper = await office.proposed()
  t.is((await readApprovalPage(second, paper)).sign.capacity, null)
  await signRequestOnScreen(office, second, paper, {outcome: 'approve'})
  t.deepEqual(await loadLastSignatureLines(office, paper), ['(ผู้ว่าคนใหม่)', 'ผู้ว่าราชการจังหวัดมุกดาหาร'])
})

/**
 * Asserts that the request is not in the delegate's inbox, and that the delegate can neither read it nor sign it, on
 * screen or on paper.
 */
async function cannotSign(
  t: ExecutionContext,
  office: ApprovalOffice,
  delegate: TestPersonWithClient,
  paper: string,
  why: string,
) {
  const front = await office.staff('front-office', 'หน้าห้อง')
  t.is((await readApprovalPage(delegate, '/decisions')).total, 0, why)
  t.is((await delegate.client.get(paper)).status, 404, why)
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 404, why)
  const penned = await postPaperSignature(office, front, paper, {
    outcome: 'approve',
    signer: delegate,
    signedOn: '15/1/2570',
  })
  t.is(penned.status, 422, why)
  t.notRegex((await front.client.get(`${paper}/paper`)).text, new RegExp(delegate.accountId), why)
  t.deepEqual(office.bought.ended, [], why)
}

test('a delegation gives no authority above its amount limit, for another document type or for another agency', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const unit = office.id(treasury)
  await office.mandate(delegate, {matters: ['purchase'], limit: 500_000_00, agencies: [unit]})
  const beyond = {
    'a satang over the limit': {unit, amount: 500_000_01},
    'another matter': {unit, amount: 100, matter: 'hiring'},
    'another agency': {unit: office.id(agriculture), amount: 100},
    'the province itself': {unit: office.id('จังหวัดมุกดาหาร'), amount: 100},
    'the audit unit': {unit: office.unit, amount: 100},
  }
  for (const [why, what] of Object.entries(beyond))
    await cannotSign(t, office, delegate, await office.proposed(what), why)
})

test('a delegation that names several agencies covers each of them', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  await office.mandate(delegate, {agencies: [office.id(treasury), office.id(agriculture)]})
  for (const name of [treasury, agriculture]) await office.proposed({unit: office.id(name)})
  await office.proposed({unit: office.home})
  t.is((await readApprovalPage(delegate, '/decisions')).total, 2)
})

test('a request without an amount is within any delegation’s amount limit', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  await office.mandate(delegate, {limit: 100})
  const paper = await office.proposed({amount: null})
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 303)
})

test('a delegation gives authority from its start date through its end date, and not outside that period', async (t) => {
  const office = await setUpApprovalOffice(t)
  const past = await office.staff(null, 'พ้นแล้ว')
  const coming = await office.staff(null, 'ยังไม่ถึง')
  await office.mandate(past, {toDay: '2027-01-14'})
  await office.mandate(coming, {fromDay: '2027-01-16'})
  const paper = await office.proposed()
  await cannotSign(t, office, past, paper, 'over')
  await cannotSign(t, office, coming, paper, 'to come')
  const edge = await office.staff(null, 'วันเดียว')
  await office.mandate(edge, {fromDay: '2027-01-15', toDay: '2027-01-15'})
  t.is((await signRequestOnScreen(office, edge, paper, {outcome: 'approve'})).status, 303)
})

test('a delegate can still open the requests that they signed after the delegation has ended', async (t) => {
  const office = await setUpApprovalOffice(t)
  const delegate = await office.staff(null, 'ปลัดจังหวัด')
  const order = await office.mandate(delegate)
  const signed = await office.proposed()
  const waits = await office.proposed()
  await signRequestOnScreen(office, delegate, signed, {outcome: 'approve'})
  const ended = await office.governor.client.post(`/mandates/${order}/end`, {version: '1'})
  t.is(ended.status, 303)
  t.is((await delegate.client.get(signed)).status, 200)
  t.is((await delegate.client.get(waits)).status, 404)
})
