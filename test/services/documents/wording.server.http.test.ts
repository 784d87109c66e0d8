import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {editDocumentWordingPath, listDuplicateRegistryNumberQuestions, signedOriginalPath} from '#services/documents'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {planEngagement, setUpEngagementWithUsers, today} from '../../support/modules/audit/engagement-walk.ts'
import {listRemovableScans, submitSignatureForm} from '../../support/services/signatures.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, readEditorWording, submitEditedWording} from '../../support/services/wording.ts'

const added = 'ขอให้จัดห้องทำงาน <b>หนึ่งห้อง</b>'
const addSentence = (text: string) => `${text}\n${added}`

async function draftNotice(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {chief, engagement} = office
  async function issue(signerChanges = '') {
    const {action, form} = await readPageJson(chief, `${engagement}/notice`)
    const fields = {onDay: today, letter: 'มห 0017.6/1', signerChanges, version: String(form.version)}
    t.is((await chief.client.upload(action, fields, buildNamedPdfUpload('signed.pdf', 'scan'))).status, 303)
  }
  const id = idFromPath(engagement)
  const addresses = {editor: editDocumentWordingPath('audit-notice', id), print: `${engagement}/notice/print`}
  return {...office, ...addresses, id, issue, client: chief.client}
}

test('a draft’s wording can be edited and previewed, is archived when the document is issued, and cannot be edited afterwards', async (t) => {
  const {client, people, editor, print, issue} = await draftNotice(t)
  t.true((await client.get(print)).text.includes(editor))
  t.is((await people.auditor.client.get(editor)).status, 403)

  const preview = await submitEditedWording(client, editor, addSentence, {preview: 'on'})
  t.regex(preview.text, /id="preview".*ขอให้จัดห้องทำงาน &lt;b&gt;/s)
  t.false((await fetchPrintedDocumentText(client, print)).includes(added))

  const refused = await submitEditedWording(client, editor, (text) => text.replace('{คณะผู้ตรวจสอบ}', '{ทีม}'))
  t.is(refused.status, 422)
  t.regex(refused.text, /ไม่มีช่องข้อมูล \{ทีม\}.*ต้องมี \{คณะผู้ตรวจสอบ\}.*<textarea[^<]*\{ทีม\}/s)

  t.is((await submitEditedWording(client, editor, addSentence)).status, 303)
  t.is((await submitEditedWording(client, editor, addSentence, {version: '0'})).status, 409)
  const wording = await readEditorWording(client, editor)
  await issue()
  t.true((await fetchPrintedDocumentText(client, print)).includes(added))
  t.is((await client.post(editor, {wording, version: '1'})).status, 409)
})

test('the office’s default wording applies to other drafts, may not contain case-specific values, and can be reset to the built-in wording', async (t) => {
  const {client, chief, agency, editor, print} = await draftNotice(t)
  const title = 'ตรวจสอบกรณีร้องเรียน'
  const input = {title, agencyId: agency, kind: 'special', personDays: '10', specialReason: 'ผู้ว่าราชการจังหวัดสั่ง'}
  const other = editDocumentWordingPath(
    'audit-notice',
    idFromPath(await postAndAssertAccepted(t, chief, '/audit/engagements', input)),
  )
  const asDefault = {asDefault: 'on'}
  t.is((await submitEditedWording(client, other, (text) => `${text} ${title}`, asDefault)).status, 422)
  t.is((await submitEditedWording(client, other, addSentence, asDefault)).status, 303)
  const printed = await fetchPrintedDocumentText(client, print)
  t.true(printed.includes(added))
  t.false(printed.includes(title))

  t.is((await submitEditedWording(client, `${other}?from=shipped`, (text) => text, asDefault)).status, 303)
  t.false((await readEditorWording(client, other)).includes(added))
  t.true((await fetchPrintedDocumentText(client, print)).includes(added), 'a printed draft keeps its wording')
  const {versions} = await readPageJson(chief, editor)
  t.is(versions.length, 2)
  t.true((await readEditorWording(client, versions[1].href)).includes(added))
})

test('an uploaded scan is shown as the signed original with the signer’s changes, and can be corrected', async (t) => {
  const {deps, client, people, id, print, issue} = await draftNotice(t)
  await issue('ตัดย่อหน้าสุดท้าย')
  t.regex((await client.get(print)).text, /เปิดต้นฉบับที่ลงนาม.*ผู้ลงนามได้แก้ไขถ้อยคำ[^<]*ตัดย่อหน้าสุดท้าย/s)
  t.regex(await fetchPrintedDocumentText(client, print), /ให้ถือตามต้นฉบับ/)
  t.regex((await people.auditor.client.get(`${print}?as=scan`)).text, /^%PDF/)
  t.is((await people.hr.client.get(`${print}?as=scan`)).status, 404)

  const questions = async (letter: string, day: string) =>
    (await listDuplicateRegistryNumberQuestions(deps.db, letter, day)).length
  t.is(await questions('มห๐๐๑๗.๖/๑', '2027-02-01'), 1)
  t.is(await questions('มห 0017.6/10', '2027-02-01'), 0)
  t.is(await questions('มห 0017.6/1', '2028-02-01'), 0)

  const form = signedOriginalPath('audit-notice', id, 1)
  const wrong = {wrongScans: await listRemovableScans(client, form), signerChanges: ''}
  t.is((await submitSignatureForm(client, form, wrong)).status, 422)
  t.is((await submitSignatureForm(client, form, {...wrong, reason: 'แนบผิดฉบับ'})).status, 303)
  t.is((await client.get(`${print}?as=scan`)).status, 404)
  t.notRegex(await fetchPrintedDocumentText(client, print), /ให้ถือตามต้นฉบับ/)
})

test('destroying a record deletes its wording and its scan, and keeps the office’s default wording', async (t) => {
  const {deps, client, chief, id, editor, issue} = await draftNotice(t)
  await submitEditedWording(client, editor, addSentence, {asDefault: 'on'})
  await issue()
  const stored = async () => [
    (await deps.db.selectFrom('documentWording').select('id').execute()).length,
    (await deps.db.selectFrom('signature').select('id').where('subject', '=', 'IssuedPaper').execute()).length,
    (await deps.db.selectFrom('file').select('id').where('subject', '=', 'IssuedPaper').execute()).length,
  ]
  t.deepEqual(await stored(), [2, 1, 1])
  await transact(deps, chief.caller, (tx) => wipeDataAttachedToRecords(tx, {Engagement: [id]}))
  t.deepEqual(await stored(), [1, 0, 0])
})
