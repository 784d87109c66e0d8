import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {runEvaluateRuleCommand} from '#core/rules/engine'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {serve, testDeps} from '../../support/app.ts'
import {readListedResults} from '../../support/modules/compliance/results.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {parseListWorkbook} from '../../support/pages/list-rows.ts'
import {createTestPerson} from '../../support/people.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

const breach = 'ไม่เป็นไปตามเกณฑ์'
const missed = 'ไม่เป็นไปตามแนวปฏิบัติ'
const probation = 'civil-service/probation-evaluated'

/**
 * Sets up an office that requires probation evaluations after four months instead of six. One official's evaluation has
 * missed only the office's own deadline, and another's has also missed the legal deadline.
 */
async function strictOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const unitId = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const id = await insertCompliantOfficial(deps, unitId, {firstName: 'ห้าเดือน', onProbationSince: '2026-08-15'})
  await insertCompliantOfficial(deps, unitId, {firstName: 'เจ็ดเดือน', onProbationSince: '2026-06-15'})
  const set = {ruleId: probation, name: 'months', value: '4', fromDay: '2026-01-01', toDay: null, version: 1}
  const author = {setBy: null, setByName: 'หัวหน้า', setAt: deps.clock.now(), reason: 'มติ อ.ก.พ.'}
  await deps.db
    .insertInto('officeParameter')
    .values({id: newId(), ...set, ...author})
    .execute()
  const report = await runComplianceCheck(deps, {full: true})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId})
  return {deps, id, report, cookie, hr: (await serve(t, deps)).as(cookie)}
}

const labels = (items: {record: {label: string}}[]) => items.map(({record}) => record.label)

test('missing only the office’s own deadline is shown as a departure from practice rather than a breach of law, on the record and result pages', async (t) => {
  const {hr, id} = await strictOffice(t)
  const [item] = (await hr.getJson('/compliance/results?q=ห้าเดือน&outcome=breached')).json().items
  t.is(item.outcome, missed)
  for (const address of [`/personnel/officials/${id}`, item.href]) {
    const {text} = await hr.get(address)
    t.true(text.includes(missed), address)
    t.false(text.includes(breach), address)
  }
})

test('departures from practice are counted and listed separately from breaches', async (t) => {
  const {hr, report} = await strictOffice(t)
  t.like(report, {outcomes: {breached: 2}, missed: 1})
  const list = async (path: string) => (await hr.getJson(path)).json()
  t.is((await list('/compliance/results?outcome=breached')).total, 2, 'the released filter finds both')
  const overview = await list('/compliance')
  const [first, second] = overview.tiles
  t.like(
    [first, second],
    [
      {label: breach, value: '1'},
      {label: missed, value: '1'},
    ],
  )
  t.deepEqual(labels(await readListedResults(hr, first.href)), ['นายเจ็ดเดือน ทดสอบ'])
  t.like(await list(second.href), {total: 1, items: [{record: 'นายห้าเดือน ทดสอบ'}]})
  t.deepEqual(labels(overview.breaches), ['นายเจ็ดเดือน ทดสอบ'])
  t.like((await list('/compliance/years/2570')).changes[0], {count: 1, lines: [{label: 'นายเจ็ดเดือน ทดสอบ'}]})
  const {headings} = await list('/')
  const overdue = JSON.stringify(headings.find(({id}: {id: string}) => id === 'overdue'))
  t.regex(overdue, /นายเจ็ดเดือน.*นายห้าเดือน/, 'both deadlines are dated rows')
  for (const path of ['/compliance/years/2570', '/compliance/rules', `/compliance/rules/${probation}`]) {
    const {text} = await hr.get(path)
    t.true(text.includes(missed), path)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
})

test('the workbook, checks of earlier dates and a result’s history also mark departures from practice', async (t) => {
  const {deps, hr, cookie, id} = await strictOffice(t)
  const file = await fetch(`${hr.url}/compliance/results/export.xlsx?outcome=breached`, {headers: {cookie}})
  const {rows} = await parseListWorkbook(new Uint8Array(await file.arrayBuffer()))
  t.deepEqual(Object.fromEntries(rows.slice(1).map(({cells}) => [cells[0], cells[2]])), {
    'นายห้าเดือน ทดสอบ': missed,
    'นายเจ็ดเดือน ทดสอบ': breach,
  })
  t.like(await runComplianceCheck(deps, {asOf: '2026-09-30'}), {missed: 0})
  t.like(await runComplianceCheck(deps, {asOf: '2026-10-16'}), {outcomes: {breached: 1}, missed: 1})
  const [item] = (await hr.getJson('/compliance/results?missed=yes')).json().items
  for (const evaluatedOn of ['2026-10-15', '2026-12-15'])
    await createFormSubmitterForLink(t, hr, `/personnel/officials/${id}/probation-evaluation`).send({evaluatedOn})
  await runComplianceCheck(deps, {full: true})
  t.like((await hr.getJson(item.href)).json(), {outcome: 'met', history: [{outcome: 'breached', missed: true}]})
})

test('the command line reports the failure of a good-practice rule with the outcome "missed"', async (t) => {
  const facts = {agencyReceivedOn: '2027-01-01', agencyReportedOn: null}
  const question = {rule: 'interior/agency-reports-in-15-days', asOf: '2027-01-17', facts}
  const {output} = await runEvaluateRuleCommand(loadBuiltInRuleCatalogue({modules}), question, ({key}) => key)
  t.like(output, {outcome: 'breached', missed: true})
})

test('citations have the clause, certainty and start date that their sources support', (t) => {
  const {rules} = loadBuiltInRuleCatalogue({modules})
  const citation = (id: string) => rules.get(id)?.citation
  const confirmed = [...rules.keys()].filter(
    (id) => id.startsWith('interior/') && citation(id)?.certainty === 'confirmed',
  )
  t.deepEqual(confirmed.sort(), ['interior/leave-approver', 'interior/leave-within-delegation'])
  t.is(citation('comptroller-general/internal-control-forms-complete')?.clause, 'ข้อ 8')
  t.is(citation('comptroller-general/annual-plan-from-risk-assessment')?.certainty, 'recalled')
  t.is(citation('prime-minister/electronic-meeting-controls')?.certainty, 'confirmed')
  t.is(rules.get('civil-service/ethics-report-in-october')?.versions[0]?.from, '2023-02-13')
  t.regex(rules.get('internal-auditors/assessors-independent-and-qualified')?.sentences.met.en ?? '', /departs/)
})
