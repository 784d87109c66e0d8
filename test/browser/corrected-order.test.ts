import test from 'ava'
import {runJobs} from '#services/jobs'
import {recordedOrderInput} from '../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../support/modules/personnel/official-form.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'

let cookie = ''

const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    await insertOfficialFromForm(deps, 1, named('สำนักงานคลังจังหวัดมุกดาหาร').id)
    cookie = (await createTestPerson(deps, {roles: ['hr-head'], unitId: named('จังหวัดมุกดาหาร').id})).cookie
  },
})

test.serial(
  'HR records a transfer order from loosely typed input, and corrects the order after it has taken effect',
  async (t) => {
    const page = await house().holding(cookie, {refusals: 'expected'})
    await page.goto('/personnel/orders/recorded/new')
    await fillAndSubmit(page, {...recordedOrderInput, kind: 'transfer', number: '๒๔๕/๒๕๗๐'})
    await followLinkTo(page, '/lines/new')
    await page.locator('#q').fill('ใจดี สมชาย')
    await page.locator('select[name=officialId] option', {hasText: 'สมชาย'}).waitFor({state: 'attached'})
    await page.getByRole('combobox', {name: /หน่วยงานใหม่/}).fill('มุกดาหาร สำนักงาน\u0e40\u0e40รงงาน')
    await page.getByRole('option', {name: 'สำนักงานแรงงานจังหวัดมุกดาหาร', exact: true}).click()
    await page.fill('[name=toDepartment]', 'กรมการจัดหางาน')
    await page.fill('[name=toSalary]', '62000')
    await page.locator('main form.form button[type=submit]').first().click()
    await page.getByRole('alert').getByText('สูงกว่าขั้นสูง').waitFor()
    await fillAndSubmit(page, {unusualConfirmed: 'yes'})
    await confirmAction(page, '/enforcement')
    await runJobs(house().deps)
    await followLinkTo(page, '/correction')
    await fillAndSubmit(page, {number: '254', reason: 'พิมพ์เลขสลับกัน'})
    await followLinkTo(page, '/change')
    await fillAndSubmit(page, {toSalary: '26000', reason: 'พิมพ์เงินเดือนผิด'})
    t.regex((await page.locator('main').textContent()) ?? '', /\(254\/2570\).*กรมการจัดหางาน.*26,000.*พิมพ์เงินเดือนผิด/s)
  },
)
