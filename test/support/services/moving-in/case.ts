import type {Client} from '../../app.ts'
import {sampleFileBytes} from '../files.ts'

/**
 * The names of civil servants in the register. The accused holds a provincial position. The chair's position has the
 * same type and at least the same level.
 */
type People = Record<'accused' | 'chair' | 'member' | 'secretary', string>

export const signedScanUpload = {field: 'scans', name: 'เอกสารที่ลงนาม.pdf', bytes: sampleFileBytes.pdf}
export const testSignerName = 'นายวิชัย ปกครองดี'

/**
 * Enters a disciplinary inquiry that was ordered in September, before the office used Mukda. The head of HR submits
 * four forms, and deliberately mistypes the order's date. A fifth form states the accused's position if the register
 * does not show it as a provincial position.
 * @returns The HTTP status of each form, and the function `mend`, which corrects the date.
 */
export async function enterExistingCase(hr: Client, {accused, chair, member, secretary}: People) {
  const entered = await hr.post('/integrity/complaints/new', {
    channel: 'commander',
    sender: 'สำนักงานคลังจังหวัด',
    receivedOn: '1/9/2569',
    title: 'ละทิ้งหน้าที่ราชการ',
    category: 'duty',
    accused,
    what: 'ไม่มาปฏิบัติราชการหลายครั้งจนงานเบิกจ่ายเสียหาย',
    signed: 'no',
  })
  const path = entered.location?.replace(/\?.*/, '') ?? ''
  const page = async () => (await hr.getJson(path)).json()
  const answers = [entered]
  if ((await page()).next[0].kind === 'post-stated') {
    const post = {personnelType: 'ข้าราชการ', rank: 'วิชาการ ชำนาญการ', administration: 'provincial'}
    answers.push(await hr.post(`${path}/steps/new/post-stated`, {...post, onDay: '25/1/2570', source: 'ก.พ. 7'}))
  }
  const order = {
    onDay: '12/9/2569',
    letter: '2101/2569',
    accused: (await page()).accused[0].id,
    words: 'ละทิ้งหน้าที่ราชการ',
    chair,
    members: member,
    secretary,
    qualified: secretary,
    qualification: 'degree',
  }
  const papers = {
    screened: {onDay: '4/9/2569', marks: ['signed', 'identified', 'enough'], end: 'ours', words: 'อยู่ในอำนาจ'},
    'grounds-decided': {onDay: '10/9/2569', grounds: 'serious', words: 'มีหลักฐานการลงเวลา'},
    'inquiry-ordered': order,
  }
  for (const [kind, fields] of Object.entries(papers))
    answers.push(
      await hr.upload(`${path}/steps/new/${kind}?paper=1`, {...fields, signer: testSignerName}, signedScanUpload),
    )
  const {correct} = (await page()).steps[0]
  const mend = () =>
    hr.post(correct, {...order, signer: testSignerName, onDay: '21/9/2569', reason: 'พิมพ์วันที่ผิด', version: '1'})
  return {path, statuses: answers.map(({status}) => status), mend}
}
