import test from 'ava'
import {runJobs} from '#services/jobs'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../support/modules/personnel/personnel-file.ts'
import {findAxeViolations} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {openActionsMenu, textboxByLabel, xlsxMimeType} from './user-actions.ts'

const house = setUpBrowserApp()
const withoutScripts = {javaScriptEnabled: false}

test.serial('without JavaScript a user can sign in, search, filter and correct a personnel file', async (t) => {
  const page = await house().visitor(withoutScripts)
  await page.goto('/personnel/officials')
  await page.locator('.demo-others > summary').click()
  await page.getByRole('button', {name: 'นายธนกร อินทร์โคศรี'}).click()
  t.is(new URL(page.url()).pathname, '/personnel/officials', 'signing in leads to where one was going')
  await page.getByRole('searchbox', {name: 'ค้นหาบุคลากร'}).fill('ปาริชา')
  await page.getByRole('button', {name: 'ค้นหา'}).click()
  t.is(await page.locator('tbody tr').count(), 5)
  await page.locator('#filters').click()
  await page.locator('select[name=kind]').selectOption('พนักงานราชการ')
  await page.getByRole('button', {name: 'ใช้ตัวกรอง'}).click()
  t.is(await page.locator('tbody tr').count(), 1)
  await page.getByRole('link', {name: 'นำตัวกรอง ประเภทบุคลากร · พนักงานราชการ ออก'}).click()
  t.is(await page.locator('tbody tr').count(), 5)

  await page.getByRole('link', {name: 'นางปาริชาติ เชื้อราชดี'}).click()
  await openActionsMenu(page)
  await page.getByRole('link', {name: 'แก้ไขทะเบียนประวัติ'}).click()
  await textboxByLabel(page, 'วันเกิด').fill('31/4/2519')
  await page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()
  t.is(await page.locator('#errors li').count(), 2)
  t.is(await textboxByLabel(page, 'วันเกิด').inputValue(), '31/4/2519')
  await textboxByLabel(page, 'วันเกิด').fill('25 มี.ค. 2519')
  await textboxByLabel(page, 'โทรศัพท์').fill('042-633-333')
  await textboxByLabel(page, 'เหตุผล').fill('แจ้งหมายเลขใหม่')
  await page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()
  await page.getByText('บันทึกการแก้ไขแล้ว').waitFor()
  t.regex(await page.locator('main').innerText(), /042-633-333/)
})

test.serial('without JavaScript a workbook can be uploaded, previewed and imported', async (t) => {
  const {as, deps} = house()
  const page = await as('hr-officer', withoutScripts)
  const buffer = Buffer.from(
    await buildPersonnelWorkbook([personnelWorkbookRow(1), personnelWorkbookRow(2, {salary: 'ตามวุฒิ'})]),
  )
  await page.goto('/personnel/imports')
  await page.getByLabel('ไฟล์บุคลากร').setInputFiles({name: 'คลังจังหวัด.xlsx', mimeType: xlsxMimeType, buffer})
  await page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click()
  await page.getByRole('progressbar').waitFor()
  await runJobs(deps)
  await page.getByRole('link', {name: 'ดูความคืบหน้าล่าสุด'}).click()
  await page.locator('.content-title').getByText('พร้อมนำเข้า').waitFor()
  await page.getByRole('link', {name: 'ใหม่ 1', exact: true}).waitFor()
  await page.getByRole('link', {name: 'ไม่รับ 1', exact: true}).click()
  t.is(await page.locator('.problems q').innerText(), 'ตามวุฒิ')
  await page.locator('summary', {hasText: 'นำข้อมูลเข้าทะเบียนบุคลากร'}).click()
  await page.getByRole('button', {name: 'ยืนยันการนำเข้า'}).click()
  await page.getByRole('progressbar').waitFor()
  await runJobs(deps)
  await page.getByRole('link', {name: 'ดูความคืบหน้าล่าสุด'}).click()
  await page.locator('.content-title').getByText('นำเข้าแล้ว').waitFor()
})

test.serial('pages have no accessibility violations when their scripts fail to load', async (t) => {
  const page = await house().as('hr-officer', {scripts: 'aborted'})
  const {id} = await house().deps.db.selectFrom('official').select('id').limit(1).executeTakeFirstOrThrow()
  const problems: string[] = []
  for (const path of ['/', '/personnel/officials', `/personnel/officials/${id}/correction`, '/compliance']) {
    await page.goto(path)
    problems.push(...(await findAxeViolations(page)).map((problem) => `${path}: ${problem}`))
  }
  t.deepEqual(problems, [])
})
