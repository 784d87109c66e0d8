import test from 'ava'
import {setUpBrowserApp} from './support.ts'
import {openPersonnelFile, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

for (const width of [1366, 375])
  test.serial(
    `at ${width} pixels, two users edit different sections of one personnel file, and both changes are kept`,
    async (t) => {
      const viewport = {width, height: 768}
      const first = await house().as('hr-head', {viewport})
      const second = await house().as('hr-officer', {viewport})
      await openPersonnelFile(first, 'สุวรรณสาคง')
      await second.goto(first.url())
      await first.getByRole('link', {name: 'แก้ไข วันสำคัญ'}).click()
      await second.getByRole('link', {name: 'แก้ไข ข้อมูลส่วนบุคคล'}).click()
      const day = width === 375 ? 11 : 12
      const [, month, year] = (await textboxByLabel(first, 'วันเกิด').inputValue()).split('/')
      await textboxByLabel(first, 'วันเกิด').fill(`${day}/${month}/${year}`)
      await textboxByLabel(second, 'โทรศัพท์').fill(`042-600-0${day}`)
      for (const page of [first, second]) {
        await textboxByLabel(page, 'เหตุผล').fill('ตามเอกสาร')
        await page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()
        await page.getByText('บันทึกการแก้ไขแล้ว').waitFor()
      }
      const file = await second.locator('main').innerText()
      t.true(file.includes(`042-600-0${day}`))
      t.regex(file, new RegExp(`วันเกิด\\s+${day} `))
      t.true(await second.evaluate('document.documentElement.scrollWidth <= innerWidth'))
    },
  )

test.serial(
  'conditional form fields are shown only when the related option is selected, even with JavaScript disabled',
  async (t) => {
    const page = await house().as('hr-head', {javaScriptEnabled: false})
    const isShown = (name: string) => page.locator(`#f-${name}`).isVisible()
    await page.goto('/personnel/officials/new')
    t.true(await isShown('positionLevel'))
    await page.getByRole('radio', {name: 'พนักงานราชการ', exact: true}).check()
    t.false(await isShown('positionLevel'))
    await page.goto('/personnel/orders/new')
    t.false(await isShown('correctsOrderId'))
    await page.locator('#f-kind').selectOption('cancel')
    t.true(await isShown('correctsOrderId'))
  },
)
