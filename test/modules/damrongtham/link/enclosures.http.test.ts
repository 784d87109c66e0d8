import test, {type ExecutionContext} from 'ava'
import type {NewMatter} from '#modules/damrongtham/matter/matter.actions.ts'
import {buildJpegWithMetadata, metadataAuthorName} from '../../../support/formats/files-with-metadata.ts'
import {samplePetitioner} from '../../../support/modules/damrongtham/centre.ts'
import {
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {startTestMailServer} from '../../../support/services/smtp.ts'

async function withPhoto(t: ExecutionContext, entry: Partial<NewMatter> = {}) {
  const office = await setUpReferralOffice(t)
  const smtp = await startTestMailServer(t, office.deps)
  const matter = await office.sorted(entry)
  async function attach(name: string, bytes: Uint8Array, to = matter): Promise<string> {
    await office.officer.upload(`${to.address}/noting`, {words: 'ภาพประกอบ'}, {field: 'files', name, bytes})
    return (await to.page()).notes[0].files[0].id
  }
  const chosen = {fileIds: await attach('สะพานของบัวลา.jpg', buildJpegWithMetadata()), filesChecked: 'yes'}
  const mail = async ({id}: {id: string}, addresses = 'saraban@example.go.th') =>
    t.is((await office.officer.post(`/dispatch/Link/${id}/letter`, {addresses})).status, 303)
  return {...office, smtp, matter, attach, chosen, mail}
}

test('an enclosed photo reaches the agency on its page, by email and in print, without its identifying metadata', async (t) => {
  const {matter, chosen, attach, officer, contact, as, land, mail, smtp} = await withPhoto(t)
  await attach('บัตร.png', sampleFileBytes.png)
  const link = await matter.proposed({...chosen, enclosures: 'แผนที่สังเขป'})
  const [file, other] = (await link.page()).text.files
  t.deepEqual([file.name, other], ['ไฟล์-1.jpg', undefined])
  t.is((await contact.get(file.href)).status, 404, 'not before it is signed')
  await link.sign()
  t.true((await contact.get(link.address)).text.includes(file.href))
  const {status, text} = await contact.get(file.href)
  t.deepEqual([status, text.includes(metadataAuthorName)], [200, false])
  t.is((await contact.get(`/files/${chosen.fileIds}`)).status, 404)
  t.is((await (await as('centre-contact', land)).get(file.href)).status, 404)
  const print = (await officer.get(`${link.address}/print`)).text
  t.regex(print, /สิ่งที่ส่งมาด้วย.*แผนที่สังเขป.*รายการ/)
  t.true(print.includes(file.href))
  await mail(link)
  t.is((await smtp.deliver())[0]?.attachments[1]?.filename, file.name)

  await mail(link)
  await link.act(officer, 'ended', {words: 'ส่งผิดหน่วยงาน'})
  t.deepEqual(await smtp.deliver(), [])
  t.is((await contact.get(file.href)).status, 404)
})

test('enclosures are rejected if they are unreviewed, cannot be sanitised, belong to another matter or name a secret petitioner', async (t) => {
  const {matter, chosen, attach, officer, district, sorted} = await withPhoto(t, {petitionerKind: 'secret'})
  const wrong = (fields: object, {address} = matter) =>
    listRejectedCorrectionFields(officer, `${address}/links/new`, {
      ...referralLetterInput,
      agencyId: district,
      ...chosen,
      ...fields,
    })
  t.deepEqual((await wrong({filesChecked: '', title: '', enclosures: `คำร้องของ${samplePetitioner.name}`})).sort(), [
    'enclosures',
    'filesChecked',
    'title',
  ])
  const named = await sorted()
  t.deepEqual(await wrong({fileIds: await attach('เสีย.jpg', sampleFileBytes.jpeg, named)}, named), ['fileIds'])
  t.deepEqual(await wrong({fileIds: await attach('อื่น.png', sampleFileBytes.png, await sorted())}), ['fileIds'])
})

test('a file is removed from its letters when it is redacted or the petitioner asks for secrecy', async (t) => {
  const {matter, chosen, attach, officer, head, land, mail, smtp} = await withPhoto(t, {mayShare: 1})
  const sent = await matter.sent({fileIds: await attach('คำร้อง.png', sampleFileBytes.png)})
  const unsigned = await matter.proposed({...chosen, agencyId: land})
  await submitAndConfirm(t, head, `${matter.address}/hiding`, chosen)
  t.is((await unsigned.row()).state, 'returned')
  t.deepEqual((await unsigned.page()).text.files, [])
  t.is((await sent.page()).text.files.length, 1)
  await mail(sent)
  await submitAndConfirm(t, officer, `${matter.address}/contact`, {petitionerKind: 'secret'})
  t.deepEqual((await sent.page()).text.files, [])
  t.deepEqual(await smtp.deliver(), [])
})

test('an email to a mistyped address can be cancelled until it is sent', async (t) => {
  const {matter, officer, contact, mail, smtp} = await withPhoto(t)
  const link = await matter.sent()
  await mail(link, 'wrong@example.go.th right@example.go.th')
  const [right, wrong] = (await officer.getJson(`/dispatch/Link/${link.id}/letter`)).json().ways
  t.is((await postCorrectionJson(contact, wrong.withdraw)).status, 404)
  await submitAndConfirm(t, officer, wrong.withdraw)
  t.deepEqual(
    (await smtp.deliver()).map(({rcpt}) => rcpt),
    ['right@example.go.th'],
  )
  t.is((await postCorrectionJson(officer, right.withdraw)).status, 409)
})
