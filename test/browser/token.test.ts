import test from 'ava'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {textboxByLabel} from './user-actions.ts'

let cookie = ''
const house = setUpBrowserApp({
  async seed(deps) {
    const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
    cookie = (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie
  },
})

test.serial('an API token created by the head of HR can read officials until it is revoked', async (t) => {
  const page = await house().holding(cookie)
  await page.goto('/account')
  await page.getByRole('link', {name: 'โทเค็นสำหรับโปรแกรม'}).click()
  await page.getByRole('link', {name: 'สร้างโทเค็น'}).click()
  await textboxByLabel(page, 'ชื่อโทเค็น').fill('อัตรากำลังใน Excel')
  await page.getByRole('checkbox', {name: 'บุคลากร ตำแหน่ง และคำสั่ง'}).check()
  await page.getByRole('button', {name: 'สร้างโทเค็น'}).click()
  const headers = {authorization: `Bearer ${await page.locator('#token').inputValue()}`}
  const read = async () => (await fetch(`${house().url}/personnel/officials`, {headers})).status
  t.is(await read(), 200)
  await page.getByRole('link', {name: 'ไปที่รายการโทเค็น'}).click()
  await page.locator('summary', {hasText: 'เพิกถอน'}).click()
  await page.getByRole('button', {name: 'เพิกถอน'}).click()
  await page.getByText('เพิกถอนโทเค็นแล้ว').waitFor()
  t.is(await read(), 401)
})
