import test, {type ExecutionContext} from 'ava'
import {Refusal} from '#lib'
import {listTeamMembersFromDate} from '#modules/audit/planning/schedule/slot.store.ts'
import {runComplianceCheck} from '#modules/compliance'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {readEngagementBlockers, setUpApprovedPlan} from '../../../support/modules/audit/engagements.ts'
import {procedureInput} from '../../../support/modules/audit/programmes.ts'
import {
  acceptScheduleInput,
  auditorRelativeInput,
  readScheduleSlots,
  schedule2571Path,
  scheduleProposal2571Path,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../support/modules/audit/schedule.ts'
import {setUpWorkingPaperOffice} from '../../../support/modules/audit/working-papers.ts'
import {
  loadModuleResponsibilities,
  recordOrderAndPutInForce,
  setRetirementDate,
} from '../../../support/modules/personnel/leaving.ts'
import {postOfficialCorrection, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'

const textOf = async (who: TestPersonWithClient, path: string) => (await who.client.get(path)).text
const reassign = /มอบหมายผู้รับงานแทนผู้ตรวจสอบที่พ้นจากหน่วย/

/**
 * Sets up an audit led by the second auditor, who has 20 person-days from 1 to 26 November 2570 and one procedure. A
 * third auditor has no assignments.
 */
async function office(t: ExecutionContext) {
  const made = await setUpUnscheduledEngagement(t)
  const {deps, unit, staff, chief, other, agency, engagement, place} = made
  const thirdId = await insertTestOfficial(deps, unit, {firstName: 'สาม'})
  const third = await staff('auditor', 'ผู้รับมอบ', {officialId: thirdId})
  const hr = (await staff('hr-head', 'ฝ่ายบุคคล')).client
  await place(other, {fromDay: '1/11/2570', toDay: '26/11/2570', personDays: '20'})
  await postAndAssertAccepted(
    t,
    chief,
    `${engagement}/programme/procedures`,
    procedureInput({officialId: other, dueOn: '26/11/2570'}),
  )
  const transfer = (effectiveOn: string) =>
    recordOrderAndPutInForce(t, deps, hr, {kind: 'relocate', effectiveOn}, {officialId: other, toUnitId: agency})
  const rowOf = async (id: string) =>
    (await readPageJson(chief, schedule2571Path)).items.find((row: {id: string}) => row.id === id)
  async function notify(more: Record<string, string> = {}) {
    const {form} = await readPageJson(chief, `${engagement}/preparation`)
    await postAndAssertAccepted(t, chief, `${engagement}/preparation`, {
      ...prefilledValues(form),
      scope: 'ทั้งปี',
      letter: 'มห 1/1',
      ...more,
    })
    const {text} = await chief.client.get(`${engagement}/notice/print`)
    return [...text.matchAll(/>(นาย[^<]*\(หัวหน้าคณะ\)[^<]*|นาย\S+ ใจดี)</g)].map(([, member]) => member)
  }
  return {...made, third, thirdId, hr, transfer, rowOf, notify}
}

test('days after an auditor’s transfer date are excluded from scheduled and available days, until the transfer order is cancelled', async (t) => {
  const {deps, hr, chief, other, what, place, engagement, transfer, rowOf} = await office(t)
  const order = await transfer('15/11/2570')
  t.like(await rowOf(other), {taken: 10, months: {1: {working: 10, left: 0}, 2: {working: 0, left: 0}}})
  t.like((await readPageJson(chief, schedule2571Path)).unplaced, [{left: 20}])
  t.regex(await textOf(chief, schedule2571Path), /มีกำหนดการตรวจหลังวันที่ผู้ตรวจสอบพ้นจากหน่วย/)
  t.notRegex(await textOf(chief, `${engagement}/programme/print`), /นายสอง/)
  const december = {fromDay: '13/12/2570', toDay: '17/12/2570', personDays: '5'}
  t.regex(
    extractFormErrors(
      (await chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, other, december))).text,
    ),
    /ถึงวันที่ 14/,
  )
  const assign = (dueOn: string) =>
    chief.client.post(`${engagement}/programme/procedures`, procedureInput({officialId: other, dueOn}))
  t.is((await assign('15/11/2570')).status, 422)
  t.is((await assign('14/11/2570')).status, 303)
  await recordOrderAndPutInForce(t, deps, hr, {
    kind: 'cancel',
    number: '78',
    correctsOrderId: idFromPath(order),
    effectiveOn: '15/11/2570',
  })
  t.like(await rowOf(other), {taken: 20})
  await place(other, december)
})

test('an audit notice omits an auditor who leaves before the audit, and requires a lead who is staying', async (t) => {
  const {chief, thirdId, engagement, transfer, notify} = await office(t)
  await transfer('1/10/2570')
  t.regex((await readEngagementBlockers(chief, engagement)).join(), /หัวหน้าคณะจะพ้นหน้าที่/)
  t.deepEqual(await notify({team: thirdId, leadId: thirdId, fromDay: '8/11/2570', toDay: '12/11/2570'}), [
    'นายสาม ใจดี (หัวหน้าคณะ)',
  ])
  t.notRegex(await textOf(chief, `${engagement}/plan/print`), /นายสอง/)
  t.regex(await textOf(chief, `${engagement}/notice/print`), /ระหว่างวันที่ [8๘] พฤศจิกายน/)
})

test('the proposed schedule reassigns a retiring auditor’s days to other auditors', async (t) => {
  const {deps, chief, auditor, other, rowOf} = await office(t)
  await setRetirementDate(deps, auditor, '2027-11-15')
  await postAndAssertAccepted(
    t,
    chief,
    scheduleProposal2571Path,
    acceptScheduleInput(await readPageJson(chief, scheduleProposal2571Path)),
  )
  t.like(await rowOf(other), {taken: 10})
  t.deepEqual((await readPageJson(chief, schedule2571Path)).unplaced, [])
  t.notRegex(await textOf(chief, schedule2571Path), /มีกำหนดการตรวจหลัง/)
})

test('a departed auditor’s work is a task for the chief audit executive until it is handed over', async (t) => {
  const {deps, chief, auditor, third, engagement, transfer} = await office(t)
  t.notRegex(await textOf(chief, '/'), reassign)
  await transfer('15/1/2570')
  t.regex(await textOf(chief, '/'), reassign)
  t.deepEqual(await readScheduleSlots(chief), [])
  t.like((await readPageJson(chief, `${engagement}/team`)).members, [{toDay: '2027-01-14'}])
  const his = await loadModuleResponsibilities(deps, 'audit', auditor)
  await his.passAll(chief, third)
  t.deepEqual(await his.rows(), [])
  t.notRegex(await textOf(chief, '/'), reassign)
  t.regex(await textOf(third, '/'), /การจัดซื้อจัดจ้าง/)
})

test('a new lead can be assigned once the personnel file says that the current lead has left', async (t) => {
  const {hr, chief, other, thirdId, engagement} = await office(t)
  const assign = () =>
    chief.client.post(`${engagement}/team/members`, {officialId: thirdId, role: 'lead', fromDay: '15/1/2570'})
  t.is((await assign()).status, 422)
  t.is(
    (await postOfficialCorrection(hr, other, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '15/1/2570'}))
      .status,
    303,
  )
  t.is((await assign()).status, 303)
})

test('a handover transfers the lead role, scheduled days and procedures from its date, and leaves earlier days unchanged', async (t) => {
  const {deps, chief, auditor, third, thirdId, other, rowOf, notify} = await office(t)
  const his = await loadModuleResponsibilities(deps, 'audit', auditor, '2027-11-15')
  const rows = await his.rows()
  t.deepEqual(
    rows.map(({kind}) => kind),
    ['auditTeam', 'auditDays', 'auditProcedure'],
  )
  for (const {href, mayPass, mayRead} of rows) {
    t.is((await chief.client.get(href)).status, 200)
    t.deepEqual(
      [mayPass(chief.caller.ability), mayPass(third.caller.ability), mayRead(third.caller.ability)],
      [true, false, true],
    )
  }
  await t.throwsAsync(his.passAll(third, third), {message: /forbidden/})
  await t.throwsAsync(his.passAll(chief, null), {message: /leadNeeded/})
  await his.passAll(chief, third)
  t.deepEqual(await his.rows(), [])
  t.like([await rowOf(other), await rowOf(thirdId)], [{taken: 10}, {taken: 10}])
  t.deepEqual(await notify(), ['นายสอง ใจดี (หัวหน้าคณะ) ถึงวันที่ 14 พฤศจิกายน พ.ศ. 2570', 'นายสาม ใจดี (หัวหน้าคณะ)'])
})

/**
 * Sets up a handover of the lead's work to the third auditor from 15 November, and then cancels the lead's transfer
 * order.
 */
async function passedInVain(t: ExecutionContext, wasMember: boolean) {
  const made = await office(t)
  const {deps, hr, chief, other, thirdId, engagement, transfer} = made
  if (wasMember)
    await postAndAssertAccepted(t, chief, `${engagement}/team/members`, {
      officialId: thirdId,
      role: 'member',
      fromDay: '15/1/2570',
    })
  const order = await transfer('15/11/2570')
  const path = `/personnel/officials/${other}/handover`
  await postAndAssertAccepted(t, chief, path, {
    ...prefilledValues((await readPageJson(chief, path)).form),
    fromDay: '15/11/2570',
    successor: 'สาม ใจดี',
  })
  await recordOrderAndPutInForce(t, deps, hr, {
    kind: 'cancel',
    number: '78',
    correctsOrderId: idFromPath(order),
    effectiveOn: '15/11/2570',
  })
  async function roles() {
    const team = await listTeamMembersFromDate(deps.db, idFromPath(engagement), '2027-11-15')
    return [other, thirdId].map((id) => team.flatMap(({officialId, role}) => (officialId === id ? role : [])).join())
  }
  t.deepEqual(await roles(), ['', 'lead'])
  return {...made, back: `${path}/return`, roles}
}

for (const wasMember of [true, false])
  test(`reversing a handover restores the original team lead, and the successor ${wasMember ? 'stays on the team as a member' : 'leaves the team if not previously a member'}`, async (t) => {
    const {chief, thirdId, back, roles} = await passedInVain(t, wasMember)
    const [team, days] = (await readPageJson(chief, back)).rows
    const settled = {[team.outcome.name]: 'back', [days.outcome.name]: 'returned'}
    t.regex((await chief.client.post(back, settled)).text, /ยังไม่ได้คืนงานนี้ให้ นายสอง/)
    const his = `/personnel/officials/${thirdId}/handover`
    const {form, groups} = await readPageJson(chief, his)
    const onlyDays = {fromDay: '15/11/2570', successor: 'สอง ใจดี', [groups.at(-1).rows[0].way.name]: 'pass'}
    await postAndAssertAccepted(t, chief, his, {version: String(prefilledValues(form).version), ...onlyDays})
    t.deepEqual(await roles(), ['member', 'lead'])
    await postAndAssertAccepted(t, chief, back, settled)
    t.deepEqual(await roles(), ['lead', wasMember ? 'member' : ''])
  })

test('when reversing a handover, marking the handed-over days as returned is rejected if the original auditor was only scheduled for other days', async (t) => {
  const {chief, other, place, back} = await passedInVain(t, false)
  await place(other, {fromDay: '29/11/2570', toDay: '29/11/2570', personDays: '1'})
  const [, days] = (await readPageJson(chief, back)).rows
  t.is((await chief.client.post(back, {[days.outcome.name]: 'returned'})).status, 422)
  await postAndAssertAccepted(t, chief, back, {[days.outcome.name]: 'keep'})
})

test('when a handover of the lead role is reversed, a successor who keeps the scheduled days stays on the team as a member', async (t) => {
  const {chief, back, roles} = await passedInVain(t, false)
  await postAndAssertAccepted(t, chief, back, {[(await readPageJson(chief, back)).rows[0].outcome.name]: 'back'})
  t.deepEqual(await roles(), ['lead', 'member'])
})

test('a future lead role can be handed to an auditor whose own team membership ends before the role begins', async (t) => {
  const {deps, chief, auditor, third, roles} = await passedInVain(t, false)
  await (await loadModuleResponsibilities(deps, 'audit', third)).passAll(chief, auditor)
  t.deepEqual(await roles(), ['lead', ''])
})

test('the handover memorandum cites the transfer order with its issuer and date', async (t) => {
  const {chief, other, transfer} = await office(t)
  await transfer('1/2/2570')
  t.regex(await textOf(chief, `/personnel/officials/${other}/handover/print`), /ตามคำสั่ง\S+ ที่ 77\/2570 ลงวันที่ \d+ มกราคม/)
})

test('audit work cannot be handed over to an auditor who is already booked or not independent of the agency', async (t) => {
  const {deps, chief, auditor, third, thirdId, agency, special} = await office(t)
  const his = await loadModuleResponsibilities(deps, 'audit', auditor, '2027-10-01')
  const why = async () =>
    (await t.throwsAsync(his.passAll(chief, third), {instanceOf: Refusal})).problems[0]?.message.key
  await postAndAssertAccepted(t, chief, '/audit/schedule/slots', scheduleSlotInput(await special('งานอื่น'), thirdId))
  t.is(await why(), 'schedule.warning.engagement')
  await postAndAssertAccepted(t, third, `/audit/auditors/${thirdId}/kin`, auditorRelativeInput(agency))
  t.is(await why(), 'team.problem.barred')
  await his.passAll(chief, chief)
})

test('a draft plan that assigns an audit to an auditor who will have retired cannot be submitted until the audit is reassigned', async (t) => {
  const {deps, chief, auditor, agency, auditors, plan, propose} = await setUpAuditPlanning(t)
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}))
  await setRetirementDate(deps, auditor, '2027-10-01')
  t.regex(await textOf(chief, `${plan}/proposal`), /เริ่มหลังวันที่ นายสอง/)
  t.is((await chief.client.post(`${plan}/proposal`, {route: 'governor', note: ''})).status, 409)
  await (await loadModuleResponsibilities(deps, 'audit', auditor, '2027-10-01')).passAll(chief, chief)
  t.notRegex(await textOf(chief, await propose()), /นายสอง/)
})

test('handing over an item of an approved plan opens its engagement for the successor, and leaves the signed plan unchanged', async (t) => {
  const {deps, chief, auditor, plan} = await setUpApprovedPlan(t)
  const his = await loadModuleResponsibilities(deps, 'audit', auditor)
  t.true((await his.rows())[0]?.mayPass(chief.caller.ability))
  await his.passAll(chief, chief)
  t.deepEqual(await his.rows(), [])
  const [{href}] = (await readPageJson(chief, '/audit/engagements?year=2571')).items
  t.like((await readPageJson(chief, `${href}/team`)).members, [{name: 'นายหนึ่ง ใจดี'}])
  t.regex(await textOf(chief, plan), /นายสอง/)
})

for (const at of [0, 1])
  test(`when auditor ${at + 1} of a planned audit hands it over and the handover is reversed, the other auditor keeps their team role throughout`, async (t) => {
    const {deps, unit, staff, chief, auditors, agency} = await setUpApprovedPlan(t)
    const thirdId = await insertTestOfficial(deps, unit, {firstName: 'สาม'})
    await staff('auditor', 'ผู้รับมอบ', {officialId: thirdId})
    const hr = (await staff('hr-head', 'ฝ่ายบุคคล')).client
    const effectiveOn = '1/3/2570'
    const order = await recordOrderAndPutInForce(
      t,
      deps,
      hr,
      {kind: 'relocate', effectiveOn},
      {officialId: String(auditors[at]), toUnitId: agency},
    )
    const path = `/personnel/officials/${auditors[at]}/handover`
    const {form, groups} = await readPageJson(chief, path)
    const onlyAudit = {fromDay: '15/1/2570', successor: 'สาม ใจดี', [groups.at(-1).rows[0].way.name]: 'pass'}
    await postAndAssertAccepted(t, chief, path, {version: String(prefilledValues(form).version), ...onlyAudit})
    const [{href}] = (await readPageJson(chief, '/audit/engagements?year=2571')).items
    const team = async () =>
      (await listTeamMembersFromDate(deps.db, idFromPath(href), '2027-01-20'))
        .map(({role, officialId}) => [role, officialId])
        .sort()
    const led = ([lead, member]: string[]) => [
      ['lead', lead],
      ['member', member],
    ]
    t.deepEqual(await team(), led(auditors.with(at, thirdId)))
    await recordOrderAndPutInForce(t, deps, hr, {
      kind: 'cancel',
      number: '78',
      correctsOrderId: idFromPath(order),
      effectiveOn,
    })
    deps.clock.today = () => '2027-01-20'
    await postAndAssertAccepted(
      t,
      chief,
      `${path}/return`,
      prefilledValues((await readPageJson(chief, `${path}/return`)).form),
    )
    t.deepEqual(await team(), led(auditors))
  })

test('a review note on a departed auditor’s working paper becomes a task for the rest of the team', async (t) => {
  const {deps, unit, staff, chief, auditor, engagementId, paper} = await setUpWorkingPaperOffice(t)
  const officialId = await insertTestOfficial(deps, unit)
  const third = await staff('auditor', 'ผู้รับมอบ', {officialId})
  await postAndAssertAccepted(t, chief, `/audit/engagements/${engagementId}/team/members`, {
    officialId,
    role: 'member',
    fromDay: '15/1/2570',
  })
  await postAndAssertAccepted(t, chief, `${await paper()}/notes`, {note: 'ขาดหลักฐาน'})
  t.notRegex(await textOf(third, '/'), /#note-/)
  await setRetirementDate(deps, auditor, '2027-01-15')
  t.regex(await textOf(third, '/'), /#note-/)
})

test('compliance results for past dates still include an auditor who has since left the unit', async (t) => {
  const {deps, chief, transfer} = await office(t)
  await runComplianceCheck(deps, {full: true})
  deps.clock.today = () => '2027-01-20'
  const knownThen = async () => (await readPageJson(chief, '/compliance/look-back?day=2027-01-15')).tallies
  const before = await knownThen()
  await transfer('18/1/2570')
  t.deepEqual(await knownThen(), before)
})

test('a plan can be submitted even if all auditors are leaving, and then names their successors by position', async (t) => {
  const {deps, chief, auditor, agency, auditors, plan, propose} = await setUpAuditPlanning(t)
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}))
  for (const each of [chief, auditor]) await setRetirementDate(deps, each, '2027-10-01')
  t.regex(await textOf(chief, await propose()), /ผู้มาดำรงตำแหน่งแทนนายสอง/)
})
