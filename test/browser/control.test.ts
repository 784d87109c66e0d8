import test from 'ava'
import type {Page} from 'playwright-core'
import type {Role} from '#core'
import {agencyNames} from '../support/modules/control/control.ts'
import {type ExampleProvinceUnits, insertExampleUnits} from '../support/modules/personnel/province.ts'
import {createTestPerson} from '../support/people.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {textboxByLabel} from './user-actions.ts'

let units: ExampleProvinceUnits
const house = setUpBrowserApp({
  seed: async (deps) => {
    units = await insertExampleUnits(deps)
  },
})

const go = (page: Page, name: string) => page.locator('main').getByRole('link', {name}).first().click()
async function press(page: Page, name: string) {
  await page.getByRole('button', {name}).click()
  await page.getByRole('heading', {name: 'ประวัติการดำเนินการ'}).waitFor()
}

test.serial(
  'the internal control report goes from three agencies through the auditors’ review to the governor’s signature',
  async (t) => {
    const {deps, holding, url} = house()
    async function as(role: Role, name: string, unit = 'จังหวัดมุกดาหาร', width = 1280) {
      const {cookie} = await createTestPerson(deps, {roles: [role], unitId: units.id(unit), name})
      return holding(cookie, {viewport: {width, height: 800}})
    }
    const secretary = await as('control-secretary', 'นางเลขา นุการ')
    const chief = await as('chief-auditor', 'นายตรวจ สอบ')
    const governor = await as('governor', 'นายปกครอง ดี')
    const statusOf = async (page: Page, path: string) =>
      (await page.request.post(path, {headers: {origin: url}})).status()

    await secretary.goto('/duties/control')
    await go(secretary, 'แจ้งให้หน่วยงานประเมิน')
    await secretary.getByRole('button', {name: 'แจ้งหน่วยงาน'}).waitFor()
    await secretary.evaluate("document.querySelectorAll('[name=agencies]').forEach((box) => { box.checked = false })")
    for (const name of agencyNames) await secretary.getByLabel(name).check()
    await press(secretary, 'แจ้งหน่วยงาน')
    const report = new URL(secretary.url()).pathname

    for (const [at, agency] of agencyNames.entries()) {
      const head = await as('unit-head', `หัวหน้า ${at + 1}`, agency, 375)
      await head.goto('/')
      await go(head, 'จัดทำและส่ง ปค.4 และ ปค.5')
      await go(head, 'กรอก ปค.4')
      await head.locator('textarea').last().waitFor()
      for (const field of await head.locator('textarea').all()) await field.fill('ปฏิบัติครบถ้วนและต่อเนื่อง')
      await press(head, 'บันทึก ปค.4')
      await go(head, 'เพิ่มรายการ')
      const row = {
        ภารกิจและวัตถุประสงค์: 'การเบิกจ่าย เพื่อให้ถูกต้องและทันเวลา',
        การควบคุมภายในที่มีอยู่: 'ทะเบียนคุมลูกหนี้',
        การประเมินผลการควบคุมภายใน: 'ยังไม่เพียงพอ',
        ความเสี่ยงที่ยังมีอยู่: `ลูกหนี้ค้าง ${at + 1} ราย`,
        การปรับปรุงการควบคุมภายใน: 'เตือนก่อนครบกำหนด',
        ผู้รับผิดชอบ: 'ฝ่ายบริหารทั่วไป',
        กำหนดเสร็จ: '31/3/2570',
      }
      for (const [label, text] of Object.entries(row)) await textboxByLabel(head, label).fill(text)
      await head.getByRole('textbox', {name: 'ความเสี่ยง', exact: true}).fill('ส่งใช้เงินยืมช้า')
      await press(head, 'บันทึกรายการ')
      if (at === 0) {
        t.deepEqual([...(await findAxeViolations(head)), ...(await findHorizontalOverflow(head))], [])
        t.is(await statusOf(chief, `${new URL(head.url()).pathname}/components`), 403)
      }
      await go(head, 'ส่งให้ฝ่ายเลขานุการ')
      await press(head, 'ลงชื่อและส่ง')
    }

    await secretary.goto(report)
    await secretary.getByText('ส่งแล้ว 3 จาก 3 หน่วยงาน').waitFor()
    await go(secretary, 'รวมผลการประเมิน')
    await secretary.getByLabel('เพียงพอ', {exact: true}).check()
    await press(secretary, 'รวมผลและส่งให้สอบทาน')
    t.is(await secretary.getByRole('link', {name: /จัดทำ ปค.6|เสนอลงนาม/}).count(), 0)
    t.is(await statusOf(secretary, `${report}/review`), 403)

    await chief.goto('/')
    await go(chief, 'สอบทานและลงนาม ปค.6')
    await chief.locator('#next').waitFor()
    t.is(await chief.getByRole('link', {name: 'รวมผลการประเมิน'}).count(), 0)
    t.is(await statusOf(chief, `${report}/merge`), 403)
    await go(chief, 'จัดทำ ปค.6')
    await chief.getByLabel('เพียงพอ แต่มีข้อตรวจพบหรือข้อสังเกต').check()
    await textboxByLabel(chief, 'ข้อสังเกตต่อการควบคุม').fill('ควรรายงานลูกหนี้ทุกเดือน')
    await press(chief, 'บันทึก ปค.6')
    t.deepEqual(await findAxeViolations(chief), [])
    await go(chief, 'ลงนาม ปค.6')
    await chief.getByRole('button', {name: 'ลงนาม', exact: true}).click()

    await secretary.goto(report)
    await go(secretary, 'เสนอลงนาม ปค.1')
    await secretary.getByLabel('เสนอผู้ว่าราชการจังหวัดโดยตรง').check()
    await press(secretary, 'เสนอผู้ว่าราชการจังหวัด')
    await governor.goto(secretary.url())
    await governor.getByText('ควรรายงานลูกหนี้ทุกเดือน').waitFor()
    await governor.getByRole('radio', {name: /^ลงนาม/}).check()
    await governor.locator('#sign button[type=submit]').click()
    await governor.locator('#sign').waitFor({state: 'detached'})

    await secretary.goto(report)
    await go(secretary, 'บันทึกการส่งรายงาน')
    await textboxByLabel(secretary, 'เลขที่หนังสือนำส่ง').fill('มห 0017.3/120')
    await press(secretary, 'บันทึกการส่ง')
    await go(secretary, 'ปค.1 หนังสือรับรอง')
    t.regex(await secretary.locator('main.sheet').innerText(), /1\.3 ลูกหนี้ค้าง \d ราย[\s\S]*\(นายปกครอง ดี\)/)
  },
)
