import test, {type ExecutionContext} from 'ava'
import {parseNamesAtSubmission} from '#services/approvals'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {createLetterEditingActions} from '../../../support/modules/damrongtham/rewording.ts'
import {storeAsEarlierRelease} from '../../../support/services/earlier-request.ts'
import {findSignatureFormLink, signatureScan, submitSignatureForm} from '../../../support/services/signatures.ts'
import {buildNamedPdfUpload} from '../../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../support/services/wording.ts'

const scan = buildNamedPdfUpload('signed.pdf', 'scan')

async function signedByPen(t: ExecutionContext, fields: Record<string, string> = {}) {
  const office = await setUpReferralOffice(t)
  const matter = await office.sorted({mayShare: 1})
  const link = await matter.proposed()
  const {id, version} = await link.paper()
  const {accountId: signer} = await office.deps.db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', '=', 'head-of-office')
    .executeTakeFirstOrThrow()
  const pen = {signer, signedOn: '15/1/2570', outcome: 'approve', version: String(version), ...fields}
  t.is((await office.head.upload(`/decisions/${id}/paper`, pen, scan)).status, 303)
  return {...office, matter, link}
}

test('a referral’s printed memorandum has the draft’s code in its footer, and shows the subject and addressee until the petition is handed over to HR', async (t) => {
  const {sorted, chief} = await setUpReferralOffice(t)
  const matter = await sorted({mayShare: 1})
  const link = await matter.proposed()
  const print = `/decisions/${(await link.paper()).id}/print`
  const [memorandum = '', rest = ''] = (await fetchPrintedDocumentText(chief, print)).split('ใบสั่งการ')
  t.true(memorandum.includes(`ถึงนายอำเภอดอนตาล เรื่อง ${referralLetterInput.title}`))
  t.notRegex(memorandum, /รหัสร่าง/)
  t.regex(rest, /รหัสร่างหนังสือ (\w{12}).*น้ำเซาะถนนขาด.*รหัสร่าง \1/s)
  t.notRegex(rest, /บัวลา/)
  await link.sign()
  t.regex(await fetchPrintedDocumentText(chief, print), /ดอนตาล/)
  await matter.put({state: 'handed-over'})
  t.notRegex((await chief.get(print)).text, /ดอนตาล|ถนนเข้าหมู่บ้าน/)
})

test('a request from an earlier release states the draft code in its text, and its letter can be signed only while it is unchanged', async (t) => {
  const {deps, sorted, chief} = await setUpReferralOffice(t)
  const link = await (await sorted()).proposed()
  const request = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const opening = `เรื่องที่ 1/2570 ตามร่างหนังสือที่เสนอมาพร้อมนี้ (รหัสร่าง ${parseNamesAtSubmission(request)?.draftCode})`
  await storeAsEarlierRelease(deps, {opening, blocks: [], closing: ''})
  const {id, version} = await link.paper()
  await deps.db.updateTable('link').set({what: 'ข้อความอื่น'}).execute()
  t.is((await chief.post(`/decisions/${id}/signature`, {version: String(version), outcome: 'approve'})).status, 409)
  await deps.db.updateTable('link').set({what: referralLetterInput.what}).execute()
  await link.sign()
})

test('a draft is shown as returned only after its signer has sent it back', async (t) => {
  const {sorted, officer, district} = await setUpReferralOffice(t)
  const link = await (await sorted()).proposed({asDraft: 'on'})
  const labels = async () => [
    (await link.page()).badge.label,
    (await officer.getJson('/damrongtham/links?show=all')).json().items[0].state,
  ]
  t.deepEqual(await labels(), ['ร่าง', 'ร่าง'])
  t.regex((await officer.get('/')).text, /เสนอร่างหนังสือส่งต่อ/)
  await link.act(officer, 'correct', {...referralLetterInput, agencyId: district})
  await link.sign({outcome: 'return', returnTo: '0', words: 'ควรส่งที่ดิน'})
  t.deepEqual(await labels(), ['ส่งคืนให้แก้ไข', 'ส่งคืนให้แก้ไข'])
})

test('letters and reminders take the number from the correspondence registry, and a duplicate number requires confirmation', async (t) => {
  const {link, sorted, on, night, officer, contact} = await signedByPen(t, {letter: 'มห 0017.1/1450'})
  t.regex(await fetchPrintedDocumentText(contact, `${link.address}/print`), /ที่ มห 0017.1\/1450/)
  const onScreen = await (await sorted()).sent()
  const before = await onScreen.row()
  t.is(before.number, 1)
  async function record(page: string, number: string, doneOn: string) {
    const fields = {paperNumber: `มห 0017.1/${number}`, doneOn, reason: 'ตามทะเบียน', confirmed: 'none'}
    return submitSignatureForm(officer, await findSignatureFormLink(officer, page), fields, signatureScan)
  }

  on('2027-01-19')
  const print = `${onScreen.address}/print`
  t.regex((await record(print, '1450', '18/1/2570')).text, /1450.*หรือไม่/)
  t.is((await record(print, '1460', '14/1/2570')).status, 422)
  t.is((await record(print, '1460', '18/1/2570')).status, 303)
  t.regex(await fetchPrintedDocumentText(contact, print), /\/1460.*18 มกราคม 2570/s)
  t.not((await onScreen.row()).countsFrom, before.countsFrom)

  await night('2027-02-26')
  on('2027-03-01')
  const reminder = `${onScreen.address}/reminders/1`
  t.like((await officer.getJson(`${reminder}?number=blank`)).json(), {letter: null, date: null})
  t.is((await record(reminder, '1700', '25/2/2570')).status, 422)
  t.is((await record(reminder, '1'.repeat(105), '1/3/2570')).status, 422)
  t.is((await record(reminder, '1700', '1/3/2570')).status, 303)
  t.regex(
    await fetchPrintedDocumentText(contact, reminder),
    /\/1700.*1 มีนาคม 2570.*หนังสือสำนักงานจังหวัดมุกดาหาร ที่ มห 0017.1\/1460 ลงวันที่ 18 มกราคม/s,
  )
})

test('the scan on an approval request opens only for the officer who has revealed the petitioner', async (t) => {
  const {deps, matter, link, officer, head, chief} = await signedByPen(t)
  const file = await deps.db.selectFrom('file').selectAll().executeTakeFirstOrThrow()
  const address = `/files/${file.id}`
  const opens = () => Promise.all([officer, head, chief].map(async (who) => (await who.get(address)).status))
  t.deepEqual(await opens(), [404, 404, 404])
  t.notRegex(JSON.stringify(file), /signed\.pdf/, 'the scan is encrypted')
  t.regex((await officer.get(`${link.address}/print`)).text, /โปรดเปิดดูข้อมูลผู้ร้อง/)
  await officer.post(`${matter.address}/reveal`, {reason: 'ตรวจต้นฉบับ'})
  t.deepEqual(await opens(), [200, 404, 404])
  t.true((await officer.get(`${link.address}/print`)).text.includes(address))
  await head.post(`${matter.address}/reveal`, {reason: 'ตรวจต้นฉบับ'})
  await head.post(`${matter.address}/hiding`, {phrases: 'น้ำเซาะ', reason: 'เจ้าตัวขอ'})
  t.deepEqual(await opens(), [404, 200, 404])
  await matter.put({state: 'handed-over'})
  t.deepEqual(await opens(), [404, 404, 404])
})

test('a note of the signer’s handwritten changes is readable only by a user who has unlocked the petitioner’s identity, and survives a correction', async (t) => {
  const {matter, link, officer, head, governor, contact} = await signedByPen(t, {signerChanges: 'เติมชื่อนางบัวลา ผาสุข'})
  const print = `${link.address}/print`
  const form = await findSignatureFormLink(officer, print)
  const showsChanges = async (who = officer) =>
    (await Promise.all([who.get(print), who.get(form), who.getJson(form)])).map(({text}) => text.includes('เติมชื่อ'))
  const correct = (fields = {}) => submitSignatureForm(officer, form, {reason: 'สแกนใหม่', ...fields}, signatureScan)
  t.deepEqual(await showsChanges(), [false, false, false])
  t.is((await correct({signerChanges: ''})).status, 303)
  const stale = await correct({version: '1'})
  t.is(stale.status, 409)
  t.notRegex(stale.text, /บัวลา/)

  await officer.post(`${matter.address}/reveal`, {reason: 'ตรวจต้นฉบับ'})
  t.is((await correct()).status, 303, 'the form was opened before the reveal')
  t.deepEqual(await showsChanges(), [true, true, true])
  for (const who of [head, governor, contact]) t.deepEqual(await showsChanges(who), [false, false, false])
  t.is((await correct({signerChanges: ''})).status, 303)
  t.deepEqual(await showsChanges(), [false, false, false])
})

test('edited wording is rejected if it contains the petitioner’s first name, unless a different surname follows', async (t) => {
  const {sorted, officer, governor} = await setUpReferralOffice(t)
  const link = await (await sorted({mayShare: 1})).proposed({asDraft: 'on'})
  const editor = await createLetterEditingActions(t, officer, governor).linkOn(link.address, 'service-link/')
  const add = async (words: string) =>
    (await submitEditedWording(officer, editor, (text) => `${text}\nติดต่อ${words}`)).status
  for (const words of ['นางบัวลา', 'คุณบัวลาโดยตรง', 'นาง บัวลา ได้ทุกวัน', 'นางบัวลา\nขอบคุณ', 'นางบัวลา ผาสุข'])
    t.is(await add(words), 422, words)
  for (const words of ['นางบัวลา ใจดี', 'นางบัวลาวัลย์ ใจดี ได้ทุกวัน']) t.is(await add(words), 303, words)
})

test('a signer’s comment recorded from paper is stored and displayed with the petitioner’s name redacted', async (t) => {
  const {deps, link, officer, chief} = await signedByPen(t, {words: 'ให้แจ้งนางบัวลา ผาสุข ด้วย'})
  const page = `/decisions/${(await link.paper()).id}`
  for (const {name} of await deps.db.introspection.getTables())
    t.notRegex(
      JSON.stringify(
        await deps.db
          .selectFrom(name as 'decision')
          .selectAll()
          .execute(),
      ),
      /บัวลา/,
      name,
    )
  t.regex(await fetchPrintedDocumentText(officer, `${page}/print`), /ให้แจ้งนาง\[ปกปิด\] ด้วย/)
  // Simulate data from an earlier release, which stored a signer's comment without redacting the petitioner's name.
  await deps.db.updateTable('decisionStep').set({words: 'ให้แจ้งนางบัวลา ผาสุข ด้วย'}).execute()
  for (const who of [officer, chief])
    for (const path of [page, `${page}/print`]) t.notRegex((await who.getJson(path)).text, /บัวลา/)
})

test('a signer cannot read back their own on-screen comment, because its redaction would reveal which name is the petitioner’s', async (t) => {
  const {sorted, officer, chief} = await setUpReferralOffice(t)
  const link = await (await sorted()).proposed()
  const page = `/decisions/${(await link.paper()).id}`
  t.regex((await chief.get(page)).text, /โปรดอย่าระบุชื่อ/)
  t.regex((await officer.get(`${page}/paper`)).text, /โปรดอย่าระบุชื่อ/)
  await link.sign({outcome: 'return', returnTo: '0', words: 'นางบัวลา ผาสุข หรือนางคำมี ใจดี'})
  for (const path of [page, `${page}/print`, link.address]) {
    t.regex((await officer.getJson(path)).text, /นาง\[ปกปิด\] หรือนางคำมี/, path)
    t.notRegex((await chief.getJson(path)).text, /บัวลา|คำมี/, path)
  }
  t.regex((await chief.get(page)).text, /อ่านได้เฉพาะหน่วยงานผู้เสนอ/)
})

test('the reason for a recall is recorded in the audit trail without the petitioner’s name', async (t) => {
  const {sorted, officer} = await setUpReferralOffice(t)
  const {id, version} = await (await (await sorted()).proposed()).paper()
  await officer.post(`/decisions/${id}/recall`, {version: String(version), reason: 'นางบัวลา ผาสุข ขอแก้ไข'})
  t.regex((await officer.getJson(`/decisions/${id}`)).text, /นาง\[ปกปิด\] ขอแก้ไข/)
})
