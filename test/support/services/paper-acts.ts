// Fixtures for tests that enter a document signed on paper. Each fixture creates a record, such as a draft plan, in the
// minimal office with four accounts, and stops just before the signed document is entered.
import type {ExecutionContext} from 'ava'
import type {Client} from '../app.ts'
import {sampleScanUpload, submitWithScan} from '../modules/audit/audit-paper.ts'
import {extractFormErrors, idFromPath, planItemInput, postAndAssertAccepted} from '../modules/audit/audit-plans.ts'
import type {FourAccountOffice} from './four-accounts.ts'
import {buildCsvUploads, findingImportCsvHeader, pastFieldworkStartInput} from './moving-in/audit.ts'

export const today = '25/1/2570'

/** Sends a form with its version and a scan, and expects it to be accepted. */
export async function submitAcceptedWithScan(
  t: ExecutionContext,
  {client}: {client: Client},
  path: string,
  fields = {},
  files = [sampleScanUpload],
) {
  const sent = await submitWithScan(client, path, fields, files)
  t.is(sent.status, 303, `${path}: ${extractFormErrors(sent.text)}`)
  return sent
}

export const buildTreasuryPlanItemInput = ({treasury, auditor}: FourAccountOffice) =>
  planItemInput({agency: treasury, auditors: [auditor.officialId]})

export async function draftPlan(t: ExecutionContext, office: FourAccountOffice) {
  const plan = await postAndAssertAccepted(t, office.auditor, '/audit/plans', {year: '2570'})
  await postAndAssertAccepted(t, office.auditor, `${plan}/items`, buildTreasuryPlanItemInput(office))
  return plan
}

export async function draftLongTermPlan(t: ExecutionContext, {auditor, treasury}: FourAccountOffice) {
  const plan = await postAndAssertAccepted(t, auditor, '/audit/long-term-plans', {
    fromYear: '2569',
    toYear: '2573',
    strategy: 'ตามความเสี่ยง',
  })
  const entry = {what: 'การเงิน', agencyId: treasury, kind: 'financial', years: '2570', version: '0'}
  await postAndAssertAccepted(t, auditor, `${plan}/items`, entry)
  return plan
}

export async function createPlannedAudit(t: ExecutionContext, office: FourAccountOffice) {
  const {auditor, governor} = office
  await submitAcceptedWithScan(t, auditor, `${await draftPlan(t, office)}/from-paper`, {
    doneOn: '25/9/2569',
    signer: governor.name,
  })
  const {text} = await auditor.client.get('/audit/engagements')
  return postAndAssertAccepted(t, auditor, /action="(\/audit\/engagements\/planned\/\w+)"/.exec(text)?.[1] ?? '')
}

/** Creates an audit in fieldwork, whose work programme was approved by someone outside the personnel register. */
export async function createAuditInFieldwork(t: ExecutionContext, office: FourAccountOffice) {
  const engagement = await createPlannedAudit(t, office)
  await submitAcceptedWithScan(t, office.auditor, `${engagement}/from-paper`, {
    ...pastFieldworkStartInput,
    signer: 'นางอดีต ย้ายแล้ว',
    leadId: office.auditor.officialId,
  })
  return engagement
}

/**
 * Imports an unanswered finding about the treasury.
 * @returns The finding's id.
 */
export async function importUnansweredFinding(t: ExecutionContext, {deps, auditor}: FourAccountOffice) {
  const row = 'สำนักงานคลังจังหวัดมุกดาหาร,ใบสำคัญไม่ครบ,มห 1/20,15/6/2569,ขาดใบเสร็จ,จัดหาให้ครบ,สูง,31/3/2570,,,'
  await submitAcceptedWithScan(t, auditor, '/audit/findings/import', {}, buildCsvUploads([findingImportCsvHeader, row]))
  return (await deps.db.selectFrom('finding').select('id').executeTakeFirstOrThrow()).id
}

/**
 * Creates an internal control report that covers one agency, and a risk plan. `keeper` is the user who enters both, by
 * default a newly created internal control secretary.
 */
export async function createControlReportAndRiskPlan(
  t: ExecutionContext,
  office: FourAccountOffice,
  agency = office.treasury,
  keeper?: FourAccountOffice['hr'],
) {
  const typist = keeper ?? (await office.account('control-secretary', await office.official('ควบคุม ภายในดี')))
  const call = {fiscalYear: '2569', dueOn: '30/11/2569', agencies: [agency]}
  const report = await postAndAssertAccepted(t, typist, '/duties/control/reports/new', call)
  const {id} = await office.deps.db.selectFrom('controlAssessment').select('id').executeTakeFirstOrThrow()
  const plan = await postAndAssertAccepted(t, typist, '/duties/control/plans/new', {fiscalYear: '2570'})
  const risk = {kind: 'corruption', process: 'การจัดซื้อ', risk: 'เอื้อผู้ขาย', likelihood: '3', impact: '4'}
  const measure = {response: 'reduce', measure: 'หมุนเวียนกรรมการ', owner: 'พัสดุ', dueOn: '30/6/2570'}
  await submitAcceptedWithScan(t, typist, `${plan}/risks/new`, {...risk, ...measure}, [])
  return {typist, report, plan, assessment: `/duties/control/assessments/${id}`}
}

/**
 * Creates a committee with the governor as chair, the treasurer as member and the Chief of the Provincial Office as
 * secretary.
 * @returns The committee's id.
 */
export async function createCommitteeOfOfficeHolders(
  t: ExecutionContext,
  {secretary, provinceId, treasurer}: FourAccountOffice,
) {
  const head = {kind: 'ocsc-subcommittee', unitId: provinceId, name: 'อ.ก.พ.จังหวัด', establishedOn: '1/5/2568'}
  const committee = await postAndAssertAccepted(t, secretary, '/committees', head)
  const seats = [
    'ผู้ว่าราชการจังหวัด,ประธาน,',
    `${treasurer.name},ข้าราชการที่ได้รับเลือก,กระทรวงการคลัง`,
    'หัวหน้าสำนักงานจังหวัด,เลขานุการ,',
  ]
  await submitAcceptedWithScan(
    t,
    secretary,
    `${committee}/members/import`,
    {},
    buildCsvUploads(['ชื่อ-สกุล,ตำแหน่งในคณะ,กระทรวง', ...seats]),
  )
  return idFromPath(committee)
}
