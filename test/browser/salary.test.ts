import test from 'ava'
import {runJobs} from '#services/jobs'
import {insertTestLeave} from '../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {textboxByLabel} from './user-actions.ts'

const office = 'สำนักงานคลังจังหวัดมุกดาหาร'
let cookies = {official: '', hr: '', governor: ''}

const house = setUpBrowserApp({
  today: '2027-05-20',
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const unitId = named('จังหวัดมุกดาหาร').id
    const officialId = await insertTestOfficial(deps, named(office).id, {firstName: 'ขยัน', salary: 2_800_000})
    await insertTestLeave(deps, officialId, ['sick', '2027-03-29', '2027-04-02'])
    const often = await insertTestOfficial(deps, named(office).id, {firstName: 'ลาบ่อย', salary: 2_000_000})
    await insertTestLeave(deps, often, ['sick', '2026-11-02', '2026-11-27'])
    await insertTestLeave(deps, often, ['personal', '2027-02-01', '2027-02-04'])
    cookies = {
      official: (await createTestPerson(deps, {officialId})).cookie,
      hr: (await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie,
      governor: (await createTestPerson(deps, {roles: ['governor'], unitId})).cookie,
    }
  },
})

test.serial(
  'the half-year’s leave determines who gets a salary increase; the result becomes an order, and the official reads it on a phone',
  async (t) => {
    const hr = await house().holding(cookies.hr)
    const follow = (name: string | RegExp) => hr.getByRole('main').getByRole('link', {name}).first().click()
    const press = (name: string) => hr.getByRole('button', {name, exact: true}).click()
    await hr.goto('/personnel/salary-rounds')
    await follow('เริ่มรอบการเลื่อนเงินเดือน')
    await textboxByLabel(hr, 'ใช้ตั้งแต่วันที่').fill('1/10/2560')
    await textboxByLabel(hr, 'เอกสารที่ใช้ตรวจสอบ').fill('ตารางของสำนักงาน')
    await press('ยืนยันตาราง')
    await hr.getByRole('radio', {name: /1 เม.ย. 2570/}).check()
    await press('เริ่มรอบ')
    const round = new URL(hr.url()).pathname
    await follow(/ยังไม่ได้ยืนยันว่าต้องคำพิพากษา/)
    await hr.getByLabel('อยู่ในราชการส่วนภูมิภาคทั้งหมด').check()
    await hr.getByLabel('ไม่มีผู้ถูกลงโทษ').check()
    await press('บันทึก')
    await follow(office)
    await follow('นายขยัน ใจดี')
    await follow('กรอกข้อมูลที่ขาด')
    await textboxByLabel(hr, 'คะแนน').fill('92')
    await textboxByLabel(hr, 'วันขาดราชการ').fill('0')
    await press('บันทึก')

    await hr.goto(round)
    await follow(office)
    await hr.getByRole('row', {name: /ลาบ่อย.*วันลาเกินเกณฑ์/}).waitFor()
    await textboxByLabel(hr, 'ดีเด่น').pressSequentially('5.95')
    await hr.locator('#totals').getByText('เกินวงเงิน').waitFor()
    await textboxByLabel(hr, 'ดีเด่น').fill('3')
    await hr.getByRole('row', {name: /ขยัน.*740.*28,740/}).waitFor()
    t.is(await textboxByLabel(hr, 'ดีเด่น').and(hr.locator(':focus')).count(), 1)
    t.deepEqual(await findAxeViolations(hr), [])
    await press('เสนอร้อยละสูงสุด')
    t.is(await textboxByLabel(hr, 'ดีเด่น').inputValue(), '5.89')
    await press('บันทึกร้อยละ')

    await hr.goto(round)
    await follow('บันทึกความเห็นของคณะกรรมการกลั่นกรอง')
    await textboxByLabel(hr, 'วันที่คณะกรรมการกลั่นกรองประชุม').fill('18/5/2570')
    await textboxByLabel(hr, 'ความเห็นของคณะกรรมการ').fill('เห็นชอบ')
    await press('บันทึก')
    await follow(/^ร่างคำสั่ง$/)
    await press('ร่างคำสั่ง')
    await follow(/เลื่อนเงินเดือนข้าราชการ ณ วันที่/)
    const order = new URL(hr.url()).pathname
    await follow(/^เสนอ$/)
    await hr.locator('input[name=route][value=governor]').check()
    await press('เสนอ')
    const governor = await house().holding(cookies.governor)
    await governor.goto('/decisions')
    await governor.locator('tbody tr').getByRole('link').first().click()
    await governor.getByRole('radio', {name: /^อนุมัติ/}).check()
    await governor.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
    await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
    await hr.goto(order)
    await follow('ออกเลขคำสั่ง')
    await press('ออกคำสั่ง')
    await runJobs(house().deps)

    const own = await house().holding(cookies.official)
    await own.setViewportSize(phoneScreen.viewport)
    await own.goto('/personnel/officials/own')
    await own.getByRole('link', {name: /^คำสั่ง/}).click()
    await own.getByRole('link', {name: /การเลื่อนเงินเดือนข้าราชการ/}).click()
    t.regex(await own.locator('main').innerText(), /24,410 × 5\.89%[\s\S]*29,440 บาท[\s\S]*วันลาที่นับ\s+3/)
    t.deepEqual(await findHorizontalOverflow(own), [])
    await own.getByRole('link', {name: 'หนังสือแจ้งผล'}).click()
    t.regex(await own.locator('main').innerText(), /เรียน นายขยัน ใจดี[\s\S]*1,440 บาท/)
  },
)
