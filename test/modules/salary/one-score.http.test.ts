// Tests that an official's appraisal score is stored only in the appraisal round, no matter on which page it is
// imported, screened or corrected.

import test, {type ExecutionContext} from 'ava'
import {scheduleJob} from '#services/jobs'
import {extractErrorText, postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  runJobsOrFail,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {salaryAmendmentsUrl} from '../../support/modules/salary/late-papers.ts'
import {setUpSalaryRoundWithIssuedOrders} from '../../support/modules/salary/ordered-round.ts'
import {
  readPageModel,
  salaryRoundsTestPath,
  setUpSalaryRoundOffice,
  submitWithOverrides,
} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {importTable} from '../../support/services/import-table.ts'
import {uploadAndPreview} from '../../support/services/sent-tables.ts'

type Office = Awaited<ReturnType<typeof setUpSalaryRoundOffice>>

const others = ['เอก', 'โท', 'ตรี', 'จัตวา', 'เบญจ'].map((name) => `${name} ทดสอบ,75`)
const everybody = ['วีระ ขยันยิ่ง,91', 'มานะ อดทน,85', ...others]
const csv = (rows: string[]) => ({
  field: 'file',
  name: 'คะแนน.csv',
  bytes: Buffer.from(['ชื่อ-สกุล,คะแนนรวม', ...rows].join('\n')),
})
const screening = {screenedOn: '10/5/2570', screening: 'เห็นชอบตามที่เสนอ'}
const filePath = (officialId: string) => `/personnel/officials/${officialId}/entries/appraisal`

async function entryOf({hr}: Office, officialId: string) {
  const [entry] = (await readPageModel(hr, filePath(officialId))).items
  return {...entry, path: `${filePath(officialId)}/${entry?.id}`}
}

/** Sets up a round in which everyone has an appraisal form, and the officials วีระ and มานะ have agreed indicators. */
async function begunForms(t: ExecutionContext) {
  const office = await setUpSalaryRoundOffice(t)
  const {deps, hr, head, official, colleague, path} = office
  await postAcceptedForm(t, hr, `${path}/forms`)
  await runJobsOrFail(t, deps)
  for (const {id} of [official, colleague])
    await postWithCurrentVersion(t, head.client, `${(await loadOfficialAppraisal(deps, id)).share()}/indicators`, {
      ...appraisalIndicatorInput,
      agreed: 'yes',
    })
  await office.confirmTable()
  await office.stateLeaveComplete()
  return office
}

test('an imported total score closes an appraisal form in progress, and withdrawing the score reopens the form', async (t) => {
  const {deps, hr, head, official, path, begin} = await begunForms(t)
  const {round} = await begin()
  await importTable(hr, `${round}/scores`, {doneOn: '20/4/2570'}, csv(['วีระ ขยันยิ่ง,91']))
  const {form, address, share} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {score: 9100, state: 'acknowledged'})
  const waiting = async () => (await hr.get(`/appraisal/waiting?step=score&round=${path.slice(-26)}`)).text
  t.notRegex(await waiting(), /วีระ/)
  t.regex((await official.client.get(address)).text, /เบิกจ่ายงบประมาณตามเป้าหมาย/)
  t.is((await hr.get(`${address}/print`)).status, 200)
  await postAcceptedForm(t, hr, `${address}/withdrawal`, {reason: 'ผิดคน'})
  t.regex(await waiting(), /วีระ/)
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('4'))
  t.is((await loadOfficialAppraisal(deps, official.id)).form.score, 8000)
})

test('the announcement of salary increase percentages does not name the officials who have appraisal forms', async (t) => {
  const {deps, hr, head, official, save, begin, settle, issue} = await begunForms(t)
  await postWithCurrentVersion(
    t,
    head.client,
    `${(await loadOfficialAppraisal(deps, official.id)).share()}/scores`,
    uniformLevelsInput('5'),
  )
  const {round} = await begin()
  await save(`${round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
  await importTable(hr, `${round}/scores`, {}, csv(everybody))
  await issue((await settle(round))[0] ?? '')
  const {status, text} = await hr.get(`${round}/publication/print`)
  t.is(status, 200)
  t.notRegex(text, /วีระ|มานะ/)
})

for (const place of ['appraisal', 'salary'] as const)
  test(`imported scores are hidden until the screening committee’s review is recorded, and recording it only in the ${place} round is enough`, async (t) => {
    const office = await setUpSalaryRoundOffice(t)
    const {deps, hr, people, path, save} = office
    await office.confirmTable()
    const {round, row} = await office.begin()
    if (place === 'salary') await importTable(hr, `${round}/scores`, {}, csv(['เอก ทดสอบ,91.37']))
    else {
      const {location} = await hr.upload(`${path}/paper-scores`, {}, csv(['เอก ทดสอบ,91.37']))
      t.is((await sendWithScan(hr, location?.replace(/\?.*/, '') ?? '', {})).status, 303)
      await save(`${round}/changes`)
    }
    const {address} = await loadOfficialAppraisal(deps, people.เอก.id)
    const pages = [address, `${address}/print`, filePath(people.เอก.id)]
    const seen = () => Promise.all(pages.map(async (page) => /91\.37/.test((await people.เอก.client.get(page)).text)))
    t.deepEqual(await seen(), [false, false, false])
    t.is((await row('เอก')).grade, 'ดีเด่น')
    await scheduleJob(deps.db, {kind: 'performance.follow-officials'})
    await runJobsOrFail(t, deps)
    t.is((await deps.db.selectFrom('appraisal').select('id').execute()).length, 1, 'the night makes no forms')

    const forms = {appraisal: `${path}/screening/result`, salary: `${round}/screening`}
    t.is((await submitWithOverrides(hr, forms[place], {...screening, screenedOn: '21/5/2570'})).status, 422)
    t.is((await submitWithOverrides(hr, forms[place], {...screening, screenedOn: '1/2/2570'})).status, 422)
    await save(forms[place], screening)
    t.deepEqual(await seen(), [true, true, true])
    t.like(await office.row(), {state: 'told', toldOn: '2027-05-10'})
    await save(forms[place], {screening: 'เห็นชอบโดยมีข้อสังเกต'})
    for (const page of [path, round]) t.regex(JSON.stringify((await readPageModel(hr, page)).facts), /มีข้อสังเกต/)
  })

test('correcting a score in the personnel file updates the appraisal, and lists the official’s salary increase as needing amendment', async (t) => {
  const office = await setUpSalaryRoundWithIssuedOrders(t)
  const {deps, hr, people, save} = office
  const correction = `${(await entryOf(office, people.เอก.id)).path}/correction`
  const wrong = {appraisalScore: '75', appraisalGrade: 'ดีมาก', validFrom: '30/3/2570', reason: 'พิมพ์ผิด'}
  const problems = extractErrorText((await submitWithOverrides(hr, correction, wrong)).text)
  t.regex(problems, /มาจากรอบการประเมิน/)
  t.regex(problems, /ระดับดี /)
  await save(correction, {appraisalScore: '75', reason: 'พิมพ์ผิด'})
  await runJobsOrFail(t, deps)
  t.like((await loadOfficialAppraisal(deps, people.เอก.id)).form, {score: 7500, grade: 'ดี'})
  t.like((await entryOf(office, people.เอก.id)).values, {appraisalScore: '75.00', appraisalGrade: 'ดี'})
  t.like((await readPageModel(hr, salaryAmendmentsUrl)).items, {length: 1, 0: {name: 'นายเอก ทดสอบ'}})
})

test('a result scored on screen can be corrected in the personnel file, but only an imported result can be removed there', async (t) => {
  const office = await begunForms(t)
  const {deps, hr, clerk, head, governor, official, colleague, path, save} = office
  const {address, share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, uniformLevelsInput('5'))
  await postWithCurrentVersion(t, governor, `${address}/review`, {agrees: 'yes'})
  await postAcceptedForm(t, hr, `${path}/results`)
  await office.score(['มานะ อดทน,80'])
  const {html} = await uploadAndPreview(hr, `${path}/paper-scores`, ['ชื่อ-สกุล,คะแนน', 'วีระ ขยันยิ่ง,70', 'มานะ อดทน,81'])
  t.regex(html, /มีคะแนนในแบบประเมินและแจ้งผลแล้ว/)
  const entry = (await entryOf(office, official.id)).path
  const typed = {appraisalScore: '75', reason: 'ผลการร้องทุกข์'}
  t.not((await clerk.post(`${entry}/correction`, {...typed, version: '1'})).status, 303)
  await save(`${entry}/correction`, typed)
  t.like((await loadOfficialAppraisal(deps, official.id)).form, {score: 7500, state: 'told'})
  t.regex((await official.client.get(address)).text, /แก้ไขคะแนนรวมในแฟ้มประวัติ/)
  t.is((await submitWithOverrides(hr, `${entry}/removal`, {reason: 'ผิดคน'})).status, 409)
  await save(`${(await entryOf(office, colleague.id)).path}/removal`, {reason: 'ผิดคน'})
  t.like((await loadOfficialAppraisal(deps, colleague.id)).form, {score: null, state: 'under-way'})
})

test('a salary round can be completed by submitting nine forms', async (t) => {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, path, save} = office
  await office.confirmTable()
  await office.stateLeaveComplete()
  const statements = {postsDeclared: 'yes', conductDeclared: 'yes'}
  const round = await save(`${salaryRoundsTestPath}/new`, {round: '2027-04-01-officials', ...statements})
  await (await uploadAndPreview(hr, `${round}/scores`, ['ชื่อ-สกุล,คะแนน', ...everybody])).confirm()
  await save(`${round}/proposal`)
  t.is((await submitWithOverrides(hr, `${round}/orders`, {screening: 'เห็นชอบ'})).status, 422)
  await save(`${round}/orders`, screening)
  // The whole salary round takes nine form submissions. `issue` makes three of them: submitting, signing and numbering
  // the orders.
  await office.issue((await readPageModel(hr, round)).orders[0].href)
  const notification = `${round}/notification`
  t.deepEqual(await listHtmlValidationErrors((await hr.get(notification)).text), [])
  const wrongs: Record<string, string>[] = [
    {},
    {number: '30/2570', letterSentOn: '20/5/2570'},
    {sentToPayerOn: '19/5/2570'},
  ]
  for (const wrong of wrongs) t.is((await submitWithOverrides(hr, notification, wrong)).status, 422)
  const day = '20/5/2570'
  await save(notification, {publishedOn: day, number: '30/2570', letterSentOn: day, sentToPayerOn: day})
  t.is((await readPageModel(hr, round)).next, null)
  t.regex((await office.official.client.get(`${path}/honours/print`)).text, /วีระ ขยันยิ่ง/)
})

test('after salary orders are issued, the announcement, the letters and the dispatch to the paying office can be recorded on different days', async (t) => {
  const {hr, round, save} = await setUpSalaryRoundWithIssuedOrders(t)
  await save(`${round}/notification`, {publishedOn: '20/5/2570'})
  t.deepEqual(Object.keys((await readPageModel(hr, `${round}/notification`)).form.fields), [
    'letterSentOn',
    'sentToPayerOn',
  ])
  await save(`${round}/notification`, {letterSentOn: '20/5/2570', sentToPayerOn: '20/5/2570'})
  t.is((await readPageModel(hr, round)).next, null)
})
