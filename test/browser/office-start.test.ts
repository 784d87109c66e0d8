import {readFileSync} from 'node:fs'
import test from 'ava'
import {findRootUnitId} from '#modules/compliance'
import {exampleUnitsCsvUrl} from '#modules/personnel'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'
import {setFieldValue} from './typing.ts'

const house = setUpBrowserApp({demo: false, seed: async () => {}})

test.serial(
  'the administrator sets up a province with the Damrongtham module disabled, and the chief auditor sees the first steps',
  async (t) => {
    const {deps, holding} = house()
    const page = await holding((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    await page.goto('/')
    await page.getByRole('link', {name: 'กรอกข้อมูลเริ่มต้นของสำนักงาน'}).click()
    await setFieldValue(page, page.locator('[name=province]'), 'ยโสธร')
    await page.getByLabel('เลขประจำหนังสือของสำนักงาน').fill('ยส 0017.1')
    await page.getByLabel('คำสั่งจังหวัด').fill('120')
    await page.getByLabel('ศูนย์ดำรงธรรม').uncheck()
    await page.getByRole('button', {name: 'บันทึก', exact: true}).click()
    await page.getByText('บันทึกข้อมูลเริ่มต้นของสำนักงานแล้ว').waitFor()
    t.deepEqual(await deps.modulesOff(), ['damrongtham'])

    await page.goto('/accounts/new')
    const [role, scope] = ['บทบาท', 'ขอบเขต'].map((name) => page.getByRole('combobox', {name}).first())
    async function choose(picker: typeof role, text: string) {
      await picker?.fill(text)
      await page.keyboard.press('Enter')
    }
    await choose(role, 'หัวหน้าหน่วยตรวจสอบภายใน')
    t.is(await scope?.inputValue(), 'จังหวัดยโสธร')
    await choose(role, 'หัวหน้าสำนักงานจังหวัด')
    t.is(await scope?.inputValue(), 'สำนักงานจังหวัดยโสธร')
    await choose(scope, 'สำนักงานคลังจังหวัดยโสธร')
    await choose(role, 'หัวหน้าหน่วยตรวจสอบภายใน')
    t.is(await scope?.inputValue(), 'สำนักงานคลังจังหวัดยโสธร', 'a scope that was chosen by hand stays')

    const {cookie} = await createTestPerson(deps, {roles: ['chief-auditor'], unitId: await findRootUnitId(deps.db)})
    const auditor = await holding(cookie, {viewport: {width: 375, height: 700}})
    await auditor.goto('/')
    await auditor.getByRole('heading', {name: 'เริ่มใช้ระบบงานตรวจสอบภายใน'}).waitFor()
    t.deepEqual([await findAxeViolations(auditor), await findHorizontalOverflow(auditor)], [[], []])
  },
)

test.serial(
  'one form creates printable account invitations for all staff of an office, and HR confirms the unit heads’ roles by citing a signed order',
  async (t) => {
    const {deps, holding} = house()
    const {named} = await seedTestUnits(deps, readFileSync(exampleUnitsCsvUrl, 'utf8').replaceAll('มุกดาหาร', 'ยโสธร'))
    const unitId = named('สำนักงานคลังจังหวัดยโสธร').id
    await insertTestOfficial(deps, unitId, {firstName: 'สมศรี', positionType: 'อำนวยการ', positionTitle: 'คลังจังหวัด'})
    await insertTestOfficial(deps, unitId, {firstName: 'สมปอง'})
    await createTestPerson(deps, {roles: ['unit-head'], unitId})
    const admin = await holding((await createTestPerson(deps, {roles: ['administrator']})).cookie)
    await admin.goto('/accounts/from-register')
    await admin.locator('[name="all"]').check()
    await admin.locator('main form button[type="submit"]').click()
    await admin.locator('.account-slip').first().waitFor()
    t.is(await admin.locator('.account-slip').count(), 2)

    const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: await findRootUnitId(deps.db)})
    const hr = await holding(cookie, {refusals: 'expected', viewport: {width: 375, height: 700}})
    await hr.goto('/')
    await hr.getByRole('link', {name: 'ยืนยันบทบาทตามคำสั่งที่ลงนามแล้ว'}).click()
    await hr.getByLabel('สมศรี').check()
    await hr.locator('[name="doneOn"]').fill('4/1/2560')
    await hr.getByLabel('เลขที่คำสั่ง').fill('12/2570')
    await hr.locator('[name=signer][type=text]').fill('นายสมชาย ใจดี')
    const scan = {name: 'คำสั่ง.pdf', mimeType: 'application/pdf', buffer: Buffer.from(sampleFileBytes.pdf)}
    async function send() {
      await hr.locator('[name="scans"]').setInputFiles(scan)
      await hr.getByRole('button', {name: 'ยืนยันบทบาท', exact: true}).click()
    }
    await send()
    await hr.getByText('เดือนและปีถูกต้องหรือไม่').waitFor()
    await hr.locator('[name="doneOn"]').fill('4/1/2570')
    await send()
    await hr.getByRole('link', {name: 'สมศรี'}).click()
    await hr.getByText('บันทึกจากเอกสารกระดาษเมื่อ').waitFor()
    t.deepEqual([await findAxeViolations(hr), await findHorizontalOverflow(hr)], [[], []])
  },
)
