import test from 'ava'
import type {Page} from 'playwright-core'
import {listHtmlValidationErrors} from '../support/pages/html.ts'
import {createUserWithPassword, generateTotpCode, mfaTestPassword} from '../support/services/mfa.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, signIn, signOut} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => {}, demo: false})

/** Returns the server's URL with `localhost`, because browsers do not allow passkeys on an IP address. */
const named = () => house().url.replace('127.0.0.1', 'localhost')

const press = (page: Page, name: string) => page.getByRole('button', {name, exact: true}).click()
const follow = (page: Page, name: string) => page.getByRole('link', {name}).click()

async function problemsOf(page: Page, title: string): Promise<string[]> {
  await mainHeading(page, title).waitFor()
  await page.waitForLoadState()
  const html = await page.evaluate<string>('fetch(location.href).then((answer) => answer.text())')
  return [
    ...(await findHorizontalOverflow(page)),
    ...(await findAxeViolations(page)),
    ...(await listHtmlValidationErrors(html)),
  ]
}

test.serial(
  'when a second factor is required, an auditor sets up an authenticator app and signs in with its code and with a recovery code',
  async (t) => {
    const {deps, holding, visitor} = house()
    const admin = await holding((await createUserWithPassword(deps, ['administrator'])).cookie)
    await admin.goto('/settings/factor.roles')
    await admin.getByLabel('ผู้ตรวจสอบภายใน', {exact: true}).check()
    await admin.locator('#f-reason').fill('นโยบายความมั่นคงปลอดภัย')
    await admin.locator('.form-actions button').click()
    await admin.locator('.flash').waitFor()

    const {accountName, accountId} = await createUserWithPassword(deps, ['auditor'])
    const page = await visitor({viewport: {width: 375, height: 700}})
    await page.goto('/account/password')
    await signIn(page, accountName, mfaTestPassword)
    t.deepEqual(await problemsOf(page, 'ตั้งค่าการยืนยันขั้นที่สอง'), [])
    t.is(await page.getByText('เพิ่มพาสคีย์').count(), 0)
    await follow(page, 'เพิ่มแอปสร้างรหัส')
    t.deepEqual(await problemsOf(page, 'เพิ่มแอปสร้างรหัส'), [])
    const key = await page.getByLabel('คีย์ตั้งค่า').inputValue()
    await page.getByLabel('รหัส 6 หลักที่แอปแสดง').fill(generateTotpCode(key, deps.clock.now()))
    await press(page, 'ยืนยันและเริ่มใช้')
    t.deepEqual(await problemsOf(page, 'รหัสสำรอง'), [])
    const [recovery = ''] = (await page.getByLabel('รหัสสำรองของบัญชี').inputValue()).split('\n')
    await follow(page, 'ฉันเก็บรหัสสำรองไว้แล้ว')
    await mainHeading(page, 'เปลี่ยนรหัสผ่าน').waitFor()

    for (const code of [generateTotpCode(key, deps.clock.now(), 30), recovery]) {
      await signOut(page)
      await signIn(page, accountName, mfaTestPassword)
      await page.locator('#f-code:focus').fill(code)
      await press(page, 'ยืนยัน')
      await page.locator('.account-menu').waitFor({state: 'attached'})
    }
    await page.getByText('เหลืออีก 9 รหัส').waitFor()

    await admin.goto(`/accounts/${accountId}`)
    await follow(admin, 'ล้างการยืนยัน (กรณีอุปกรณ์สูญหาย)')
    await admin.getByLabel('เหตุผล').fill('โทรศัพท์หาย')
    await press(admin, 'ล้างการยืนยันขั้นที่สอง')
    await admin.locator('.flash').waitFor()
    await page.reload()
    await signIn(page, accountName, mfaTestPassword)
    await page.getByText('เหตุผล: โทรศัพท์หาย').waitFor()
  },
)

test.serial(
  'a user adds a passkey and signs in with it, and the passkey’s response is valid for one session only',
  async (t) => {
    const {accountName} = await createUserWithPassword(house().deps)
    const page = await house().visitor({baseURL: named(), refusals: 'expected'})
    const browser = await page.context().newCDPSession(page)
    await browser.send('WebAuthn.enable')
    const options = {protocol: 'ctap2', transport: 'internal', hasUserVerification: true, isUserVerified: true} as const
    const device = await browser.send('WebAuthn.addVirtualAuthenticator', {options})
    await page.goto('/account')
    await signIn(page, accountName, mfaTestPassword)
    await follow(page, 'การยืนยันขั้นที่สอง')
    await follow(page, 'เพิ่มพาสคีย์')
    t.deepEqual(await problemsOf(page, 'เพิ่มพาสคีย์'), [])
    await page.getByLabel('ชื่ออุปกรณ์').fill('เครื่องที่ห้องทำงาน')
    await press(page, 'สร้างพาสคีย์')
    await follow(page, 'ฉันเก็บรหัสสำรองไว้แล้ว')
    await page.getByText('พาสคีย์ · เครื่องที่ห้องทำงาน').first().waitFor()
    t.deepEqual(await problemsOf(page, 'การยืนยันขั้นที่สอง'), [])

    await signOut(page)
    await signIn(page, accountName, mfaTestPassword)
    t.deepEqual(await problemsOf(page, 'ยืนยันตัวตน'), [])
    const sent = page.waitForRequest((request) => request.method() === 'POST')
    await press(page, 'ใช้พาสคีย์')
    const body = (await sent).postData()
    await signOut(page)

    await signIn(page, accountName, mfaTestPassword)
    await mainHeading(page, 'ยืนยันตัวตน').waitFor()
    const again = `fetch(location.href, {method: 'POST', body: new URLSearchParams(${JSON.stringify(body)})})`
    t.is(await page.evaluate(`${again}.then(({status}) => status)`), 422)
    await browser.send('WebAuthn.clearCredentials', device)
    await press(page, 'ใช้พาสคีย์')
    await page.getByText('ยืนยันตัวตนไม่สำเร็จ ซึ่งอาจเกิดจากการยกเลิก').waitFor()

    await page.addInitScript('delete window.PublicKeyCredential')
    await page.reload()
    t.false(await page.getByRole('button', {name: 'ใช้พาสคีย์'}).isVisible())
    t.true(await page.getByLabel('รหัสสำรอง').isVisible())
  },
)
