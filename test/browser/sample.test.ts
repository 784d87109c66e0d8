import test from 'ava'
import {setUpEngagementWithLedger} from '../support/modules/audit/analysis.ts'
import {samplePayments, sampleTestSheetInput} from '../support/modules/audit/tick-sheets.ts'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {getSharedBrowser} from './browser.ts'
import {collectBrowserErrors} from './browser-errors.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {phoneScreen} from './screen-checks.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

test('an audit sample is planned, drawn and tested on a phone, and its conclusion goes into a working paper and a finding', async (t) => {
  const {auditor, address} = await setUpEngagementWithLedger(t, 'payments', samplePayments)
  const {url} = auditor.client
  const context = await (await getSharedBrowser()).newContext({
    baseURL: url,
    locale: 'th-TH',
    reducedMotion: 'reduce',
    ...phoneScreen,
  })
  t.teardown(() => context.close())
  const problems: string[] = []
  collectBrowserErrors(context, problems, {scripts: true, refusals: false})
  const [name = '', value = ''] = auditor.cookie.split('=')
  await context.addCookies([{name, value, url}])
  const page = await context.newPage()
  const follow = (name: string) => page.getByRole('link', {name}).first().click()
  const submit = () => page.locator('main .form-actions button').click()
  const confirm = async (name: string) => {
    await page.locator('summary', {hasText: name}).click()
    await page.getByRole('button', {name}).click()
  }
  const shows = async (text: string) => {
    await page.getByText(text).first().waitFor()
    await page.waitForLoadState()
    const html = await (await page.request.get(page.url())).text()
    problems.push(
      ...(await findHorizontalOverflow(page)),
      ...(await findAxeViolations(page, 'main')),
      ...(await listHtmlValidationErrors(html)),
    )
  }

  await page.goto(`${address}/samples`)
  await follow('คำนวณจำนวนตัวอย่าง')
  await submit()
  await shows('ต้องตรวจ 59 รายการ')
  await follow('คำนวณขีดจำกัดบน')
  await page.getByRole('radio', {name: 'จำนวนเงินที่ผิดพลาด'}).check()
  await textboxByLabel(page, 'จำนวนตัวอย่างที่ตรวจ').fill('145')
  await textboxByLabel(page, 'สัดส่วนข้อผิดพลาด').fill('1, 1, 1')
  await submit()
  await shows('ขีดจำกัดบนร้อยละ 5.27')

  await page.goto(`${address}/samples/new`)
  await page.getByRole('radio', {name: 'สุ่มตามมูลค่า'}).check()
  await textboxByLabel(page, 'ระดับความเชื่อมั่น').fill('80')
  await textboxByLabel(page, 'ข้อผิดพลาดที่ยอมรับได้').fill('10')
  await submit()
  await page.getByText('แยกยอดติดลบ 1 แถว').waitFor()
  await follow('เข้ากระดาษทำการ')
  await submit()
  await follow('เริ่มตรวจตัวอย่าง')
  await textboxByLabel(page, 'จุดตรวจ').fill(sampleTestSheetInput.checks)
  await submit()
  await follow('บันทึกผลการตรวจ')
  await shows('ตัวอย่างที่ 10')

  for (const [place, audited] of [
    [1, '700,000'],
    [11, '0'],
  ] as const) {
    const item = page.getByRole('region', {name: `ตัวอย่างที่ ${place}`, exact: true})
    await item.getByRole('group', {name: 'มีใบเสร็จรับเงิน'}).getByLabel('ไม่ผ่าน').check()
    await item.getByLabel('ยอดที่ถูกต้อง').fill(audited)
    await item.getByLabel('สิ่งที่พบ').fill('ใบเสร็จไม่ครบ')
    for (const rest of await page.getByLabel('ทุกช่องที่เว้นว่างมีผลการตรวจถูกต้อง').all()) await rest.check()
    await submit()
  }
  // The projected error is the 200,000 that was found, plus one sixteenth of the sampled population of 2,178,990.
  const projection = 'ราว 336,186.88 บาท'
  await shows(projection)
  await confirm('นำข้อสรุปเข้ากระดาษทำการ')
  await confirm('ร่างข้อตรวจพบ')
  await mainHeading(page, 'ข้อผิดพลาดจากการสุ่มตรวจ').waitFor()
  t.regex(await page.locator('main').innerText(), /ฎ\.1\/2569.*ใบเสร็จไม่ครบ.*มีสาระสำคัญ/s)
  await page.locator('#papers a').click()
  await page.locator('#words').getByText(projection).waitFor()
  await shows('ตรวจแล้ว 17 จาก 17')
  t.deepEqual(problems, [])
})
