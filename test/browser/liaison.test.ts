import test from 'ava'
import {insertOfficialFromForm} from '../support/modules/personnel/official-form.ts'
import {fakeNationalId, treasuryOfficeName} from '../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'

let cookie = ''
const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    await insertOfficialFromForm(deps, 1, named(treasuryOfficeName).id)
    cookie = (await createTestPerson(deps, {roles: ['hr-officer'], unitId: named('จังหวัดมุกดาหาร').id})).cookie
  },
})

test.serial(
  'HR compares the personnel register with an export from the national HR system (DPIS), adopts one differing value, and marks another as corrected in DPIS',
  async (t) => {
    const page = await house().holding(cookie)
    await page.goto('/personnel/liaison')
    await page.getByRole('link', {name: 'เทียบกับไฟล์จาก DPIS'}).click()
    await page.getByLabel('DPIS', {exact: true}).check()
    const buffer = Buffer.from(`per_cardno,per_name,per_surname,per_salary\n${fakeNationalId(1)},สมชาย,ใจงาม,24000`)
    await page.getByLabel('ไฟล์รายการ').setInputFiles({name: 'dpis.csv', mimeType: 'text/csv', buffer})
    await page.getByRole('button', {name: 'เทียบข้อมูล'}).click()
    for (const [field, right, text] of [
      ['นามสกุล', 'ไฟล์ถูกต้อง:', 'แก้ไขทะเบียนประวัติแล้ว 1'],
      ['เงินเดือน', 'ทะเบียนถูกต้อง:', 'ในระบบที่นำมาเทียบแล้ว 1'],
    ] as const) {
      await page.getByRole('checkbox', {name: field}).check()
      await page.getByLabel(right).check()
      if (field === 'นามสกุล') await page.getByLabel('ทะเบียนบันทึกไว้ผิดมาแต่แรก').check()
      await page.getByRole('button', {name: 'บันทึกผลการพิจารณา'}).click()
      await page.getByText(text).waitFor()
    }
    await page.goto('/')
    await page.getByRole('link', {name: 'แก้ไขข้อมูลใน DPIS'}).click()
    await page.getByRole('checkbox', {name: 'เงินเดือน'}).check()
    await page.getByRole('button', {name: 'ยืนยันว่าบันทึก'}).click()
    await page.getByText('ไม่มีรายการที่รอบันทึก').waitFor()
    t.like(await house().deps.db.selectFrom('official').selectAll().execute(), [{surname: 'ใจงาม', salary: 2_547_000}])
  },
)
