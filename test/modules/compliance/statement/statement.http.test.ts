import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {isSecretResult} from '#modules/compliance/follow-up/record.store.ts'
import {remediableBreachUrgencyRank} from '#modules/compliance/result.ts'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {buildRuleReport} from '#modules/compliance/statement/rule-report.ts'
import {nonSecretResultCondition} from '#modules/compliance/statement/secrecy.store.ts'
import {sumStatementTotals} from '#modules/compliance/statement/statement.ts'
import {runJobs} from '#services/jobs'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {readListedResults} from '../../../support/modules/compliance/results.ts'
import {readStatementWorkbook} from '../../../support/modules/compliance/statement.ts'
import {sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {signedInClient} from '../../../support/people.ts'
import {setUpComplianceOffice} from '../law-office.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial} from '../support.ts'

const printed = (year: number) => `/compliance/years/${year}/statement/print`
const workbook = (year: number) => `/compliance/years/${year}/statement.xlsx`

async function example(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  return {deps, chief, read: async (path: string) => (await chief.getJson(path)).json()}
}

test('the statement for a year without any activity counts no results as met, even if no compliance check ran during that year', async (t) => {
  const later = depsWithToday((await example(t)).deps, '2028-10-05')
  await runComplianceCheck(later, {full: true})
  const idle = sumStatementTotals(await loadOfficeWideStatementFigures(later, later.db, 2571), translator('th'))
  t.like(idle.total, {met: 0, due: 0})
  t.true(idle.total.breached > 0 && idle.olderOpen.breached > 0)
  const busy = await loadOfficeWideStatementFigures(later, later.db, 2570)
  t.true(sumStatementTotals(busy, translator('th')).total.met > 100)
  for (const {id, checked, met, late, open, past, excepted, undecided} of buildRuleReport(busy, {}, 'th').judged)
    t.is(met + late + open + past + excepted + undecided, checked, id)
})

test('the statement counts exactly the results that are not secret', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const records = deps.db
    .selectFrom('ruleResult')
    .select(['subject', 'subjectId'])
    .distinct()
    .orderBy('subject')
    .orderBy('subjectId')
  const all = await records.execute()
  const isSecret = await Array.fromAsync(all, (record) => isSecretResult(deps, {...record, ruleId: ''}))
  t.true(isSecret.includes(true))
  t.deepEqual(
    await records.where(nonSecretResultCondition(deps.db, deps)).execute(),
    all.filter((_, at) => !isSecret[at]),
  )
})

test('a duty missed by 30 September is a breach of that fiscal year even if entered later, and appears in the next year as an older breach', async (t) => {
  const {deps, treasury, absent, hr} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: null})
  const onProbation = (onProbationSince: string) =>
    insertCompliantOfficial(deps, treasury, {onProbationSince, probationEvaluations: 1})
  await onProbation('2027-03-30')
  async function statementOn(day: string, year: number) {
    await runComplianceCheck(depsWithToday(deps, day), {full: true})
    return readStatementWorkbook((await serve(t, depsWithToday(deps, day))).as(hr.cookie), workbook(year))
  }
  const {total} = await statementOn('2027-09-30', 2570)
  t.true(total.due > 0)
  const late = await onProbation('2027-01-10')
  const ended = await statementOn('2027-10-01', 2570)
  t.like(ended.total, {checked: total.checked + 1, due: 0, met: 0})
  t.is((await statementOn('2027-10-01', 2571)).olderOpen.checked, ended.total.checked)
  await changeOfficial(deps, late, {onProbationSince: null})
  t.regex((await statementOn('2027-10-05', 2570)).removed[0] ?? '', /เมื่อ 5 (ต\.ค\.|ตุลาคม) 2570/)
})

test('late corrective actions are attributed to the audited agency and listed with unfinished ones first, and the audit unit can assign them', async (t) => {
  const {deps, chief, read} = await example(t)
  const items = await readListedResults(
    chief,
    '/compliance/results?rule=internal-auditors/agreed-action-on-time&outcome=breached',
  )
  const findings = await deps.db
    .selectFrom('finding')
    .select(['id', 'agencyId', 'doneReportedOn', 'verifiedOn'])
    .execute()
  for (const {record, unit, isPast} of items) {
    const finding = findings.find(({id}) => id === record.id)
    t.deepEqual([unit?.id, isPast], [finding?.agencyId, Boolean(finding?.doneReportedOn ?? finding?.verifiedOn)])
  }
  t.regex(items.map(({isPast}: {isPast: boolean}) => Number(isPast)).join(''), /^0+1+$/)
  t.regex(JSON.stringify(await read(items[0]?.href ?? '')), /\/assignment/)
  const followUps = await read('/compliance/results?rule=comptroller-general/finding-followed-up')
  t.is(followUps.items[0].unit, 'หน่วยงานตรวจสอบภายใน')
})

test('a year that ends without a risk plan is a breach, and confirming a rule later does not reclassify that year’s results', async (t) => {
  const {deps} = await example(t)
  await runComplianceCheck(depsWithToday(deps, '2028-09-30'))
  const later = depsWithToday(deps, '2028-10-05')
  await runComplianceCheck(later)
  const lineOf = async (id: string) =>
    buildRuleReport(await loadOfficeWideStatementFigures(later, later.db, 2571), {}, 'th').judged.find(
      (line) => line.id === id,
    )
  t.like(await lineOf('comptroller-general/risk-plan-yearly'), {breached: 1, missed: 0})

  const ruleId = 'anti-corruption/gift-policy-yearly'
  const nobody = await serve(t, later)
  const hr = await signedInClient(later, nobody, 'hr-head')
  const path = `/compliance/rules/${ruleId}/confirmation`
  const shown = prefilledValues((await (await hr.getJson(path)).json()).form) as Record<string, string>
  const change = (await sendWithScan(hr, path, {...shown, clause: 'ข้อ 1', fromDay: '1/10/2568'})).location?.replace(
    /\?.*/,
    '',
  )
  await runJobs(later)
  const {version} = (await hr.getJson(`${change}/proposal`)).json().form
  const request = (
    await hr.post(`${change}/proposal`, {route: 'governor', version: String(version)})
  ).location?.replace(/\?.*/, '')
  await (await signedInClient(later, nobody, 'governor')).post(`${request}/signature`, {
    outcome: 'approve',
    version: '1',
  })
  await runJobs(later)
  t.true((await hr.getJson(`/compliance/results?rule=${ruleId}&outcome=breached&missed=no`)).json().total > 0)
  t.like(await lineOf(ruleId), {breached: 0, missed: 1})
})

test('a statement limited to the user’s own scope says how many rules it omits, and an overdue follow-up that is done later counts as late', async (t) => {
  const {deps, chief, read} = await example(t)
  t.regex((await chief.get(`${printed(2570)}?scope=own`)).text, /จึงไม่รวมเกณฑ์ \d+ ข้อ/)
  const ruleId = 'comptroller-general/finding-followed-up'
  const {record} = await read((await read(`/compliance/results?rule=${ruleId}`)).items[0].href)
  const before = await readStatementWorkbook(chief, workbook(2570))
  const later = depsWithToday(deps, '2027-01-16')
  const then = (await serve(t, later)).as(chief.cookie)
  const openRounds = deps.db
    .selectFrom('ruleResult')
    .select('id')
    .where((where) => where.and({subjectId: record.id, ruleId, urgency: remediableBreachUrgencyRank}))
  // The duty counts as open for as long as any of its rounds is.
  for (let left = 20; left > 0 && (await openRounds.executeTakeFirst()); left--) {
    const {version} = await deps.db
      .selectFrom('finding')
      .select('version')
      .where('id', '=', record.id)
      .executeTakeFirstOrThrow()
    const typed = {onDay: '16/1/2570', words: 'โทรสอบถาม', version: String(version)}
    t.is((await then.post(`${record.href}/follow-ups`, typed)).status, 303)
    await runComplianceCheck(later)
  }
  const after = await readStatementWorkbook(then, workbook(2570))
  t.is(after.total.late + after.olderPast.late, before.total.late + before.olderPast.late + 1)
  t.deepEqual(after.removed, before.removed)
})
