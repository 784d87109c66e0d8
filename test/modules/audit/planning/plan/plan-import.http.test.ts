import test from 'ava'
import {setUpAuditUnitWithDraftPlan} from '../../../../support/modules/audit/audit-paper.ts'
import {uploadAndPreview} from '../../../../support/services/sent-tables.ts'

test('a plan import parses periods, person-days and auditors from free text', async (t) => {
  const {deps, chief, plan} = await setUpAuditUnitWithDraftPlan(t)
  const [one, other] = (await chief.client.getJson('/audit/auditors')).json().items
  const rows = [
    `พัสดุ,1-15 พ.ย. 69 และ 1-15 พ.ค. 70,2 วัน,1. ${one.name} (หัวหน้าทีม) 2. ${other.name}`,
    `รถ,ไตรมาส 2,10 คน/วัน,${other.name} และนายไม่มี ตัวตน`,
    'เงินยืม,ตลอดปี,12,',
  ]
  const preview = await uploadAndPreview(chief.client, `${plan}/import`, [
    'หน่วยรับตรวจ,ประเภท,วัตถุประสงค์,เรื่อง,ระยะเวลา,คนวัน,ผู้รับผิดชอบ',
    ...rows.map((row) => `สำนักงานคลังจังหวัดมุกดาหาร,ตรวจสอบทางการเงิน,ถูกต้อง,${row}`),
  ])
  t.deepEqual(preview.rows.outside, [3])
  t.regex(preview.html, /อ่านเป็น พ.ย. พ.ค.</)
  await preview.confirm()
  t.like((await deps.db.selectFrom('planItem').selectAll().orderBy('position').execute()).slice(1), [
    {months: '[11,5]', personDays: 2, auditors: JSON.stringify([one.id, other.id])},
    {months: '[1,2,3]', personDays: 10, auditors: JSON.stringify([other.id])},
    {months: '[10,11,12,1,2,3,4,5,6,7,8,9]', auditors: '[]'},
  ])
})

test('a plan import warns about a month outside the plan’s fiscal year', async (t) => {
  const {chief, plan} = await setUpAuditUnitWithDraftPlan(t)
  const periods = ['พ.ย. 68', 'พ.ย. 69 - ธ.ค. 70', '1/3/2571', 'พ.ย. 69 - ม.ค. 70', 'มีนาคม 2027', 'ไตรมาส 1 ปี 2570']
  const {html} = await uploadAndPreview(chief.client, `${plan}/import`, [
    'หน่วยรับตรวจ,ประเภท,วัตถุประสงค์,เรื่อง,ระยะเวลา,คนวัน',
    ...periods.map((period, at) => `สำนักงานคลังจังหวัดมุกดาหาร,ตรวจสอบทางการเงิน,ถูกต้อง,พัสดุ ${at},${period},2`),
  ])
  t.deepEqual(
    periods.filter((period) => html.includes(`“${period}” มีเดือนที่อยู่นอกปีงบประมาณ 2570`)),
    periods.slice(0, 3),
  )
})
