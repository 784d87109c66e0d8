import test, {type ExecutionContext} from 'ava'
import {transact, translator} from '#core'
import {responsibilities} from '#services/accounts/role-grant/responsibilities.ts'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {insertTestCommittee, insertTestMember} from '../../support/modules/committee/committees.ts'
import {agendaItemInput} from '../../support/modules/committee/meetings.ts'
import {extractErrorFields, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'

const name = 'นายเดิม ครองเมือง'
const order = {reason: 'ย้าย', orderNumber: '9/2570'}

/** Sets up an office on 15 January 2570, with a governor who has a role assignment but no personnel file. */
async function governed(t: ExecutionContext) {
  const office = await setUpPaperSigningOffice(t)
  const {deps, staff} = office
  await deps.db.updateTable('official').set({enteredOn: '2030-01-01'}).where('id', '=', office.governorId).execute()
  const governor = await staff('governor', name)
  const admin = await staff('administrator', 'ผู้ดูแลระบบ', {unitId: null})
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  const grantsOf = ({accountId}: TestPersonWithClient) =>
    deps.db.selectFrom('roleGrant').selectAll().where('accountId', '=', accountId).orderBy('fromDay').execute()
  const pathOf = async (who: TestPersonWithClient) => `/accounts/grants/${(await grantsOf(who))[0]?.id}`
  async function end(fields: Record<string, string>, who = governor) {
    const path = await pathOf(who)
    return admin.client.post(`${path}/revocation`, {
      ...order,
      version: `${(await readPageJson(admin, path)).version}`,
      ...fields,
    })
  }
  return {...office, unitId: office.id('จังหวัดมุกดาหาร'), governor, admin, hr, grantsOf, pathOf, end}
}

test('a past meeting keeps its chair after the chair’s role and account end, unless the role is marked as a mistake', async (t) => {
  const {deps, unitId, staff, admin, governor, hr, end} = await governed(t)
  const secretary = await staff('committee-secretary', 'เลขานุการ')
  const committeeId = await insertTestCommittee(deps, unitId)
  const memberId = await insertTestMember(deps, committeeId, {
    capacity: 'chair',
    office: 'governor',
    name: 'ผู้ว่าราชการจังหวัด',
  })
  const meetingOn = (heldOn: string) =>
    postAndAssertAccepted(t, secretary, '/meetings', {committeeId, heldOn, startsAt: '09:30', place: 'ศาลากลาง'})
  const meetings = [await meetingOn('18/1/2570'), await meetingOn('15/1/2570'), await meetingOn('22/1/2570')]
  await deps.db.updateTable('meeting').set({heldOn: '2027-01-08'}).where('heldOn', '=', '2027-01-18').execute()
  await postAndAssertAccepted(t, secretary, `${meetings[1]}/items`, agendaItemInput())
  await postAndAssertAccepted(t, secretary, `${meetings[1]}/notice`, {
    letter: 'มห 0017/ว 12',
    sentOn: '5/1/2570',
    version: '1',
  })
  await postAndAssertAccepted(t, secretary, `${meetings[1]}/arrivals`, {memberId})
  const chairs = () =>
    Array.fromAsync(meetings, async (path) =>
      JSON.stringify({...(await readPageJson(secretary, path)), history: null}).includes(name),
    )
  t.deepEqual(await chairs(), [true, true, true])
  await end({})
  t.deepEqual(await chairs(), [true, true, false])
  await postAndAssertAccepted(t, admin, `/accounts/${governor.accountId}/closure`, order)
  t.deepEqual(await chairs(), [true, true, false])
  await end({isMistake: 'on'})
  t.false((await chairs())[0])
  t.regex((await hr.client.get('/alerts')).text, /โดยระบุว่าให้บทบาทโดยผิดพลาด/)
  t.regex((await admin.client.get(`/accounts/${governor.accountId}`)).text, /ไม่นับว่าเคยมีบทบาทนี้/)
})

test('a former governor can be recorded as the signer for dates up to the role’s end, but cannot open the document', async (t) => {
  const {governor, waiting, record, end} = await governed(t)
  const paper = await waiting()
  t.is((await end({lastDay: '11/1/2570'})).status, 303)
  t.is((await governor.client.get(paper)).status, 404)
  const signed = (signedOn: string) => record(paper, {signer: governor.accountId, outcome: 'approve', signedOn})
  t.deepEqual(extractErrorFields(await signed('12/1/2570')), ['signer'])
  t.is((await signed('11/1/2570')).status, 303)
})

test('a future end date for the governor’s role needs an order number, alerts the oversight officers, and cannot extend or restore access', async (t) => {
  const {governor, admin, hr, staff, pathOf, end} = await governed(t)
  t.deepEqual(extractErrorFields(await end({lastDay: '30/9/2570', orderNumber: ''})), ['orderNumber'])
  t.deepEqual(extractErrorFields(await end({lastDay: '30/9/2570', isMistake: 'on', reason: ''})), ['lastDay', 'reason'])
  t.deepEqual(extractErrorFields(await end({lastDay: '30/9/2550'})), ['lastDay'])
  t.is((await end({lastDay: '30/9/2570'})).status, 303)
  t.like(await readPageJson(governor, await pathOf(governor)), {lastDay: '2027-09-30', over: false})
  t.regex((await hr.client.get('/alerts')).text, /ถึงวันที่ 30.ก\.ย\..2570/)
  t.deepEqual(extractErrorFields(await end({lastDay: '1/10/2570'})), ['lastDay'])
  await end({lastDay: '1/1/2570'})
  t.deepEqual(extractErrorFields(await end({lastDay: '15/1/2570'})), ['lastDay'])
  t.is((await end({lastDay: '14/1/2570'})).status, 303)
  const second = await staff('administrator', 'คนที่สอง')
  t.is((await end({lastDay: '30/9/2570'}, second)).status, 303)
  t.is((await end({lastDay: '31/3/2570'}, admin)).status, 409, 'nobody would administer in October')
})

test('overlapping governors cause a warning until the first governor’s role has an end date', async (t) => {
  const {unitId, staff, admin, hr, pathOf, end} = await governed(t)
  const next = await staff(null, 'นายใหม่ มาถึง')
  const grant = (confirmed: string) =>
    admin.client.post(`/accounts/${next.accountId}/grants`, {
      role: 'governor',
      unitId,
      fromDay: '1/2/2570',
      reason: 'ย้าย',
      confirmed,
    })
  const warning = `${name} มีบทบาทนี้ด้วย`
  const {text} = await grant('none')
  t.true(text.includes(warning))
  t.is((await grant(/name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? '')).status, 303)
  const path = await pathOf(next)
  for (const page of [path, '/role-orders/new']) t.true((await hr.client.get(page)).text.includes(warning), page)
  await postAndAssertAccepted(t, hr, `${path}/confirmation`, {version: '1'})
  for (const {client} of [admin, hr]) t.regex((await client.get('/')).text, /ผู้ว่าราชการจังหวัด: นายเดิม ครองเมือง และ/)
  await end({lastDay: '31/1/2570'})
  t.notRegex((await admin.client.get('/')).text, /ผู้ดำรงตำแหน่งซ้อนกัน/)
  t.false((await hr.client.get(path)).text.includes(warning))
})

async function handingOver(t: ExecutionContext, day: string) {
  const office = await governed(t)
  const {deps, governor, admin} = office
  const holder = ({accountId}: {accountId: string | null}) => ({officialId: '', accountId, name})
  const from = holder(governor)
  const roles = () => responsibilities.role.of(deps.db, from, day, translator('th'), deps)
  async function pass(to: {accountId: string | null} | null, by = admin) {
    const passing = {id: (await roles())[0]?.id ?? '', from, to: to && holder(to), day, reason: 'คำสั่งที่ 9/2570'}
    await transact(deps, by.caller, (tx) => responsibilities.role.pass!(tx, passing, deps))
  }
  return {...office, roles, pass}
}

test('only the administrator can hand over a role from a date, and the successor’s role awaits a second person', async (t) => {
  const {staff, governor, admin, hr, grantsOf, roles, pass} = await handingOver(t, '2027-10-01')
  const next = await staff(null, 'คนใหม่')
  await t.throwsAsync(pass(next, hr))
  await t.throwsAsync(pass(admin))
  await t.throwsAsync(pass({accountId: null}))
  await pass(next)
  t.like(await grantsOf(governor), [{toDay: '2027-09-30', revokedAt: null}])
  t.like(await grantsOf(next), [{role: 'governor', fromDay: '2027-10-01', awaitsSecond: 1, confirmedAt: null}])
  t.deepEqual(await roles(), [])
})

test('a successor who already has the role gets no duplicate assignment', async (t) => {
  const {staff, governor, grantsOf, pass} = await handingOver(t, '2027-01-10')
  const next = await staff('governor', 'คนใหม่')
  await pass(next)
  t.is((await grantsOf(next)).length, 1)
  t.like(await grantsOf(governor), [{endedOn: '2027-01-10'}])
})

test('a role that ended without a successor stays in the handover list until a user records that it needs no successor', async (t) => {
  const {end, roles, pass} = await handingOver(t, '2027-01-15')
  await end({})
  t.is((await roles()).length, 1)
  await pass(null)
  t.deepEqual(await roles(), [])
})
