import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {externalAssessmentRuleSubject} from '#modules/quality/assessment/external-assessment.rule-subject.ts'
import {
  type DecisionTable,
  documentCell,
  hashRequestContent,
  listRequestDifferences,
  numericCell,
  parseDecisionContent,
} from '#services/approvals'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {submitWithTextFile} from '../../support/modules/audit/external-findings.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {assessorAppointmentInput, setUpAssessmentWithAssessor} from '../../support/modules/quality/assessors.ts'
import {
  externalAssessmentInput,
  externalAssessmentsUrl,
  setUpStartedPeerAssessment,
} from '../../support/modules/quality/quality.ts'

const assessments = '/audit/quality/assessments'
const newReport = `${externalAssessmentsUrl}/received-report`
const report = {
  kind: 'comptroller-general',
  form: 'full',
  assessorNames: 'นางสุภาวดี ศรีประเสริฐ',
  completedOn: '30/6/2569',
  verdict: 'เป็นไปตามมาตรฐาน',
  'recommendation-1': 'งดเป็นเจ้าหน้าที่พัสดุ',
}
const readHtml = async ({client}: TestPersonWithClient, path: string) => (await client.get(path)).text
const propose = (t: ExecutionContext, chief: TestPersonWithClient, page: string) =>
  postAndAssertAccepted(t, chief, `${page}/proposal`, {route: 'governor', note: ''})

async function planRemedy(t: ExecutionContext, chief: TestPersonWithClient, page: string) {
  const plan = {remedy: 'ขอแก้คำสั่ง', ownerId: chief.caller.actor.officialId ?? '', dueOn: '30/6/2570'}
  await resubmitForm(t, chief, `${(await readPageJson(chief, page)).actions[0].href}/plan`, plan)
}

/** Compares a request with the records as if an earlier release had stored it with this content. */
function compareWithoutFacts(deps: Deps, request: DecisionTable, content: string) {
  const contentHash = hashRequestContent({...request, document: parseDecisionContent({content})})
  return listRequestDifferences(deps, deps.db, {...request, content, contentHash, facts: null})
}

test('the letter for an amended report cites the earlier letter, but correcting a letter number adds no citation', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  const sendLetter = (sentLetter: string) =>
    resubmitForm(t, chief, `${page}/sending`, {sentLetter, sentOn: '15/1/2570'})
  await postAndAssertAccepted(t, governor, `${await propose(t, chief, page)}/signature`, acknowledgeDecisionInput)
  await sendLetter('มห 0017/8')
  await sendLetter('มห 0017/88')
  t.notRegex(await readHtml(chief, `${page}/letter`), /อ้างถึง/)
  await resubmitForm(t, chief, `${page}/revision`)
  await postAndAssertAccepted(t, governor, `${await propose(t, chief, page)}/signature`, acknowledgeDecisionInput)
  for (const path of [page, `${page}/letter`]) t.regex(await readHtml(chief, path), /letter\?edition(=|&#x3D;)2/)
  for (const number of [null, 'มห 0017/9', 'มห 0017/99']) {
    if (number) await sendLetter(number)
    t.regex(await readHtml(chief, `${page}/letter`), /อ้างถึง.*หนังสือสำนักงานจังหวัด ที่ มห 0017\/88 ลงวันที่ 15 มกราคม 2570/)
  }
})

test('a quality report prints recommendation sources and the maximum score, and an approval request made before they were printed is not flagged as changed', async (t) => {
  const {chief, governor, assessor, assessment: page, deps} = await setUpStartedPeerAssessment(t)
  const previous = await postAndAssertAccepted(t, chief, newReport, report)
  await planRemedy(t, chief, previous)
  t.regex(await readHtml(assessor, previous), /ขอแก้คำสั่ง.*งดเป็นเจ้าหน้าที่พัสดุ/s)
  t.regex((await readPageJson(chief, page)).earlier[0].source, /กรมบัญชีกลาง.*2569/)
  await submitAllPracticeScores(t, assessor, page, '4')
  await postAndAssertAccepted(t, assessor, `${page}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${page}/answers`)
  await submitAssessmentConclusion(t, assessor, page)
  const path = await propose(t, chief, page)
  t.regex(await readHtml(chief, `${page}/print`), /เต็ม 5.*ยังไม่ยุติ.*กรมบัญชีกลาง.*2569.*งดเป็นเจ้าหน้าที่พัสดุ.*ขอแก้คำสั่ง/s)

  const request = await deps.db
    .selectFrom('decision')
    .selectAll()
    .where('id', '=', idFromPath(path))
    .executeTakeFirstOrThrow()
  const document = parseDecisionContent({
    ...request,
    content: request.content.replace('ผู้สรุปผลการประเมิน', 'ผู้ลงนามสรุปผลในระบบ'),
  })
  const [scores, earlier] = document.blocks.filter((block) => block.kind === 'table')
  if (!scores || !earlier) return t.fail('the report has two tables')
  scores.head[2] = numericCell('คะแนน')
  earlier.head = ['รหัส', 'สิ่งที่จะทำ', 'ผู้รับผิดชอบ', 'กำหนดเสร็จ'].map(documentCell)
  earlier.rows = earlier.rows.map((row) => [documentCell('-'), ...row.slice(2)])
  const content = JSON.stringify(document)
  t.deepEqual(await compareWithoutFacts(deps, request, content), [])
  await postAndAssertAccepted(t, governor, `${path}/signature`, acknowledgeDecisionInput)
  await resubmitForm(t, chief, `${page}/revision`)
  await deps.db.updateTable('decision').set({content, facts: null}).where('id', '=', request.id).execute()
  await resubmitForm(t, chief, `${page}/revision/removal`)
})

test('signers of a quality report are warned while an action in its improvement plan lacks an owner or a due date', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const warning = /ยังไม่ระบุผู้รับผิดชอบหรือกำหนดเสร็จ 1 ข้อ/
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  const request = await propose(t, chief, page)
  for (const path of [`${page}/print`, request, `${request}/print`]) t.regex(await readHtml(governor, path), warning)
  await postAndAssertAccepted(t, governor, `${request}/signature`, acknowledgeDecisionInput)
  await planRemedy(t, chief, page)
  t.regex(await readHtml(chief, `${page}/letter`), warning)
  await resubmitForm(t, chief, `${page}/revision`)
  t.notRegex(await readHtml(governor, await propose(t, chief, page)), warning)
})

test('the assessment comparison shows each change as the difference of the rounded scores, and skips an external report that has no scores', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  await postAndAssertAccepted(t, chief, newReport, report)
  for (const year of ['2568', '2570']) {
    const page = await postAndAssertAccepted(t, chief, assessments, {year})
    await submitAllPracticeScores(t, chief, page, '5', {'1000.1': year === '2568' ? '3' : '4'})
    await submitAssessmentConclusion(t, chief, page)
  }
  t.like((await readPageJson(chief, `${assessments}/comparison`)).items[0].cells, [
    {text: '4.3', change: null},
    {text: null, change: null},
    {text: '4.7', change: '▲ 0.4'},
  ])
})

test('an appointed assessor is treated as an author of a received external report only if the report names that assessor', async (t) => {
  const {chief, assessment: page, deps} = await setUpAssessmentWithAssessor(t)
  const readFacts = async () => (await externalAssessmentRuleSubject.facts(deps, {ids: [idFromPath(page)]}))[0]?.facts
  const readRole = async () => (await readPageJson(chief, `${page}/assessors`)).members[0].role
  const lead = await readRole()
  await resubmitForm(t, chief, `${page}/received-report`, {...report, completedOn: '15/1/2570'})
  t.regex(await readHtml(chief, `${page}/assessors`), /สุภาวดี/)
  t.is(await readRole(), 'ไม่มีชื่อในรายงานที่ได้รับ')
  t.like(await readFacts(), {assessorsIndependent: undefined})
  await resubmitForm(t, chief, `${page}/received-report`, {assessorNames: 'น.ส. พิมพ์ใจ  รัตนากร นครพนม'})
  t.is(await readRole(), lead)
  t.like(await readFacts(), {assessorsIndependent: true})
})

test('an assessment still in preparation switches to the edition of standards that the audit unit adopts', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  const readEdition = async () => (await readPageJson(chief, page)).facts[0]
  const before = await readEdition()
  await resubmitForm(t, chief, '/audit/quality/editions/global-2024', {usedFrom: '1/10/2569'})
  const adopted = await readEdition()
  t.notDeepEqual(adopted, before)
  await resubmitForm(t, chief, `${page}/received-report`, {...report, completedOn: '15/1/2570'})
  t.deepEqual(await readEdition(), adopted)
})

test('each edit of a received report can add fifteen more recommendations, as the form explains', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const rows = Object.fromEntries(Array.from({length: 15}, (_, index) => [`recommendation-${index + 1}`, 'ปรับปรุง']))
  t.regex(await readHtml(chief, newReport), /15 ข้อ.*แก้ไขรายงานที่ได้รับ/)
  const page = await postAndAssertAccepted(t, chief, newReport, {...report, ...rows})
  await resubmitForm(t, chief, `${page}/received-report`, rows)
  t.is((await readPageJson(chief, page)).actions.length, 30)
})

test('the assessor of a later assessment can open the earlier received report, but not its working files or notes', async (t) => {
  const {
    chief,
    outsider,
    assessment: page,
    sampled,
    staff,
    register,
    accountNameOf,
    deps,
  } = await setUpAssessmentWithAssessor(t)
  await postAndAssertAccepted(t, outsider, `${page}/notes`, {about: '', words: 'ข้อสงสัยส่วนตัว'})
  const [note] = (await readPageJson(outsider, `${page}/notes`)).items
  await submitWithTextFile(chief, newReport, {...report, kind: 'peer', completedOn: '15/1/2570'}, 'รายงาน.txt')
  const {actions, files} = await readPageJson(chief, page)
  const {action, form} = await readPageJson(chief, `${actions[0].href}/follow-ups/new`)
  const progress = {outcome: 'progress', words: 'ร่างแล้ว', onDay: '15/1/2570', version: String(form.version)}
  await submitWithTextFile(chief, action, progress, 'ร่าง.txt')
  const working = await deps.db
    .selectFrom('file')
    .select('id')
    .where('subjectId', '=', actions[0].id)
    .executeTakeFirstOrThrow()
  const name = 'นายวิทยา แสงอรุณ'
  const later = await staff(null, name)
  const next = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput({year: '2571'}))
  await postAndAssertAccepted(
    t,
    chief,
    `${next}/assessors`,
    assessorAppointmentInput(await register({name}), {accountName: await accountNameOf(later)}),
  )
  t.is((await later.client.get(files[0].href)).status, 200)
  t.notRegex(await readHtml(later, page), /ข้อสงสัยส่วนตัว|ร่าง\.txt/)
  const closed: [TestPersonWithClient, string][] = [
    [chief, `/files/${working.id}`],
    [outsider, `${page}/notes`],
    [outsider, note.edit],
    [outsider, `${page}/sample`],
    [outsider, `/audit/engagements/${sampled[0]}`],
  ]
  for (const [owner, path] of closed)
    t.deepEqual([(await owner.client.get(path)).status, (await later.client.get(path)).status], [200, 404], path)
})

test('when the governor acknowledged a quality report on paper, the system’s printout says that it is not the signed report', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  t.notRegex(await readHtml(chief, `${page}/print`), /ไม่ใช่ฉบับที่ลงนาม/)
  await resubmitForm(t, chief, `${page}/received-report`, {reportedOn: '10/7/2569'})
  t.regex(await readHtml(chief, `${page}/print`), /10 กรกฎาคม.*2569.*ไม่ใช่ฉบับที่ลงนาม/)
})

test('a recommendation from an external assessment keeps its external source when a later self-assessment follows it up', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const [external] = (await readPageJson(chief, await postAndAssertAccepted(t, chief, newReport, report))).actions
  const self = await postAndAssertAccepted(t, chief, assessments, {year: '2570'})
  await submitAllPracticeScores(t, chief, self, '5')
  const recommendations = {'recommendation-1': 'แยกงานพัสดุ', 'recommendation-2': 'แก้คำสั่งพัสดุ'}
  await resubmitForm(t, chief, `${self}/conclusion`, {summary: 'ควรปรับปรุง', ...recommendations})
  const [first, second] = (await readPageJson(chief, self)).actions
  const link = (from: {href: string}, to: {href: string}) =>
    resubmitForm(t, chief, `${from.href}/sameness`, {sameAsId: idFromPath(to.href), words: 'เรื่องเดียวกัน'})
  const readStatus = () => readHtml(chief, `/personnel/officials/${chief.caller.actor.officialId}/handover/print`)
  t.regex(await readStatus(), /ภายนอก 1 ข้อ และจากการประเมินตนเอง 2 ข้อ/)
  await link(external, first)
  t.regex(await readStatus(), /ภายนอก 1 ข้อ และจากการประเมินตนเอง 1 ข้อ/)
  await link(first, second)
  t.regex(await readStatus(), /ภายนอก 1 ข้อ และจากการประเมินตนเอง 0 ข้อ/)
})

test('a quality report with only one date labels it as the completion date, and an approval request with the older label is not flagged as changed', async (t) => {
  const {chief, deps} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  const path = await propose(t, chief, page)
  const html = await readHtml(chief, `${page}/print`)
  t.regex(html, /วันที่ประเมินแล้วเสร็จ.{0,200}30 มิ\.ย\. 2569/s)
  t.notRegex(html, /ช่วงเวลาประเมิน/)
  const request = await deps.db
    .selectFrom('decision')
    .selectAll()
    .where('id', '=', idFromPath(path))
    .executeTakeFirstOrThrow()
  const compare = (content: string) => compareWithoutFacts(deps, request, content)
  const earlier = request.content.replace('วันที่ประเมินแล้วเสร็จ', 'ช่วงเวลาประเมิน')
  t.deepEqual([await compare(request.content), await compare(earlier)], [[], []])
  t.is((await compare(request.content.replace('30 มิ.ย.', '29 มิ.ย.'))).length, 1)
})

test('an amended assessment’s page is labelled as a draft amendment until the governor acknowledges the amendment', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  const isDraft = async () => /ร่างฉบับแก้ไข/.test((await readPageJson(chief, page)).lead)
  t.false(await isDraft())
  await postAndAssertAccepted(t, governor, `${await propose(t, chief, page)}/signature`, acknowledgeDecisionInput)
  await resubmitForm(t, chief, `${page}/revision`)
  t.true(await isDraft())
  await postAndAssertAccepted(t, governor, `${await propose(t, chief, page)}/signature`, acknowledgeDecisionInput)
  t.false(await isDraft())
})

test('the report’s edit form warns if a recommendation has an improvement plan, and the history keeps a deleted plan', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, newReport, report)
  const warning = /แผนปรับปรุงของข้อนี้จะถูกลบด้วย/
  t.notRegex(await readHtml(chief, `${page}/received-report`), warning)
  await planRemedy(t, chief, page)
  t.regex(await readHtml(chief, `${page}/received-report`), warning)
  const id = idFromPath((await readPageJson(chief, page)).actions[0].href)
  await resubmitForm(t, chief, `${page}/received-report`, {[`recommendation-${id}`]: ''})
  t.deepEqual((await readPageJson(chief, page)).actions, [])
  t.regex(await readHtml(chief, page), /ลบข้อเสนอแนะ.*งดเป็นเจ้าหน้าที่พัสดุ.*ขอแก้คำสั่ง/s)
})
