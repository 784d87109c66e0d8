import type {Client} from '../../app.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../modules/performance/paper-rounds.ts'
import {sampleFileBytes} from '../files.ts'

export const indicatorsCsv = [
  'ตัวชี้วัด,น้ำหนัก,หน่วยวัด,เป้าหมาย 1,เป้าหมาย 2,เป้าหมาย 3,เป้าหมาย 4,เป้าหมาย 5',
  'ร้อยละของการเบิกจ่ายงบลงทุน,60,ร้อยละ,70,75,80,85,90',
  'วันเฉลี่ยที่ใช้จ่ายเงิน,40,วัน,5,4,3,2,1',
].join('\n')

/**
 * Enters an agency's performance agreement that was already signed on paper in October. The head of HR submits five
 * forms, and deliberately mistypes a date.
 * @returns The HTTP status of each form, and the function `mend`, which corrects the date.
 */
export async function enterExistingAgreement(hr: Client, unitId: string) {
  const drafted = await hr.post('/agreements', {kind: 'governor.agency', fiscalYear: '2570', unitId})
  const path = drafted.location?.replace(/\?.*/, '') ?? ''
  const signer = 'นายวิชัย ปกครองดี'
  const parties = {
    makerName: 'นางสมศรี บัญชีดี',
    makerPost: 'คลังจังหวัด',
    receiverName: signer,
    receiverPost: 'ผู้ว่าราชการจังหวัด',
  }
  const terms = await hr.post(`${path}/terms`, {...parties, scale: '1-5', periods: ['6', '9', '12'], version: '1'})
  const table = {field: 'file', name: 'ตัวชี้วัด.csv', bytes: Buffer.from(indicatorsCsv)}
  const read = await hr.upload(`${path}/imports/indicators`, {}, table)
  const applied = await hr.post(`${read.location?.replace(/\?.*/, '')}/application`, {})
  const scan = {field: 'scans', name: 'คำรับรอง.pdf', bytes: sampleFileBytes.pdf}
  const signed = await sendWithScan(hr, `${path}/from-paper`, {doneOn: '25/10/2569', signer}, [scan])
  const mend = async () =>
    sendWithScan(
      hr,
      (await readLastActionSignedOnPaper(hr, path)).correct,
      {doneOn: '15/10/2569', signer, reason: 'พิมพ์วันที่ผิด'},
      [],
    )
  return {path, statuses: [drafted, terms, read, applied, signed].map(({status}) => status), mend}
}
