import test from 'ava'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  treasuryOfficeName,
} from '../support/modules/committee/assignments.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

test.serial(
  'an action item from a resolution reaches its assignee, whose progress report appears on the next agenda',
  async (t) => {
    const {secretary, contact, item, plan} = await setUpMeetingWithResolution(t)
    const {url} = secretary
    const desk = await house().holding(secretary.cookie ?? '')
    await desk.goto(`${url}${item}`)
    await desk.getByRole('link', {name: 'มอบหมายงานตามมติ'}).click()
    await desk.getByLabel('งานที่มอบหมาย').fill(resolutionTaskInput.what)
    await desk.getByLabel('ผู้รับผิดชอบ').fill(treasuryOfficeName)
    await desk.getByRole('textbox', {name: /ภายในวันที่/}).fill(resolutionTaskInput.dueOn)
    await desk.getByRole('button', {name: 'มอบหมาย'}).click()
    await desk.getByRole('link', {name: resolutionTaskInput.what}).click()
    await desk.getByText(/อยู่ในหน้า “วันนี้” ของ.*นายประสาน งานดี/).waitFor()

    const phone = await house().holding(contact.cookie ?? '', {viewport: {width: 375, height: 740}})
    await phone.goto(url)
    await phone.getByRole('link', {name: /รายงานผลตามมติ/}).click()
    await phone.getByRole('radio', {name: 'อยู่ระหว่างดำเนินการ'}).check()
    await phone.getByLabel('ผลการดำเนินการ').fill('สำรวจแล้ว 35 จาก 40 รายการ')
    await phone
      .getByLabel('ไฟล์ประกอบ')
      .setInputFiles({name: 'บัญชี.pdf', mimeType: 'application/pdf', buffer: sampleFileBytes.pdf})
    await phone.getByRole('button', {name: 'ส่งรายงาน'}).click()
    await phone.getByRole('link', {name: 'บัญชี.pdf'}).waitFor()

    await desk.goto(`${url}${await plan()}`)
    await desk.getByRole('link', {name: /ติดตามมติ เรื่อง/}).click()
    t.regex(await desk.locator('#matter').innerText(), /อยู่ระหว่างดำเนินการ.*สำรวจแล้ว 35 จาก 40 รายการ/)
  },
)
