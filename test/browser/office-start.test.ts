import test from 'ava'
import {provinceUnit} from '#modules/compliance'
import {person} from '../support/people.ts'
import {axe, tooWide} from './checks.ts'
import {houseFor} from './support.ts'

const house = houseFor({demo: false, seed: async () => {}})

test.serial(
  'the administrator sets up Yasothon without the centre, and the auditor finds his first steps',
  async (t) => {
    const {deps, holding} = house()
    const page = await holding((await person(deps, {roles: ['administrator']})).cookie)
    await page.goto('/')
    await page.getByRole('link', {name: 'กรอกข้อมูลเริ่มต้นของสำนักงาน'}).click()
    await page.getByLabel('จังหวัด', {exact: true}).fill('ยโสธร')
    await page.getByLabel('เลขประจำหนังสือของสำนักงาน').fill('ยส 0017.1')
    await page.getByLabel('คำสั่งจังหวัด').fill('120')
    await page.getByLabel('ศูนย์ดำรงธรรม').uncheck()
    await page.getByRole('button', {name: 'บันทึก', exact: true}).click()
    await page.getByText('บันทึกข้อมูลเริ่มต้นของสำนักงานแล้ว').waitFor()
    t.deepEqual(await deps.modulesOff(), ['damrongtham'])

    const {cookie} = await person(deps, {roles: ['chief-auditor'], unitId: await provinceUnit(deps.db)})
    const auditor = await holding(cookie, {viewport: {width: 375, height: 700}})
    await auditor.goto('/')
    await auditor.getByRole('heading', {name: 'เริ่มใช้งานตรวจสอบภายใน'}).waitFor()
    t.deepEqual([await axe(auditor), await tooWide(auditor)], [[], []])
  },
)
