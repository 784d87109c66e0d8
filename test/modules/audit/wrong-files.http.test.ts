import test from 'ava'
import {listWithdrawalLinks, resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {sampleScanUpload, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {workingPaperInput} from '../../support/modules/audit/working-papers.ts'

const files = [{...sampleScanUpload, field: 'files'}]

test('an auditor can delete attachments of a response or progress report, but not the last evidence for a verification', async (t) => {
  const {auditor, contact, head, issued, rowOf, address, deps} = await setUpAuditedAgency(t)
  const id = await issued()
  const page = `/audit/findings/${id}`
  const form = `${page}/agency-files/removal`
  const fileOf = async (subject: string) =>
    (await deps.db.selectFrom('file').select('id').where('subject', '=', subject).executeTakeFirstOrThrow()).id
  await submitWithScan(contact.client, `/audits/findings/${id}/response`, findingResponseInput(), files)
  const wrongScans = await fileOf('AgencyAnswer')
  await resubmitForm(t, auditor, form, {wrongScans, version: String((await rowOf(id)).version)}, 422)
  await postAndAssertAccepted(t, head, `/audits/findings/${id}/confirmation`, {version: '1'})
  await submitWithScan(head.client, `/audits/findings/${id}/progress`, {percent: '100', words: 'ครบ'}, files)
  await resubmitForm(t, auditor, `${page}/verification`, {outcome: 'verified', words: 'ครบ'})
  t.true((await auditor.client.get(page)).text.includes(form))
  await resubmitForm(t, contact, form, {wrongScans}, 404)
  await resubmitForm(t, auditor, form, {wrongScans, reason: ''}, 422)
  const paper = await postAndAssertAccepted(t, auditor, `${address}/papers`, {...workingPaperInput, reference: 'A-1'})
  await postAndAssertAccepted(t, auditor, `${paper}/evidence/sent`, {sent: wrongScans})
  await resubmitForm(t, auditor, form, {wrongScans}, 422)
  const evidence = await deps.db.selectFrom('evidence').select('id').executeTakeFirstOrThrow()
  await postAndAssertAccepted(t, auditor, `${paper}/evidence/${evidence.id}/removal`)
  await resubmitForm(t, auditor, form, {wrongScans})
  t.is((await head.client.get(`/files/${wrongScans}`)).status, 404)
  const last = {wrongScans: await fileOf('AgencyFollowUp')}
  await resubmitForm(t, auditor, form, last, 409)
  await resubmitForm(t, auditor, (await listWithdrawalLinks(auditor, page))[0])
  await resubmitForm(t, auditor, form, last)
  const {text} = await auditor.client.get(page)
  t.false(text.includes(form))
  t.regex(text, /ลบไฟล์ที่หน่วยรับตรวจส่งผิด/)
})

test('the audit team can delete a file sent for a document request while keeping the record of its delivery, unless the file is used as evidence', async (t) => {
  const {auditor, contact, address, bring} = await setUpAuditedAgency(t)
  await bring({notifiedOn: '2026-11-01'})
  const items = async () => (await readPageJson(auditor, `${address}/requests`)).items
  await resubmitForm(t, auditor, `${address}/requests/new`, {what: 'สัญญา\nทะเบียน', dueOn: '1/2/2570'})
  for (const {id} of await items()) await contact.client.upload(`/audits/requests/${id}/delivery`, {}, files)
  const [one, other] = await items()
  await resubmitForm(t, auditor, one.wrongFiles, {wrongScans: other.files[0].id}, 422)
  await resubmitForm(t, contact, one.wrongFiles, {wrongScans: one.files[0].id}, 404)
  await resubmitForm(t, auditor, one.wrongFiles, {wrongScans: one.files[0].id})
  t.deepEqual(await items(), [{...one, files: [], wrongFiles: null}, other])
  const paper = await postAndAssertAccepted(t, auditor, `${address}/papers`, {...workingPaperInput, reference: 'A-1'})
  await postAndAssertAccepted(t, auditor, `${paper}/evidence/sent`, {sent: other.files[0].id})
  t.regex(await resubmitForm(t, auditor, other.wrongFiles, {wrongScans: other.files[0].id}, 422), /ใช้เป็นหลักฐาน/)
})
