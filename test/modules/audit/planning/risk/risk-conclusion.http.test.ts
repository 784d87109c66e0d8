import test, {type ExecutionContext} from 'ava'
import {annualPlanApprovalKind} from '#modules/audit/planning/plan/annual-audit-plan.paper.ts'
import {runComplianceCheck} from '#modules/compliance'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput, insertManyAuditables, riskScoreInput} from '../../../../support/modules/audit/auditables.ts'

const risk = '/audit/risk'
const conclusion = {year: '2572', summary: 'ภาพรวม'}

/** Sets up two auditable areas that were scored in 2571 and copied to 2572, and a third area that is new in 2572. */
async function nextYear(t: ExecutionContext) {
  const office = await setUpAuditPlanning(t)
  const {chief, agency} = office
  await postAndAssertAccepted(t, chief, '/audit/universe/copies/2572')
  const [well, road] = (await readPageJson(chief, '/audit/universe?year=2572')).items.map(
    ({href}: {href: string}) => href,
  )
  const fresh = await postAndAssertAccepted(
    t,
    chief,
    '/audit/universe',
    auditableInput(agency, {year: '2572', name: 'โครงการใหม่'}),
  )
  const carry = (addresses: string[], reason = 'ไม่มีอะไรเปลี่ยน') => ({
    year: '2572',
    things: addresses.map(idFromPath),
    reason,
  })
  return {...office, road, well, fresh, carry}
}

test('a risk assessment can be finalised only when every auditable area is scored or has its last score carried forward', async (t) => {
  const {chief, auditor, road, well, fresh, carry} = await nextYear(t)
  await postAndAssertAccepted(t, auditor, `${road}/risk`, riskScoreInput('1'))
  const early = await chief.client.post(`${risk}/conclusion`, conclusion)
  t.is(early.status, 409)
  t.regex(early.text, /ยังไม่มีคะแนน 2 จาก 3 เรื่อง/)
  t.regex(early.text, /ภาพรวม<\/textarea>/)
  const {options} = (await readPageJson(chief, `${risk}/carry?year=2572`)).form.fields.things
  t.deepEqual(
    options.map(({value}: {value: string}) => value),
    [idFromPath(well)],
  )
  t.is((await auditor.client.post(`${risk}/carry`, carry([well]))).status, 403)
  const wrong = await chief.client.post(`${risk}/carry`, carry([], ''))
  for (const field of ['things-0', 'reason']) t.regex(wrong.text, new RegExp(`href="#f-${field}"`))
  t.regex(extractFormErrors((await chief.client.post(`${risk}/carry`, carry([well, fresh]))).text), /ไม่มีคะแนนครั้งก่อน/)
  t.regex(extractFormErrors((await chief.client.post(`${risk}/carry`, carry([road]))).text), /มีคะแนนแล้ว/)
  await postAndAssertAccepted(t, chief, `${risk}/carry`, carry([well]))
  t.is((await readPageJson(chief, well)).risk.label, '3.00 สูง')
  for (const page of [well, `${risk}/print?year=2572`]) t.regex((await chief.client.get(page)).text, /ไม่มีอะไรเปลี่ยน/)
  t.is((await chief.client.post(`${risk}/conclusion`, conclusion)).status, 409)
  await postAndAssertAccepted(t, chief, `${fresh}/risk`, riskScoreInput('2'))
  await postAndAssertAccepted(t, chief, `${risk}/conclusion`, conclusion)
})

test('a new score replaces a carried-forward score, and copying the audit universe carries no score forward', async (t) => {
  const {chief, road, well, carry} = await nextYear(t)
  await postAndAssertAccepted(t, chief, `${risk}/carry`, carry([road, well]))
  await postAndAssertAccepted(t, chief, `${road}/risk`, riskScoreInput('1'))
  t.like(await readPageJson(chief, road), {risk: {label: '1.00 ต่ำ'}, carried: null})
  await postAndAssertAccepted(t, chief, '/audit/universe/copies/2573')
  const [{href}] = (await readPageJson(chief, '/audit/universe?year=2573')).items
  t.like(await readPageJson(chief, href), {risk: null, carried: null})
  await postAndAssertAccepted(t, chief, `${risk}/carry`, {...carry([href]), year: '2573'})
  t.regex((await readPageJson(chief, href)).carried.words, /2571/, 'from the year in which it was given')
})

test('a score on a different scale cannot be carried forward, and a year without auditable areas cannot be finalised', async (t) => {
  const {chief, road, carry} = await nextYear(t)
  const weights = {strategy: '0.20', operations: '0.20', finance: '0.20', compliance: '0.20', knowledge: '0.20'}
  await postAndAssertAccepted(t, chief, `${risk}/basis`, {
    ...weights,
    fromYear: '2572',
    scale: '5',
    highFrom: '3.5',
    reason: 'ห้าระดับ',
  })
  t.is((await chief.client.post(`${risk}/carry`, carry([road]))).status, 422)
  t.is((await chief.client.post(`${risk}/conclusion`, {...conclusion, year: '2580'})).status, 409)
})

type Line = {outcome: string; said: string; rule: {title: string}}

test('the rule that a plan must cover high risks is not met if the risk assessment was finalised with only one of thirteen areas scored', async (t) => {
  const {deps, unit, chief, id} = await setUpAuditOffice(t)
  const plan = await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2571'})
  const line = async (): Promise<Line> => {
    await runComplianceCheck(deps, {full: true})
    const [{model}] = (await readPageJson(chief, plan)).panels
    return model.lines.find(({rule}: Line) => /ความเสี่ยงสูง/.test(rule.title))
  }
  t.is((await line()).outcome, 'undecided', 'nor by an empty universe')
  await insertManyAuditables(deps, unit, 13, (at) => (at === 0 ? {risk: 100, assessors: 1} : {}))
  // Finalises the assessment with unscored areas, as an earlier release allowed.
  await deps.db.updateTable('riskAssessment').set({completedOn: '2027-01-10', completedByName: 'หัวหน้า'}).execute()
  t.is((await line()).outcome, 'undecided')
  const auditors = (await readPageJson(chief, '/audit/auditors')).items.map((each: {id: string}) => each.id)
  await postAndAssertAccepted(
    t,
    chief,
    `${plan}/items`,
    planItemInput({agency: id('สำนักงานคลังจังหวัดมุกดาหาร'), auditors}),
  )
  for (const page of [plan, `${plan}/print`, `${risk}?year=2571`, `${risk}/print?year=2571`, '/audit?year=2571'])
    t.regex((await chief.client.get(page)).text, /ยังไม่มีคะแนน 12 จาก 13 เรื่อง/, page)
})

test('the governor can sign a plan that discloses areas without a risk score, and also a plan submitted before that disclosure was introduced', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, governor, plan, propose} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const silent = await propose()
  // Simulates a request from an earlier release, which did not mention unscored areas.
  await deps.db.updateTable('riskAssessment').set({things: 3}).execute()
  await postAndAssertAccepted(t, governor, `${silent}/signature`, approveInput)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เลื่อนเดือน'})
  const telling = await propose()
  t.regex((await governor.client.get(telling)).text, /การประเมินยังไม่ครบ/)
  await postAndAssertAccepted(t, governor, `${telling}/signature`, approveInput)
})

test('a plan’s memorandum says that it is based on a risk assessment only if the assessment was finalised', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, governor, plan, propose} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const assessed = await propose()
  t.regex((await governor.client.get(assessed)).text, /จากการประเมินความเสี่ยงของหน่วยรับตรวจ/)
  await postAndAssertAccepted(t, governor, `${assessed}/signature`, approveInput)
  await deps.db.updateTable('riskAssessment').set({completedOn: null}).execute()
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เลื่อนเดือน'})
  const unassessed = await propose()
  t.notRegex((await governor.client.get(unassessed)).text, /จากการประเมินความเสี่ยงของหน่วยรับตรวจ/)
  await postAndAssertAccepted(t, governor, `${unassessed}/signature`, approveInput)
  // Simulate an approval request from an earlier release, which did not store whether the risk assessment was
  // finalised. Its text must still say that the plan is based on the risk assessment.
  const earlier = await annualPlanApprovalKind.draw(deps.db, idFromPath(plan), {})
  t.regex(earlier?.document.opening ?? '', /จากการประเมินความเสี่ยงของหน่วยรับตรวจ/)
})
