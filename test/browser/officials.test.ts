import {readFileSync} from 'node:fs'
import test from 'ava'
import type {Page} from 'playwright-core'
import {parseSheet} from '../support/formats/sheet.ts'
import {setUpBrowserApp} from './support.ts'
import {
  mainHeading,
  openActionsMenu,
  openPersonnelFile,
  openTab,
  textboxByLabel,
  typeOfficialSearch,
} from './user-actions.ts'

const house = setUpBrowserApp()

/** Locates the section with this heading in a form or personnel file. */
const section = (page: Page, name: string) => page.getByRole('region', {name, exact: true})

const correct = async (page: Page, name: string) => {
  await openPersonnelFile(page, name)
  await openActionsMenu(page)
  await page.getByRole('link', {name: 'แก้ไขทะเบียนประวัติ'}).click()
}

const save = (page: Page) => page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()

const rowsOf = (page: Page, title: string) =>
  page.locator('section.card', {has: page.getByRole('heading', {name: title})}).locator('tbody tr')

test.serial('an official is found by part of their name while the user types', async (t) => {
  const page = await house().as('hr-officer')
  await typeOfficialSearch(page, 'ปาริชา')
  t.is(await page.locator('tbody tr').count(), 5)
  t.true((await page.locator('tbody th').allInnerTexts()).every((name) => name.includes('ปาริชา')))
  t.true(page.url().includes('q='), 'the address finds the same again')
  await page.getByRole('link', {name: 'นางปาริชาติ อุปดีคง'}).click()
  await mainHeading(page, 'นางปาริชาติ อุปดีคง').waitFor()
  t.regex(await page.locator('#person').innerText(), /x-xxxx-xxxxx-67-4/)
})

test.serial('an invalid correction shows all errors together and preserves the input', async (t) => {
  const page = await house().as('hr-officer')
  await correct(page, 'เชื้อราชดี')
  await textboxByLabel(page, 'นามสกุล').fill('')
  await textboxByLabel(page, 'วันเกิด').fill('31/4/2519')
  await textboxByLabel(page, 'เงินเดือน (ไม่บังคับ)').fill('หกหมื่น')
  await textboxByLabel(page, 'อีเมล').fill('ไม่ใช่อีเมล')
  await save(page)

  const errors = page.locator('#errors')
  await errors.waitFor()
  t.is(await errors.locator('li').count(), 5, 'surname, birth date, salary, e-mail and reason')
  t.is(await page.locator('#errors:focus').count(), 1, 'the summary has the focus')
  t.is(await textboxByLabel(page, 'วันเกิด').inputValue(), '31/4/2519')
  t.is(await textboxByLabel(page, 'อีเมล').inputValue(), 'ไม่ใช่อีเมล')
  await errors.getByRole('link').first().click()
  t.is(await page.locator('#f-surname:focus').count(), 1)
})

test.serial(
  'a salary change is saved with its effective date and reason, and the previous salary stays in the history',
  async (t) => {
    const page = await house().as('hr-officer')
    await correct(page, 'เชื้อราชดี')
    const pay = section(page, 'เงินเดือน')
    await textboxByLabel(page, 'เงินเดือน (ไม่บังคับ)').fill('68900')
    await textboxByLabel(page, 'เหตุผล').fill('คำสั่งจังหวัดมุกดาหารที่ 1/2570')
    await save(page)
    await page.getByText('โปรดเลือกว่าเป็นการเปลี่ยนแปลงตั้งแต่วันที่ใด').first().waitFor()

    await pay.getByLabel('เปลี่ยนแปลงตั้งแต่วันที่ที่ระบุ').check()
    await textboxByLabel(page, 'เงินเดือนมีผลตั้งแต่วันที่').fill('1 ม.ค. 2570')
    await save(page)
    await page.getByText('บันทึกการแก้ไขแล้ว').waitFor()
    await openTab(page, 'career')
    await page.getByRole('heading', {name: 'ประวัติเงินเดือน'}).waitFor()
    const rows = await rowsOf(page, 'ประวัติเงินเดือน').allInnerTexts()
    t.true(rows.length >= 2)
    t.regex(rows[0] ?? '', /1 ม.ค. 2570[\s\S]*68,900/)
    t.regex(rows[1] ?? '', /67,760/)
    await openTab(page, 'history')
    await page.locator('.timeline-list').getByText('คำสั่งจังหวัดมุกดาหารที่ 1/2570').first().waitFor()
  },
)

test.serial(
  'when two users edit one personnel file, the second sees the first one’s change and keeps their own input',
  async (t) => {
    const first = await house().as('hr-head')
    const second = await house().as('hr-officer')
    await correct(first, 'สุวรรณสาคง')
    await correct(second, 'สุวรรณสาคง')
    await textboxByLabel(first, 'โทรศัพท์').fill('042-611-111')
    await textboxByLabel(first, 'เหตุผล').fill('แจ้งหมายเลขใหม่')
    await save(first)
    await first.getByText('บันทึกการแก้ไขแล้ว').waitFor()

    await textboxByLabel(second, 'โทรศัพท์').fill('042-622-222')
    await textboxByLabel(second, 'วุฒิการศึกษา').fill('ปริญญาโท')
    await textboxByLabel(second, 'เหตุผล').fill('ตรวจสอบกับสำเนาปริญญาบัตร')
    const answer = second.waitForResponse((response) => response.request().method() === 'POST')
    await save(second)
    t.is((await answer).status(), 409)
    const differs = second.getByRole('alert').locator('tr', {hasText: 'โทรศัพท์'})
    await differs.waitFor()
    t.regex(await differs.innerText(), /042-622-222[\s\S]*042-611-111/)
    t.is(await textboxByLabel(second, 'โทรศัพท์').inputValue(), '042-622-222')
    t.is(await textboxByLabel(second, 'เหตุผล').inputValue(), 'ตรวจสอบกับสำเนาปริญญาบัตร')

    await textboxByLabel(second, 'โทรศัพท์').fill('042-611-111')
    await save(second)
    await second.getByText('บันทึกการแก้ไขแล้ว').waitFor()
    const file = await second.locator('main').innerText()
    t.regex(file, /042-611-111/)
    t.regex(file, /ปริญญาโท/)
  },
)

test.serial(
  'a revealed national ID number is shown only once, and the reveal appears in the file’s history',
  async (t) => {
    const page = await house().as('hr-officer')
    await openPersonnelFile(page, 'สุวรรณสาคง')
    await page.locator('summary', {hasText: 'แสดงเลขเต็ม'}).click()
    await page.getByRole('button', {name: 'แสดงและบันทึกการเปิดดู'}).click()
    t.regex(await page.locator('#person').innerText(), /9-\d{4}-\d{5}-\d\d-\d/)
    await openPersonnelFile(page, 'สุวรรณสาคง')
    t.notRegex(await page.locator('#person').innerText(), /9-\d{4}-\d{5}-\d\d-\d/)
    await openTab(page, 'history')
    await page.locator('.timeline-list').getByText('เปิดดูเลขประจำตัวประชาชน').first().waitFor()
  },
)

test.serial('the Excel and CSV exports contain the same officials as the filtered list', async (t) => {
  const page = await house().as('hr-officer')
  await typeOfficialSearch(page, 'ปาริชา')
  for (const form of ['xlsx', 'csv']) {
    await page.locator('#page-actions summary').click()
    const coming = page.waitForEvent('download')
    await page.getByRole('link', {name: `${form === 'xlsx' ? 'Excel' : 'CSV'} สำหรับแก้ไข`}).click()
    const download = await coming
    t.regex(download.suggestedFilename(), new RegExp(`^บุคลากร 15 ม\\.ค\\. 2570\\.${form}$`))
    const {rows} = await parseSheet(readFileSync(await download.path()))
    const at = rows[0]?.cells.indexOf('นามสกุล') ?? -1
    const surnames = rows.slice(1).map(({cells}) => cells[at])
    t.deepEqual(surnames, ['เชื้อราชดี', 'ภูสีราช', 'ลำโคราช', 'สุวรรณสาคง', 'อุปดีคง'])
    await page.keyboard.press('Escape')
  }
})
