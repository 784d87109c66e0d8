import {fileURLToPath} from 'node:url'
import test from 'ava'
import type {Page} from 'playwright-core'
import {startJobs} from '#services/jobs'
import {
  applyTableLayouts,
  readCleanTable,
  readSampleSpreadsheet,
  writeThirdPartyWorkbook,
} from '../support/formats/table-forms.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {createTestPerson} from '../support/people.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {officeScreen} from './content-first.ts'
import {setUpBrowserApp} from './support.ts'
import {xlsxMimeType} from './user-actions.ts'

const workbook = fileURLToPath(new URL('../../src/example/data/officials-mukdahan.xlsx', import.meta.url))

let cookie = ''
const house = setUpBrowserApp({
  async seed(deps) {
    const {units} = await insertExampleUnits(deps)
    const officer = await createTestPerson(deps, {
      roles: ['hr-officer'],
      unitId: units[0]?.id,
      name: 'นางสาวสุดา ทะเบียนดี',
    })
    cookie = officer.cookie
  },
})

/** Calls `begin` to queue a background job, runs the job, and waits until the page's title area shows `text`. */
async function describeUntil(page: Page, begin: () => Promise<void>, text: string): Promise<void> {
  await begin()
  // No job runner is active yet, so the page must first show a progress bar, and later update itself when the job is
  // done.
  await page.getByRole('progressbar').waitFor()
  const jobs = startJobs(house().deps, {pollMs: 50})
  await page.locator('.content-title').getByText(text, {exact: true}).waitFor()
  await jobs.stop()
}

const tab = (page: Page, name: string) => page.getByRole('link', {name, exact: true})

const confirm = async (page: Page, label: string, submit: string) => {
  await page.locator('summary', {hasText: label}).click()
  await page.getByRole('button', {name: submit}).click()
}

test.serial('an oversized import file shows a field error before it is uploaded', async (t) => {
  const page = await house().holding(cookie)
  await page.goto('/personnel/imports')
  const choose = (bytes: number) =>
    page.evaluate(`{
      const chosen = new DataTransfer()
      chosen.items.add(new File([new Uint8Array(${bytes})], 'a.xlsx'))
      const input = document.querySelector('[type=file]')
      input.files = chosen.files
      input.dispatchEvent(new Event('change', {bubbles: true}))
      input.form.noValidate || input.form.checkValidity()
    }`)
  t.false(await choose(64 * 1024 * 1024 + 1))
  t.regex(await page.locator('.field-error').innerText(), /64 MB/)
  t.true(await choose(10))
  t.is(await page.locator('.field-error').count(), 0)
})

test.serial('HR uploads the personnel workbook, previews the result, and confirms the import', async (t) => {
  const page = await house().holding(cookie, {...officeScreen, refusals: 'expected'})
  await page.goto('/personnel/officials')
  await page.getByText('ยังไม่มีข้อมูลบุคลากรในหน่วยงานที่ท่านมีสิทธิ์เข้าถึง').waitFor()
  await page.goto('/personnel/imports')
  await page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click()
  await page.getByRole('link', {name: 'โปรดเลือกไฟล์'}).waitFor()
  await page.getByLabel('ไฟล์บุคลากร').setInputFiles(workbook)
  const proxy = {status: 413, contentType: 'text/html', body: '<html><h1>413 Request Entity Too Large</h1></html>'}
  await page.route('**/personnel/imports', (route) => route.fulfill(proxy), {times: 1})
  await page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click()
  await page.getByText('พร็อกซีเซิร์ฟเวอร์ไม่รับไฟล์เนื่องจากมีขนาดใหญ่เกินไป').waitFor()
  await describeUntil(page, () => page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click(), 'รอคำตอบ')

  await tab(page, 'ทั้งหมด 420').waitFor()
  await tab(page, 'ใหม่ 390').waitFor()
  t.regex(await page.locator('.page-main > *').first().innerText(), /^โปรดตรวจสอบก่อนนำเข้า\s+แถว/)
  t.true((await page.evaluate<number>('document.documentElement.scrollHeight')) <= 3 * officeScreen.viewport.height)
  await tab(page, 'ดูแถวที่จะไม่นำเข้าทั้ง 30 แถว').click()
  await page.waitForURL(/view=refused/)
  const rejected = page.locator('tbody tr:has(.problems):visible')
  t.is(await rejected.count(), 10)
  await page.emulateMedia({media: 'print'})
  t.is(await rejected.count(), 30, 'folded rows are printed')
  await page.emulateMedia({media: 'screen'})
  await page.locator('.page-main .more-rows summary').click()
  t.is(await rejected.count(), 30)
  await page.locator('tr:has(.problems)', {hasText: '31 เม.ย. 2518'}).getByText('เดือนเมษายนมี 30 วัน').waitFor()

  await describeUntil(page, () => confirm(page, 'นำข้อมูลเข้าทะเบียนบุคลากร', 'ยืนยันการนำเข้า'), 'นำเข้าแล้ว')
  await page.goto('/personnel/officials')
  await page
    .getByText(/บุคลากรที่ยังรับราชการ 3\d\d คน/)
    .first()
    .waitFor({state: 'attached'})
})

test.serial('an import can be undone as long as no one has changed its rows', async (t) => {
  const page = await house().holding(cookie)
  const buffer = Buffer.from(await buildPersonnelWorkbook([personnelWorkbookRow(1), personnelWorkbookRow(2)]))
  await page.goto('/personnel/imports')
  await page.getByLabel('ไฟล์บุคลากร').setInputFiles({name: 'คลังจังหวัด.xlsx', mimeType: xlsxMimeType, buffer})
  await describeUntil(page, () => page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click(), 'พร้อมนำเข้า')
  await describeUntil(page, () => confirm(page, 'นำข้อมูลเข้าทะเบียนบุคลากร', 'ยืนยันการนำเข้า'), 'นำเข้าแล้ว')
  const count = () => house().deps.db.selectFrom('official').select('id').execute()
  t.is((await count()).length, 392)
  await describeUntil(page, () => confirm(page, 'ย้อนกลับการนำเข้า', 'ยืนยันการย้อนกลับ'), 'ย้อนกลับการนำเข้าแล้ว')
  t.is((await count()).length, 390)
  await page.goto(`/personnel/officials?q=${encodeURIComponent(personnelWorkbookRow(1).surname as string)}`)
  await page.getByText('ไม่มีรายการที่ตรงกับตัวกรอง').waitFor()
})

test.serial(
  'HR imports a workbook with non-standard headings and values by answering two mapping questions, and closing the page loses no answer',
  async (t) => {
    const {headings, rows} = await readCleanTable(readSampleSpreadsheet('07-levels-abbreviated.xlsx'))
    const kept = {
      headings: headings.map((each) => ({หน่วยงาน: 'สังกัด', เงินเดือน: 'รับจริง'})[each] ?? each),
      rows: rows.map((cells) => cells.map((cell) => (cell === 'สำนักงานคลังจังหวัดมุกดาหาร' ? 'คลังฯ มห.' : cell))),
    }
    const buffer = writeThirdPartyWorkbook(
      applyTableLayouts(kept, ['cover', 'title', 'twoRows', 'sheets', 'merged', 'total', 'signature']),
    )
    const send = async (page: Page, status: string) => {
      await page.goto('/personnel/imports')
      await page.getByLabel('ไฟล์บุคลากร').setInputFiles({name: 'ทะเบียน.xlsx', mimeType: xlsxMimeType, buffer})
      await describeUntil(page, () => page.getByRole('button', {name: 'ส่งไฟล์เพื่อตรวจสอบ'}).click(), status)
    }
    const first = await house().holding(cookie)
    await send(first, 'รอคำตอบ')
    await first.getByText('มี 4 แถวรอคำตอบนี้').waitFor()
    const office = (page: Page) => page.getByRole('combobox', {name: '“คลังฯ มห.” ในคอลัมน์หน่วยงาน'})
    await office(first).fill('คลัง')
    await Promise.all([first.waitForResponse('**/draft'), first.getByRole('option', {name: 'สำนักงานคลัง'}).click()])
    const path = first.url()
    t.deepEqual(await findAxeViolations(first), [])
    await first.close()

    const page = await house().holding(cookie, {viewport: {width: 375, height: 800}})
    t.deepEqual(await listHtmlValidationErrors((await (await page.goto(path))?.text()) ?? ''), [])
    t.is(await office(page).inputValue(), 'สำนักงานคลังจังหวัดมุกดาหาร')
    t.deepEqual(await findHorizontalOverflow(page), [])
    await page.getByLabel('คอลัมน์ “รับจริง” คือข้อมูลใด').selectOption('เงินเดือน')
    // Confirming after changing an answer produces a new preview, and does not import the outdated rows.
    await describeUntil(page, () => confirm(page, 'นำข้อมูลเข้าทะเบียนบุคลากร', 'ยืนยันการนำเข้า'), 'พร้อมนำเข้า')
    await tab(page, 'ใหม่ 8').waitFor()
    await describeUntil(page, () => confirm(page, 'นำข้อมูลเข้าทะเบียนบุคลากร', 'ยืนยันการนำเข้า'), 'นำเข้าแล้ว')
    const stored = house().deps.db.selectFrom('official').selectAll().where('surname', '=', 'พลอยงาม')
    t.like(await stored.executeTakeFirst(), {salary: 1_890_000, positionLevel: 'ปฏิบัติการ'})

    await send(page, 'พร้อมนำเข้า')
    await tab(page, 'ไม่เปลี่ยนแปลง 8').waitFor()
    t.is(await page.getByText('คำถามที่รอคำตอบ').count(), 0)
  },
)
