import test from 'ava'
import {runJobsOrFail} from '../../support/modules/performance/appraisals.ts'
import {downloadSheetCells, setUpSettledSalaryRound} from '../../support/modules/salary/ordered-round.ts'
import {ratesWithinBudget, readPageModel} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'

test('salaries change only when the order is issued, after which each official has a result and a letter that match the lists', async (t) => {
  const {deps, hr, people, colleague, round, pool, order, ofTreasury, row, issue, save, salaryOf} =
    await setUpSettledSalaryRound(t)
  const {href} = await row('เอก')
  const own = people.เอก.client
  t.is(await salaryOf(people.เอก.id), 2_800_000)
  t.is((await own.get(href)).status, 404)
  t.is((await hr.post(pool, {...ratesWithinBudget, version: '2'})).status, 409)
  for (const end of ['payer.xlsx', 'letters/print', 'publication']) t.is((await hr.get(`${round}/${end}`)).status, 409)
  await issue(order)
  t.is(await salaryOf(people.เอก.id), 2_886_000)
  t.is(await salaryOf(colleague.id), 2_547_000)
  t.true((await own.get(`/personnel/officials/${people.เอก.id}`)).text.includes(href))
  t.deepEqual(
    (await readPageModel(own, href)).working.map(({value}: {value: string}) => value),
    ['95.00 ดีเด่น', '28,000 บาท', '24,410 บาท', '3.50', '854.35 บาท', '860 บาท', '28,860 บาท'],
  )
  const letter = (await own.get(`${href}/print`)).text
  t.regex(letter, /เรียน นายเอก ทดสอบ[\s\S]*ที่ 2\/2570[\s\S]*28,860/)
  t.notRegex(letter, /นายโท/)
  t.regex((await hr.get(`${ofTreasury}/print`)).text, /นายมานะ อดทน.*25,470.*คะแนนต่ำกว่าเกณฑ์/)
  const dpis = await downloadSheetCells(hr, `${round}/dpis.xlsx`)
  t.deepEqual(dpis.find((cells) => cells[1] === 'นายเอก ทดสอบ')?.slice(5, 18), [
    ...[28_000, 58_390, 24_410, 95, 3.5, 854.35, 860, 0, 860, 28_860, 'ดีเด่น', null, '21345'],
  ])
  t.is(dpis.find((cells) => cells[1] === 'นายมานะ อดทน')?.[17], '21375')
  const paid = (await downloadSheetCells(hr, `${round}/payer.xlsx`)).slice(1)
  t.is(paid.length, 6)
  t.is(
    paid.reduce((sum, cells) => sum + Number(cells[5]) * 100, 0),
    (await readPageModel(hr, round)).totals.used,
  )

  t.is((await own.get(`${round}/publication/print`)).status, 404)
  t.is((await hr.post(`${round}/publication`, {publishedOn: '19/5/2570'})).status, 422, 'it is before the order')
  t.is((await hr.post(`${round}/letters`, {letterSentOn: '21/5/2570'})).status, 422, 'it has not come')
  for (const form of ['publication', 'letters', 'payer']) await save(`${round}/${form}`)
  const published = (await own.get(`${round}/publication/print`)).text
  t.regex(published, /3\.50/)
  t.notRegex(published, / ทดสอบ|\b860\b/)
  t.is((await readPageModel(hr, round)).next, null)
  for (const path of [round, pool, href, `${round}/letters/print`])
    t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [], path)
  await runJobsOrFail(t, deps)
  const results = await deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('ruleId', 'like', '%pay-rise%')
    .where('subject', '<>', 'pay-rise-half-year')
    .execute()
  t.deepEqual(
    results.filter(({outcome}) => outcome !== 'met' && outcome !== 'not-applicable').map(({ruleId}) => ruleId),
    ['civil-service/pay-rise-results-told'],
    'the names are not published yet',
  )
  t.is(results.filter(({ruleId, outcome}) => ruleId.endsWith('arithmetic') && outcome === 'met').length, 7)
})
