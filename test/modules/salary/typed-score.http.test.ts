// Tests that a score typed or imported in a salary round is also stored as the official's performance appraisal result.
import test, {type ExecutionContext} from 'ava'
import {extractErrorText, postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  runJobsOrFail,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {salaryAmendmentsUrl} from '../../support/modules/salary/late-papers.ts'
import {setUpSalaryRoundWithIssuedOrders} from '../../support/modules/salary/ordered-round.ts'
import {readPageModel, setUpSalaryRoundOffice, submitWithOverrides} from '../../support/modules/salary/salary.ts'
import {uploadAndPreview} from '../../support/services/sent-tables.ts'

const screening = {screenedOn: '10/5/2570', screening: 'เห็นชอบ'}

/**
 * Sets up a salary round after the appraiser has scored the officials วีระ and มานะ 80 on screen. Neither result is
 * released.
 */
async function scoredForms(t: ExecutionContext) {
  const office = await setUpSalaryRoundOffice(t)
  const {deps, hr, head, official, colleague, path} = office
  await postAcceptedForm(t, hr, `${path}/forms`)
  await runJobsOrFail(t, deps)
  for (const {id} of [official, colleague]) {
    const {share} = await loadOfficialAppraisal(deps, id)
    await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
    await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('4'))
  }
  await office.confirmTable()
  const {round, poolOf} = await office.begin()
  const pool = await poolOf(treasuryOfficeName)
  const row = async (name: string) =>
    (await readPageModel(hr, pool)).items.find((each: {name: string}) => each.name.includes(name))
  return {...office, round, row}
}

test('a score typed in a salary round is saved to the official’s appraisal, and can be corrected in the salary round', async (t) => {
  const {deps, hr, people, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const {round, row} = await begin()
  const answers = `${(await row('เอก')).href}/answers`
  await save(answers, {score: '98.42'})
  t.like((await loadOfficialAppraisal(deps, people.เอก.id)).form, {score: 9842, toldOn: null})
  await save(answers, {score: '89.42'})
  await save(answers, {leaveDays: '2'})
  t.is((await row('เอก')).grade, 'ดีมาก')
  t.notRegex((await hr.get(`${round}/changes`)).text, /เอก ทดสอบ/)
  await save(`${round}/screening`, screening)
  const {items} = await readPageModel(people.เอก.client, `/personnel/officials/${people.เอก.id}/entries/appraisal`)
  t.like(items, {length: 1, 0: {values: {appraisalScore: '89.42'}}})
})

test('a typed score does not replace a result that the salary round has not loaded yet', async (t) => {
  const {deps, hr, people, score, save, confirmTable, begin} = await setUpSalaryRoundOffice(t)
  await confirmTable()
  const answers = `${(await (await begin()).row('เอก')).href}/answers`
  await score(['เอก ทดสอบ,91'])
  t.regex(extractErrorText((await submitWithOverrides(hr, answers, {score: '70'})).text), /91\.00/)
  await save(answers, {score: '91'})
  t.is((await loadOfficialAppraisal(deps, people.เอก.id)).form.score, 9100)
})

test('a score entered in a salary amendment also updates the official’s appraisal', async (t) => {
  const {deps, hr, people, line, save, issue} = await setUpSalaryRoundWithIssuedOrders(t)
  await issue(await save(`${line}/amendment`, {score: '75', remark: 'คะแนนพิมพ์ผิด'}))
  t.like((await loadOfficialAppraisal(deps, people.เอก.id)).form, {score: 7500, grade: 'ดี'})
  t.deepEqual((await readPageModel(hr, salaryAmendmentsUrl)).items, [])
})

test('an imported score replaces a different total on an unreleased appraisal, and does not change an appraisal with the same total', async (t) => {
  const {deps, hr, head, official, colleague, round, row} = await scoredForms(t)
  const preview = await uploadAndPreview(hr, `${round}/scores`, ['ชื่อ-สกุล,คะแนน', 'วีระ ขยันยิ่ง,91', 'มานะ อดทน,80'])
  t.regex(preview.html, /วีระ ขยันยิ่ง: [^<]*80\.00[^<]*91\.00/)
  await preview.confirm()
  const {form, address, share} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {score: 9100, grade: 'ดีเด่น', resultsScore: null, toldOn: null})
  t.like((await loadOfficialAppraisal(deps, colleague.id)).form, {score: 8000, state: 'scored'})
  t.is((await row('วีระ')).grade, 'ดีเด่น')
  t.is((await hr.get(`${address}/print`)).status, 200)
  await postAcceptedForm(t, hr, `${address}/withdrawal`, {reason: 'ผิดคน'})
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('5'))
  t.is((await loadOfficialAppraisal(deps, official.id)).form.score, 10_000)
})

test('a manually entered score needs confirmation before it replaces the appraiser’s total', async (t) => {
  const {deps, hr, official, row, save} = await scoredForms(t)
  const answers = `${(await row('วีระ')).href}/answers`
  t.regex((await submitWithOverrides(hr, answers, {score: '91', confirmed: 'none'})).text, /80\.00[^<]*91\.00/)
  t.is((await loadOfficialAppraisal(deps, official.id)).form.score, 8000)
  await save(answers, {score: '91'})
  t.is((await loadOfficialAppraisal(deps, official.id)).form.score, 9100)
})

const changedAmounts = /จำนวนเงินเปลี่ยนไปหลังจาก/

test('the salary round warns when amounts change after a screening recorded in the appraisal round', async (t) => {
  const {hr, path, save, answered} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered()
  await save(`${round}/proposal`)
  await save(`${path}/screening/result`, screening)
  t.notRegex((await hr.get(round)).text, changedAmounts)
  await save(pool, {'rate-วิชาการ-พอใช้': '1'})
  t.regex((await hr.get(round)).text, changedAmounts)
})

test('if the screening committee reviewed only scores, the warning about changed amounts uses the first draft of the orders as its baseline', async (t) => {
  const {hr, path, save, answered} = await setUpSalaryRoundOffice(t)
  const {round, pool} = await answered()
  await save(`${path}/screening/result`, screening)
  await save(`${round}/proposal`)
  t.notRegex((await hr.get(round)).text, changedAmounts)
  await save(`${round}/orders`)
  await save(`${round}/reopening`, {reason: 'ปรับร้อยละ'})
  await save(pool, {'rate-วิชาการ-พอใช้': '1'})
  t.regex((await hr.get(round)).text, changedAmounts)
})
