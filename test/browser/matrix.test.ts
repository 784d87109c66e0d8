import test from 'ava'
import {setUpEngagementWithRiskMatrix} from '../support/modules/audit/matrices.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial(
  'an auditor fills the risk and control matrix from the library and tests a control, and the control gap appears in the report',
  async (t) => {
    const {aide, address, approve, bring} = await setUpEngagementWithRiskMatrix(t)
    const page = await house().holding(aide.cookie)
    const follow = (name: string | RegExp) => page.locator('main').getByRole('link', {name}).first().click()
    const press = (name: string) => page.getByRole('button', {name, exact: true}).click()
    const open = async (room: string | RegExp) => {
      await page.goto(aide.client.url + address)
      await page.locator('#rooms').getByRole('link', {name: room}).click()
    }
    await open('ตารางความเสี่ยงและการควบคุม')
    await follow('เลือกจากคลัง')
    await follow('เงินยืมราชการ')
    await page.getByRole('checkbox', {name: 'ยืมเงินเกินความจำเป็น'}).uncheck()
    await press('นำไปใช้')
    await follow('สร้างวิธีการตรวจสอบจากวิธีทดสอบ')
    await press('สร้างวิธีการตรวจสอบ')
    await page.getByText('สร้างวิธีการตรวจสอบแล้ว').waitFor()
    t.is(await page.locator('.procedure').count(), 2)

    await approve()
    await bring({state: 'fieldwork', startedOn: '2027-01-15'})
    await page.reload()
    await follow('ข้อ 2 ลูกหนี้ส่งใช้เงินยืมเกินกำหนด')
    await follow('บันทึกผลการทดสอบ')
    await page.getByRole('radio', {name: 'ไม่มีประสิทธิผล'}).check()
    await page.getByRole('textbox', {name: 'สิ่งที่พบ'}).fill('ค้างส่งใช้ 7 ราย โดยไม่มีหนังสือทวงถาม')
    await press('บันทึกผล')
    await page.getByText('แต่ยังไม่มีข้อตรวจพบ').waitFor()
    t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [])
    await follow('ข้อ 2 ลูกหนี้ส่งใช้เงินยืมเกินกำหนด')
    await follow('ร่างข้อตรวจพบจากความเสี่ยงข้อนี้')
    await page.locator('select[name=severity]').selectOption('สูง')
    await press('ร่างข้อตรวจพบ')
    t.regex(await page.locator('#matrix').innerText(), /ข้อ 2 ลูกหนี้.*ไม่มีประสิทธิผล/s)

    await open(/^รายงานผลการตรวจสอบ/)
    t.regex(
      await page.locator('#gaps tbody').innerText(),
      /ค้างส่งใช้ 7 ราย.*ข้อตรวจพบที่ 1.*ให้ยืมรายใหม่.*ไม่ได้บันทึกผลการทดสอบ/s,
    )
  },
)
