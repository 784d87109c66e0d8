import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry, mainHeading, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

test.serial('the chief audit executive finds an auditor’s conflicting duty and records its end date', async (t) => {
  const {as, deps} = house()
  await runJobs(deps)
  const page = await as('chief-auditor')
  await page.goto('/')
  await clickMenuEntry(page, '/audit')
  await page.getByRole('link', {name: 'ความเป็นอิสระ', exact: true}).click()
  await page.locator('tr', {hasText: 'การพัสดุ'}).getByRole('link').first().click()
  const law = page.locator('.law', {hasText: 'ควบคู่กับ'})
  t.regex(await law.first().innerText(), /ไม่เป็นไปตามเกณฑ์/)
  await page.getByRole('link', {name: 'สิ้นสุดหน้าที่'}).click()
  await mainHeading(page, 'สิ้นสุดหน้าที่').waitFor()
  await textboxByLabel(page, 'วันสุดท้ายที่ปฏิบัติหน้าที่นี้').fill('14 ม.ค. 2570')
  await page.getByRole('button', {name: 'บันทึกวันสิ้นสุด'}).click()
  await page.getByText('บันทึกวันสิ้นสุดแล้ว').waitFor()
  await runJobs(deps)
  await page.reload()
  t.regex(await page.locator('#duties').innerText(), /สิ้นสุดแล้ว/)
  t.regex(await law.first().innerText(), /ไม่เป็นไปตามเกณฑ์/)
})

test.serial('an auditor records training and acknowledges the code of ethics', async (t) => {
  const {as} = house()
  const page = await as('auditor-2')
  await page.goto('/audit/auditors')
  await page.locator('tr', {hasText: 'ยังไม่ได้รับทราบ'}).getByRole('link').first().click()
  await page.getByRole('link', {name: 'บันทึกการฝึกอบรม'}).click()
  await textboxByLabel(page, 'เรื่อง').fill('การตรวจสอบระบบสารสนเทศ')
  await textboxByLabel(page, 'วันที่ฝึกอบรม').fill('10 ม.ค. 2570')
  await textboxByLabel(page, 'จำนวนชั่วโมง').fill('๑๒')
  await page.getByRole('button', {name: 'บันทึกการฝึกอบรม'}).click()
  await page.getByText('บันทึกการฝึกอบรมแล้ว').waitFor()
  t.regex(await page.locator('#ethics').innerText(), /12 ชั่วโมง/)
  await page.locator('summary', {hasText: 'รับทราบจรรยาบรรณ'}).click()
  await page.getByRole('button', {name: 'รับทราบจรรยาบรรณผู้ตรวจสอบภายใน'}).click()
  await page.getByText('บันทึกการรับทราบจรรยาบรรณแล้ว').waitFor()
  t.regex(await page.locator('#ethics').innerText(), /15 มกราคม พ.ศ. 2570/)
})
