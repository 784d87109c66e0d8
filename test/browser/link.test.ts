import test from 'ava'
import type {Page} from 'playwright-core'
import {sessionCookie} from '#services/accounts'
import type {Client} from '../support/app.ts'
import {setUpReferralOffice} from '../support/modules/damrongtham/links.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {getSharedBrowser} from './browser.ts'
import {openTab} from './user-actions.ts'

const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()

async function send(page: Page, leadsTo = /links\/\w{26}$/) {
  await page.locator('main form.form button[type=submit]').first().click()
  await page.waitForURL(leadsTo)
}

test.serial(
  'on phones, a district office sends back a petition that was wrongly referred to it, and the correct agency then answers the petition',
  async (t) => {
    const {officer, contact, as, land, night, linkAt, sorted} = await setUpReferralOffice(t)
    async function phoneOf({url, cookie}: Client) {
      const viewport = {width: 375, height: 800}
      const context = await (await getSharedBrowser()).newContext({baseURL: url, locale: 'th-TH', viewport})
      t.teardown(() => context.close())
      context.setDefaultTimeout(20_000)
      await context.addCookies([{name: sessionCookie, value: cookie?.slice(sessionCookie.length + 1) ?? '', url}])
      const page = await context.newPage()
      await page.goto('/')
      return page
    }
    const matter = await sorted()
    await matter.sent()
    await night('2027-02-15')

    const district = await phoneOf(contact)
    await follow(district, 'ศูนย์ดำรงธรรมเตือน')
    await follow(district, 'ส่งคืนเนื่องจากไม่อยู่ในอำนาจหน้าที่')
    await district.getByLabel('เหตุผลที่ส่งคืน').fill('เป็นที่ดินของรัฐ')
    await district.selectOption('select[name=agencyId]', land, {force: true})
    await send(district)

    const centre = await phoneOf(officer)
    await follow(centre, 'ส่งต่อเรื่องที่ถูกส่งคืน')
    await follow(centre, 'ส่งต่อให้หน่วยงานที่ถูกต้อง')
    await send(centre)
    await linkAt(new URL(centre.url()).pathname).sign()

    const agency = await phoneOf(await as('unit-head', land))
    await follow(agency, 'ลงรับเรื่องจากศูนย์ดำรงธรรม')
    await follow(agency, 'ลงรับหนังสือ')
    await send(agency)
    await follow(agency, 'รายงานผล')
    await agency.getByLabel('ข้อเท็จจริงและผลการดำเนินการ').fill('รังวัดและซ่อมทางแล้ว')
    await agency.setInputFiles('input[type=file]', {
      name: 'ผลรังวัด.pdf',
      mimeType: 'application/pdf',
      buffer: sampleFileBytes.pdf,
    })
    await send(agency)
    t.false(await agency.evaluate('document.documentElement.scrollWidth > innerWidth'))

    await centre.goto(matter.address)
    await openTab(centre, 'links')
    t.true(await centre.getByRole('link', {name: 'ผลรังวัด.pdf'}).isVisible())
    await follow(centre, 'รับคำตอบ')
    await send(centre, /matters\/\w{26}#tab-links$/)
    t.deepEqual(await matter.stands(), ['checked', land])
  },
)
