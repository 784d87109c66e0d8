import {mkdirSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {pmqaPageLimits} from '#modules/duties/pmqa/pmqa.ts'
import shipped from '../../../rules/duties/pmqa/2569.json' with {type: 'json'}
import {listFieldsInErrorSummary} from '../../support/modules/control/december-office.ts'
import {
  formatToday,
  loadPmqaFacts,
  pmqaAnswerTexts,
  readFormModel,
  readPmqaPanel,
  setUpPmqaYear,
  submitPmqaAssessment,
} from '../../support/modules/duties/pmqa.ts'
import {postExpectingRedirect} from '../../support/modules/performance/agreements.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'

const all = [0, 1, 2, 3, 4]

test('the organisation profile takes its headcount from the personnel register, and a category’s owner can edit only that category’s answers', async (t) => {
  const {deps, agency, hr, head, year, step, post} = await setUpPmqaYear(t)
  await insertTestOfficial(deps, agency)
  await step('profile', {mission: 'พันธกิจ'})
  t.regex((await head.get(`${year.address}/pmqa/print`)).text, /รวม 1 คน ตามทะเบียนประวัติ/)
  await step('owners', {'category-3': head.accountId})
  const {items} = (await hr.getJson(year.address)).json()
  t.is(items.length, 30)
  t.deepEqual(await listHtmlValidationErrors((await head.get(year.address)).text), [])
  t.deepEqual(
    items.flatMap(({owner, code}: {owner: string; code: string}) => (owner ? [code] : [])),
    ['3.1', '3.2', '3.3', '3.4'],
  )
  const own = await year.item('3.1')
  const other = await year.item('1.1')
  t.is((await post(head, `${own.address}/pmqa/answer`, pmqaAnswerTexts)).status, 303)
  t.is((await head.post(`${other.address}/pmqa/answer`, {...pmqaAnswerTexts, version: '0'})).status, 403)
  t.is((await head.post(`${year.address}/pmqa/review`, {version: '2'})).status, 403)
  t.is((await readPmqaPanel(head, other.address)).score, '0.00')
})

test('ticked criteria are shown but add nothing to the score if they lack evidence or a lower level is incomplete', async (t) => {
  const {hr, answer} = await setUpPmqaYear(t)
  const {address: path, evidenceId} = await answer('1.1', [0, 2, 3, 4])
  const marks = async () => {
    const {score, levels} = await readPmqaPanel(hr, path)
    return [score, ...levels.flatMap(({points}: {points: {is: string}[]}) => points.map(({is}) => is))]
  }
  t.deepEqual(await marks(), ['150.00', 'met', 'unmet', 'shut', 'shut', 'shut'])
  await postExpectingRedirect(t, hr, `${path}/withdrawal/${evidenceId}`, {reason: 'แนบผิด'})
  t.deepEqual(await marks(), ['0.00', 'bare', 'unmet', 'bare', 'bare', 'bare'])
})

test('choosing a suggested generated page adds it as evidence, and another item’s evidence is rejected', async (t) => {
  const {deps, agency, hr, year, post, answer} = await setUpPmqaYear(t)
  await insertTestOfficial(deps, agency)
  const {address: pagePath} = await year.item('5.1')
  const path = `${pagePath}/pmqa/answer`
  const {name, options} = (await readFormModel(hr, path)).list[3]
  t.true(options.some(({value}: {value: string}) => value === 'page:structure'))
  t.is((await post(hr, path, {[name]: (await answer('1.1', [])).evidenceId})).status, 422)
  t.is((await post(hr, path, {[name]: 'page:structure'})).status, 303)
  t.is((await readPmqaPanel(hr, pagePath)).score, '150.00')
  t.is((await hr.getJson(pagePath)).json().evidence[0].form, 'page')
})

test('when two users write one answer, the second gets a conflict that shows both texts', async (t) => {
  const {hr, as, year} = await setUpPmqaYear(t)
  const path = `${(await year.item('2.1')).address}/pmqa/answer`
  const other = await as('hr-head')
  await postExpectingRedirect(t, hr, path, {approach: 'ของคนแรก', version: '0'})
  const second = await other.post(path, {approach: 'ของคนที่สอง', version: '0'})
  t.is(second.status, 409)
  t.true(second.text.includes('ของคนแรก') && second.text.includes('ของคนที่สอง'))
  t.is((await readFormModel(hr, path)).fields.approach.value, 'ของคนแรก')
})

test('all validation errors of an answer are shown at once', async (t) => {
  const {hr, year, post} = await setUpPmqaYear(t)
  const path = `${(await year.item('2.1')).address}/pmqa/answer`
  const {status, text} = await post(hr, path, {approach: 'ก\n'.repeat(pmqaPageLimits.lines + 1), done: 'yes'})
  t.is(status, 422)
  for (const name of Object.keys(pmqaAnswerTexts)) t.true(text.includes(`id="f-${name}-error"`), name)
})

test('the approval request and the printout state the source of the shipped check points', async (t) => {
  const {deps, hr, governor, step, answer} = await setUpPmqaYear(t, 2570, {isConfirmed: false})
  const {address: path} = await answer('1.1', [])
  await step('review')
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  t.regex((await governor.get(`/decisions/${id}`)).text, /ที่มาของบัญชีรายการ/)
  t.regex((await hr.get(`${path}/pmqa/print`)).text, /ที่มาของบัญชีรายการ/)
})

test('withdrawing evidence after approval changes neither score nor document, and is flagged until the next approval', async (t) => {
  const office = await setUpPmqaYear(t)
  const {hr, year, step, answer} = office
  const {address: path, evidenceId} = await answer('1.1', all)
  await submitPmqaAssessment(office)
  await postExpectingRedirect(t, hr, `${path}/withdrawal/${evidenceId}`, {reason: 'แนบผิด'})
  t.like(await loadPmqaFacts(office), {overall: 17.86, meanOfCategories: 0, itemsScoredPastGate: 1})
  t.regex((await readPmqaPanel(hr, year.address)).notice.items[0].text, /ข้อ 1\.1 /)
  t.regex((await hr.get(`${year.address}/pmqa/print`)).text, /หลักฐาน 1\.1/)
  await step('amendment', {reason: 'หลักฐานผิด'})
  await submitPmqaAssessment(office)
  t.like(await loadPmqaFacts(office), {overall: 0, itemsScoredPastGate: 0})
  t.regex((await hr.get(`${year.address}/pmqa/print?edition=1`)).text, /หลักฐาน 1\.1/)
})

test('an item that lost its evidence after the review can be completed with other evidence, and its answer stays locked', async (t) => {
  const office = await setUpPmqaYear(t)
  const {hr, post, answer} = office
  const {address: path, evidenceId} = await answer('1.1', all)
  t.is((await hr.get(`${path}/answer`)).status, 404)
  await submitPmqaAssessment(office)
  await postExpectingRedirect(t, hr, `${path}/withdrawal/${evidenceId}`, {reason: 'แนบผิด'})
  await postExpectingRedirect(t, hr, `${path}/link`, {
    title: 'ฉบับที่ถูก',
    url: 'https://www.example.org/1',
    onDay: formatToday(office),
  })
  t.like((await hr.getJson(path)).json(), {state: 'open', next: [{name: 'answer'}]})
  const {version, demands} = (await hr.getJson(path)).json()
  await hr.postJson(`${path}/answer`, {version, met: Object.keys(demands), done: 'yes'})
  t.is((await hr.getJson(path)).json().state, 'done')
  t.is((await post(hr, `${path}/pmqa/answer`, pmqaAnswerTexts)).status, 409)
})

test('a PMQA year’s page shows its compliance results', async (t) => {
  const office = await setUpPmqaYear(t, 2569)
  const {deps, hr, year} = office
  await office.answer('1.1', all)
  await submitPmqaAssessment(office)
  await runComplianceCheck(deps, {full: true})
  const {text} = await hr.get(year.address)
  for (const message of ['มี 29 ข้อที่ขาด', 'ไม่ได้ส่งภายใน 31 ', 'คะแนนรวม 17.86 ยังไม่ถึงเป้าหมาย 300', 'ไม่มีข้อใดนับคะแนนข้ามขั้น'])
    t.true(text.includes(message), message)
})

test('a new year copies draft answers and open actions from the previous year, and shows that year’s score for comparison', async (t) => {
  const office = await setUpPmqaYear(t, 2569)
  const {hr, head, year, answer, open} = office
  const {address: path} = await answer('1.1', [0, 1, 2])
  const gap = {opportunity: 'ยังไม่ทบทวน', ownerId: head.accountId, dueOn: '30/9/2572'}
  for (const action of ['ทบทวนทิศทาง', 'เลิกทำ']) await postExpectingRedirect(t, hr, `${path}/pmqa/gap`, {...gap, action})
  await office.post(hr, `${(await year.item('+2')).address}/waiver`, {reason: 'ซ้ำ'})
  await submitPmqaAssessment(office)
  const next = await open('pmqa', 2570, true)
  t.is((await readPmqaPanel(hr, next.address)).overall, null, 'last year’s confirmation does not hold')
  await office.confirmList(next.address)
  const {stage, rows, plan} = await readPmqaPanel(hr, next.address)
  t.deepEqual([stage, ...rows[0].cells.map(({text}: {text: string}) => text)], ['profile', '0.00', '87.50'])
  t.is(plan.length, 1)
  t.like(await next.item('+1'), {title: 'ทบทวนทิศทาง', dueOn: '2029-09-30', ownerId: head.accountId, state: 'open'})
  t.is((await year.item('+1')).state, 'waived')
  const copied = await readPmqaPanel(hr, (await next.item('1.1')).address)
  t.deepEqual([copied.texts[0].text, copied.levels[0].points[0].is], [pmqaAnswerTexts.approach, 'bare'])
})

test('evidence for an unfinished improvement action is copied to the next year, but evidence for a self-assessment answer is not', async (t) => {
  const {hr, head, year, answer, open} = await setUpPmqaYear(t, 2569)
  const {address: path} = await answer('1.1', [0, 1, 2])
  const gap = {opportunity: 'ยังไม่ทบทวน', action: 'ทบทวนทิศทาง', ownerId: head.accountId, dueOn: '30/9/2572'}
  await postExpectingRedirect(t, hr, `${path}/pmqa/gap`, gap)
  for (const item of [path, (await year.item('+1')).address])
    t.is(
      (await hr.upload(`${item}/file`, {title: 'ร่าง', onDay: '1/1/2569'}, buildNamedPdfUpload('ร่างทิศทาง.pdf'))).status,
      303,
    )
  const next = await open('pmqa', 2570, true)
  t.regex((await hr.get((await next.item('+1')).address)).text, /ร่างทิศทาง\.pdf/)
  t.notRegex((await hr.get((await next.item('1.1')).address)).text, /ร่างทิศทาง\.pdf/)
})

test('a year’s own checklist file defines its scoring levels, and an item without check points is reported', async (t) => {
  const {deps, hr, open, post} = await setUpPmqaYear(t, 2569)
  const folder = join(deps.config.dataDir, 'duties', 'pmqa')
  mkdirSync(folder, {recursive: true})
  const levels = shipped.more.levels.map((level) => ({...level, name: `ขั้น ${level.name}`}))
  const items = [shipped.items[0], {code: '9', title: 'ไม่มีจุดตรวจ', due: '01-31'}]
  writeFileSync(
    join(folder, '2570.json'),
    JSON.stringify({...shipped, certainty: 'confirmed', more: {...shipped.more, levels}, items}),
  )
  const {address: path, item} = await open('pmqa', 2570)
  t.is((await readPmqaPanel(hr, (await item('1.1')).address)).levels[0].name, 'ขั้น Basic 0/2')
  t.regex((await readPmqaPanel(hr, path)).notice.items[0].text, /จุดตรวจในส่วน 9 /)
  await post(hr, `${path}/pmqa/profile`, {mission: 'พันธกิจ'})
  t.is((await post(hr, `${path}/pmqa/review`)).status, 422)
})

test('the PMQA score is copied to the province’s performance agreement without manual entry', async (t) => {
  const office = await setUpPmqaYear(t)
  const {deps, province, hr, year, step, answer, decide} = office
  const agreement = await postExpectingRedirect(t, hr, '/agreements', {
    kind: 'public-sector-development.province',
    fiscalYear: '2570',
    unitId: province,
  })
  const indicator = (name: string, [target1, target2, target3]: [string, string, string]) =>
    postExpectingRedirect(t, hr, `${agreement}/indicators`, {
      name,
      weight: '50',
      measure: 'คะแนน',
      direction: 'rising',
      target1,
      target2,
      target3,
    })
  await indicator('ร้อยละการเบิกจ่าย', ['80', '90', '100'])
  await indicator('ระบบราชการ 4.0', ['300', '400', '470'])
  const {version} = await deps.db.selectFrom('agreement').select('version').executeTakeFirstOrThrow()
  await postExpectingRedirect(t, hr, `${agreement}/proposal`, {version: String(version)})
  await decide('sign')
  await answer('1.1', all)
  await submitPmqaAssessment(office)
  const {options, value: indicatorId} = (await readFormModel(hr, `${year.address}/pmqa/indicator`)).fields.indicatorId
  t.is(options.length, 1)
  const result = () => deps.db.selectFrom('indicatorResult').selectAll().executeTakeFirstOrThrow()
  await step('indicator', {indicatorId})
  t.like(await result(), {indicatorId, period: 12, value: 178_600})
  const scores = Object.fromEntries(shipped.items.map((_, at) => [`score-${at + 1}`, '322.20']))
  await step('assessor', {assessedOn: formatToday(office), ...scores})
  t.regex((await readPmqaPanel(hr, year.address)).facts.at(-1).note, /17\.86 ซึ่งต่างจาก/)
  await step('indicator', {indicatorId})
  t.like(await result(), {value: 3_222_000, score: 5_555_000})
})

test('a review is rejected with a conflict if the self-assessment changed after the review form was opened', async (t) => {
  const {hr, year, post, answer} = await setUpPmqaYear(t)
  await answer('1.1', all)
  t.is((await post(hr, `${year.address}/pmqa/review`, {version: '0'})).status, 409)
  t.is((await post(hr, `${year.address}/pmqa/review`)).status, 303)
})

test('an error in the order of the dates is shown together with the form’s other errors', async (t) => {
  const office = await setUpPmqaYear(t)
  const {hr, year, post, answer} = office
  await answer('1.1', all)
  await submitPmqaAssessment(office)
  const listErrors = async (name: string, fields: Record<string, string>) =>
    listFieldsInErrorSummary((await post(hr, `${year.address}/pmqa/${name}`, fields)).text).sort()
  const today = formatToday(office)
  t.deepEqual(await listErrors('correction', {submittedOn: today}), ['reason'])
  t.deepEqual(await listErrors('correction', {submittedOn: '1/1/2569'}), ['reason', 'submittedOn'])
  t.deepEqual(await listErrors('assessor', {assessedOn: today, 'score-1': 'x'}), ['score'])
  t.deepEqual(await listErrors('assessor', {assessedOn: '1/1/2569', 'score-1': 'x'}), ['assessedOn', 'score'])
})

test('the draft self-assessment prints the current answers', async (t) => {
  const {hr, year, post, answer} = await setUpPmqaYear(t)
  const {address} = await answer('1.1', all)
  const print = async () => (await hr.get(`${year.address}/pmqa/print?digits=arabic`)).text
  t.regex(await print(), /17\.86/)
  t.is((await post(hr, `${address}/pmqa/answer`, pmqaAnswerTexts)).status, 303)
  t.notRegex(await print(), /17\.86/)
})
