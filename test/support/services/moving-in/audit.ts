import type {Client} from '../../app.ts'
import {paperApprovalInput, sampleScanUpload, submitWithScan} from '../../modules/audit/audit-paper.ts'

export const buildCsvUploads = (lines: string[]) => [
  {field: 'file', name: 'ตาราง.csv', bytes: Buffer.from(lines.join('\n'))},
]

export const findingImportCsvHeader =
  'หน่วยรับตรวจ,ข้อตรวจพบ,เลขที่หนังสือ,วันที่แจ้ง,สภาพที่พบ,ข้อเสนอแนะ,ระดับความสำคัญ,กำหนดแล้วเสร็จ,วันที่ชี้แจง,วันที่ติดตามล่าสุด,ผลการติดตาม'

export const planItemCsvLines = (agency: string) => [
  'หน่วยรับตรวจ,เรื่องที่ตรวจสอบ,ประเภท,เดือน,คนวัน,วัตถุประสงค์',
  `${agency},การเบิกจ่ายเงิน,ตรวจสอบทางการเงิน,พ.ย. 69 - ม.ค. 70,30,เบิกจ่ายถูกต้อง`,
  `${agency},การใช้รถราชการ,ตรวจสอบการปฏิบัติตามกฎระเบียบ,มีนาคม,10,ใช้รถตามระเบียบ`,
]

export const earlierFindingCsvLines = (agency: string) =>
  Array.from(
    {length: 20},
    (_, at) =>
      `${agency},ใบสำคัญไม่ครบ เรื่องที่ ${at + 1},ยส 0017.5/20,15/6/2569,ขาดใบเสร็จ,จัดหาให้ครบ,สูง,31/3/2570,30/6/2569,15/12/2569,กำลังแก้ไข`,
  )

export const pastFieldworkStartInput = {
  scope: 'การเบิกจ่ายปีงบประมาณ 2569',
  notifiedOn: '26/10/2569',
  noticeLetter: 'ยส 0017.5/50',
  programmeApprovedOn: '2/11/2569',
  signer: 'นางสมศรี ตรวจดี',
  procedures: 'สอบทานทะเบียนคุม\nสุ่มตรวจใบสำคัญ',
  startedOn: '9/11/2569',
}

/**
 * Enters an audit unit's existing work through six forms, as the chief auditor: an approved plan, an audit under way
 * and 20 earlier findings. `agency` is an agency's name.
 */
export async function enterExistingAuditWork(chief: Client, agency: string) {
  async function accepted(sending: ReturnType<Client['post']>) {
    const {status, location, text} = await sending
    if (status !== 303) throw new Error(`${status} ${/form-errors.*?<\/div>|notice-title.*?<\/p>/s.exec(text)?.[0]}`)
    return location ?? ''
  }
  const plan = await accepted(chief.post('/audit/plans', {year: '2570'}))
  const items = buildCsvUploads(planItemCsvLines(agency))
  await accepted(submitWithScan(chief, `${plan}/import`, {}, items))
  await accepted(submitWithScan(chief, `${plan}/from-paper`, {...paperApprovalInput, riskAssessedOn: '20/8/2569'}))
  const opening = /action="(\/audit\/engagements\/planned\/\w+)"/.exec((await chief.get('/audit/engagements')).text)
  const engagement = await accepted(chief.post(opening?.[1] ?? '', {}))
  const underWay = {
    leadId: (await chief.getJson('/audit/auditors')).json().items[0].id,
    ...pastFieldworkStartInput,
  }
  await accepted(submitWithScan(chief, `${engagement}/from-paper`, underWay, [sampleScanUpload]))
  await accepted(
    submitWithScan(
      chief,
      '/audit/findings/import',
      {},
      buildCsvUploads([findingImportCsvHeader, ...earlierFindingCsvLines(agency)]),
    ),
  )
  return {plan, engagement, underWay, items}
}
