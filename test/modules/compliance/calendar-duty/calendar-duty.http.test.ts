import test, {type ExecutionContext} from 'ava'
import {type Deps, type Role, translator} from '#core'
import {fixedDateClock} from '#lib'
import {calculateBreachForecast, runComplianceCheck} from '#modules/compliance'
import {optionalModules} from '#services/settings'
import {up} from '../../../../migrations/0156-calendar-duties.ts'
import type {Client} from '../../../support/app.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {
  energyOfficeName,
  salaryRoundsTestPath,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../../support/modules/salary/salary.ts'
import {setUpEmptyInstallation} from '../../../support/services/new-office.ts'

const planRule = 'annual-plan-approved-in-september'

const resultsOf = ({db}: Deps, rule: string) =>
  db.selectFrom('ruleResult').selectAll().where('ruleId', 'like', `%/${rule}`).orderBy('dueOn').execute()

const breachedOn = async (deps: Deps, rule: string) =>
  (await resultsOf(deps, rule)).flatMap(({outcome, dueOn}) => (outcome === 'breached' ? dueOn : []))

async function dawns(deps: Deps, day: string): Promise<void> {
  Object.assign(deps.clock, fixedDateClock(day))
  await runComplianceCheck(deps)
}

/** Sets up an office whose records begin on 15 January 2570 and that performs none of its duties. */
async function idleOffice(t: ExecutionContext, fields: Record<string, string[]> = {}) {
  const office = await setUpEmptyInstallation(t)
  await office.start(fields)
  const provinceId = (await office.addUnits()).named('จังหวัดยโสธร').id
  await runComplianceCheck(office.deps)
  return {...office, provinceId, as: (role: Role) => office.as(role, provinceId)}
}

const hasPlanTask = async (who: Client) => (await who.get('/')).text.includes('จัดทำและเสนอแผนการตรวจสอบประจำปี')

test('each missed period is a separate breach, which links the responsible role to the page for starting the work', async (t) => {
  const {deps, as} = await idleOffice(t)
  t.deepEqual(await breachedOn(deps, '%'), [])
  await dawns(deps, '2029-01-15')
  const [governor, stranger] = [await as('governor'), await as('external-assessor')]
  for (const [rule, role, days] of [
    [planRule, 'chief-auditor', ['2027-09-30', '2028-09-30']],
    ['annual-report-made', 'chief-auditor', ['2027-12-29', '2028-12-29']],
    ['charter-reviewed-yearly', 'chief-auditor', ['2028-09-30']],
    ['independence-confirmed-yearly', 'chief-auditor', ['2028-01-14']],
    ['internal-assessment-yearly', 'chief-auditor', ['2028-01-14']],
    ['assessment-results-reported', 'chief-auditor', ['2028-01-14']],
    ['risk-plan-yearly', 'control-secretary', ['2027-12-30', '2028-12-30']],
    ['internal-control-report-in-90-days', 'control-secretary', ['2027-12-29', '2028-12-29']],
    ['ethics-report-in-october', 'hr-head', ['2027-10-31', '2028-10-31']],
    ['gift-policy-yearly', 'hr-head', ['2028-09-30']],
    ['disclosure-items-published', 'hr-head', ['2027-04-30', '2028-04-30']],
    ['pmqa-submitted', 'hr-head', ['2027-10-31', '2028-10-31']],
    ['agreement-made-yearly', 'hr-head', ['2027-10-31', '2028-10-31']],
    ['appraisal-round-held', 'hr-head', ['2027-11-29', '2028-05-30', '2028-11-29']],
    ['pay-rise-ordered', 'hr-head', ['2027-06-30', '2027-12-30', '2028-06-30', '2028-12-30']],
  ] as const) {
    t.deepEqual(await breachedOn(deps, rule), [...days], rule)
    const path = `/compliance/results/${(await resultsOf(deps, rule)).find(({dueOn}) => dueOn === days[0])?.id}`
    const keeper = await as(role)
    t.is((await keeper.get((await keeper.getJson(path)).json().mend.href)).status, 200, rule)
    t.deepEqual([(await governor.get(path)).status, (await stranger.get(path)).status], [200, 404], rule)
  }
  t.is((await breachedOn(deps, 'monthly-report-sent')).length, 24)
  const {text} = await (await as('centre-officer')).get('/')
  t.regex(text, /ส่งรายงานประจำเดือน.*เดือนมกราคม 2571/s, 'the oldest of the last twelve months stands for all')
  t.notRegex(text, /เดือนกุมภาพันธ์ 2571/)
  t.like(await resultsOf(deps, 'charter-reviewed-yearly'), [{outcome: 'undecided'}], 'it may be on paper')
})

test('the result for a salary round that was never started links to a form with that round preselected', async (t) => {
  const {deps, as} = await idleOffice(t)
  await dawns(deps, '2027-10-20')
  const hr = await as('hr-head')
  await submitWithOverrides(hr, `${salaryRoundsTestPath}/tables/new`, {
    validFrom: '1/10/2560',
    source: 'ตารางของสำนักงาน',
  })
  const result = (await resultsOf(deps, 'pay-rise-ordered')).find(({dueOn}) => dueOn === '2027-06-30')
  const {mend} = (await hr.getJson(`/compliance/results/${result?.id}`)).json()
  t.regex((await hr.get(mend.href)).text, /<input[^>]*value="2027-04-01-officials"[^>]* checked/)
  t.notRegex((await hr.get(`${salaryRoundsTestPath}/new`)).text, /<input[^>]*name="round"[^>]* checked/)
})

test('an audit plan that was never started appears in the forecast and on the Today page, and a draft does not change its result', async (t) => {
  const {deps, as} = await idleOffice(t)
  t.regex(JSON.stringify(await calculateBreachForecast(deps, '2027-10-01', {})), new RegExp(planRule))
  t.false(await hasPlanTask(await as('chief-auditor')))
  await dawns(deps, '2027-09-15')
  t.true(await hasPlanTask(await as('chief-auditor')))
  t.false(await hasPlanTask(await as('governor')))
  await dawns(deps, '2028-01-15')
  const chief = await as('chief-auditor')
  const before = await resultsOf(deps, planRule)
  t.like(before, [{outcome: 'breached', missed: null}])
  const draft = (await chief.post('/audit/plans', {year: '2571'})).headers.get('location')
  await runComplianceCheck(deps)
  t.deepEqual(await resultsOf(deps, planRule), before)
  t.is((await chief.post(`${draft}/removal`, {reason: 'เริ่มผิดปี', version: '1'})).status, 303)
  await runComplianceCheck(deps)
  t.deepEqual(await resultsOf(deps, planRule), before)
  t.true(await hasPlanTask(chief))
})

test('an audit plan submitted by 30 September but signed in October is not a breach of law, and its task leaves the Today page once it is signed', async (t) => {
  const office = await setUpAuditPlanning(t, {today: '2027-09-30'})
  const {deps, chief, governor, plan} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await runComplianceCheck(deps)
  t.regex((await chief.client.get(plan)).text, /เสนอแผนเมื่อ 30 กันยายน[^<]+ยังไม่ได้รับอนุมัติ/)
  await dawns(deps, '2027-10-02')
  t.true(await hasPlanTask(chief.client))
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  await runComplianceCheck(deps)
  t.like(await resultsOf(deps, planRule), [{outcome: 'breached', missed: 1, unitId: office.unit}])
  t.regex((await chief.client.get(plan)).text, /ทันกำหนด.*ยังไม่ชัดเจนว่าต้องลงนาม/)
  t.false(await hasPlanTask(chief.client))
})

test('a module has no duties for the period in which it was disabled', async (t) => {
  const {deps, start} = await idleOffice(t, {modules: optionalModules.filter((name) => name !== 'control')})
  await dawns(deps, '2028-01-15')
  t.deepEqual(await resultsOf(deps, 'risk-plan-yearly'), [])
  await start()
  await dawns(deps, '2029-01-15')
  t.deepEqual(await breachedOn(deps, 'risk-plan-yearly'), ['2028-12-30'])
})

test('moving the start date of the office’s record keeping forward logs every breach that disappears as a result', async (t) => {
  const {deps, start} = await idleOffice(t)
  await dawns(deps, '2028-10-05')
  const {length} = await breachedOn(deps, '%')
  await dawns(deps, '2028-10-06')
  await start({recordsBegin: '1/9/2571'})
  await runComplianceCheck(deps)
  const removed = await deps.db.selectFrom('removedBreach').select('cause').execute()
  t.deepEqual([...new Set(removed.map(({cause}) => cause))], ['setting'])
  t.is(removed.length + (await breachedOn(deps, '%')).length, length)
})

test('a committee’s duty to meet starts with its first full period', async (t) => {
  const {deps, as, provinceId: unitId} = await idleOffice(t)
  const secretary = await as('committee-secretary')
  for (const kind of ['audit', 'good-governance'])
    t.is(
      (await secretary.post('/committees', {kind, name: kind, unitId, letter: '1/2570', establishedOn: '15/1/2570'}))
        .status,
      303,
    )
  await dawns(deps, '2027-09-15')
  t.deepEqual(await breachedOn(deps, 'audit-committee-meets'), ['2027-06-30'])
  t.regex((await secretary.get('/')).text, /จัดประชุมคณะกรรมการตรวจสอบ/)
  await dawns(deps, '2028-10-01')
  t.deepEqual(await breachedOn(deps, 'good-governance-meets'), ['2028-09-30'])
})

test('an upgrade reattaches a stored compliance result from the audit plan to the year for which the plan was required', async (t) => {
  const {deps, plan} = await setUpAuditPlanning(t, {today: '2027-10-01'})
  await runComplianceCheck(deps)
  const before = await resultsOf(deps, planRule)
  const asStored = {subject: 'annual-audit-plan', subjectId: idFromPath(plan)}
  await deps.db.updateTable('ruleResult').set(asStored).where('subject', '=', 'audit-plan-year').execute()
  await up(deps.db.withoutPlugins() as never)
  t.like(before, [{outcome: 'breached'}])
  t.deepEqual(await resultsOf(deps, planRule), before)
})

test('a duty due early in a year appears on the Today page before that year begins', async (t) => {
  const {deps, as} = await idleOffice(t)
  await dawns(deps, '2027-09-15')
  const hr = await as('hr-head')
  t.like(await resultsOf(deps, 'agreement-made-yearly'), [{outcome: 'due', dueOn: '2027-10-31'}])
  t.true((await hr.get('/')).text.includes(translator('th')('calendarDuty.task.agreement')))
})

test('a yearly duty that is over a year overdue is shown exactly once on the Today page, both before and after the next fiscal year begins', async (t) => {
  const {deps, as} = await idleOffice(t)
  const label = translator('th')('calendarDuty.task.selfAssessment')
  for (const day of ['2029-07-15', '2029-10-15']) {
    await dawns(deps, day)
    t.is((await (await as('chief-auditor')).get('/')).text.split(label).length - 1, 1, day)
  }
})

test('a pay rise order for government employees becomes due only after their salary round has been started', async (t) => {
  const {deps, hr, somebody, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await somebody(energyOfficeName, {
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
    salary: 1_890_000,
  })
  await confirmTable()
  await runComplianceCheck(deps)
  t.deepEqual(await resultsOf(deps, 'employee-rise-ordered'), [])
  await begin('2026-10-01-employees')
  await runComplianceCheck(deps)
  t.deepEqual(await breachedOn(deps, 'employee-rise-ordered'), ['2026-12-30'])
  t.regex((await hr.get('/')).text, /id="overdue".*การเลื่อนค่าตอบแทนพนักงานราชการ.*เกินกำหนด \d+ วัน/s)
})
