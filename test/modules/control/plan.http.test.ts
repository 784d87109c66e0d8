import test from 'ava'
import {can, type Role} from '#core'
import {findRootUnitId, runComplianceCheck} from '#modules/compliance'
import {yearlyRiskPlanDuty} from '#modules/control/rule-subject.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  readControlSection,
  setUpInternalControlOffice,
  submitControlForm,
} from '../../support/modules/control/control.ts'
import {listFieldsInErrorSummary} from '../../support/modules/control/december-office.ts'
import {plannedRiskInput, setUpRiskPlanForPaperSigning} from '../../support/modules/control/paper-year.ts'
import {createTestPerson} from '../../support/people.ts'
import {findTodayTaskLinkingTo} from '../../support/services/tasks.ts'
import {setToday} from '../../sweeps/duties/scenarios.ts'

const risk = {
  ...{kind: 'corruption', process: 'การจัดซื้อ', risk: 'เอื้อผู้ขาย', likelihood: '3', impact: '4'},
  ...{response: 'reduce', measure: 'หมุนเวียนกรรมการ', owner: 'นางสมใจ พัสดุ', dueOn: '30/6/2570'},
}
const result = {progress: 'done', progressWords: 'หมุนเวียนแล้ว', likelihoodAfter: '1', impactAfter: '4'}

test('a risk plan can be approved, reported on and revised, and its public page shows only content that the governor approved', async (t) => {
  const {secretary, auditor, send, decide, live, deps} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  await runComplianceCheck(deps)
  t.regex((await secretary.client.get('/')).text, /เกินกำหนด 16 วัน/, 'the day of the plan is the office’s setting')
  t.is((await submitControlForm(secretary, `${plan}/proposal`)).status, 409)
  t.is((await submitControlForm(auditor, `${plan}/risks/new`, risk)).status, 403)
  t.is((await submitControlForm(secretary, `${plan}/risks/new`, {...risk, dueOn: ''})).status, 422)
  await send(secretary, `${plan}/risks/new`, {...risk, kind: 'technology', risk: 'ไฟดับ', likelihood: '1'})
  await send(secretary, `${plan}/risks/new`, risk)
  const paper = await send(secretary, `${plan}/proposal`)
  t.is((await submitControlForm(secretary, `${plan}/risks/new`, risk)).status, 409)
  t.is(await live('risk-plan', 2570), null)
  t.notRegex((await secretary.client.get(`${plan}/print`)).text, /\(ร่าง\)/, 'it may be signed with a pen')
  await decide(paper, 'approve')
  t.regex((await live('risk-plan', 2570)) ?? '', /เอื้อผู้ขาย","สูง \(3 × 4 = 12\).*ไฟดับ/)
  t.notRegex((await live('corruption-risks', 2570)) ?? 'สมใจ', /ไฟดับ|สมใจ/)

  t.is((await submitControlForm(secretary, `${plan}/results`)).status, 409)
  for (const {ways} of (await readControlSection(secretary, plan, 'risks')).entries)
    await send(secretary, ways[0].href, result)
  t.is(await live('corruption-risk-report', 2570), null)
  t.regex((await auditor.client.get(`${plan}/results/print`)).text, /\(ร่าง\)/)
  await decide(await send(secretary, `${plan}/results`), 'note')
  t.regex((await live('corruption-risk-report', 2570)) ?? '', /หมุนเวียนแล้ว","ต่ำ \(1 × 4 = 4\)/)
  t.regex((await auditor.client.get(`${plan}/results/print`)).text, /หมุนเวียนแล้ว.*\(ผู้ว่า\)/s)
  const [judged] = await yearlyRiskPlanDuty.facts(deps, {after: null, limit: 5})
  t.deepEqual(judged?.facts, {
    plannedOn: '2027-01-15',
    fiscalYearStartsOn: '2026-10-01',
    firstReportedOn: '2027-01-15',
    lastReportedOn: '2027-01-15',
  })

  await send(secretary, `${plan}/revision`, {reason: 'มีภารกิจใหม่'})
  await send(secretary, `${plan}/risks/new`, {...risk, risk: 'สินบน'})
  t.notRegex((await live('risk-plan', 2570)) ?? 'สินบน', /สินบน/)
  const approved = `${plan}/print?edition=approved`
  t.true((await auditor.client.getJson(plan)).json().prints.some(({href}: {href: string}) => href === approved))
  t.notRegex((await auditor.client.get(approved)).text, /สินบน|\(ร่าง\)/)
  await decide(await send(secretary, `${plan}/proposal`), 'approve')
  t.regex((await live('risk-plan', 2570)) ?? '', /สินบน/)
  t.notRegex((await auditor.client.get(`${plan}/print?edition=1`)).text, /สินบน/)

  const next = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2571', copy: 'yes'})
  const {entries} = await readControlSection(secretary, next, 'risks')
  t.deepEqual(
    entries.map(({badge}: {badge: {label: string}}) => badge.label),
    ['สูง (3 × 4 = 12)', 'ต่ำ (1 × 4 = 4)', 'ต่ำ (1 × 4 = 4)'],
  )
  t.regex(JSON.stringify(entries), /30 มิ.ย. 2571/)
  await decide(await send(secretary, `${next}/proposal`), 'approve')
  t.is(
    (await submitControlForm(secretary, `${entries[0].ways[0].href}/result`, result)).status,
    409,
    'its year has not begun',
  )
})

test('an auditor can edit neither the risk plan nor the control report, even with the control secretary role', async (t) => {
  const {deps} = await setUpAuditOffice(t)
  const unitId = String(await findRootUnitId(deps.db))
  const mayEdit = async (...roles: Role[]) => {
    const {ability} = (await createTestPerson(deps, {roles, unitId})).caller
    return [can(ability, 'edit', 'RiskPlan', {unitId}), can(ability, 'edit', 'ControlReport', {unitId})]
  }
  t.deepEqual(await mayEdit('control-secretary'), [true, true])
  t.deepEqual(await mayEdit('control-secretary', 'auditor'), [false, false])
})

test('a draft plan for the wrong year can be removed with its risks, unless it has been submitted', async (t) => {
  const {secretary, auditor, send} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  async function begin() {
    const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2569'})
    await send(secretary, `${plan}/risks/new`, risk)
    return plan
  }
  const reason = 'ผิดปี'
  const wrong = await begin()
  const {href} = (await readControlSection(secretary, wrong, 'risks')).ways.at(-1)
  t.is((await submitControlForm(auditor, href, {reason})).status, 403)
  t.is((await submitControlForm(secretary, href)).status, 422)
  await send(secretary, href, {reason})
  t.is((await secretary.client.get(wrong)).status, 404)
  const plan = await begin()
  await send(secretary, `${plan}/proposal`)
  t.is((await submitControlForm(secretary, `${plan}/removal`, {reason})).status, 409)
})

test('a risk in a draft risk plan can be edited and removed', async (t) => {
  const {secretary, send} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  await send(secretary, `${plan}/risks/new`, risk)
  const risks = async () => (await readControlSection(secretary, plan, 'risks')).entries
  const [{ways}] = await risks()
  await send(secretary, ways[0].href, {...risk, risk: 'แบ่งซื้อ'})
  t.regex(JSON.stringify(await risks()), /แบ่งซื้อ/)
  await send(secretary, `${ways[0].href}/removal`)
  t.deepEqual(await risks(), [])
})

test('the report on a risk plan that was approved late is on Today with its own due date', async (t) => {
  const {deps, owner, plan, send, sign} = await setUpRiskPlanForPaperSigning(t)
  await send(`${plan}/risks/new`, plannedRiskInput)
  setToday(deps, '2027-01-10')
  await sign(plan, '2027-01-10')
  await runComplianceCheck(deps)
  t.regex(await findTodayTaskLinkingTo(owner, plan), /รายงานผลตามแผน.*30 ก\.ย\. 2570/)
})

test('a report from paper that precedes the plan’s approval shows that error with the form’s other errors', async (t) => {
  const {secretary, send, decide} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  await send(secretary, `${plan}/risks/new`, risk)
  await decide(await send(secretary, `${plan}/proposal`), 'approve')
  const listErrors = async (doneOn: string) =>
    listFieldsInErrorSummary((await submitControlForm(secretary, `${plan}/results/from-paper`, {doneOn})).text)
  const others = await listErrors('15/1/2570')
  t.true(others.length > 0 && !others.includes('doneOn'))
  t.deepEqual((await listErrors('14/1/2570')).sort(), [...others, 'doneOn'].sort())
})

test('a draft risk plan prints its risks as they are now', async (t) => {
  const {secretary, send} = await setUpInternalControlOffice(t, await setUpAuditOffice(t))
  const plan = await send(secretary, '/duties/control/plans/new', {fiscalYear: '2570'})
  await send(secretary, `${plan}/risks/new`, risk)
  const print = async () => (await secretary.client.get(`${plan}/print`)).text
  t.regex(await print(), /เอื้อผู้ขาย/)
  const [{ways}] = (await readControlSection(secretary, plan, 'risks')).entries
  await send(secretary, ways[0].href, {...risk, risk: 'สินบน'})
  t.regex(await print(), /สินบน/)
  t.notRegex(await print(), /เอื้อผู้ขาย/)
})
