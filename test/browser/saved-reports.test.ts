import test from 'ava'
import {officeScreen, smallPhoneScreen} from './content-first.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

for (const screen of [officeScreen, smallPhoneScreen])
  test.serial(`a report is varied, saved, renamed and deleted at ${screen.viewport.width} pixels`, async (t) => {
    const page = await house().as('hr-head', screen)
    const showTools = () => (screen === smallPhoneScreen ? page.locator('.list-more > summary').click() : null)
    await page.goto('/personnel/officials?asOf=lastFiscalYear&countBy=kind')
    await showTools()
    await page.locator('#filters').click()
    await page.locator('[name="is.sex"]').selectOption({index: 1})
    await page.getByRole('button', {name: 'ใช้ตัวกรอง'}).click()
    await page.waitForURL(/is\.sex=/)
    await showTools()
    await page.getByRole('link', {name: 'บันทึกเป็นรายงาน'}).click()
    await page.locator('[name=name]').fill('กำลังคน')
    await page.getByRole('button', {name: 'บันทึกรายงาน'}).click()
    await page.getByRole('heading', {name: 'กำลังคน', exact: true}).waitFor()
    t.regex(page.url(), /asOf=lastFiscalYear/)

    await page.goto('/reports')
    await page.getByRole('link', {name: 'แก้ไข', exact: true}).click()
    await page.locator('[name=name]').fill('กำลังคนสิ้นปี')
    await page.getByRole('button', {name: 'บันทึก', exact: true}).click()
    const saved = page.getByRole('link', {name: 'กำลังคนสิ้นปี', exact: true})
    await saved.waitFor()
    await page.getByRole('link', {name: 'ลบ', exact: true}).click()
    await page.getByRole('button', {name: 'ลบรายงาน'}).click()
    await page.waitForURL(/\/reports$/)
    t.is(await saved.count(), 0)
  })
