import test from 'ava'
import type {Page} from 'playwright-core'
import {readWordPart} from '../support/formats/word.ts'
import {insertOfficialFromForm} from '../support/modules/personnel/official-form.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading, textboxByLabel} from './user-actions.ts'

let cookies = {owner: '', hr: ''}
const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const official = await insertOfficialFromForm(deps, 1, named('สำนักงานคลังจังหวัดมุกดาหาร').id)
    const unitId = named('จังหวัดมุกดาหาร').id
    await createTestPerson(deps, {roles: ['governor'], unitId, name: 'นายวิชัย ปกครองดี'})
    cookies = {
      owner: (await createTestPerson(deps, {officialId: official.id, name: 'นายสมชาย ใจดี'})).cookie,
      hr: (await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'นางสาวสุดา ทะเบียนดี'})).cookie,
    }
  },
})

const scan = {
  name: 'บัตรประจำตัว.pdf',
  mimeType: 'application/pdf',
  buffer: Buffer.from('%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF'),
}

const press = (page: Page, name: string) => page.getByRole('button', {name}).click()
const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()

test.serial('an official asks for a correction with evidence and for a certificate; HR answers both', async (t) => {
  const own = await house().holding(cookies.owner)
  await own.goto('/')
  await follow(own, 'ประวัติของฉัน')
  await follow(own, 'รับรองข้อมูล ขอแก้ไข และดูประวัติการเปิดดูแฟ้ม')
  await follow(own, 'ขอแก้ไขข้อมูล')
  await follow(own, 'ข้อมูลส่วนบุคคล ตำแหน่ง เงินเดือน หรือสถานะ')
  await textboxByLabel(own, 'นามสกุล').fill('ใจดียิ่ง')
  await textboxByLabel(own, 'ข้อมูลที่ขอแก้ไข').fill('นามสกุลตามบัตรประจำตัว')
  await own.getByLabel('หลักฐานแนบ').setInputFiles(scan)
  await press(own, 'ส่งคำขอ')
  await own.getByText('ส่งคำขอแล้ว').waitFor()
  await follow(own, 'ขอหนังสือรับรอง')
  await textboxByLabel(own, 'ใช้เพื่อ').fill('ประกอบการขอสินเชื่อ')
  await press(own, 'ส่งคำขอ')
  await own.getByText('รอออกหนังสือ').waitFor()

  const hr = await house().holding(cookies.hr)
  await hr.goto('/')
  await follow(hr, 'ตอบคำขอแก้ไขประวัติ')
  t.is(await hr.getByRole('link', {name: scan.name}).count(), 1)
  await follow(hr, 'แก้ไขตามคำขอ')
  t.is(await textboxByLabel(hr, 'นามสกุล').inputValue(), 'ใจดียิ่ง')
  await press(hr, 'บันทึก')
  await hr.getByText('บันทึกการแก้ไข และตอบคำขอของเจ้าของแฟ้มแล้ว').waitFor()
  await mainHeading(hr, 'นายสมชาย ใจดียิ่ง').waitFor()
  await hr.goto('/')
  await follow(hr, 'ออกหนังสือรับรอง')
  await hr.getByText('25,470 บาท').waitFor()
  await press(hr, 'บันทึก')
  await hr.getByText('เลขที่ 1/2570').waitFor()

  await own.goto('/')
  await follow(own, 'ผลการพิจารณาคำขอของท่าน')
  await own.getByText('แก้ไขตามคำขอของเจ้าของแฟ้ม').waitFor()
  await follow(own, 'หนังสือรับรอง ที่ 1/2570')
  await own.getByText('นายสมชาย ใจดียิ่ง เป็นข้าราชการพลเรือนสามัญ').waitFor()
  await own.getByText('(นายวิชัย ปกครองดี)').waitFor()
  const coming = own.waitForEvent('download')
  await follow(own, 'ดาวน์โหลดเป็น Word')
  const file = await coming
  t.regex(file.suggestedFilename(), /^หนังสือรับรอง.*\.docx$/)
  const bytes = Buffer.concat(await Array.fromAsync(await file.createReadStream()))
  t.regex(await readWordPart(bytes, 'word/document.xml'), /ใจดียิ่ง/)
})
