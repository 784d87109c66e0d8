import test from 'ava'
import type {Page} from 'playwright-core'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp()
const viewport = {width: 1366, height: 768}

/** Returns the texts of the matching elements that are fully visible without scrolling. */
const onFirstScreen = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((all) =>
      all
        .filter(
          (each) =>
            each.checkVisibility() &&
            each.getBoundingClientRect().bottom <= each.ownerDocument.documentElement.clientHeight,
        )
        .map((each) => (each.textContent ?? '').replace(/\s+/g, ' ').trim()),
    )

const firstScreens = [
  {
    account: 'hr-head',
    shortcuts: ['ร่างคำสั่ง'],
    rows: [/ตอบคำขอแก้ไขประวัติ.*อัญชลี/, /ออกหนังสือรับรอง.*อัญชลี/, /ใบลา.*4 รายการ/],
    entry: '/personnel/orders',
  },
  {
    account: 'auditor',
    shortcuts: [],
    rows: [/ติดตามข้อตรวจพบที่เกินกำหนด/, /ตอบหนังสือ.*บัญชีพัก/],
    entry: '/audit/engagements',
  },
  {
    account: 'member',
    shortcuts: ['อ่านวาระการประชุม', 'ค้นหามติ'],
    rows: [/ตอบรับการประชุม.*25 ม\.ค\. 2570/, /ตรวจรายงานการประชุม.*ครั้งที่/],
    entry: '/meetings',
  },
  {
    account: 'unit-contact',
    shortcuts: ['ดูงานตามมติ', 'ยื่นใบลา'],
    rows: [/ส่งเอกสาร.*กระทบยอด.*20 ม\.ค\. 2570/, /แก้ไขตามข้อตรวจพบ.*เกินกำหนด/],
    entry: '/audits',
  },
  {
    account: 'official',
    shortcuts: ['ยื่นใบลา', 'ขอหนังสือรับรอง', 'ประวัติของฉัน'],
    rows: [/อ่านผลการพิจารณาคำขอของท่าน/],
    entry: '/personnel/leave',
  },
]

for (const {account, shortcuts, rows, entry} of firstScreens)
  test.serial(
    `without scrolling, the Today page of ${account} shows the shortcuts, the urgent work and the role's menu entry`,
    async (t) => {
      const page = await house().as(account, {viewport})
      await page.goto('/')
      t.deepEqual(await onFirstScreen(page, '.today-shortcuts a'), shortcuts)
      const shown = await onFirstScreen(page, '#queue > .queue > li')
      t.deepEqual(
        rows.filter((row) => !shown.some((text) => row.test(text))),
        [],
      )
      t.is((await onFirstScreen(page, `.rail-link[href="${entry}"]`)).length, 1)
      t.notRegex(await page.locator('main').innerText(), /ปฏิบัติหน้าที่หัวหน้าคณะผู้ตรวจสอบ|(?<!\d)1 รายการ/)
      await page.setViewportSize({width: 375, height: 740})
      t.true((await onFirstScreen(page, '#queue > .queue > li')).length >= 2)
      t.true(await page.locator('html').evaluate((root) => root.scrollWidth <= root.clientWidth))
    },
  )

test.serial('the response form that an auditee opens from Today shows the finding’s title', async (t) => {
  const page = await house().as('unit-contact', {viewport})
  await page.goto('/')
  await page.locator('#later summary').first().click()
  await page.getByRole('link', {name: /ชี้แจงข้อตรวจพบ.*QR Code/}).click()
  await page.waitForURL('**/response')
  t.regex(await page.locator('main .notice-title').innerText(), /QR Code/)
})

test.serial('clicking the menu’s count of pending leave requests lists them', async (t) => {
  const page = await house().as('governor', {viewport})
  await page.goto('/')
  await page.locator('.rail-count[href$="/personnel/leave"]').click()
  await page.getByText('การลา: รอท่านดำเนินการ 2 รายการ').waitFor()
  const rows = page.locator('.queue a')
  t.is(await rows.count(), 2)
})
