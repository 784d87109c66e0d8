import type {ExecutionContext} from 'ava'
import {Document, Packer, Paragraph} from 'docx'
import type {Client} from '../../app.ts'
import {buildPdfUpload} from '../../formats/pdf.ts'
import {agendaItemInput, type Member, postAcceptedForm, setUpCommitteeWithMembers} from './meetings.ts'

/** Matches text that appears only in the secret agenda item and its enclosure. */
export const secretItemPattern = /ลงโทษ|สำนวน|พยานปากเอก/

export async function attachItemEnclosures(
  t: ExecutionContext,
  client: Client,
  item: string,
  ...files: Parameters<Client['upload']>[2][]
) {
  t.is((await client.upload(`${item}/papers`, {}, files.flat())).status, 303)
}

/**
 * Sets up a meeting whose notice has been sent, with three agenda items and their enclosures. The second item is
 * secret, and concerns the member who is returned as `recused`.
 */
export async function setUpMeetingWithEnclosures(t: ExecutionContext) {
  const office = await setUpCommitteeWithMembers(t, {members: 4})
  const {secretary, committeeId} = office
  const [chair, member, recused] = office.members as [Member, Member, Member]
  const plan = {committeeId, heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้องประชุมแก้วมุกดา'}
  const meeting = await postAcceptedForm(t, secretary, '/meetings', plan)
  const add = (fields: Record<string, string>) =>
    postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput(fields))
  const first = await add({title: 'กรอบการประเมิน', background: 'รอบการประเมินสิ้นสุดเดือนมีนาคม'})
  const secret = await add({title: 'การลงโทษทางวินัย', secrecy: 'secret', parties: recused.name})
  const last = await add({title: 'ข้าราชการดีเด่น'})
  await attachItemEnclosures(t, secretary, first, await buildPdfUpload('เอกสาร.pdf', 'ตารางน้ำหนักคะแนน', 'เกณฑ์สมรรถนะ'))
  await attachItemEnclosures(
    t,
    secretary,
    secret,
    await buildPdfUpload('สำนวน.pdf', 'พยานปากเอก', 'คำให้การ', 'ความเห็น'),
  )
  await attachItemEnclosures(t, secretary, last, await buildPdfUpload('เอกสาร.pdf', 'รายชื่อผู้ได้รับการเสนอ'))
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})
  return {...office, chair, member, recused, meeting, first, secret, last, pack: `${meeting}/pack.pdf`}
}

export const findPrintedPageNumber = (pages: string[], words: string) =>
  /หน้า\s(\d+)/.exec(pages.find((page) => page.includes(words)) ?? '')?.[1]

export async function buildWordUpload(name: string, text: string) {
  const bytes = await Packer.toBuffer(new Document({sections: [{children: [new Paragraph(text)]}]}))
  return {field: 'files', name, bytes}
}
