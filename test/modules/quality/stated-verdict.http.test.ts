import test from 'ava'
import {handoverPath} from '#modules/personnel/handover/handover.ts'
import {externalAssessmentRuleSubject} from '#modules/quality/assessment/external-assessment.rule-subject.ts'
import {onceOf} from '../../support/database.ts'
import {watchForAuditTrailGaps} from '../../support/history/trail-gaps.ts'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {submitWithTextFile} from '../../support/modules/audit/external-findings.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {
  assessorAppointmentInput,
  setUpAssessmentWithAssessor,
  setUpUnitUnderAssessment,
} from '../../support/modules/quality/assessors.ts'
import {
  externalAssessmentInput,
  externalAssessmentsUrl,
  setUpStartedPeerAssessment,
} from '../../support/modules/quality/quality.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {sampleScanUpload} from '../../support/services/pen-office.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'

const assessments = '/audit/quality/assessments'
const newReport = `${externalAssessmentsUrl}/received-report`
const report = {
  kind: 'comptroller-general',
  form: 'full',
  assessorNames: 'นางสุภาวดี ศรีประเสริฐ',
  completedOn: '30/6/2569',
  verdict: 'เป็นไปตามมาตรฐาน',
  statedScore: '3.45 จาก 4',
  'recommendation-1': 'งดเป็นเจ้าหน้าที่พัสดุ',
  'practice-1': '1110.1',
  'recommendation-2': 'รายงานตรงต่อผู้ว่าราชการจังหวัด',
  'practice-2': '1110.1',
  'recommendation-3': 'เพิ่มอัตรากำลัง',
}
const readHtml = async ({client}: TestPersonWithClient, path: string) => (await client.get(path)).text

onceOf(test)(
  'one form records a report received from external assessors, which sets the next assessment’s deadline and can be corrected or withdrawn',
  async (t) => {
    const {chief, deps} = await setUpAuditOffice(t)
    t.deepEqual(await listHtmlValidationErrors(await readHtml(chief, newReport)), [])
    const writes = await watchForAuditTrailGaps(deps)
    const page = (await submitWithTextFile(chief, newReport, report, 'รายงาน.txt')).location ?? ''
    await postAndAssertAccepted(t, chief, newReport, {...report, completedOn: '1/7/2564', reportedOn: '1/8/2564'})
    const readDueOn = async () => (await readPageJson(chief, assessments)).cycle.dueOn
    const readFacts = async () => (await externalAssessmentRuleSubject.facts(deps, {ids: [idFromPath(page)]}))[0]?.facts
    t.is(await readDueOn(), '2031-06-30')
    t.like(await readFacts(), {standardsRated: undefined, assessorsIndependent: undefined, improvementPlanOn: null})
    t.regex(await readHtml(chief, `${page}/print`), /สุภาวดี.*เป็นไปตามมาตรฐาน \(คะแนน 3.45 จาก 4\).*เพิ่มอัตรากำลัง/s)
    t.deepEqual(await listHtmlValidationErrors(await readHtml(chief, page)), [])
    const {actions, files} = await readPageJson(chief, page)
    t.is((await chief.client.get(files[0].href)).status, 200)
    await resubmitForm(t, chief, `${page}/received-report`, {
      completedOn: '29/6/2569',
      coversAllStandards: 'yes',
      assessorsConfirmed: 'yes',
      [`recommendation-${actions[2].id}`]: '',
    })
    t.deepEqual((await readPageJson(chief, page)).actions, actions.slice(0, 2))
    t.like(await readFacts(), {completedOn: '2026-06-29', standardsRated: 50, assessorsIndependent: true})
    await resubmitForm(t, chief, `${page}/received-report/withdrawal`)
    t.is(await readDueOn(), '2026-07-01')
    t.is((await chief.client.get(page)).status, 404)
    t.deepEqual(writes().unread, [])
  },
)

test('an invalid received report shows all its errors, and a recommendation with recorded progress cannot be deleted', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const refused = await chief.client.post(newReport, {
    ...report,
    verdict: '',
    completedOn: '1/2/2570',
    'gap-9': 'ขาด',
    edition: 'x',
  })
  t.is(extractFormErrors(refused.text).split('; ').length, 4)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  await resubmitForm(t, chief, newReport, report, 422)
  const {id, href} = (await readPageJson(chief, page)).actions[2]
  await resubmitForm(t, chief, `${href}/follow-ups/new`, {outcome: 'progress', words: 'ขอแล้ว'})
  await resubmitForm(t, chief, `${page}/received-report`, {[`recommendation-${id}`]: ''}, 422)
  await resubmitForm(t, chief, `${page}/received-report/withdrawal`, {}, 409)
})

test('a report received from external assessors overrides the scores until it is withdrawn, and needs an amendment to change once the governor has acknowledged it', async (t) => {
  const {chief, governor, assessor, assessment: page} = await setUpStartedPeerAssessment(t)
  const input = {...report, kind: 'peer', completedOn: '5/1/2570'}
  await submitAllPracticeScores(t, assessor, page, '4')
  await resubmitForm(t, chief, `${page}/received-report`, input)
  t.like((await readPageJson(chief, page)).result, {band: report.verdict, percent: null})
  await resubmitForm(t, chief, `${page}/received-report/withdrawal`)
  t.like((await readPageJson(chief, page)).result, {band: null, percent: 80})
  t.is(await postAndAssertAccepted(t, chief, newReport, input), page)
  await postAndAssertAccepted(
    t,
    governor,
    `${await postAndAssertAccepted(t, chief, `${page}/proposal`, {route: 'governor', note: ''})}/signature`,
    acknowledgeDecisionInput,
  )
  t.is((await chief.client.get(`${page}/received-report`)).status, 409)
  await resubmitForm(t, chief, `${page}/revision`)
  await resubmitForm(t, chief, `${page}/received-report`, {verdict: 'ผ่านบางส่วน'})
  t.regex(await readHtml(chief, `${page}/print`), /ผ่านบางส่วน/)
})

test('an assessor who concluded an assessment remains its author after their access ends, and the access can be renewed', async (t) => {
  const {chief, outsider, assessment: page} = await setUpAssessmentWithAssessor(t)
  await resubmitForm(t, chief, `${page}/start`, {startsOn: '10/1/2570'})
  await submitAllPracticeScores(t, outsider, page, '4')
  await postAndAssertAccepted(t, outsider, `${page}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${page}/answers`)
  await resubmitForm(t, outsider, `${page}/conclusion`, {summary: 'สรุป'}, 422)
  await submitAssessmentConclusion(t, outsider, page)
  t.is((await chief.client.get(`${page}/received-report`)).status, 409)
  const [{end, renew}] = (await readPageJson(chief, `${page}/assessors`)).members
  await resubmitForm(t, chief, end)
  t.regex(await readHtml(chief, `${page}/print`), /หัวหน้าคณะผู้ประเมิน.*พิมพ์ใจ.*10 ม.ค. 2570.*ผู้สรุปผลการประเมิน/s)
  t.is((await outsider.client.get(page)).status, 403)
  await resubmitForm(t, chief, renew, {toDay: '31/1/2570'})
  await postAndAssertAccepted(t, outsider, `${page}/reopening`)
})

test('a declaration of independence is valid for only one assessment, and only if it is recent', async (t) => {
  const {chief, register} = await setUpUnitUnderAssessment(t)
  const id = await register({declaredOn: '5/1/2565'})
  const prepare = async (kind: string) =>
    `${await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput({kind}))}/assessors`
  const [first, second] = [await prepare('ministry'), await prepare('comptroller-general')]
  const select = async (team: string, declaredOn: string) =>
    (await chief.client.post(team, assessorAppointmentInput(id, {declaredOn}))).status
  t.deepEqual(
    [
      await select(first, ''),
      await select(first, '5/1/2570'),
      await select(second, '5/1/2570'),
      await select(second, '6/1/2570'),
    ],
    [422, 303, 422, 303],
  )
  await resubmitForm(t, chief, (await readPageJson(chief, first)).members[0].declare, {declaredOn: '4/1/2570'})
  t.is((await readPageJson(chief, first)).members[0].declaredOn, '2027-01-04')
})

test('an assessor reads the previous report, its scan and its improvements, but not its sample', async (t) => {
  const {chief, outsider, staff} = await setUpAssessmentWithAssessor(t)
  const page = (await submitWithTextFile(chief, newReport, report, 'รายงาน.txt')).location ?? ''
  const {actions, files} = await readPageJson(chief, page)
  await resubmitForm(t, chief, `${actions[0].href}/follow-ups/new`, {outcome: 'done', words: 'ยกเลิกคำสั่งแล้ว'})
  t.regex(await readHtml(outsider, page), /งดเป็นเจ้าหน้าที่พัสดุ.*ยกเลิกคำสั่งแล้ว/s)
  t.is((await (await staff('hr-head', 'ฝ่ายบุคคล')).client.get(files[0].href)).status, 404)
  const paths = [
    `${page}/print`,
    files[0].href,
    '/audit/quality/standards',
    `${page}/sample`,
    `${page}/received-report`,
  ]
  t.deepEqual(
    await Array.fromAsync(paths, async (path) => (await outsider.client.get(path)).status),
    [200, 200, 200, 404, 403],
  )
})

test('an office can switch to another edition of the standards and define rating bands, but the bands do not set the printed rating and editions are not compared', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const {choose} = await readPageJson(chief, '/audit/quality/standards?edition=global-2024')
  await resubmitForm(t, chief, choose, {bands: '80 ระดับทอง'}, 422)
  await resubmitForm(t, chief, choose, {usedFrom: '1/10/2569', bands: '0 ระดับเงิน\n๘๐ ระดับทอง'})
  const earlier = await postAndAssertAccepted(t, chief, assessments, {year: '2569', startsOn: '1/9/2569'})
  await submitAllPracticeScores(t, chief, earlier, '5')
  await submitAssessmentConclusion(t, chief, earlier)
  const page = await postAndAssertAccepted(t, chief, assessments, {year: '2570'})
  await submitAllPracticeScores(t, chief, page, '3')
  t.regex((await readPageJson(chief, `${page}/conclusion`)).result, /100.0.*ระดับทอง/)
  await resubmitForm(t, chief, `${page}/conclusion`, {summary: 'สรุป'})
  t.regex(await readHtml(chief, `${page}/print`), />ร้อยละ 100.0</)
  t.like((await readPageJson(chief, `${assessments}/comparison`)).items[0].cells, [
    {text: '5.0'},
    {text: '3.0', change: null},
  ])
})

test('the annual report shows the external assessment status at year end, and the handover shows the current status', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  await postAndAssertAccepted(t, chief, newReport, {...report, completedOn: '1/12/2569'})
  await postAndAssertAccepted(t, chief, newReport, {...report, completedOn: '1/7/2564'})
  const annual = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2569'})
  t.regex(await readHtml(chief, `${annual}/print`), /ครบกำหนดเมื่อวันที่ 1 กรกฎาคม.*2569.*ภายนอก 3 ข้อ/)
  const handover = handoverPath(chief.caller.actor.officialId ?? '')
  for (const path of [handover, `${handover}/print`])
    t.regex(await readHtml(chief, path), /ภายในวันที่ 1 ธันวาคม.*2574.*ภายนอก 6 ข้อ/)
})

test('a new letter omits the overall rating that an older release calculated automatically', async (t) => {
  const {chief, deps} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: '2569', dueOn: '30/6/2569'}),
  )
  await submitAllPracticeScores(t, chief, page, '4')
  await resubmitForm(t, chief, `${page}/conclusion`, {verdict: 'ผ่าน', summary: 'สรุป', reportedOn: '1/7/2569'})
  const document = JSON.stringify({
    opening: 'ขอรายงาน',
    closing: 'จึงเรียนมาเพื่อโปรดทราบ',
    blocks: [{kind: 'facts', rows: [{label: 'ผลการประเมิน', value: 'ดีมาก (ร้อยละ 80.0)'}]}],
  })
  await deps.db.updateTable('qualityAssessment').set({verdict: null, conclusion: 'very-good', document}).execute()
  await resubmitForm(t, chief, `${page}/sending`, {sentLetter: 'มห 1', sentOn: '15/1/2570'})
  t.regex(await readHtml(chief, `${page}/letter`), />ร้อยละ 80.0</)
  t.regex(await readHtml(chief, `${page}/print`), /ดีมาก/)
})

test('a quality report cannot be submitted with a date before the assessment’s conclusion, and a date error names the conflicting event', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  await resubmitForm(t, chief, `${page}/proposal`, {route: 'governor', proposedOn: '29/6/2569'}, 422)
  const request = await postAndAssertAccepted(t, chief, `${page}/proposal`, {
    route: 'governor',
    proposedOn: '30/6/2569',
  })
  await createFormSubmitterForLink(t, chief.client, `${request}/paper`).send(
    {signedOn: '1/7/2569', signer: governor.accountId, outcome: 'note'},
    [sampleScanUpload],
  )
  const version = String((await readPageJson(chief, `${page}/dates`)).form.version)
  const refused = await chief.client.post(`${page}/dates`, {completedOn: '2/7/2569', reason: 'พิมพ์ผิด', version})
  t.regex(extractFormErrors(refused.text), /ไม่เกินวันที่รายงานต่อผู้ว่าราชการจังหวัด/)
})

test('the governor’s paper acknowledgement of this year’s quality report can be entered and corrected, even after an approval request was recalled', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, {...report, completedOn: '1/12/2569'})
  const request = await postAndAssertAccepted(t, chief, `${page}/proposal`, {route: 'governor'})
  await postAndAssertAccepted(t, chief, `${request}/recall`, {reason: 'รายงานแล้ว', version: '1'})
  await resubmitForm(t, chief, `${page}/received-report`, {reportedOn: '2/12/2569'})
  await resubmitForm(t, chief, `${page}/sending`, {sentLetter: 'มห 1', sentOn: '4/12/2569'})
  await resubmitForm(t, chief, `${page}/dates`, {reportedOn: '5/12/2569'}, 422)
  await resubmitForm(t, chief, `${page}/dates`, {reportedOn: '3/12/2569'})
})
