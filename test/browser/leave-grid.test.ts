import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {setUpOfficeForLeaveTests} from '../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {countForms} from './count-forms.ts'
import {phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {pasteText} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => {}})

async function setUp(t: ExecutionContext, visit = {}) {
  const office = await setUpOfficeForLeaveTests(t)
  await insertTestOfficial(office.deps, office.treasury, {title: 'นาง', firstName: 'มาลี', surname: 'ศรีสุข'})
  await office.as({roles: ['governor'], unitId: office.province, name: 'นายผู้ว่า ราชการ'})
  const page = await house().holding(office.clerk.cookie ?? '', {viewport: {width: 1366, height: 768}, ...visit})
  return {...office, page, url: `${office.clerk.url}/personnel/leave`}
}

const focusedName = (page: Page) => page.locator(':focus').getAttribute('name')
const rowShows = (page: Page, row: number, text: string | RegExp) =>
  page.locator(`#leave-row-${row}`).getByText(text).waitFor()

test.serial('ten paper leave forms are typed and pasted on one page, and saved with one form', async (t) => {
  const {page, url, deps} = await setUp(t)
  const forms = countForms(page)
  let pages = 0
  page.on('load', () => pages++)
  await page.goto(url)
  await page.getByRole('link', {name: 'บันทึกใบลากระดาษ'}).click()
  await page.locator('#f-decidedOn:focus').waitFor()
  await page.keyboard.type('4/1/70\nมาลี')
  for (const text of ['พักร้อน', '5-7/1/70']) {
    await page.keyboard.press('Tab')
    await page.keyboard.type(text)
  }
  await rowShows(page, 1, /นางมาลี ศรีสุข.* 3 วัน.*พักผ่อน 7 วัน/)
  t.is(await page.locator('#f-decidedByName-1').getAttribute('placeholder'), 'นางคลัง จังหวัด')
  await page.keyboard.press('Enter')
  t.is(await focusedName(page), 'name-2')
  const sick = [4, 5, 6, 7, 8, 11, 12].map((day) => `"สมชาย\nใจดี"\tป.\t${day}/1/2570\t\r\n`)
  await pasteText(page, `มาลี ศรีสุข\tพ\t8 ม.ค. 70 เช้า\t\r\n${sick.join('')}มาลี ศรีสุข\tกิจ\t7/1/70\t\r\n`)
  t.is(await focusedName(page), 'name-11')
  await rowShows(page, 2, /0\.5 วัน.*พักผ่อน 6\.5 วัน/)
  await rowShows(page, 10, 'วันลาซ้อนกับแถวที่ 1')
  t.deepEqual(await findAxeViolations(page), [])
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowUp']) await page.keyboard.press(key)
  t.is(await focusedName(page), 'from-10')
  await page.keyboard.type('11/1/70\n')
  await rowShows(page, 10, /11 ม\.ค\..*1 วัน/)
  t.is(await page.locator('.field-error').count(), 0)
  await page.keyboard.type('\n\n')
  await page.getByText('บันทึกใบลาแล้ว 10 ใบ').waitFor()
  await page.waitForLoadState()
  t.deepEqual({forms: forms.length, pages}, {forms: 1, pages: 3})
  t.is((await deps.db.selectFrom('officialLeave').select('id').execute()).length, 10)
})

test.serial('on a phone the grid grows row by row, and its draft comes back with every row and reason', async (t) => {
  const {page, url} = await setUp(t, {...phoneScreen, hasTouch: true, isMobile: true})
  page.on('dialog', (dialog) => dialog.accept())
  await page.goto(`${url}/grid`)
  await page.locator('#leave-row-2').waitFor({state: 'detached'})
  await page.locator('#f-name-1').focus()
  await pasteText(page, `มาลี\tป่วย\t4/1/70\n${'\n'.repeat(10)}สมชาย ใจดี\tป่วย\t5/1/70`)
  await rowShows(page, 1, 'รายชื่อที่ใกล้เคียง')
  await page.locator('#leave-row-12 summary').tap()
  await page.locator('#f-reason-12').fill('ไข้หวัด')
  await page.locator('#f-hasCertificate-12-0').check()
  t.deepEqual(await findHorizontalOverflow(page), [])
  await page.reload()
  await rowShows(page, 12, /นายสมชาย ใจดี.*1 วัน/)
  t.is(await page.locator('#f-reason-12').inputValue(), 'ไข้หวัด')
  t.true(await page.locator('#f-hasCertificate-12-0').isChecked())
})

test.serial('without scripts the rows are checked with a button, and then saved', async (t) => {
  const {page, url} = await setUp(t, {scripts: 'aborted'})
  await page.goto(`${url}/grid`)
  const cells = {decidedOn: '4/1/70', 'name-10': 'มาลี ศรีสุข', 'kind-10': 'ป่วย', 'from-10': '4/1/70'}
  for (const [name, text] of Object.entries(cells)) await page.locator(`#f-${name}`).fill(text)
  await page.getByRole('button', {name: 'ตรวจสอบและเพิ่มแถว'}).click()
  await rowShows(page, 10, /1 วัน/)
  t.true(await page.locator('#f-name-13').isVisible())
  await page.getByRole('button', {name: 'บันทึกทุกแถว'}).click()
  await page.getByText('บันทึกใบลาแล้ว 1 ใบ').waitFor()
})

test.serial('the single form’s approver follows the length of the leave', async (t) => {
  const {page, url, id} = await setUp(t)
  await page.goto(`${url}/officials/${id}/paper`)
  await page.locator('#f-kind').selectOption('personal')
  await page.locator('#f-decidedOn').fill('4/1/2570')
  await page.locator('#f-from').fill('1/2/2570')
  await page.getByRole('radio', {name: 'นางคลัง จังหวัด', checked: true}).waitFor()
  await page.locator('#f-to').fill('10/3/2570')
  await page.getByRole('radio', {name: 'นายผู้ว่า ราชการ', checked: true}).waitFor()
  await page.getByText('ผู้มีอำนาจอนุญาต: ผู้ว่าราชการจังหวัด').waitFor()
  t.is(await page.getByRole('radio', {name: 'นางคลัง จังหวัด'}).count(), 0)
  await page.getByRole('button', {name: 'บันทึก', exact: true}).click()
  await page.locator('.flash').waitFor()
})
