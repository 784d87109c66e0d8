import type {ExecutionContext} from 'ava'
import type {Client} from '../../client.ts'
import {extractErrorText, postAcceptedForm} from '../../modules/committee/meetings.ts'
import {sampleFileBytes} from '../files.ts'
import {importTable} from '../import-table.ts'

export const committeeMembersCsv = `ชื่อ-สกุล,ตำแหน่งในคณะ,ด้านที่เชี่ยวชาญ,กระทรวง
ผู้ว่าราชการจังหวัด,ประธาน,,
นายสำรอง มั่นคง,รองประธาน,,
นางวิไล นิติธรรม,ผู้ทรงคุณวุฒิ,กฎหมาย,
นายชาญ รอบรู้,ผู้ทรงคุณวุฒิ,การบริหารทรัพยากรบุคคล และการบริหารและการจัดการ,
นายมั่งมี ทรัพย์ดี,ข้าราชการที่ได้รับเลือก,,กระทรวงการคลัง
นางสุขใจ อนามัยดี,ข้าราชการที่ได้รับเลือก,,กระทรวงสาธารณสุข
นายกสิกร นาทอง,ข้าราชการที่ได้รับเลือก,,กระทรวงเกษตรและสหกรณ์
หัวหน้าสำนักงานจังหวัด,เลขานุการ,,
`

/**
 * Enters an existing committee with its last and next meeting through five forms, as the secretary on 25 January 2570.
 * A sixth form corrects a typing error.
 */
export async function enterExistingCommittee(t: ExecutionContext, secretary: Client, unitId: string) {
  async function upload(path: string, fields: Record<string, string>, file: Parameters<Client['upload']>[2]) {
    const answer = await importTable(secretary, path, fields, file)
    t.is(answer.status, 303, extractErrorText(answer.text))
    return answer.location ?? ''
  }
  const head = {kind: 'ocsc-subcommittee', unitId, name: 'อ.ก.พ.จังหวัดยโสธร', establishedOn: '1/5/2568'}
  const committee = await postAcceptedForm(t, secretary, '/committees', head)
  const committeeId = committee.split('/').at(-1) ?? ''
  await upload(
    `${committee}/members/import`,
    {},
    {field: 'file', name: 'กรรมการ.csv', bytes: Buffer.from(committeeMembersCsv)},
  )
  const resolution = {'title-1': 'แผนอัตรากำลัง', 'text-1': 'ให้สำรวจตำแหน่งวาง', 'who-1': 'สำนักงานจังหวัด'}
  const minutes = {committeeId, number: '4', doneOn: '18/11/2569', signer: 'นายปกครอง เมืองยศ', ...resolution}
  const past = await upload('/meetings/from-paper', minutes, {
    field: 'scans',
    name: 'รายงาน.pdf',
    bytes: sampleFileBytes.pdf,
  })
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '10/2/2570',
    startsAt: '09:30',
    place: 'ห้อง 1',
  })
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'ยส 0017.1/ว 12', sentOn: '25/1/2570', version: '1'})
  const item = (await secretary.getJson(past)).json().agenda[3].items[0].href
  await postAcceptedForm(t, secretary, `${item}/wording`, {
    title: 'แผนอัตรากำลัง',
    text: 'ให้สำรวจตำแหน่งว่าง',
    reason: 'พิมพ์ผิด',
    version: '1',
  })
  return {committee, past, next}
}
