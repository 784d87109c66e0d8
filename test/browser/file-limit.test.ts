import test from 'ava'
import type {Page} from 'playwright-core'
import {findAxeViolations} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()

const megabyte = 1024 * 1024

/**
 * Selects files of the given sizes in the file input. Each file starts with the signature of a legacy .xls workbook.
 */
const choose = (page: Page, name: string, sizes: number[]) =>
  page.evaluate(`{
    const chosen = new DataTransfer()
    for (const size of ${JSON.stringify(sizes)})
      chosen.items.add(new File([new Uint8Array([0xd0, 0xcf, 0x11, 0xe0]), new Uint8Array(size - 4)], '${name}'))
    const input = document.querySelector('[type=file]')
    input.files = chosen.files
    input.dispatchEvent(new Event('change', {bubbles: true}))
  }`)

test.serial(
  'attachments over the office’s limits are rejected before upload, and the typed text is preserved',
  async (t) => {
    const page = await house().as('chief-auditor')
    const sent: string[] = []
    page.on('request', (request) => request.method() === 'POST' && sent.push(request.url()))
    await page.goto('/audit/quality/standards/7.2/evidence/new')
    await page.locator('[name=words]').fill('กฎบัตรที่ลงนามแล้ว')
    await choose(page, 'สแกน.pdf', [10, 25 * megabyte + 1])
    t.regex(await page.locator('.field-error').innerText(), /“สแกน\.pdf” มีขนาด 25\.1 MB .*\(25 MB\)/)
    await page.locator('main button[type=submit]').click()
    t.deepEqual(await findAxeViolations(page), [])
    const remove = page.getByRole('button', {name: 'นำไฟล์ที่เกินกำหนดออก'})
    await remove.click()
    t.deepEqual(await page.evaluate(`[...document.querySelector('[type=file]').files].map(({size}) => size)`), [10])
    await choose(page, 'ภาพ.jpg', Array(21).fill(10))
    t.regex(await page.locator('.field-error').innerText(), /20 ไฟล์/)
    await remove.click()
    t.is(await page.locator('.field-error, input:invalid').count(), 0)
    await choose(page, 'สแกน.pdf', [25 * megabyte])
    t.is(await page.locator('.field-error, input:invalid').count(), 0)
    t.is(await page.locator('[name=words]').inputValue(), 'กฎบัตรที่ลงนามแล้ว')
    t.deepEqual(sent, [])
  },
)

test.serial('spreadsheet imports have their own size limit, which is lower for .xls files', async (t) => {
  const page = await house().as('hr-officer')
  await page.goto('/personnel/imports')
  await choose(page, 'บุคลากร.xlsx', [26 * megabyte])
  t.is(await page.locator('input:invalid').count(), 0)
  await choose(page, 'บุคลากร.xls', [8 * megabyte + 1])
  t.regex(await page.locator('.field-error').innerText(), /8 MB/)
})
