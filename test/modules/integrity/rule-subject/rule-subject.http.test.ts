import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

type Line = {href: string; outcome: string; rule: {id: string}; record: {label: string; href: string}}

const ruleName = ({rule, outcome}: Line) => `${rule.id.split('/')[1]} ${outcome}`

test('the compliance results of a docket and of each accused are updated as steps are recorded, and appear on the docket’s page', async (t) => {
  const {deps, docket, accused, colleague, officer, chief} = await setUpComplaintCaseOffice(t)
  const {put, page, accusedIds, reference, address} = await docket({}, [accused, await colleague('ร่วม กระทำ')])
  const [him = '', other = ''] = accusedIds
  async function lines(): Promise<Line[]> {
    await runJobs(deps)
    return (await page(officer)).panels[0].model.lines
  }
  t.deepEqual((await lines()).map(ruleName), ['complaint-answered-in-15-days breached'])
  await put('told', {what: 'progress'}, '2026-10-16')
  await put('screened', {end: 'ours', proposedOn: '2026-10-05'}, '2026-10-06')
  await put('grounds-decided', {grounds: 'minor', corruption: false}, '2026-11-19', him)
  await put('grounds-decided', {grounds: 'none', corruption: false}, '2026-11-19', other)
  const cut = {salary: 28_455_00, cutPercent: 4, cutMonths: 3, cutAMonth: 1_130_00, replacesStepId: null, orderId: null}
  await put('penalty-ordered', {penalty: 'ตัดเงินเดือน', serious: false, section: '82(2)', ...cut}, '2027-01-03', him)
  const found = await lines()
  t.deepEqual(found.map(ruleName).sort(), [
    'complaint-answered-in-15-days met',
    'complaint-routed met',
    'decision-reported-up breached',
    'decision-reported-up due',
    'fact-finding-time met',
    'minor-case-time met',
    'penalty-fits met',
    'salary-cut-arithmetic met',
  ])
  const {record, href} = found.find((line) => ruleName(line) === 'decision-reported-up due') as Line
  t.regex(record.label, new RegExp(`^เรื่องลับที่ ${reference} ผู้ถูกกล่าวหาคนที่ [12]$`))
  t.is((await officer.get(record.href)).headers.get('location'), address)
  t.is((await officer.get(href)).status, 200)
  for (const who of [accused, chief]) for (const at of [href, record.href]) t.is((await who.get(at)).status, 404)

  await put('accused-died', {}, '2027-01-10', other)
  t.true((await lines()).map(ruleName).includes('decision-reported-up breached'))
  await runComplianceCheck(deps, {asOf: '2026-12-01'})
  const then = deps.db.selectFrom('ruleResultOfDay').select(['ruleId', 'outcome']).where('subjectId', '=', him)
  t.deepEqual(await then.where('outcome', '!=', 'not-applicable').execute(), [
    {ruleId: 'civil-service/minor-case-time', outcome: 'due'},
  ])
})

test('compliance totals, audit trail events and job lists do not reveal a docket to a user who may not read it', async (t) => {
  const {deps, docket, colleague, head, governor, chief} = await setUpComplaintCaseOffice(t)
  const administrator = await colleague('ดูแล ระบบ', ['administrator'])
  const auditor = await colleague('ตรวจ สอบ', ['chief-auditor'])
  await runJobs(deps)
  const {ms: _, ...report} = await runComplianceCheck(deps, {full: true})
  const pages = [
    '/',
    '/compliance',
    '/compliance/results',
    '/compliance/rules',
    '/compliance/years/2570',
    '/jobs',
    '/trail?subject=Check',
  ]
  const read = (who: Client) => Promise.all(pages.map(async (at) => (await who.getJson(at)).text))
  async function seen() {
    const {jobs, facts} = (await administrator.getJson('/health')).json()
    return [jobs, facts.at(-1), ...(await Promise.all([head, auditor, administrator].map(read)))]
  }
  const before = await seen()
  const {put, accusedIds} = await docket({}, [head])
  await put('screened', {end: 'ours', proposedOn: '2026-10-05'}, '2026-10-06')
  await put('grounds-decided', {grounds: 'minor', corruption: false}, '2026-10-19', accusedIds[0])
  t.deepEqual(await seen(), before)
  await runJobs(deps)
  t.deepEqual(await seen(), before)
  for (const who of [chief, governor])
    t.is((await who.getJson('/compliance/results?outcome=breached&subject=disciplinary-case')).json().total, 1)
  t.like(await runComplianceCheck(deps, {full: true}), {...report, changed: 0})
  t.like(await runComplianceCheck(deps, {asOf: '2026-12-31'}), {evaluations: report.evaluations, judged: report.judged})
})
