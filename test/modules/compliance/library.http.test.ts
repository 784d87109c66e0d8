import test, {type ExecutionContext} from 'ava'
import {fixedDateClock} from '#lib'
import {loadRuleDeadlines, loadRuleParametersAndEvaluator, runComplianceCheck} from '#modules/compliance'
import {ruleCatalogueOnDate} from '#modules/compliance/catalogue.ts'
import {runJobs} from '#services/jobs'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {setUpComplianceOffice} from './law-office.ts'
import {depsWithToday, insertCompliantOfficial} from './support.ts'

const probation = '/compliance/rules/civil-service/probation-evaluated'
const own = {source: 'office', reason: 'นโยบายของจังหวัด', fromDay: '15/1/2570'}

/**
 * Sets up a rule that the office added as good practice rather than law. The record of the fixture's absent official
 * has failed this rule since 8 January.
 */
async function withPractice(t: ExecutionContext) {
  const office = await setUpComplianceOffice(t)
  const {deps, save, approve, model} = office
  const change = await save('/compliance/rule-changes/new/official/within', {
    ...{title: 'เริ่มสืบสวนโดยเร็ว', remedy: 'เริ่มสืบสวน', authority: 'interior', severity: 'medium', instrument: 'คู่มือ'},
    ...{fact: 'disciplinaryCaseOpenedOn', since: 'absentSince', limit: '2', fromDay: '1/1/2570'},
    ...{'met-day': '1/2/2570', 'met-laterDay': '3/2/2570', 'breached-day': '1/2/2570', 'breached-laterDay': '4/2/2570'},
  })
  await approve(change)
  for (const table of ['ruleResult', 'ruleResultPast', 'checkState'] as const) await deps.db.deleteFrom(table).execute()
  await runComplianceCheck(depsWithToday(deps, '2027-01-08'))
  await runComplianceCheck(deps)
  const {ruleId} = await model(change)
  const today = async () => (await model((await model(`/compliance/results?rule=${ruleId}`)).items[0].href)).outcomeName
  return {...office, ruleId, path: `/compliance/rules/${ruleId}`, today}
}

test('confirming a rule as law does not reclassify the results of earlier dates, even if it is backdated', async (t) => {
  const {deps, hr, save, approve, model, path, ruleId, today} = await withPractice(t)
  await approve(await save(`${path}/confirmation`, {clause: 'ข้อ 1', fromDay: '1/1/2570', 'source-days': 'text'}))
  t.is(await today(), 'breached')
  await hr.post('/compliance/look-back', {day: '2027-01-08'})
  await runJobs(deps)
  t.like((await model('/compliance/look-back?day=2027-01-08&view=known-then')).items, [
    {ruleId, knownThen: 'missed', knownNow: 'missed'},
  ])
  const certainty = (day: string) => ruleCatalogueOnDate(deps, day).rules.get(ruleId)?.citation.certainty
  t.deepEqual(['2027-01-14', '2027-01-15'].map(certainty), ['practice', 'confirmed-office'])
})

test('confirming that the law imposes a duty does not make the rule’s time limit legally binding until that number is confirmed too', async (t) => {
  const {hr, save, approve, model, path, today} = await withPractice(t)
  const change = await save(`${path}/confirmation`, {clause: 'ข้อ 1'})
  t.regex((await model(change)).lines.join(), /“2” ไม่ได้ยืนยันจากตัวบท/)
  await approve(change)
  t.is(await today(), 'missed')
  t.regex((await hr.get(path)).text, /facts-note">เป็นตัวเลขของสำนักงาน ซึ่งไม่ได้ยืนยันกับตัวบท/)
  await approve(await save(`${path}/numbers`, {'number-days': '3', fromDay: '10/1/2570', reason: 'ฉบับใหม่'}))
  t.is(await today(), 'missed', 'the matter began under the earlier number')
  t.like((await model(path)).versions, [{parameters: [{unconfirmed: false}]}, {parameters: [{unconfirmed: true}]}])
})

test('exceeding a rule’s legally confirmed limit is a breach of law, whereas exceeding only its office-defined limit is a departure from practice', async (t) => {
  const {deps, treasury, save, approve, model} = await setUpComplianceOffice(t)
  const onProbation = (onProbationSince: string) =>
    insertCompliantOfficial(deps, treasury, {onProbationSince, probationEvaluations: 0, probationExtended: 0})
  await onProbation('2026-06-01')
  const overAYear = await onProbation('2025-06-01')
  await approve(await save(`${probation}/confirmation`, {clause: 'ข้อ 1', 'source-monthsInAll': 'text'}))
  const results = '/compliance/results?rule=civil-service/probation-evaluated&outcome=breached&missed='
  const {total, items} = await model(`${results}no`)
  t.deepEqual([total, (await model(items[0].href)).record.id], [1, overAYear])
  t.is((await model(`${results}yes`)).total, 1)
})

test('the parameter form applies an office-defined value at once, and drafts a rule change for a value from a legal text', async (t) => {
  const {hr, as, send, save, model} = await setUpComplianceOffice(t)
  const form = `${probation}/numbers`
  const months = `${probation}/parameters/months`
  t.notRegex((await hr.get(months)).text, /name="value"/)
  const set = (typed: object, by = hr) =>
    hr.getJson(form).then((shown) => by.post(form, {...prefilledValues(shown.json().form), ...own, ...typed}))
  for (const [wrong, field] of [
    [{fromDay: '14/1/2570'}, 'fromDay'],
    [{to: '1/1/2570'}, 'to'],
    [{source: 'text'}, 'scans'],
  ] as const)
    t.regex((await set({'number-months': '7', ...wrong})).text, new RegExp(`href="#f-${field}"`))
  t.regex((await send(form, {...own, 'number-months': '7'})).text, /href="#f-scans"/, 'a scan would be lost')
  t.is((await set({'number-months': '7'}, await as({roles: ['head-of-office']}))).status, 422)
  t.is((await set({'number-months': '7'})).status, 303)
  t.like(await model(months), {value: '7', own: true})
  t.regex((await model(probation)).versions[0].sentence, /2 ครั้งภายใน 7 เดือน/)
  t.is((await set({'number-months': '8', version: '0'})).status, 409)

  const change = await save(form, {...own, source: 'text', 'number-monthsExtended': '10'})
  t.is((await model(change)).lines.length, 2, 'the goal of 7 months is not proposed as law')
  await hr.post(`${change}/withdrawal`)
  t.is((await set({'number-months': '6'})).status, 303)
  t.like(await model(months), {value: '6', own: false})
})

test('a non-configurable parameter cannot be set without approval, even together with a configurable one', async (t) => {
  const {hr, model} = await setUpComplianceOffice(t)
  const form = '/compliance/rules/civil-service/salary-cut-arithmetic/numbers'
  const shown = {...prefilledValues((await model(form)).form), ...own, 'number-lowReductionPercent': '3'}
  t.regex((await hr.post(form, {...shown, 'number-mostCutMonths': '4'})).text, /href="#f-number-mostCutMonths"/)
  t.is((await hr.post(form, shown)).status, 303)
})

test('an office-defined rule also has a summary sentence, above its collapsed conditions', async (t) => {
  const {hr, path} = await withPractice(t)
  t.regex((await hr.get(path)).text, /<p>สำหรับ[^<]+ต้องอยู่ภายใน 2 วันนับแต่.*<details class="card-more">.*ต้องเป็นดังนี้/s)
  for (const page of [path, `${path}/confirmation`, `${probation}/numbers`, '/compliance/rules'])
    t.deepEqual(await listHtmlValidationErrors((await hr.get(page)).text), [])
})

test('the rule library lists the five legal documents that are still needed to confirm rules, and a rule leaves that list once it is confirmed', async (t) => {
  const {model, save, approve} = await setUpComplianceOffice(t)
  const papers = async (): Promise<{rules: {href: string}[]}[]> => (await model('/compliance/rules')).papers
  const waiting = async () => (await papers()).flatMap(({rules}) => rules.map(({href}) => href))
  const limit = '/compliance/rules/civil-service/pay-rise-limit'
  t.is((await papers()).length, 5)
  t.true((await waiting()).includes(limit))
  await approve(await save(`${limit}/confirmation`, {clause: 'ข้อ 1'}))
  t.false((await waiting()).includes(limit))
})

test('a parameter confirmed from a legal text replaces the office-defined value from its date, and then cannot be changed without approval', async (t) => {
  const {deps, as, save, approve, model} = await setUpComplianceOffice(t)
  const chief = await as({roles: ['chief-auditor']})
  const rule = 'comptroller-general/finding-followed-up'
  const path = `/compliance/rules/${rule}`
  const days = `${path}/parameters/days`
  const confirm = (source: string) => save(`${path}/confirmation`, {clause: 'ข้อ 1', 'source-days': source}, chief)
  await approve(await confirm('office'), chief)
  t.is((await chief.post(days, {value: '80', reason: own.reason, version: '0'})).status, 303)
  t.regex((await chief.get(path)).text, /การพ้นรอบจึงไม่ผิดกฎหมาย/)

  Object.assign(deps.clock, fixedDateClock('2027-01-16'))
  const change = await confirm('text')
  t.regex((await chief.get(change)).text, /ใช้ตัวเลขนี้แทนเป้าหมายที่สำนักงานกำหนด/)
  await approve(change, chief)
  t.like(await model(days, chief), {value: '60', own: false, fixed: true})
  const {number} = await loadRuleDeadlines(deps, deps.db, {}, {days: {rule, name: 'days'}})
  t.deepEqual([number('days', '2027-01-15'), number('days', '2027-01-16')], [80, 60])
  t.notRegex((await chief.get(path)).text, /การพ้นรอบจึงไม่ผิดกฎหมาย/)
  t.is((await chief.post(days, {value: '90', reason: own.reason, version: '1'})).status, 409)
  const shown = prefilledValues((await model(`${path}/numbers`, chief)).form)
  const refused = await chief.post(`${path}/numbers`, {...shown, ...own, fromDay: '16/1/2570', 'number-days': '90'})
  t.regex(refused.text, /href="#f-number-days"/)
})

test('explanations do not print 0 for a disabled minimum or for a resolution passed without a vote', async (t) => {
  const {deps, model} = await setUpComplianceOffice(t)
  t.notRegex((await model('/compliance/rules/civil-service/employee-rise')).versions[0].sentence, / 0 /)
  const {judge} = await loadRuleParametersAndEvaluator(deps, 'administrative-procedure/resolution-majority')
  const assent = {entitled: 7, present: 4, votesFor: 0, votesAgainst: 0, castingVote: null, carried: true}
  t.regex(judge(assent, 'th').sentence, /ไม่มีผู้คัดค้าน/)
  t.regex(judge({...assent, present: 2}, 'th').sentence, /ไม่มีผู้คัดค้าน แต่ไม่ครบองค์ประชุม/)
  t.regex(judge({...assent, votesFor: 4}, 'th').sentence, /4 ต่อ 0/)
})
