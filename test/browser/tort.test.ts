import test from 'ava'
import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'
import {setUpBrowserApp} from './support.ts'
import {clickMenuEntry} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial(
  'a finding from a State Audit Office letter is registered and followed until its tort case is closed',
  async (t) => {
    const {auditor} = await setUpAuditOffice(t)
    const page = await house().holding(auditor.cookie)
    const follow = (name: string | RegExp) => page.getByRole('link', {name}).first().click()
    const send = async (typed: Record<string, string>, text: string) => {
      for (const [name, value] of Object.entries(typed)) await page.locator(`main [name="${name}"]`).fill(value)
      await page.locator('main form button[type="submit"]').click()
      await page.getByText(text).waitFor()
      await page.waitForLoadState()
    }
    const step = async (link: string, typed: Record<string, string>) => {
      await follow(link)
      if (link.includes('วินิจฉัย') || link.includes('ความเห็น')) await page.getByLabel('มีผู้ต้องรับผิด', {exact: true}).check()
      await send(typed, 'บันทึกขั้นตอนแล้ว')
    }

    await page.goto(`${auditor.client.url}/audit/findings`)
    await follow('บันทึกข้อตรวจพบของหน่วยตรวจสอบอื่น')
    await page.locator('#f-source').fill('สำนักงานการตรวจเงิน')
    await page.getByRole('option', {name: 'สำนักงานการตรวจเงินแผ่นดิน', exact: true}).click()
    await page.getByRole('combobox', {name: 'หน่วยรับตรวจ'}).fill('สำนักงานคลังจังหวัด')
    await page.getByRole('option', {name: 'สำนักงานคลังจังหวัดมุกดาหาร', exact: true}).click()
    await page.locator('[name="severity"]').selectOption('สูง')
    await page
      .getByLabel('สำเนาหนังสือ')
      .setInputFiles({name: 'สตง.txt', mimeType: 'text/plain', buffer: Buffer.from('สำเนา')})
    const days = {issuedOn: '2/11/2569', receivedOn: '5/11/2569', replyDueOn: '4/1/2570', dueOn: '31/3/2570'}
    const labels = {
      sourceLetter: 'ตผ 0056/12',
      title: 'ถนนสั้นกว่าแบบ',
      conditionFound: 'ขาด 120 เมตร',
      recommendation: 'ให้ชดใช้',
    }
    await send({...days, ...labels, damage: '100000'}, 'บันทึกข้อตรวจพบแล้ว')
    t.is(await page.locator('#files').getByRole('link', {name: 'สตง.txt'}).count(), 1)

    await clickMenuEntry(page, '/')
    await page
      .locator('#queue')
      .getByRole('link', {name: /ตอบหนังสือ.*ถนนสั้นกว่าแบบ/})
      .click()
    await send({letter: 'มห 0017.6/9', sentOn: '8/1/2570'}, 'ตอบแล้วเมื่อ 8 ม.ค. 2570')

    await follow('เปิดเรื่องความรับผิดทางละเมิด')
    await step('บันทึกการรายงานความเสียหาย', {onDay: '6/11/2569', letter: 'มห 1'})
    await step('บันทึกการแต่งตั้งคณะกรรมการ', {onDay: '10/11/2569', letter: '21/2569'})
    await step('บันทึกผลการสอบข้อเท็จจริง', {onDay: '1/12/2569', letter: 'มห 2'})
    await step('บันทึกคำวินิจฉัย', {onDay: '4/12/2569', letter: 'มห 3', amount: '60000', persons: 'ผู้ควบคุมงาน'})
    await step('บันทึกการส่งสำนวน', {onDay: '7/12/2569', letter: 'มห 4'})
    await step('บันทึกความเห็นกระทรวงการคลัง', {onDay: '21/12/2569', letter: 'กค 5', amount: '80000', persons: 'ผู้ควบคุมงาน'})
    await step('บันทึกคำสั่งให้ชดใช้', {onDay: '22/12/2569', letter: '30/2569'})
    t.regex(await page.locator('#money').innerText(), /คงค้าง\s+80,000 บาท/)
    await step('บันทึกการชำระ', {onDay: '14/1/2570', letter: 'ใบเสร็จ 1', amount: '80000'})
    await step('ยุติเรื่อง', {onDay: '15/1/2570', words: 'ชดใช้ครบแล้ว'})

    await page.goto(`${auditor.client.url}/audit/findings`)
    const row = await page.locator('table.list tbody tr').innerText()
    t.regex(row, /ตอบแล้วเมื่อ 8 ม.ค. 2570.*ยุติเรื่องแล้ว/s)
    t.notRegex(row, /บาท/, 'the list shows only money that is still owed')
  },
)
