import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpEngagementWithLedger} from '../support/modules/audit/analysis.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {getSharedBrowser} from './browser.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

const ordinary = Array.from({length: 1500}, (_, at) => ({
  day: '2026-03-05',
  party: `ร้านคู่ค้าที่ ${at}`,
  reference: `IV${at}`,
  amount: at < 50 ? 4_950_00 + at * 100 : Math.floor(10 ** (4 + 2 * ((at * 0.618_034) % 1))),
}))
const doubles = ['A1', 'A1', 'B1', 'B2', 'C1', 'C2'].map((reference, at) => ({
  day: '2026-03-07',
  party: 'ห้างหุ้นส่วนจำกัด ภูผาเวชภัณฑ์',
  reference,
  amount: 20_000_00 + (at >> 1) * 1_500_00,
}))

test('on a ledger’s test results, an auditor can draft a finding, explain flagged payments, read the explanation in the working paper and revoke it', async (t) => {
  const rows = [...ordinary, ...doubles].map((row, at) => ({...row, number: `PV-${at + 1}`}))
  const {deps, auditor, address} = await setUpEngagementWithLedger(t, 'payments', rows)
  await auditor.client.post(`${address}/tests`)
  await runJobs(deps)
  const {url} = auditor.client
  const context = await (await getSharedBrowser()).newContext({baseURL: url, reducedMotion: 'reduce'})
  t.teardown(() => context.close())
  const [name = '', value = ''] = auditor.cookie.split('=')
  await context.addCookies([{name, value, url}])
  const page = await context.newPage()
  const click = (name: string, role: 'link' | 'button' = 'link') =>
    page.getByRole(role, {name, exact: true}).first().click()
  const problems: string[] = []
  async function check(title: string) {
    await mainHeading(page, title).waitFor()
    for (const width of [1280, 375]) {
      await page.setViewportSize({width, height: 800})
      problems.push(...(await findHorizontalOverflow(page)))
    }
    problems.push(
      ...(await findAxeViolations(page)),
      ...(await listHtmlValidationErrors(await (await page.request.get(page.url())).text())),
    )
  }

  await page.goto(`${address}/tests`)
  await click('แถวที่ควรตรวจก่อน')
  await check('แถวที่ควรตรวจก่อน')
  await click('ร่างข้อตรวจพบ', 'button')
  await mainHeading(page, 'PV-1501').waitFor()

  await page.goto(`${address}/tests`)
  await click('เลขหลักแรกของจำนวนเงิน')
  await check('เลขหลักแรก')
  t.is(await page.locator('.first-pairs .digit').textContent(), '49')

  await page.goto(`${address}/tests`)
  await click('รายการซ้ำ')
  for (const place of [2, 3]) await page.locator(`[name=tick][value="${place}"]`).check()
  await click('อธิบายรายการที่เลือก', 'button')
  await textboxByLabel(page, 'คำอธิบาย').fill('ส่งของสองครั้ง ตรวจใบส่งของแล้ว')
  await check('อธิบายรายการที่พบ')
  await click('บันทึกคำอธิบาย', 'button')
  await check('รายการซ้ำ')
  await page.locator('#found a[href*="/papers/"]').click()
  await check('การทดสอบชุดข้อมูล')
  await page.getByText('ตรวจใบส่งของแล้ว').first().waitFor()
  await click('รายการซ้ำ')
  await click('ยกเลิกคำอธิบาย')
  await textboxByLabel(page, 'เหตุผลที่ยกเลิก').fill('ใบส่งของเป็นสำเนา')
  await check('ยกเลิกคำอธิบาย')
  await click('ยืนยันการยกเลิกคำอธิบาย', 'button')
  await page.getByText('ไม่นับ 1 รายการที่อธิบายแล้ว').waitFor()
  t.deepEqual(problems, [])
})
