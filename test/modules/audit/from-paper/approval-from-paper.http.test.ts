import test from 'ava'
import {decisionPath} from '#services/approvals'
import {verifyTrail} from '#services/seals'
import {
  paperApprovalInput,
  readActionsSignedOnPaper,
  sampleScanUpload,
  setUpAuditUnitWithDraftPlan,
  submitWithScan,
} from '../../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../../support/modules/audit/auditables.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {findStepWithdrawalPath} from '../../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../../support/services/wording.ts'

const paper = {...paperApprovalInput, riskAssessedOn: '20/8/2569'}
const published = {publishedOn: '28/9/2569', publishedLetter: 'ยส 0017.5/ว 42'}
const reason = 'พิมพ์ผิด'

type Office = Awaited<ReturnType<typeof setUpAuditUnitWithDraftPlan>>
const planRow = ({deps}: Office) => deps.db.selectFrom('annualAuditPlan').selectAll().executeTakeFirstOrThrow()
const risks = ({deps}: Office) => deps.db.selectFrom('riskAssessment').selectAll().executeTakeFirstOrThrow()

test('a plan recorded from paper keeps its actual approval date in September and its risk assessment date in August', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, auditor, record, refused, deps} = office
  t.is((await submitWithScan(auditor.client, `${plan}/from-paper`, paper)).status, 403)
  await record(`${plan}/from-paper`, {...paper, ...published})
  t.like(await planRow(office), {approvedOn: '2026-09-25', approvedBy: 'governor', publishedOn: '2026-09-28'})
  t.like(await risks(office), {completedOn: '2026-08-20'})
  t.is((await readActionsSignedOnPaper(chief.client, plan)).length, 2)
  t.is((await readPageJson(chief, '/recorded-later')).items.length, 3, 'assessment, approval and publication')
  await refused(`${plan}/from-paper`, paper)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('entering the scores of a risk assessment that was done on paper keeps its original date, and the scores are then locked', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, agency, record} = office
  const road = await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(agency, {year: '2570'}))
  await record(`${plan}/from-paper`, paper)
  await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2570')
  await postAndAssertAccepted(t, chief, `${road}/risk`, riskScoreInput('3'))
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2570', summary: 'ตามเอกสาร'})
  t.like(await risks(office), {completedOn: '2026-08-20'})
  t.is((await chief.client.post('/audit/risk/reopening/2570', {})).status, 409)
})

test('the date of the risk assessment can be added once to a plan that was recorded without it', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, record} = office
  await record(`${plan}/from-paper`, paperApprovalInput)
  await postAndAssertAccepted(t, chief, `${plan}/risks-assessed`, {riskAssessedOn: '20/8/2569'})
  t.is((await chief.client.post(`${plan}/risks-assessed`, {riskAssessedOn: '21/8/2569'})).status, 409)
  t.like(await risks(office), {completedOn: '2026-08-20'})
})

test('a paper approval without a scan or with impossible dates is rejected', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, agency, refused} = office
  const path = `${plan}/from-paper`
  t.regex(await refused(path, {...paper, publishedOn: '1/9/2569'}, []), /โปรดแนบไฟล์สแกน.*ต้องไม่อยู่ก่อน/s)
  t.regex(await refused(path, {...paper, riskAssessedOn: '20/8/2570'}), /ยังไม่ถึงวันที่ที่ระบุ/)
  const road = await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(agency, {year: '2570'}))
  await postAndAssertAccepted(t, chief, `${road}/risk`, riskScoreInput('3'))
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2570', summary: 'ตามเอกสาร'})
  t.regex(await refused(path, paperApprovalInput), /โปรดระบุวันที่ประเมินจริง/)
  const empty = await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2569'})
  t.regex(await refused(`${empty}/from-paper`, paper), /นำเข้ารายการตรวจสอบของแผนก่อน/)
  t.is((await planRow(office)).approvedOn, null)
})

test('a plan’s mistyped dates can be corrected, and its printed memorandum never shows the date of data entry', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, record, refused, mark} = office
  await record(`${plan}/from-paper`, {...paper, ...published})
  await record((await mark(plan, 'ประเมินความเสี่ยง')).correct, {doneOn: '2/8/2569', reason}, [])
  const {correct} = await mark(plan, 'อนุมัติ')
  t.regex(await refused(correct, {...paperApprovalInput, doneOn: '29/9/2569', reason}, []), /ต้องไม่อยู่ก่อน/)
  await office.deps.db.updateTable('planItem').set({what: 'ไม่เคยลงนาม'}).execute()
  await record(correct, {...paperApprovalInput, doneOn: '15/9/2569', reason}, [])
  t.like(await planRow(office), {approvedOn: '2026-09-15'})
  t.like(await risks(office), {completedOn: '2026-08-02'})
  const {model} = await office.deps.db
    .selectFrom('issuedPaper')
    .select('model')
    .orderBy('edition', 'desc')
    .executeTakeFirstOrThrow()
  t.regex(model, /(15|๑๕) กันยายน|2026-09-15/)
  t.notRegex(model, /มกราคม|2027-01-25|ไม่เคยลงนาม/)
  t.is((await chief.client.get(`${plan}/print`)).status, 200)
})

test('withdrawing a plan’s approval returns it to draft and keeps its engagements; withdrawing a later version restores the previous one', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, deps, record, refused, mark} = office
  await record(`${plan}/from-paper`, {...paper, ...published})
  const {lineageId} = await deps.db.selectFrom('planItem').selectAll().executeTakeFirstOrThrow()
  await postAndAssertAccepted(t, chief, `/audit/engagements/planned/${lineageId}`)
  const {withdraw} = await mark(plan, 'อนุมัติ')
  t.regex(await refused(withdraw, {reason, confirmed: 'none'}, []), /จำนวนงานตรวจสอบที่อยู่ในแผน/)
  await record(withdraw, {reason}, [])
  t.like(await planRow(office), {approvedOn: null, publishedOn: null})
  t.like(await risks(office), {completedOn: null, frozenAt: null})
  t.deepEqual(await readActionsSignedOnPaper(chief.client, plan), [])
  t.regex(await refused(`${plan}/removal`, {reason}, []), /จึงลบไม่ได้/)

  await office.recordOwn(`${plan}/from-paper`, paper)
  const first = await mark(plan, 'อนุมัติ')
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  t.regex(await refused(first.withdraw, {reason}, []), /มีฉบับถัดไปแล้ว/)
  t.regex(await refused(`${plan}/from-paper`, {...paperApprovalInput, doneOn: '1/9/2569'}), /ฉบับก่อนหน้า/)
  await office.recordOwn(`${plan}/from-paper`, {...paperApprovalInput, doneOn: '1/12/2569'})
  const second = (await readActionsSignedOnPaper(chief.client, plan)).find(({doneOn}) => doneOn === '2026-12-01')
  await record(second?.withdraw ?? '', {reason}, [])
  const editions = await deps.db.selectFrom('planEdition').select('state').orderBy('number').execute()
  t.deepEqual(editions, [{state: 'approved'}, {state: 'draft'}])
  t.like(await planRow(office), {approvedOn: '2026-09-25'})
})

test('a charter approval that was signed on paper can be entered and corrected, and can be withdrawn until the charter is reviewed', async (t) => {
  const {chief, deps, record, recordOwn, refused, mark} = await setUpAuditUnitWithDraftPlan(t)
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'กฎบัตร'})
  const row = () => deps.db.selectFrom('auditCharter').selectAll().executeTakeFirstOrThrow()
  await record(`${charter}/from-paper`, {...paperApprovalInput, ...published})
  await record((await mark(charter, 'อนุมัติ')).correct, {...paperApprovalInput, doneOn: '5/9/2569', reason}, [])
  t.like(await row(), {state: 'approved', approvedOn: '2026-09-05', publishedOn: '2026-09-28'})
  await record((await mark(charter, 'อนุมัติ')).withdraw, {reason}, [])
  t.like(await row(), {state: 'draft', approvedOn: null, publishedOn: null})
  await recordOwn(`${charter}/from-paper`, paperApprovalInput)
  await record(`${charter}/review`, {reviewedOn: '5/1/2570', result: 'fit'}, [])
  t.regex(await refused((await mark(charter, 'อนุมัติ')).withdraw, {reason}, []), /ฉบับแก้ไขแทน/)
})

test('an unlisted signer of an approval from paper keeps the stated capacity through corrections', async (t) => {
  const {chief, staff, record, mark} = await setUpAuditUnitWithDraftPlan(t)
  await staff('governor', 'นายวิชัย ปกครองดี')
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'กฎบัตร'})
  const acting = {signer: 'นายมานะ แทนคุน', signerCapacity: 'acting-for', signerPost: 'ปลัดจังหวัด'}
  await record(`${charter}/from-paper`, {...paperApprovalInput, ...acting, doneOn: '15/1/2570'})
  const {correct} = await mark(charter, 'อนุมัติ')
  for (const [typed, expected] of [
    [{signer: 'นายมานะ แทนคุณ'}, /\(นายมานะ แทนคุณ\)\s+ปลัดจังหวัด รักษาราชการแทน\s+ผู้ว่า/],
    [{signerPost: 'รองผู้ว่าราชการจังหวัด'}, /\(นายมานะ แทนคุณ\)\s+รองผู้ว่าราชการจังหวัด รักษาราชการแทน\s+ผู้ว่า/],
    [{signer: 'นายวิชัย ปกครองดี'}, /\(นายวิชัย ปกครองดี\)\s+ผู้ว่า/],
  ] as const) {
    await record(correct, {...prefilledValues((await readPageJson(chief, correct)).form), ...typed, reason}, [])
    t.regex(await fetchPrintedDocumentText(chief.client, `${charter}/print`), expected)
  }
})

test('a long-term plan approval that was signed on paper can be entered and corrected, and can be withdrawn until an annual plan cites the plan', async (t) => {
  const {chief, agency, deps, record, recordOwn, refused, mark} = await setUpAuditUnitWithDraftPlan(t)
  const plan = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2569',
    toYear: '2573',
    strategy: 'ตามความเสี่ยง',
  })
  await refused(`${plan}/from-paper`, paperApprovalInput)
  await postAndAssertAccepted(t, chief, `${plan}/items`, {
    what: 'การเงิน',
    agencyId: agency,
    kind: 'financial',
    years: '2570',
    version: '0',
  })
  const row = () => deps.db.selectFrom('longTermAuditPlan').selectAll().executeTakeFirstOrThrow()
  await record(`${plan}/from-paper`, paperApprovalInput)
  await record((await mark(plan, 'อนุมัติ')).correct, {...paperApprovalInput, doneOn: '5/9/2569', reason}, [])
  t.like(await row(), {state: 'approved', approvedOn: '2026-09-05'})
  await record((await mark(plan, 'อนุมัติ')).withdraw, {reason}, [])
  t.like(await row(), {state: 'draft'})
  await recordOwn(`${plan}/from-paper`, paperApprovalInput)
  await postAndAssertAccepted(t, chief, '/audit/plans', {year: '2571'})
  t.regex(await refused((await mark(plan, 'อนุมัติ')).withdraw, {reason}, []), /อ้างอิงแผนฉบับนี้/)
})

test('a wrongly recorded signature on a submitted plan can be withdrawn until the plan is published', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, governor, deps, record, refused} = office
  await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  const path = decisionPath(id)
  const signed = {signer: governor.accountId, outcome: 'approve', signedOn: '25/1/2570'}
  const sign = (by: typeof record | typeof office.recordOwn) =>
    by(`${path}/paper`, signed, [{...sampleScanUpload, field: 'scan'}])
  await sign(record)
  await record(await findStepWithdrawalPath(deps, path), {reason}, [])
  t.is((await planRow(office)).approvedOn, null)
  await sign(office.recordOwn)
  await record(`${plan}/publication`, {...published, publishedOn: '25/1/2570'}, [])
  t.regex(await refused(await findStepWithdrawalPath(deps, path), {reason}, []), /ฉบับแก้ไขแทน/)
})

test('a plan’s earlier approval date applies once the governor’s confirming signature is recorded from paper and verified by a second person', async (t) => {
  const office = await setUpAuditUnitWithDraftPlan(t)
  const {plan, chief, governor, recordOwn} = office
  const earlier = {earlierOn: '25/9/2569', earlierBy: 'governor', earlierLetter: 'มห 1/1'}
  t.is(await submitWithReason(chief.client, `${plan}/foundation`, earlier), 303)
  const request = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  const signed = {signer: governor.accountId, outcome: 'approve', signedOn: '25/1/2570'}
  await recordOwn(`${request}/paper`, signed, [{...sampleScanUpload, field: 'scan'}])
  t.like(await planRow(office), {approvedOn: '2026-09-25'})
})
