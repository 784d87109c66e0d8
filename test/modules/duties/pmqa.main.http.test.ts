import test from 'ava'
import {generateLivePage} from '#modules/duties/evidence/live.ts'
import {
  formatToday,
  loadPmqaFacts,
  pmqaAnswerTexts,
  readPmqaPanel,
  setUpPmqaYear,
  submitPmqaAssessment,
} from '../../support/modules/duties/pmqa.ts'

const all = [0, 1, 2, 3, 4]

test('a self-assessment proceeds from review to the assessor’s score, and each step is allowed only at its stage', async (t) => {
  const office = await setUpPmqaYear(t)
  const {deps, province, hr, year, step, post, answer, decide} = office
  const refused = async (name: string, fields = {}) => (await post(hr, `${year.address}/pmqa/${name}`, fields)).status
  const stands = async () => (await readPmqaPanel(hr, year.address)).stage
  const live = () => generateLivePage(deps, deps.db, province, {page: 'pmqa-score', fiscalYear: 2570})
  const {address: path} = await answer('1.1', all)
  t.is(await refused('submission', {submittedOn: formatToday(office)}), 409)
  await step('review')
  t.is((await post(hr, `${path}/pmqa/answer`, pmqaAnswerTexts)).status, 409)
  await decide('return', {words: 'เพิ่มหลักฐาน', returnTo: '0'})
  t.deepEqual([await stands(), await live()], ['drafting', null])
  await submitPmqaAssessment(office)
  t.deepEqual((await live())?.[0]?.table?.rows.at(-2), ['คะแนนรวม', '17.86'])
  t.is(await refused('submission', {submittedOn: '1/1/2560'}), 422)
  t.is(await refused('assessor', {assessedOn: formatToday(office), 'score-1': '500.01'}), 422)
  await step('assessor', {assessedOn: formatToday(office), 'score-1': '280', 'score-2': '๒๘๐'})
  t.is(await stands(), 'assessed')
  t.like(await loadPmqaFacts(office), {overall: 20, meanOfCategories: 20, itemsIncomplete: 29, itemsScoredPastGate: 0})
  t.is(await refused('amendment', {reason: 'แก้'}), 409)
})
