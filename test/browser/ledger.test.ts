import test from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {startJobs} from '#services/jobs'
import {formatBaht} from '#thai'
import {generateLedgerWithAnomalies, unreadableAmountText} from '../support/modules/audit/planted-ledger.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel, xlsxMimeType} from './user-actions.ts'

const house = setUpBrowserApp()

test('an auditor imports 20,000 payments, each ledger test finds the errors planted for it, and a flagged item becomes a finding', async (t) => {
  const {as, deps} = house()
  const {rows, planted} = generateLedgerWithAnomalies()
  const workbook = await writeWorkbook({
    sheet: 'จ่าย',
    headings: ['เลขที่เอกสาร', 'วันที่', 'วันครบกำหนด', 'ชื่อผู้ขาย', 'เลขที่ใบแจ้งหนี้', 'รายการ', 'จำนวนเงิน'],
    rows: rows.map(({number, day, dueOn, party, reference, description, amount}) => [
      ...[number, {date: day}, {date: dueOn}, party, reference, description],
      amount === null ? unreadableAmountText : amount / 100,
    ]),
  })
  const {engagementId} = await deps.db.selectFrom('ledger').select('engagementId').executeTakeFirstOrThrow()
  const page = await as('auditor')
  const click = (name: string, role: 'link' | 'button' = 'link') =>
    page.getByRole(role, {name, exact: true}).first().click()
  /** Waits for the progress bar, runs the background jobs, and waits until the page updates itself. */
  const jobDone = async () => {
    await page.getByRole('progressbar').waitFor()
    const jobs = startJobs(deps, {pollMs: 20})
    await page.getByRole('progressbar').waitFor({state: 'detached', timeout: 90_000}).finally(jobs.stop)
  }

  await page.goto(`/audit/engagements/${engagementId}/ledgers`)
  await click('นำเข้าชุดข้อมูล')
  await page.getByRole('radio', {name: 'รายการจ่ายเงิน'}).check()
  await textboxByLabel(page, 'ชื่อชุดข้อมูล').fill('รายการจ่าย ปีงบประมาณ 2569')
  await page
    .locator('input[type=file]')
    .setInputFiles({name: 'จ่าย.xlsx', mimeType: xlsxMimeType, buffer: Buffer.from(workbook)})
  await click('อัปโหลดไฟล์', 'button')
  await jobDone()
  await click('กระทบยอดและยืนยัน')
  await page.locator('#f-controlTotal').fill(formatBaht(rows.reduce((sum, {amount}) => sum + (amount ?? 0), 0)))
  await textboxByLabel(page, 'ที่มาของยอดคุม').fill('งบทดลอง')
  await click('ยืนยันชุดข้อมูล', 'button')
  await click('ทดสอบทุกรายการ')
  await click('ทดสอบทั้งหมด', 'button')
  await jobDone()

  const tests = page.url()
  t.is(await page.locator('.ledger-tests tbody tr').count(), 21)
  for (const [kind, own] of Object.entries(planted)) {
    const href = await page.locator(`#test-${kind} a`).getAttribute('href')
    const {hits} = await (
      await page.request.get(`${href}?hit=${kind === 'firstDigits' ? 1 : ''}`, {headers: {accept: 'application/json'}})
    ).json()
    type Shown = {first: {text: string}[]; later: {text: string}[][]}
    const lines = hits.flatMap(({first, later}: Shown) => [first, ...later].map(([place]) => Number(place?.text) - 1))
    t.deepEqual(lines.sort(), own.flat().slice(0, 500).sort(), kind)
  }

  await click('เลขหลักแรกของจำนวนเงิน')
  await page.getByRole('img', {name: 'สัดส่วนของเลขหลักแรก'}).waitFor()
  await page.setViewportSize({width: 375, height: 700})
  t.deepEqual(
    [
      ...(await findHorizontalOverflow(page)),
      ...(await findAxeViolations(page)),
      ...(await listHtmlValidationErrors(await (await page.request.get(page.url())).text())),
    ],
    [],
  )

  await page.goto(tests)
  await click('การแบ่งซื้อแบ่งจ้าง')
  await click('ร่างข้อตรวจพบ', 'button')
  await mainHeading(page, 'การแบ่งซื้อแบ่งจ้าง').waitFor()
  t.regex(await page.locator('main').innerText(), /บริษัท แบ่งซื้อ 1 จำกัด.*?210,400/s)
  await page.locator('#papers a').click()
  await page.getByText('พบ 3 กลุ่ม 9 แถว').first().waitFor()
  t.is(await page.locator('.ledger-hits tbody tr').count(), 9)
})
