// Checks, for every rule, that an office is not accused of what it may have done before its records begin.
import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Deps, translator} from '#core'
import {type Facts, listDecisiveFailures, type Rule} from '#core/rules'
import {fixedDateClock} from '#lib'
import {type AuditorTenure, listEthicsYearsToCheck} from '#modules/audit/planning/auditor/auditor-years.ts'
import {
  buildRollingYearlyDutyFacts,
  listDutyIntervals,
  loadBuiltInRuleCatalogue,
  loadRuleDeadlines,
  runComplianceCheck,
} from '#modules/compliance'
import {listDutyPeriodsToCheck} from '#modules/compliance/calendar-duty/periods.ts'
import {evaluateRecords} from '#modules/compliance/evaluate-records.ts'
import {parseGrounds} from '#modules/compliance/grounds.ts'
import {buildValidityPeriodsByRule} from '#modules/compliance/law.ts'
import {isComparisonOfRecordedDates} from '#modules/compliance/records-begin.ts'
import {remediableBreachUrgencyRank} from '#modules/compliance/result.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {buildRuleReport} from '#modules/compliance/statement/rule-report.ts'
import {runJobs} from '#services/jobs'
import {addDays, addMonths, buildDefaultHolidayCalendar, type Day, fiscalYearOf} from '#thai'
import {testDeps} from '../support/app.ts'
import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'
import {paperApprovalInput, setUpAuditUnitWithDraftPlan} from '../support/modules/audit/audit-paper.ts'
import {importFindings} from '../support/modules/audit/duties.ts'
import {enterPastAssessment, setUpAuditUnitForYearlyDuties} from '../support/modules/audit/yearly-duties.ts'
import {setRecordsBeginDate} from '../support/services/live.ts'
import {setUpEmptyInstallation} from '../support/services/new-office.ts'

const shortName = (id: string) => id.split('/')[1] ?? id

const resultsOf = ({db}: Deps, rule: string) =>
  db.selectFrom('ruleResult').selectAll().where('ruleId', 'like', `%/${rule}`).orderBy('dueOn').execute()

async function checkOn(deps: Deps, day: Day): Promise<void> {
  Object.assign(deps.clock, fixedDateClock(day))
  await runComplianceCheck(deps)
}

async function startOffice(t: ExecutionContext, today: Day) {
  const office = await setUpEmptyInstallation(t, {today})
  await office.start({recordsBegin: today})
  const provinceId = (await office.addUnits()).named('จังหวัดยโสธร').id
  await runComplianceCheck(office.deps)
  return {...office, provinceId}
}

/** For each calendar duty, how many whole months before its deadline it can already have been done. */
const monthsOpen: Record<string, number> = {
  'agreement-made-yearly': 1,
  'annual-plan-approved-in-september': 3,
  'annual-report-made': 2,
  'appraisal-round-held': 1,
  'assessment-results-reported': 3,
  'audit-committee-meets': 2,
  'charter-reviewed-yearly': 11,
  'disclosure-items-published': 0,
  'employee-rise-ordered': 2,
  'ethics-report-in-october': 1,
  'gift-policy-yearly': 11,
  'good-governance-meets': 11,
  'independence-confirmed-yearly': 3,
  'internal-assessment-yearly': 3,
  'internal-control-report-in-90-days': 2,
  'monthly-report-sent': 0,
  'pay-rise-ordered': 2,
  'pmqa-submitted': 1,
  'risk-plan-yearly': 2,
}

test('the table covers every calendar duty', (t) => {
  const rules = listRuleSubjects(modules).flatMap(({duty}) => (duty ? shortName(duty.rule) : []))
  t.deepEqual(rules.sort(), Object.keys(monthsOpen))
})

const wholeYear = ['charter-reviewed-yearly', 'gift-policy-yearly']
const rolling = ['assessment-results-reported', 'independence-confirmed-yearly', 'internal-assessment-yearly']
const byDecember = ['annual-report-made', 'internal-control-report-in-90-days', 'risk-plan-yearly']
const byOctober = ['agreement-made-yearly', 'ethics-report-in-october', 'pmqa-submitted']

for (const [beginsOn, asked] of [
  ['2026-12-01', byDecember],
  ['2026-10-05', [...byDecember, ...byOctober, 'monthly-report-sent']],
  ['2027-09-15', ['annual-plan-approved-in-september']],
] as const)
  test(`an office that starts on ${beginsOn} has no breach in its statement for what it may have done before`, async (t) => {
    const {deps} = await startOffice(t, beginsOn)
    await checkOn(deps, '2027-10-01')
    const results = await deps.db.selectFrom('ruleResult').selectAll().execute()
    const withOutcome = (outcome: string) => results.filter((result) => result.outcome === outcome)
    const accusations = withOutcome('breached').filter(
      ({ruleId, dueOn}) => addMonths(addDays(dueOn ?? beginsOn, 1), -(monthsOpen[shortName(ruleId)] ?? 12)) < beginsOn,
    )
    t.deepEqual(accusations, [])
    t.deepEqual(
      withOutcome('undecided')
        .map(({ruleId}) => shortName(ruleId))
        .sort(),
      [...asked, ...wholeYear, ...rolling, 'external-assessment-every-five-years'].sort(),
    )
    const {judged} = buildRuleReport(
      await loadOfficeWideStatementFigures(deps, deps.db, fiscalYearOf(beginsOn)),
      {},
      'th',
    )
    const inStatement = judged.filter(({open, late, past}) => open + late + past > 0).map(({id}) => shortName(id))
    const fellDueLater = ['appraisal-round-held', 'monthly-report-sent', 'pay-rise-ordered']
    t.deepEqual(
      inStatement.filter((rule) => !fellDueLater.includes(rule)).sort(),
      beginsOn < '2027-07-01' ? ['annual-plan-approved-in-september', 'disclosure-items-published'] : [],
    )
  })

/** Returns the built-in rules, and a function that evaluates a rule's case with a given start of the records. */
async function setUpCases(t: ExecutionContext) {
  const deps = await testDeps(t)
  const catalogue = loadBuiltInRuleCatalogue({modules})
  const rules = [...catalogue.rules.values()]
  const law = {deps, catalogue, calendar: buildDefaultHolidayCalendar(), numbers: []}
  const periods = buildValidityPeriodsByRule(rules, [])
  async function evaluate(rule: Rule, {asOf, facts}: Rule['cases'][number], beginsOn: Day | null) {
    const subject = listRuleSubjects(modules).find((each) => each.subject.name === rule.subject.name)
    if (!subject) return undefined
    const recordsBegin = new Map(beginsOn ? [[rule.subject.name, beginsOn]] : [])
    const record = {id: '1', label: '', unitId: null, facts: facts as Facts}
    return (await evaluateRecords({...law, periods, asOf, recordsBegin}, subject, [rule], [record]))[0]
  }
  return {rules, evaluate}
}

test('a rule without a due date excuses only what is missing from the records, never what was stated', async (t) => {
  const {rules, evaluate} = await setUpCases(t)
  const excused = new Set<string>()
  for (const rule of rules.filter(({versions}) => versions.every(({dueOn}) => dueOn.length === 0)))
    for (const example of rule.cases.filter(({expect}) => expect === 'breached')) {
      const result = await evaluate(rule, example, '2099-01-01')
      if (!result) continue
      if (result.outcome === 'breached') t.notRegex(result.grounds, /recordsBeginOn/, rule.id)
      else excused.add(shortName(rule.id))
    }
  const lackDateOrText = [
    ...['absence-over-15-days', 'annual-plan-approved-by-authority', 'charter-approved-and-published'],
    ...['engagement-in-approved-plan', 'finding-five-parts', 'inquiry-committee', 'notice-three-days'],
    ...[
      'pmqa-answers-complete',
      'retirement-date',
      'serious-penalty-after-resolution',
      'work-programme-approved-first',
    ],
  ]
  const countEntries = [
    ...['assessment-covers-all-standards', 'closure-verified', 'final-communication-complete'],
    ...['impairments-disclosed', 'penalty-fits', 'working-papers-reviewed-by-another'],
  ]
  t.deepEqual([...excused].sort(), [...lackDateOrText, ...countEntries].sort())
})

test('no rule reports a missing act as a breach if its time began before the records', async (t) => {
  const {rules, evaluate} = await setUpCases(t)
  // The rules that report a breach if the records begin on a duty's last day, or on the day after.
  const onLastDay = new Set<string>()
  const afterwards = new Set<string>()
  for (const rule of rules.filter(({id}) => !(shortName(id) in monthsOpen)))
    for (const example of rule.cases.filter(({expect}) => expect === 'breached')) {
      const {dueOn, urgency} = (await evaluate(rule, example, null)) ?? {}
      if (!dueOn || urgency !== remediableBreachUrgencyRank) continue
      if ((await evaluate(rule, example, dueOn))?.outcome === 'breached') onLastDay.add(shortName(rule.id))
      if ((await evaluate(rule, example, addDays(dueOn, 1)))?.outcome === 'breached') afterwards.add(shortName(rule.id))
    }
  // In some cases of these rules, two recorded dates prove that a step was late.
  const provablyLate = ['gift-reported', 'inquiry-time']
  // In some cases of these rules, the breach rests on what was stated.
  const stated = ['agreement-complete', 'breach-in-72-hours', 'consumer-told-four-things', 'decision-reported-up']
  t.deepEqual([...afterwards].sort(), [...provablyLate, ...stated].sort())
  const others = [
    // The provider returns `opensOn`, which a case cannot state.
    ...['annual-plan-carried-out', 'auditor-training-hours'],
    // The deadline is a given day, and counts from no earlier one.
    ...['agreed-action-on-time', 'expert-terms-approved'],
    // The act of the case is dated on the first day of the records.
    ...['demand-completed', 'pay-rise-results-told'],
  ]
  t.deepEqual([...onLastDay].sort(), [...provablyLate, ...stated, ...others].sort())
})

test('the office is asked once whether a duty was done, and only the answer no is a breach', async (t) => {
  const {deps, as, provinceId} = await startOffice(t, '2026-12-01')
  const report = async () => (await resultsOf(deps, 'internal-control-report-in-90-days'))[0]
  const path = `/compliance/results/${(await report())?.id}`
  const question = `${path}/before-records`
  let secretary = await as('control-secretary', provinceId)
  async function answer(doneBeforeRecords: string) {
    const version = String((await secretary.getJson(question)).json().form.version)
    t.is((await secretary.post(question, {doneBeforeRecords, version})).status, 303)
    await runJobs(deps)
    return (await report())?.outcome
  }
  const today = async () => (await secretary.get('/')).text
  t.like(await report(), {outcome: 'due', dueOn: '2026-12-29'})
  t.true((await today()).includes(question))
  t.is((await (await as('auditor', provinceId)).get(question)).status, 403)
  t.is(await answer('unknown'), 'due')
  t.false((await today()).includes(question))

  await checkOn(deps, '2027-01-05')
  secretary = await as('control-secretary', provinceId)
  t.like(await report(), {outcome: 'undecided'})
  t.regex((await secretary.get(path)).text, /สำนักงานไม่ทราบว่าได้ดำเนินการ/)
  t.is(await answer('no'), 'breached')
  const task = translator('th')('calendarDuty.task.controlReport')
  t.true((await today()).includes(task))
  await checkOn(deps, '2027-01-06')
  secretary = await as('control-secretary', provinceId)
  t.regex((await secretary.get(path)).text, /id="reasons"/)
  t.is(await answer('yes'), 'met')
  t.notRegex((await secretary.get(path)).text, /id="reasons"/)
  t.regex((await secretary.get(path)).text, /สำนักงานแจ้งว่าได้ดำเนินการภายในกำหนดแล้ว/)
  t.false((await today()).includes(task))
  t.like(await deps.db.selectFrom('removedBreach').selectAll().execute(), [{cause: 'exempted'}])

  await checkOn(deps, '2028-01-05')
  secretary = await as('control-secretary', provinceId)
  const [first, second] = await resultsOf(deps, 'internal-control-report-in-90-days')
  t.deepEqual([first?.outcome, second?.outcome], ['met', 'breached'])
  t.is((await secretary.get(`/compliance/results/${second?.id}/before-records`)).status, 409)
})

test('a yes for the first step of a duty leaves the next step due, and the question names its step', async (t) => {
  const {deps, as, provinceId} = await startOffice(t, '2026-12-01')
  const plan = async () => (await resultsOf(deps, 'risk-plan-yearly'))[0]
  const question = `/compliance/results/${(await plan())?.id}/before-records`
  async function answer(doneBeforeRecords: string, expectedLead: RegExp) {
    const secretary = await as('control-secretary', provinceId)
    const {form, lead} = (await secretary.getJson(question)).json()
    t.regex(lead, expectedLead)
    t.notRegex((await secretary.get(question)).text, /name="doneBeforeRecords"[^>]* checked/)
    t.is((await secretary.post(question, {doneBeforeRecords, version: String(form.version)})).status, 303)
    await runJobs(deps)
  }
  await answer('yes', /อนุมัติ.*30 ธันวาคม พ.ศ. 2569/)
  t.like(await plan(), {outcome: 'due', dueOn: '2027-09-30'})
  t.false((await plan())?.grounds.includes('"2026-11-30"'), 'no date of approval is invented')
  t.false((await (await as('control-secretary', provinceId)).get('/')).text.includes(question))
  await checkOn(deps, '2027-10-05')
  await answer('no', /รายงาน.*30 กันยายน พ.ศ. 2570/)
  t.like(await plan(), {outcome: 'breached', dueOn: '2027-09-30'})
})

test('a plan approved on paper before the records is not accused, even after a later risk assessment', async (t) => {
  const {deps, plan, record, unit} = await setUpAuditUnitWithDraftPlan(t)
  await record(`${plan}/from-paper`, paperApprovalInput)
  await setRecordsBeginDate(deps, 'records.audit', '2026-12-01')
  const assess = (completedOn: Day | null) =>
    deps.db.updateTable('riskAssessment').set({completedOn}).where('unitId', '=', unit).execute()
  for (const completedOn of [null, '2026-12-15']) {
    await assess(completedOn)
    await runComplianceCheck(deps, {full: true})
    t.like(await resultsOf(deps, 'annual-plan-from-risk-assessment'), [{outcome: 'undecided'}])
  }
  await checkOn(deps, '2027-10-01')
  t.like(await resultsOf(deps, 'annual-plan-carried-out'), [{outcome: 'undecided'}])
})

test('the form of a finding imported from earlier years is not judged', async (t) => {
  const office = await setUpAuditOffice(t)
  await importFindings(t, office, ['15/12/2569'])
  await runComplianceCheck(office.deps)
  t.like(await resultsOf(office.deps, 'finding-five-parts'), [{outcome: 'not-applicable'}])
})

test('a rule with a due date also stays breached by what was stated, whenever the records begin', async (t) => {
  const {rules, evaluate} = await setUpCases(t)
  const stated = new Set<string>()
  for (const rule of rules.filter(({versions}) => versions.some(({dueOn}) => dueOn.length > 0)))
    for (const example of rule.cases.filter(({expect}) => expect === 'breached')) {
      const result = await evaluate(rule, example, '2099-01-01')
      if (result?.outcome !== 'breached') continue
      const {reasons} = parseGrounds(result.grounds, example.asOf)
      const version = rule.versions.find(({from}) => from === result.versionFrom)!
      if (!listDecisiveFailures(version, reasons).some((reason) => isComparisonOfRecordedDates(rule, reason)))
        stated.add(shortName(rule.id))
    }
  t.deepEqual([...stated].sort(), [
    ...[
      'agreement-complete',
      'appeal-clock',
      'breach-in-72-hours',
      'consumer-told-four-things',
      'decision-reported-up',
    ],
    ...['gift-reported', 'mediation-in-90-days'],
  ])
})

test('a recurring duty is not asked about if the act from which its deadline counts is recorded', async (t) => {
  const {deps, chief, auditorId} = await setUpAuditUnitForYearlyDuties(t, {recordsBeginOn: '2026-12-01'})
  await enterPastAssessment(t, chief, '2023-03-01')
  await runComplianceCheck(deps, {full: true})
  const cycle = (await resultsOf(deps, 'external-assessment-every-five-years')).at(-1)
  t.is(cycle?.outcome, 'due')
  t.notRegex(cycle?.grounds ?? '', /recordsBeginOn/)

  const history = {recordsBeginOn: '2026-12-01', today: '2026-12-10', deadlineAfter: (day: Day) => addDays(day, 60)}
  const openingDay = (acts: {day: Day}[]) =>
    listDutyIntervals({...history, startsOn: '2026-10-20', acts, endedOn: null}).at(-1)?.opensOn
  t.deepEqual([openingDay([]), openingDay([{day: '2026-11-10'}])], [undefined, '2026-12-01'])

  const law = await loadRuleDeadlines(deps, deps.db, {ethics: 'comptroller-general/code-of-ethics-acknowledged'})
  const tenure = {...history, years: [2570], isAuditorOn: () => true, law} as AuditorTenure
  const acknowledged = {officialId: auditorId, acknowledgedOn: '2026-03-01', fiscalYear: 2569}
  t.like(listEthicsYearsToCheck(tenure, [acknowledged as never]).at(-1), {key: '2570', opensOn: '2026-12-01'})

  for (const {subject, duty} of listRuleSubjects(modules)) {
    if (!duty || ![...rolling, 'charter-reviewed-yearly'].includes(shortName(duty.rule))) continue
    const rows = async () => [{id: '1', day: '2026-03-01'}]
    const facts = buildRollingYearlyDutyFacts as typeof duty.facts
    const periods = await listDutyPeriodsToCheck(deps, subject, {...duty, rows, facts}, {after: null, limit: 9})
    t.like(periods.at(-1), {facts: {countsFrom: '2026-03-01'}, opensOn: '2026-12-01'}, duty.rule)
  }
})
