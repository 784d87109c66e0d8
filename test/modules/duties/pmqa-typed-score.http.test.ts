import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {pmqaRuleSubject} from '#modules/duties/pmqa/rule-subject.ts'
import {pmqaAnswerTexts, readPmqaPanel, setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'

async function unconfirmedYear(t: ExecutionContext) {
  const office = await setUpPmqaYear(t, 2570, {isConfirmed: false})
  const {deps, hr, year, province} = office
  return {
    ...office,
    panel: () => readPmqaPanel(hr, year.address),
    facts: async () => (await pmqaRuleSubject.facts(deps, {ids: [year.id]}))[0]?.facts,
    document: async () => (await hr.getJson(`${year.address}/pmqa/print`)).text,
    livePage: async () =>
      JSON.stringify(await generateLivePage(deps, deps.db, province, {page: 'pmqa-score', fiscalYear: 2570})),
  }
}

test('scoring criteria and calculated scores are shown only after the office confirms that its checklist is correct', async (t) => {
  const {hr, year, answer, confirmList, panel} = await unconfirmedYear(t)
  const {address} = await answer('1.1', [])
  const itemPages = ['', '/pmqa/answer', '/pmqa/gap', '/pmqa/print'].map((page) => address + page)
  const yearPages = ['', '/pmqa/review', '/pmqa/from-paper', '/pmqa/assessor', '/pmqa/print'].map(
    (page) => year.address + page,
  )
  for (const isConfirmed of [false, true]) {
    if (isConfirmed) await confirmList()
    t.is(/จุดตรวจ/.test((await hr.getJson(address)).json().demands[0].text), isConfirmed)
    for (const path of [...itemPages, ...yearPages]) {
      const {status, text} = await hr.get(path)
      t.is(status, 200, path)
      t.is(/ผู้บริหารกำหนดวิสัยทัศน์|[ >]0\.00/.test(text), isConfirmed, path)
    }
  }
  t.regex((await panel()).basis, new RegExp(`${hr.caller.actor.name}.*15 ม.ค. 2570`))
})

test('saving an answer while the scoring criteria are hidden keeps the criteria that were already ticked', async (t) => {
  const {hr, year, answer, post, confirmList} = await setUpPmqaYear(t)
  const {address} = await answer('1.1', [0, 1])
  await post(hr, `${year.address}/source`, {source: ''})
  t.is((await post(hr, `${address}/pmqa/answer`, pmqaAnswerTexts)).status, 303)
  t.is((await readPmqaPanel(hr, address)).score, null)
  await confirmList()
  t.is((await readPmqaPanel(hr, address)).score, '300.00')
})

test('a score received after submission can be entered and corrected without changing the signed document', async (t) => {
  const {deps, hr, year, step, decide, panel, facts, document, livePage, confirmList} = await unconfirmedYear(t)
  await step('review')
  t.notRegex((await deps.db.selectFrom('decision').select('content').executeTakeFirstOrThrow()).content, /0\.00/)
  await decide('approve')
  await step('submission', {submittedOn: '15/1/2570'})
  await confirmList()
  const signed = await document()
  t.like(await facts(), {overall: undefined, isComputed: false})
  t.is(await livePage(), 'null')
  const refused = await hr.postJson(`${year.address}/pmqa/score`, {overall: '500.01', 'category-2': 'มาก'})
  t.deepEqual(Object.keys(refused.json().error.fields), ['overall', 'category-2'])
  await step('score', {overall: '241.5'})
  t.like(await facts(), {itemsIncomplete: undefined}, 'answers that were given elsewhere are unknown')
  await step('score', {overall: '421.5', 'category-2': '410'})
  t.regex(await livePage(), /410\.00.*421\.50/)
  await step('assessor', {assessedOn: '15/1/2570', 'score-1': '280'})
  t.like(await facts(), {overall: 421.5})
  await step('assessor', {assessedOn: '15/1/2570', overall: '399.99'})
  t.like(await facts(), {overall: 399.99})
  await step('correction', {submittedOn: '15/1/2570', reason: 'ยังไม่ได้ผลตรวจ'})
  t.is((await panel()).overall, '421.50')
  t.is(await document(), signed)
})

test('a score entered manually before the review appears in the signed self-assessment', async (t) => {
  const {step, decide, document} = await unconfirmedYear(t)
  await step('score', {overall: '421.5'})
  await step('review')
  await decide('approve')
  t.regex(await document(), /421\.50/)
})

test('a score that an earlier release computed from the shipped checklist is marked as unofficial', async (t) => {
  const {deps, hr, year, answer, step, decide, post, confirmList, panel, facts, livePage} = await unconfirmedYear(t)
  await confirmList()
  await answer('1.1', [0, 1])
  await step('review')
  await decide('approve')
  await post(hr, `${year.address}/source`, {source: ''})
  t.like(await facts(), {overall: 10.71})
  await step('submission', {submittedOn: '15/1/2570'})
  await runComplianceCheck(deps, {full: true})
  const checkTarget = () => runComplianceCheck(deps, {full: true, rule: 'public-sector-development/pmqa-first-target'})
  t.like(await checkTarget(), {changed: 0})
  const {marks} = await deps.db.selectFrom('pmqaAssessment').select('marks').executeTakeFirstOrThrow()
  const {categories, levels, items} = JSON.parse(marks ?? '')
  await deps.db
    .updateTable('pmqaAssessment')
    .set({marks: JSON.stringify({categories, levels, items})})
    .execute()
  t.is((await panel()).overall, '10.71')
  for (const text of [(await panel()).basis, await livePage(), (await hr.get(`${year.address}/pmqa/print`)).text])
    t.regex(text, /ไม่ใช่คะแนนทางการ/)
  t.like(await facts(), {overall: undefined})
  t.like(await checkTarget(), {changed: 1})
  await step('score', {overall: '350'})
  t.like(await facts(), {overall: 350})
  t.notRegex((await panel()).basis, /ไม่ใช่คะแนนทางการ/)
  await step('assessor', {assessedOn: '15/1/2570', 'score-1': '280'})
  t.is((await panel()).head.length, 2)
  t.regex(JSON.stringify((await panel()).notice), /คะแนนรวมของผู้ตรวจ/)
  t.like(await facts(), {overall: undefined})
  await step('assessor', {assessedOn: '15/1/2570', overall: '308.33'})
  t.like(await facts(), {overall: 308.33})
})

test('an overall score that differs from the mean of the categories requires one confirmation', async (t) => {
  const {hr, year, post} = await unconfirmedYear(t)
  const categories = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map((number) => [`category-${number}`, '310']))
  const send = (overall: string, confirmed = 'no') =>
    post(hr, `${year.address}/pmqa/score`, {...categories, overall, confirmed})
  t.is((await send('310')).status, 303)
  const {text} = await send('412.5')
  t.regex(text, /412\.50.*310\.00/)
  t.is((await send('412.5', /name="confirmed" value="(\w+)"/.exec(text)?.[1])).status, 303)
})

test('the approved document shows its signature, and an amendment also shows its number', async (t) => {
  const {step, decide, document} = await unconfirmedYear(t)
  for (const mark of [undefined, 'ฉบับแก้ไข ครั้งที่ 1', 'ฉบับแก้ไข ครั้งที่ 2']) {
    if (mark) await step('amendment', {reason: 'แก้คำตอบ'})
    await step('review')
    await decide('approve')
    t.is(/ฉบับแก้ไข ครั้งที่ \d/.exec(await document())?.[0], mark)
    t.regex(await document(), /ผู้ว่าราชการจังหวัด.*"signedOn":"2027-01-15"/)
  }
})
