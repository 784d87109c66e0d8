import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {referralDocumentType} from '#modules/damrongtham/link/link.ts'
import {dispatchPath} from '#services/dispatch'
import {attachSignedOriginal, editDocumentWordingPath, signedOriginalPath} from '#services/documents'
import {maxMailBytes} from '#services/mail'
import type {Client} from '../../support/app.ts'
import {idFromPath, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {planEngagement, setUpEngagementWithUsers, today} from '../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {agendaItemInput, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {listRemovableScans, submitSignatureForm} from '../../support/services/signatures.ts'
import {type ReceivedMail, setConfirmedEmail, startTestMailServer} from '../../support/services/smtp.ts'
import {toUpload} from '../../support/services/uploads.ts'

const scan = {field: 'scans', name: 'scan.pdf', bytes: sampleFileBytes.pdf}
const outside = {addresses: 'saraban@example.go.th'}
const signerChanges = 'ขีดฆ่าประโยคสุดท้าย'
const hasScan = (mail?: ReceivedMail) => mail?.attachments.some(({content}) => content.equals(scan.bytes))

async function mailForm(t: ExecutionContext, deps: Deps, client: Client, path: string) {
  const smtp = await startTestMailServer(t, deps)
  return {
    text: async () => (await client.get(path)).text,
    post: () => client.post(path, outside),
    async send(recipients: Record<string, string> = outside) {
      t.is((await client.post(path, recipients)).status, 303)
      return (await smtp.deliver()).at(-1)
    },
  }
}

async function urgentNotice(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {deps, chief, engagement} = office
  const {client} = chief
  const id = idFromPath(engagement)
  const editor = editDocumentWordingPath('audit-notice', id)
  const [, wording = ''] = /<textarea[^>]*name="wording"[^>]*>([^<]*)/.exec((await client.get(editor)).text) ?? []
  t.is((await client.post(editor, {wording, urgency: 'most-urgent', version: '0'})).status, 303)
  const {action, form} = await readPageJson(chief, `${engagement}/notice`)
  t.is((await client.post(action, {onDay: today, letter: 'มห 0017.6/1', version: String(form.version)})).status, 303)
  const mail = await mailForm(t, deps, client, dispatchPath({subject: 'Engagement', id}, 'notice'))
  return {deps, client, form: mail, original: signedOriginalPath('audit-notice', id, 1)}
}

const recordScan = (deps: Deps, kind: string, subject: string, subjectId: string) =>
  writeFixtureInTransaction(deps, (_, tx) =>
    attachSignedOriginal(
      tx,
      deps,
      {kind, subjectId, record: {subject, subjectId, unitId: null}},
      {scan: toUpload(scan)},
    ),
  )

test('an email attaches both the signed scan and the generated document, or only the scan if the signer changed the wording', async (t) => {
  const {client, form, original} = await urgentNotice(t)
  t.is((await submitSignatureForm(client, original, {}, scan)).status, 303)
  const both = await form.send()
  t.true(hasScan(both))
  t.regex(await form.text(), /แนบไฟล์สแกนต้นฉบับที่ลงนาม พร้อมสำเนาจากระบบ/)
  t.regex(both?.subject ?? '', /^ด่วนที่สุด /)
  t.regex(both?.text ?? '', /เอกสารแนบ 2 ไฟล์/)
  t.regex(both?.attachments[0]?.filename ?? '', /^ต้นฉบับ มห 0017\.6-1 .*\.pdf$/)
  t.regex(both?.attachments[1]?.filename ?? '', /^มห 0017\.6-1 .*\.docx$/)

  t.is((await submitSignatureForm(client, original, {signerChanges})).status, 303)
  t.regex(await form.text(), /แนบเฉพาะไฟล์สแกน/)
  const changed = await form.send()
  t.true(hasScan(changed))
  t.is(changed?.attachments.length, 1)

  const wrongScans = await listRemovableScans(client, original)
  t.is((await submitSignatureForm(client, original, {wrongScans, reason: 'ผิดไฟล์'})).status, 303)
  t.regex(await form.text(), /สำเนานี้ไม่มีถ้อยคำที่ผู้ลงนามแก้ไข/)
  t.false(hasScan(await form.send()))
})

for (const [fault, change, reason] of [
  ['too large', {size: maxMailBytes + 1}, /ไฟล์สแกนใหญ่เกิน/],
  ['damaged', {sha256: '0'.repeat(64)}, /อ่านไฟล์สแกนไม่ได้/],
] as const)
  test(`a scan that is ${fault} is not attached, and the email cannot be sent at all if the signer changed the wording`, async (t) => {
    const {deps, client, form, original} = await urgentNotice(t)
    await submitSignatureForm(client, original, {}, scan)
    await writeFixtureInTransaction(deps, (_, tx) =>
      tx.db.updateTable('file').set(change).where('subject', '=', 'IssuedPaper').execute(),
    )
    t.regex(await form.text(), reason)
    t.is((await form.send())?.attachments.length, 1)
    await submitSignatureForm(client, original, {signerChanges})
    t.is((await form.post()).status, 409)
  })

test('the scan of an invitation goes only to recipients who get the whole agenda', async (t) => {
  const items = [agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี'})]
  const {deps, secretary, meeting, members} = await setUpMeetingForToday(t, {items, there: 0})
  const id = idFromPath(meeting)
  const form = await mailForm(t, deps, secretary, dispatchPath({subject: 'Meeting', id}, 'invitation'))
  const chair = members[0]?.accountId ?? ''
  await setConfirmedEmail(deps, chair, 'chair@example.go.th')
  await recordScan(deps, 'invitation', 'Meeting', id)
  t.true(hasScan(await form.send({accounts: chair})))
  t.false(hasScan(await form.send()))
})

test('the scan of a letter that refers a petition to an agency is never emailed', async (t) => {
  const {deps, officer, sorted} = await setUpReferralOffice(t)
  const {id} = await (await sorted()).sent()
  const form = await mailForm(t, deps, officer, dispatchPath({subject: 'Link', id}, 'letter'))
  await recordScan(deps, referralDocumentType, 'Link', id)
  t.regex(await form.text(), /ต้นฉบับอาจมีข้อมูลที่ต้องปกปิด/)
  t.false(hasScan(await form.send()))
})

test('the scan of an invitation is not emailed if the meeting has a secret item', async (t) => {
  const {deps, secretary, meeting} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({secrecy: 'secret'})],
    there: 0,
  })
  const id = idFromPath(meeting)
  const form = await mailForm(t, deps, secretary, dispatchPath({subject: 'Meeting', id}, 'invitation'))
  await recordScan(deps, 'invitation', 'Meeting', id)
  t.false(hasScan(await form.send()))
})
