import test from 'ava'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

test.serial(
  'the head of HR merges two personnel files after a preview, and the duplicate’s URL redirects to the remaining file',
  async (t) => {
    const page = await house().as('hr-head')
    await page.goto('/personnel/officials/duplicates')
    const pair = page.locator('a.row-link[href*="/merger/"]').first()
    const name = await pair.innerText()
    await pair.click()
    await mainHeading(page, 'รวมแฟ้มประวัติ').waitFor()
    await page.getByText('การรับราชการสองช่วง').waitFor()
    t.regex(
      await page
        .getByRole('row', {name: /^สถานะ/})
        .first()
        .innerText(),
      /ปฏิบัติราชการ\s+พ้นจากราชการ\s+ปฏิบัติราชการ/,
    )
    const old = await page.getByRole('link', {name: 'เปิดแฟ้มที่จะปิด'}).getAttribute('href')

    await textboxByLabel(page, 'เหตุผล').fill('คนเดียวกัน แฟ้มเดิมพิมพ์เลขประจำตัวผิด')
    await page.getByRole('button', {name: 'รวมเป็นแฟ้มเดียว'}).click()
    await page.getByText('รวมแฟ้มประวัติแล้ว').waitFor()
    const kept = page.url()
    t.regex((await page.locator('#tab-career').textContent()) ?? '', /เจ้าพนักงานธุรการ/)

    await page.goto(old ?? '')
    await mainHeading(page, name).waitFor()
    t.is(page.url(), kept)
    await page.goto('/personnel/officials/duplicates')
    await page
      .getByRole('row', {name: /รวมเข้าแฟ้มอื่นแล้ว/})
      .getByRole('link')
      .click()
    await page.getByText('เพิ่มข้อมูลบุคลากร').waitFor()
  },
)
