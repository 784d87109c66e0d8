// The head of HR and the head of an agency moved away on 10 January, and nobody records it until the 25th.
import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {sessionCookie} from '#services/accounts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {extractFormErrors, idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {openComplaintInMinimalOffice} from '../../../support/modules/integrity/small-case.ts'
import {confirmAsSecondPerson} from '../../../support/modules/personnel/comparison.ts'
import {recordedOrderInput} from '../../../support/modules/personnel/hr-desk.ts'
import {recordOrderAndPutInForce} from '../../../support/modules/personnel/leaving.ts'
import {type Fields, newOfficialInput, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {setUpFourAccountOffice} from '../../../support/services/four-accounts.ts'

type Official = {officialId: string; name: string}

const th = translator('th')
const password = 'ม้าสีหมอก ข้ามโขง 2570 x'
const otherOffice = 'จังหวัดนครพนม'

/** Sets up an office in which HR has an open complaint, and the treasurer appraises his staff and has leave to approve. */
async function setUpOfficeWithOpenWork(t: ExecutionContext) {
  const office = await setUpFourAccountOffice(t)
  const {deps, nobody, admin, auditor, hr, home, treasury} = office
  const treasurer = await office.account('unit-head', office.treasurer, treasury)
  let lastNumber = 100

  /** Posts a form that must be accepted, and returns the path to which it leads. */
  async function post(client: Client, path: string, fields: Fields) {
    const {status, text, location} = await client.post(path, fields)
    t.is(status, 303, `${path}: ${extractFormErrors(text)}`)
    return location?.split('?')[0] ?? ''
  }
  const fill = async (client: Client, path: string, typed: Fields) =>
    post(client, path, {...prefilledValues((await client.getJson(path)).json().form), ...typed})
  const orderHeading = (kind: string) => ({kind, effectiveOn: '10/1/2570', number: String(++lastNumber)})

  const complaint = (await openComplaintInMinimalOffice(office, await office.official('จัดซื้อ พัสดุดี', treasury))).path
  t.is((await hr.client.get(complaint)).status, 200)
  const appraiser = {unitId: treasury, assessor: treasurer.name, fromDay: '1/10/2569', reason: 'ตามคำสั่ง'}
  await post(hr.client, '/appraisal/assessors', appraiser)
  const clerk = await office.account('agency-hr-clerk', office.clerk, treasury)
  const days = {kind: 'personal', from: '1/2/2570', to: '2/2/2570', reason: 'มีเหตุจำเป็น'}
  const leave = await post(clerk.client, '/personnel/leave/new', days)

  /**
   * Enters a newcomer's file and transfer as `typist`. The administrator creates an account without roles, and the
   * newcomer signs in: complaints stay with the chief auditor while the head of HR has never signed in.
   */
  async function moveIn(typist: Client, firstName: string, unitId: string, position: Fields = {}) {
    const file = newOfficialInput(++lastNumber, unitId, {firstName, status: 'รับราชการที่อื่น', ...position})
    const officialId = idFromPath(await post(typist, '/personnel/officials', file))
    const line = {officialId, otherOffice, toUnitId: unitId, toPositionNumber: String(++lastNumber)}
    await recordOrderAndPutInForce(t, deps, typist, orderHeading('move-in'), line)
    const account = await admin.client.post('/accounts', {accountName: `user${lastNumber}`, officialId})
    const [link = ''] = /\/links\/[\w-]{20,}/.exec(account.text) ?? []
    const {headers} = await nobody.post(link, {password, passwordAgain: password})
    const cookie = headers.getSetCookie().find((each) => each.startsWith(sessionCookie))
    const client = nobody.as(cookie?.split(';')[0] ?? null)
    return {officialId, name: `นาย${firstName} ใจดี`, client}
  }

  /** Hands over what `client` may hand over, on the page to which that user's Today page links. */
  async function handOver(client: Client, leaver: Official, successor: Official) {
    const path = `/personnel/officials/${leaver.officialId}/handover`
    t.true((await client.get('/')).text.includes(path), `Today links to the handover of ${leaver.name}`)
    await fill(client, path, {successor: successor.name})
    await runJobs(deps)
  }

  /** Confirms, as the chief auditor, the role that the Today page offers for confirmation. */
  async function confirmRole() {
    const [grant] = /\/accounts\/grants\/\w{26}/.exec((await auditor.client.getJson('/')).text) ?? []
    await post(auditor.client, `${grant}/confirmation`, {version: '1'})
    await runJobs(deps)
  }

  return {
    ...{...office, treasurer, complaint, leave, post, fill, handOver, confirmRole},
    addHrOfficer: async () => (await office.account('hr-officer', await office.official('ช่วย งานคน'))).client,
    draftDeparture: (typist: Client) =>
      post(typist, '/personnel/orders/recorded', {...recordedOrderInput, ...orderHeading('move-out')}),
    recordDeparture: (typist: Client, {officialId}: Official) =>
      recordOrderAndPutInForce(t, deps, typist, orderHeading('move-out'), {officialId, otherOffice}),
    moveInHeadOfHr: (typist: Client) => moveIn(typist, 'มานะ', home),
    moveInTreasurer: (typist: Client) =>
      moveIn(typist, 'ปิติ', treasury, {positionTitle: 'คลังจังหวัด', positionType: 'อำนวยการ', positionLevel: 'สูง'}),
  }
}

type Office = Awaited<ReturnType<typeof setUpOfficeWithOpenWork>>
type Successor = Official & {client: Client}

/** Appoints the next head of HR after the departure is recorded, when only `officer` can keep the register. */
async function replaceHeadOfHr(office: Office, officer: Client): Promise<Successor> {
  const successor = await office.moveInHeadOfHr(officer)
  await office.handOver(office.admin.client, office.hr, successor)
  await office.confirmRole()
  return successor
}

/** Appoints the next treasurer, and asserts that both successors have the open work and both leavers have lost it. */
async function replaceTreasurerAndAssertWorkGoesOn(t: ExecutionContext, office: Office, newHr: Successor) {
  const {admin, hr, treasurer, complaint, leave} = office
  const newTreasurer = await office.moveInTreasurer(newHr.client)
  await office.handOver(admin.client, treasurer, newTreasurer)
  await office.confirmRole()
  await office.handOver(newHr.client, treasurer, newTreasurer)
  // The former head of HR was also the complaint's case officer, which does not pass with the role.
  await office.handOver(newHr.client, hr, newHr)

  t.is((await newHr.client.get(complaint)).status, 200)
  t.is((await hr.client.getJson(complaint)).status, 401)
  const {items} = (await newHr.client.getJson('/appraisal/assessors')).json()
  t.like(
    items.filter(({toDay}: {toDay: string | null}) => toDay === null),
    [{name: newTreasurer.name}],
  )
  t.is((await treasurer.client.getJson(leave)).status, 401)
  t.true((await newTreasurer.client.get('/personnel/leave')).text.includes(leave))
  await office.fill(newTreasurer.client, `${leave}/decision`, {outcome: 'approve'})
  for (const {client} of [admin, newHr]) t.notRegex((await client.get('/')).text, /officials\/\w+\/handover/)
}

for (const [first, second] of [
  ['hr', 'treasurer'],
  ['treasurer', 'hr'],
] as const)
  test(`successors get the roles and open work after an HR officer records two departures late: ${first}, then ${second}`, async (t) => {
    const office = await setUpOfficeWithOpenWork(t)
    const officer = await office.addHrOfficer()
    await office.recordDeparture(officer, office[first])
    await office.recordDeparture(officer, office[second])
    await replaceTreasurerAndAssertWorkGoesOn(t, office, await replaceHeadOfHr(office, officer))
  })

test('successors get the roles and open work after the departing head of HR puts both late orders in force', async (t) => {
  const office = await setUpOfficeWithOpenWork(t)
  const {hr, auditor} = office
  const officer = await office.addHrOfficer()
  await office.recordDeparture(hr.client, office.treasurer)
  const order = await office.draftDeparture(officer)
  await office.post(officer, `${order}/lines`, {officialId: hr.officialId, otherOffice})
  await confirmAsSecondPerson(auditor.client, await hr.client.post(`${order}/enforcement`, {version: '1'}))
  await runJobs(office.deps)
  await replaceTreasurerAndAssertWorkGoesOn(t, office, await replaceHeadOfHr(office, officer))
})

test('a head of HR without a colleague cannot record her own departure, so her successor gets the role first and records it', async (t) => {
  const office = await setUpOfficeWithOpenWork(t)
  const {hr, admin} = office
  await office.recordDeparture(hr.client, office.treasurer)
  const order = await office.draftDeparture(hr.client)
  const ownLine = {officialId: hr.officialId, otherOffice}
  t.true((await hr.client.post(`${order}/lines`, ownLine)).text.includes(th('order.problem.oneself')))

  const newHr = await office.moveInHeadOfHr(hr.client)
  await office.fill(admin.client, `/personnel/officials/${hr.officialId}/handover`, {
    successor: newHr.name,
    orderNumber: '9/2570',
  })
  await office.confirmRole()
  await office.post(newHr.client, `${order}/lines`, ownLine)
  await office.post(newHr.client, `${order}/enforcement`, {version: '1'})
  await runJobs(office.deps)
  await replaceTreasurerAndAssertWorkGoesOn(t, office, newHr)
})
