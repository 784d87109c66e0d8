import test from 'ava'
import type {Page} from 'playwright-core'
import {createSignOnAccount, signOnTestPassword} from '../services/accounts/sign-on/office.ts'
import {fakeNationalId} from '../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {startTestIdentityProvider} from '../support/services/provider.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry} from './user-actions.ts'

const house = setUpBrowserApp({
  demo: false,
  async seed(deps) {
    const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
    await createSignOnAccount(deps, unitId, 'admin', fakeNationalId(1), ['administrator'])
  },
})

const press = (page: Page, name: string) => page.getByRole('button', {name}).click()
const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()

async function atProvider(page: Page) {
  await page.getByLabel('login').fill('him')
  await press(page, 'Go')
}

async function typePassword(page: Page, button: string) {
  await page.locator('[name=accountName]').fill('admin')
  await page.locator('[name=password]').fill(signOnTestPassword)
  await press(page, button)
}

test.serial(
  'a user links and reuses single sign-on, tests the identity provider, and signs in by password while the provider is down',
  async (t) => {
    // `localhost` makes the browser treat Mukda and the identity provider as different sites for cookies.
    const url = house().url.replace('127.0.0.1', 'localhost')
    const provider = await startTestIdentityProvider(t, house().deps, url)
    provider.people.him = {pid: fakeNationalId(1)}
    const isSound = async (page: Page, text: string) => {
      await page.getByText(text).first().waitFor()
      t.deepEqual([...(await findAxeViolations(page)), ...(await findHorizontalOverflow(page))], [])
    }
    const arrive = async () => {
      const page = await house().visitor({baseURL: url, viewport: {width: 375, height: 800}})
      await page.goto('/account')
      await isSound(page, 'หรือใช้ชื่อผู้ใช้และรหัสผ่าน')
      await follow(page, 'เข้าสู่ระบบด้วย ThaiD')
      return page
    }

    const first = await arrive()
    await atProvider(first)
    await isSound(first, 'ยืนยันว่าเป็นบัญชีของท่าน')
    await typePassword(first, 'เชื่อมบัญชีและเข้าสู่ระบบ')
    await isSound(first, 'เชื่อมบัญชีด้วยเลขประจำตัวประชาชน')

    const again = await arrive()
    await atProvider(again)
    await again.getByText('เชื่อมบัญชีด้วยเลขประจำตัวประชาชน').waitFor()
    await again.goto('/')
    await clickMenuEntry(again, '/sign-on/provider')
    await follow(again, 'ทดสอบการยืนยันตัวตน')
    await atProvider(again)
    await isSound(again, 'เชื่อมกับบัญชี admin อยู่แล้ว')

    provider.trouble = {at: '/', how: 'down'}
    const without = await arrive()
    await isSound(without, 'ขณะนี้ระบบติดต่อ ThaiD ไม่ได้')
    await follow(without, 'เข้าสู่ระบบด้วยรหัสผ่าน')
    await typePassword(without, 'เข้าสู่ระบบ')
    await without.locator('summary', {hasText: 'ยกเลิกการเชื่อม'}).click()
    await press(without, 'ยืนยันการยกเลิกการเชื่อมบัญชี')
    await isSound(without, 'ยกเลิกการเชื่อมบัญชีแล้ว')

    provider.trouble = null
    await follow(without, 'เชื่อมบัญชีกับ ThaiD')
    await atProvider(without)
    await typePassword(without, 'เชื่อมบัญชีและเข้าสู่ระบบ')
    await isSound(without, 'ท่านเชื่อมบัญชีด้วยตนเอง')
  },
)
