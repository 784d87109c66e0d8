import test from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {
  type PositionImportField,
  positionImportFields,
  positionImportHeadings,
} from '#modules/personnel/position/position-import.ts'
import {startJobs} from '#services/jobs'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {xlsxMimeType} from './user-actions.ts'

let cookie = ''
const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    cookie = (await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'นางสาวสุดา ทะเบียนดี'})).cookie
  },
})

const post: Partial<Record<PositionImportField, string>> = {
  kind: 'ข้าราชการ',
  number: '1',
  title: 'นักวิชาการคลัง',
  positionType: 'วิชาการ',
  levelLow: 'ปฏิบัติการ',
  levelHigh: 'ชำนาญการ',
  unitId: 'สำนักงานคลังจังหวัดมุกดาหาร',
  ministry: 'กระทรวงการคลัง',
  department: 'กรมบัญชีกลาง',
}

test.serial('HR uploads a workbook of positions, sees the invalid row, and imports the other rows', async (t) => {
  const rows = [post, {...post, number: '2'}, {...post, number: '3', unitId: 'สำนักงานที่ไม่มีอยู่'}]
  const buffer = await writeWorkbook({
    sheet: 'ตำแหน่ง',
    headings: positionImportFields.map((field) => positionImportHeadings[field]),
    rows: rows.map((row) => positionImportFields.map((field) => row[field] ?? null)),
  })
  const page = await house().holding(cookie)
  await page.goto('/personnel/positions')
  await page.getByRole('link', {name: 'นำเข้าข้อมูลตำแหน่งจากไฟล์'}).click()
  const file = {name: 'ตำแหน่ง.xlsx', mimeType: xlsxMimeType, buffer: Buffer.from(buffer)}
  await page.getByLabel('ไฟล์รายการ').setInputFiles(file)
  await page.getByRole('button', {name: 'ตรวจไฟล์'}).click()
  await page.getByText(/ไม่พบหน่วยงาน.*สำนักงานที่ไม่มีอยู่/).waitFor()
  await page.locator('summary', {hasText: 'นำเข้า 2 ตำแหน่ง'}).click()
  await page.getByRole('button', {name: 'นำเข้า 2 ตำแหน่ง'}).click()
  await page.getByRole('progressbar').waitFor()
  const jobs = startJobs(house().deps, {pollMs: 50})
  await page.getByText('นำเข้าแล้ว 2 ตำแหน่ง').waitFor()
  await jobs.stop()
  await page.getByRole('link', {name: 'ดูรายการตำแหน่ง'}).click()
  await page.getByRole('link', {name: 'ตารางอัตรากำลัง'}).click()
  await page.getByText('ตำแหน่ง 2 อัตรา มีผู้ครอง 0 ว่าง 2 ระงับการใช้ 0').waitFor()
  t.is(await page.locator('tfoot').count(), 1)
})
