// The manuals and requests of the example province. Their papers, days and fees are examples, not law.

import type {Deps, Tx} from '#core'
import {publishManual, receiveRequest, takeRequestStep} from '#modules/damrongtham/permission/permission.actions.ts'
import {manualFields} from '#modules/damrongtham/permission/permission.fields.ts'
import {addDays} from '#thai'
import {parseFields} from '#web'

const documents = ['แบบคำขอ', 'บัตรประจำตัวประชาชน', 'แผนที่แสดงที่ตั้ง']
const steps = 'ยื่นคำขอและตรวจเอกสารที่ศูนย์ดำรงธรรมจังหวัด\nหน่วยงานตรวจสถานที่และพิจารณา\nรับแจ้งผลและชำระค่าธรรมเนียม'

export async function permissionDemo(tx: Tx, deps: Deps): Promise<void> {
  const ago = (days: number) => addDays(tx.today, -days)
  const manual = (title: string, agency: string, days: string, fee: string) =>
    publishManual(
      {...tx, today: ago(90)},
      parseFields(manualFields, {title, agency, steps, papers: documents.join('\n'), days, fee}),
    )
  const trade = await manual('ขออนุญาตค้าของเก่า (ตัวอย่าง)', 'ที่ทำการปกครองจังหวัด', '15', '5000')
  const well = await manual('ขออนุญาตเจาะน้ำบาดาล (ตัวอย่าง)', 'สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อมจังหวัด', '30', '100')
  const request = (manualId: string, applicant: string, days: number, brought = documents) =>
    receiveRequest(tx, deps, manualId, {
      applicant,
      contact: 'อำเภอเมืองมุกดาหาร โทร 042-000-000',
      receivedOn: ago(days),
      papers: brought,
      supplyBy: ago(days - 10),
    })
  const granted = await request(trade, 'นายคำพอง ใจตรง', 40)
  await takeRequestStep(tx, deps, granted, 'decision', {decision: 'granted', decidedOn: ago(28)})
  await takeRequestStep(tx, deps, granted, 'telling', {toldOn: ago(26)})
  const late = await request(trade, 'นางสมพร แสงโขง', 25)
  await takeRequestStep(tx, deps, late, 'delay', {why: 'รอผลการตรวจสถานที่', explainedOn: ago(4)})
  await request(well, 'นายบุญเลิศ นาดี', 8)
  await request(well, 'นางสาวมาลี ภูผา', 2, documents.slice(0, 2))
}
