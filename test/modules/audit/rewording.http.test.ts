import test, {type ExecutionContext} from 'ava'
import {signedOriginalPath} from '#services/documents'
import {readWordXml} from '../../support/formats/word.ts'
import {setUpFindingResponses} from '../../support/modules/audit/answers.ts'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  approveInput,
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../support/modules/audit/engagement-walk.ts'
import {editWordingAndAssertAccess, findWordingEditorLink} from '../../support/modules/audit/rewording.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {findSignatureFormLink, signatureScan, submitSignatureForm} from '../../support/services/signatures.ts'
import {recordSignedCopy} from '../../support/services/signed-copies.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

const route = {route: 'governor', note: ''}

/** Sends a form with a scan, and asserts that the document's print page then serves the scan. */
async function sendWithScan(
  t: ExecutionContext,
  who: TestPersonWithClient,
  path: string,
  fields: object,
  print: string,
) {
  const {action, form} = await readPageJson(who, path)
  const input = {...fields, version: String(form.version ?? 0)}
  const sent = await who.client.upload(action, input, buildNamedPdfUpload('signed.pdf', 'scan'))
  t.is(sent.status, 303, `${path}: ${extractFormErrors(sent.text)}`)
  t.regex((await who.client.get(`${print}?as=scan`)).text, /^%PDF/, print)
}

type People = Record<'chief' | 'auditor' | 'governor', TestPersonWithClient>

/** Rewords a record's memorandum, has the governor sign it, and records its number, date and scan. */
async function issueMemorandum(
  t: ExecutionContext,
  {chief, auditor, governor}: People,
  page: string,
  outcome = approveInput,
) {
  const print = `${page}/print`
  const assertIssued = await editWordingAndAssertAccess(t, chief, auditor, {from: `${page}/proposal`, print})
  const request = await postAndAssertAccepted(t, chief, `${page}/proposal`, route)
  await postAndAssertAccepted(t, governor, `${request}/signature`, outcome)
  await assertIssued()

  const form = await findSignatureFormLink(chief.client, print)
  t.is((await auditor.client.get(form)).status, 403)
  t.notRegex(await fetchPrintedDocumentText(chief.client, print), /ที่ มห 0017\.6\/\d/)
  t.notRegex(await fetchPrintedDocumentText(chief.client, `${request}/print`), /แก้ไขเอกสารด้วยลายมือ/)
  const signed = {
    paperNumber: 'มห 0017.6/4321',
    doneOn: '14/1/2570',
    reason: 'ตามทะเบียน',
    signerChanges: 'ตัดย่อหน้าสุดท้าย',
  }
  t.is((await submitSignatureForm(chief.client, form, signed, signatureScan)).status, 303, print)
  t.regex((await chief.client.get(`${print}?as=scan`)).text, /^%PDF/, print)
  t.regex(await fetchPrintedDocumentText(chief.client, `${request}/print`), /แก้ไขเอกสารด้วยลายมือ/)
  for (const address of [print, `${request}/print`])
    t.regex(await fetchPrintedDocumentText(governor.client, address), /ที่ มห 0017\.6\/4321\s*วันที่ 14 มกราคม 2570/)
  const file = await fetch(`${chief.client.url}${print}?as=word`, {headers: {cookie: chief.cookie}})
  t.regex((await readWordXml(await file.bytes())).replace(/<[^>]*>/g, ''), /0017\.6\/4321/)
}

test('the memoranda for the audit plans, the charter and the annual report can be reworded, and get a document number after the governor’s decision', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, chief, agency, plan} = office
  await editWordingAndAssertAccess(t, chief, auditor, {print: '/audit/risk/print?year=2571'})
  await recordSignedCopy(t, chief.client, auditor.client, '/audit/risk/print?year=2571')
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const years = {fromYear: '2571', toYear: '2573', strategy: 'ตรวจเรื่องเสี่ยงสูงก่อน', version: '0'}
  const longTerm = await postAndAssertAccepted(t, auditor, '/audit/long-term-plans', years)
  const road = {what: 'ถนน', agencyId: agency, kind: 'compliance', years: ['2571'], why: '', version: '0'}
  await postAndAssertAccepted(t, auditor, `${longTerm}/items`, road)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'วัตถุประสงค์', version: '0'})
  for (const page of [plan, longTerm, charter]) await issueMemorandum(t, office, page)

  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  const parts = ['overview', 'significantRisks', 'fraudRisk', 'complaintSystem', 'financialControl', 'lawsuits']
  await submitLinkedForm(t, auditor, `${report}/edit`, Object.fromEntries(parts.map((part) => [part, 'ไม่มี'])))
  await issueMemorandum(t, office, report, acknowledgeDecisionInput)
})

test('the audit report and the letters about its findings can be reworded, and accept their signed scans', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, chief, governor, report, address} = office
  const id = await office.issued({severity: 'ร้ายแรง', seriousNotedOn: today})
  const urgent = `/audit/findings/${id}/urgent-report`
  const assertUrgent = await editWordingAndAssertAccess(t, auditor, governor, {from: urgent, print: `${urgent}/print`})
  await sendWithScan(t, auditor, urgent, {reportedOn: today, letter: 'มห 1'}, `${urgent}/print`)
  await assertUrgent()
  await office.answers(id)
  await issueMemorandum(t, office, report, acknowledgeDecisionInput)

  const assertCovering = await editWordingAndAssertAccess(t, auditor, governor, {
    from: `${address}/closing`,
    print: `${report}/letter`,
  })
  const sending = {others: 'สำนักงานคลังจังหวัดมุกดาหาร', letter: 'มห 2', sentOn: today, way: 'letter'}
  const copy = {...sending, others: 'กรมบัญชีกลาง', signerChanges: 'ตัดย่อหน้า'}
  t.is((await auditor.client.post(`${address}/distribution/report`, copy)).status, 422)
  await sendWithScan(t, auditor, `${address}/distribution/report/new`, sending, `${report}/letter`)
  await assertCovering()
  for (const print of [`${address}/follow-up/print`, `/audit/findings/report?from=1/10/2569&to=${today}`]) {
    await editWordingAndAssertAccess(t, chief, auditor, {print})
    await recordSignedCopy(t, chief.client, auditor.client, print)
  }

  const edition = await office.withdraws(id)
  const editor = await findWordingEditorLink(chief, `${edition}/proposal`)
  t.is((await auditor.client.get(editor)).status, 403)
  await submitEditedWording(chief.client, editor, (text) => `${text} โดยด่วน`)
  const request = await postAndAssertAccepted(t, chief, `${edition}/proposal`, route)
  await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
  t.regex(await fetchPrintedDocumentText(chief.client, `${request}/print`), /ต่อไป โดยด่วน/)
  const print = `${edition}/print`
  const assertEdition = await editWordingAndAssertAccess(t, auditor, governor, {from: `${edition}/letter`, print})
  const original = signedOriginalPath('finding-edition', idFromPath(edition), 2)
  const numbered = {paperNumber: 'มห 3', doneOn: today}
  t.is((await submitSignatureForm(auditor.client, original, numbered, signatureScan)).status, 303)
  t.regex((await auditor.client.get(`${print}?as=scan`)).text, /^%PDF/)
  await assertEdition()
  t.is((await readPageJson(auditor, `${edition}/letter`)).form.fields.letter.value, 'มห 3')
})

test('the cover letter of a draft report can be printed before it has a number, and signed documents are unaffected by later name changes', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {deps, chief, auditor, engagement, agency, people} = office
  t.is((await readPageJson(chief, engagement)).prints[0].href, `${engagement}/notice/print`)
  for (const {come} of engagementLifecycleStages.slice(0, 5)) await come(t, office)
  const from = `${engagement}/draft-report`
  const print = `${engagement}/report/draft-letter`
  const assertIssued = await editWordingAndAssertAccess(t, chief, auditor, {from, print})
  t.like(await readPageJson(chief, print), {letter: null, date: null})
  t.regex(await fetchPrintedDocumentText(chief.client, print), /มีข้อตรวจพบ 1 ข้อ.*เบิกค่าเดินทาง/s)
  await sendWithScan(t, chief, from, {onDay: today, letter: 'มห 3', responseDueOn: '14/2/2570'}, print)
  await assertIssued()
  t.notRegex(await fetchPrintedDocumentText(chief.client, print), /\.{4}/)
  for (const letter of [print, `${engagement}/notice/print`])
    t.regex((await readPageJson(chief, letter)).responsibleUnit, /ตรวจสอบภายใน/)

  deps.clock.today = () => '2027-01-20'
  const naming = {manner: 'change', since: '18/1/2570', version: '1', ministry: 'กระทรวงการคลัง'}
  await postAndAssertAccepted(t, people.hr, `/personnel/units/${agency}/naming`, {...naming, name: 'สำนักงานชื่อใหม่'})
  await postAndAssertAccepted(t, people.hr, `/personnel/officials/${auditor.caller.actor.officialId}/entries/name`, {
    ...{formerTitle: 'นาย', formerFirstName: 'สอง', formerSurname: 'ใจดี', nameCause: 'choice'},
    ...{newTitle: 'นาย', newFirstName: 'สอง', newSurname: 'สกุลใหม่', validFrom: '18/1/2570'},
  })
  t.regex((await readPageJson(chief, engagement)).lead, /ชื่อใหม่/)
  t.regex((await chief.client.get(`${engagement}/team`)).text, /สกุลใหม่/)
  const paper = (await readPageJson(chief, `${engagement}/papers`)).items[0].href
  for (const page of [`${engagement}/plan`, `${engagement}/programme`, paper])
    t.notRegex(await fetchPrintedDocumentText(chief.client, `${page}/print`), /ชื่อใหม่|สกุลใหม่/, page)
})

test('a quality report and its letter can be reworded, and show a caveat until the office confirms the rating levels', async (t) => {
  const office = await setUpAuditOffice(t)
  const {chief, auditor} = office
  const page = await postAndAssertAccepted(t, auditor, '/audit/quality/assessments', {year: '2569'})
  await submitAllPracticeScores(t, auditor, page, '4')
  await submitAssessmentConclusion(t, chief, page)
  await issueMemorandum(t, office, page, acknowledgeDecisionInput)
  const print = `${page}/letter`
  const assertIssued = await editWordingAndAssertAccess(t, chief, auditor, {from: `${page}/sending`, print})

  const caveats = () =>
    Array.fromAsync([page, `${page}/print`, print], async (path) =>
      (await chief.client.get(path)).text.includes('ยังไม่ได้ตรวจสอบกับแบบประเมินของผู้ประเมิน'),
    )
  t.deepEqual(await caveats(), [true, true, true])
  const administrator = await office.staff('administrator', 'ผู้ดูแลระบบ')
  await postAndAssertAccepted(t, administrator, '/settings/audit.qualityLevelsChecked', {
    value: 'on',
    reason: 'เทียบแล้ว',
  })
  t.deepEqual(await caveats(), [false, false, false])

  await sendWithScan(t, chief, `${page}/sending`, {sentLetter: 'มห 1', sentOn: today}, print)
  await assertIssued()
  // The sentence that was added to the report is not a change to the assessment's results. A newly started amendment
  // therefore has no changes and can be discarded.
  await resubmitForm(t, chief, `${page}/revision`)
  await resubmitForm(t, chief, `${page}/revision/removal`)
})
