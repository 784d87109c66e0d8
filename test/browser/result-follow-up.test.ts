import test from 'ava'
import {sampleFileBytes} from '../support/services/files.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, openActionsMenu, openUnfoldedToday, textboxByLabel} from './user-actions.ts'

const house = setUpBrowserApp()

test.serial(
  'an officer opens an assigned rule violation from the Today page, explains it, and records an exception that was approved on paper',
  async (t) => {
    const page = await house().as('hr-officer')
    await openUnfoldedToday(page)
    await page.getByRole('link', {name: 'ตามที่ได้รับมอบหมาย'}).click()
    await page.getByRole('link', {name: 'ชี้แจงหรือรายงานการแก้ไข'}).click()
    await textboxByLabel(page, 'คำชี้แจง').fill('วันเกิดใน ก.พ.7 ไม่ตรงกับทะเบียนราษฎร')
    await page.getByRole('button', {name: 'บันทึกคำชี้แจง'}).click()
    await page.getByText('บันทึกคำชี้แจงแล้ว').waitFor()
    await openActionsMenu(page)
    await page.getByRole('link', {name: 'อนุมัติเป็นเอกสาร'}).click()
    const typed = {evidence: 'หนังสือหารือกรม', untilOn: '31/3/2570', doneOn: '21/12/2569'}
    for (const [name, text] of Object.entries(typed)) await page.locator(`[name=${name}]`).fill(text)
    await page.locator('[data-other]').check()
    await page.locator('[name=signer][type=text]').fill('นายปลัด กระทรวง')
    await page
      .locator('[name=scans]')
      .setInputFiles({name: 'อนุมัติ.pdf', mimeType: 'application/pdf', buffer: sampleFileBytes.pdf})
    await page.getByRole('button', {name: 'บันทึกข้อยกเว้น'}).click()
    await mainHeading(page, 'ตรวจเทียบ').waitFor()
    const second = await house().as('chief-auditor')
    await second.goto(page.url())
    await second.getByLabel('ตรงกับเอกสารที่ลงนาม').check()
    await second.getByRole('button', {name: 'บันทึกผล'}).click()
    await second.getByText('ตรวจเทียบแล้ว').first().waitFor()
    await page.locator('main a[href^="/compliance/results/"]').click()
    await mainHeading(page, 'วันพ้นจากราชการ').waitFor()
    t.true(await page.getByText('ยกเว้นถึง 31 มี.ค. 2570').isVisible())
  },
)
