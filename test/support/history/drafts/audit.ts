// Stories of the records that pass between the auditors, an audited agency and an external assessor.
import type {ExecutionContext} from 'ava'
import {buildPdfUpload} from '../../formats/pdf.ts'
import {setUpAuditOffice} from '../../modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  approveInput,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../modules/audit/audit-plans.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../modules/audit/follow-up.ts'
import {setUpEngagementReadyForReport} from '../../modules/audit/reports.ts'
import {submitPracticeForm} from '../../modules/quality/assessments.ts'
import {setUpAssessmentWithAssessor} from '../../modules/quality/assessors.ts'
import {changeForm, deletedText, findNamedFileId, releasedText, type Story, uploadNamedFile} from './story.ts'

const viaGovernor = {route: 'governor', note: ''}
const publication = {publishedOn: '15/1/2570', publishedLetter: 'ว 12'}

/** Sets up a response that the agency's contact wrote with a file, and that the agency's head returned. */
async function setUpReturnedResponse(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {contact, head} = office
  const id = await office.issued({title: `ข้อตรวจพบ ${releasedText}`})
  const path = `/audits/findings/${id}`
  const file = await buildPdfUpload(`${deletedText}.pdf`, deletedText)
  t.is((await contact.client.upload(`${path}/response`, findingResponseInput({action: deletedText}), file)).status, 303)
  await changeForm(t, head.client, `${path}/return`, {words: deletedText})
  const released = {deps: office.deps, reader: office.auditor.client, pages: [`/audit/findings/${id}`]}
  return {...office, id, path, released}
}

export const findingStories: Record<string, Story> = {
  async 'a finding that was issued to the agency'(t) {
    const {deps, auditor, contact, add, issued} = await setUpAuditedAgency(t)
    const finding = await add({cause: deletedText})
    await uploadNamedFile(t, auditor.client, `${finding}/files`, deletedText, 'file')
    await changeForm(t, auditor.client, `${finding}/edit`, {cause: releasedText})
    await issued({title: 'ข้อตรวจพบอื่น'})
    return {deps, reader: contact.client, author: auditor.client, pages: [`/audits/findings/${finding.slice(-26)}`]}
  },
  async 'an agency’s response that its head confirmed'(t) {
    const {deps, contact, head, path, released} = await setUpReturnedResponse(t)
    await postAndAssertAccepted(
      t,
      contact,
      `${path}/response/files/${await findNamedFileId(deps, deletedText)}/removal`,
    )
    await changeForm(t, contact.client, `${path}/response`, {action: releasedText})
    const {version} = await deps.db.selectFrom('findingResponse').select('version').executeTakeFirstOrThrow()
    await postAndAssertAccepted(t, head, `${path}/confirmation`, {version: String(version)})
    return {...released, author: contact.client}
  },
  'an agency’s response that its head has not confirmed': async (t) => ({...(await setUpReturnedResponse(t)).released}),
}

export const auditNoticeStories: Record<string, Story> = {
  async 'an audit with its report, which the governor noted'(t) {
    const {deps, auditor, chief, governor, staff, agency, engagementId, report} = await setUpEngagementReadyForReport(t)
    for (const summary of [deletedText, releasedText])
      await changeForm(t, auditor.client, `${report}/edit`, {summary, rating: 'ควรปรับปรุง'})
    const request = await postAndAssertAccepted(t, chief, `${report}/proposal`, viaGovernor)
    await postAndAssertAccepted(t, governor, `${request}/signature`, acknowledgeDecisionInput)
    await deps.db.updateTable('engagement').set({title: releasedText}).execute()
    const {client} = await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agency})
    return {deps, reader: client, pages: [`/audits/${engagementId}`, report]}
  },
}

export const annualPlanStories: Record<string, Story> = {
  async 'an annual audit plan that was published'(t) {
    const office = await setUpAuditPlanning(t)
    const {deps, auditor, chief, governor, staff, agency, plan} = office
    await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {what: deletedText}))
    const [{edit}] = (await readPageJson(auditor, plan)).items
    await postAndAssertAccepted(t, auditor, edit, planItemInput(office, {what: releasedText, version: '1'}))
    await postAndAssertAccepted(t, governor, `${await office.propose()}/signature`, approveInput)
    await changeForm(t, chief.client, `${plan}/publication`, publication)
    const {client} = await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agency})
    return {deps, reader: client, author: auditor.client, pages: [plan]}
  },
}

export const charterStories: Record<string, Story> = {
  async 'an audit charter that was published'(t) {
    const {deps, chief, governor, staff, id} = await setUpAuditOffice(t)
    const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: deletedText})
    await changeForm(t, chief.client, `${charter}/edit`, {text: releasedText})
    const request = await postAndAssertAccepted(t, chief, `${charter}/proposal`, viaGovernor)
    await postAndAssertAccepted(t, governor, `${request}/signature`, approveInput)
    await changeForm(t, chief.client, `${charter}/publication`, publication)
    const {client} = await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
    return {deps, reader: client, pages: [charter]}
  },
}

export const assessmentStories: Record<string, Story> = {
  async 'a self-assessment that an external assessor reads'(t) {
    const {deps, chief, outsider} = await setUpAssessmentWithAssessor(t)
    const assessment = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2569'})
    const {practice} = await deps.db
      .selectFrom('practiceScore')
      .select('practice')
      .where('assessmentId', '=', assessment.slice(-26))
      .executeTakeFirstOrThrow()
    for (const reason of [deletedText, releasedText])
      await submitPracticeForm(t, chief, assessment, practice, {score: '3', reason})
    const pages = [assessment, `${assessment}/practices/${practice}`]
    return {deps, reader: outsider.client, author: chief.client, pages}
  },
}
