import {readFileSync} from 'node:fs'
import test from 'ava'
import type {Page} from 'playwright-core'
import {seedDemoCommittees} from '#example/committee/committee.ts'
import {seedProvince} from '#example/province.ts'
import {buildTestPdf, extractPdfPages} from '../support/formats/pdf.ts'
import {secretItemPattern} from '../support/modules/committee/packs.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {countForms} from './count-forms.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({
  async seed(deps) {
    await seedProvince(deps)
    await seedDemoCommittees(deps)
  },
})

const phone = {viewport: {width: 375, height: 800}}

const pdf = async (name: string, ...pages: string[]) => ({
  name,
  mimeType: 'application/pdf',
  buffer: await buildTestPdf(pages),
})

/** Adds an agenda item with an enclosure, goes back to the meeting, and returns the item's path. */
async function add(page: Page, title: string, file: Awaited<ReturnType<typeof pdf>>, concerns?: string) {
  await page.getByRole('link', {name: 'เพิ่มเรื่อง', exact: true}).nth(3).click()
  await page.getByLabel('เรื่อง', {exact: true}).fill(title)
  await page.getByLabel('ข้อเสนอให้ที่ประชุมพิจารณา').fill('เห็นชอบตามที่เสนอ')
  if (concerns) {
    await page.getByLabel('ผู้ที่เกี่ยวข้องกับเรื่องนี้').fill(concerns)
    await page.getByRole('radio', {name: 'ลับ', exact: true}).check()
  }
  await page.getByRole('button', {name: 'เพิ่มเรื่อง'}).click()
  await page.getByRole('link', {name: 'แนบเอกสาร'}).click()
  await page.locator('input[type=file]').setInputFiles(file)
  await page.getByRole('button', {name: 'แนบเอกสาร'}).click()
  await page.getByText('แนบเอกสารแล้ว').waitFor()
  const path = new URL(page.url()).pathname
  await page.getByRole('navigation').getByRole('link', {name: /ครั้งที่/}).click()
  return path
}

async function packOf(page: Page): Promise<string[]> {
  await page.getByRole('link', {name: 'ดาวน์โหลดทั้งเล่ม'}).click()
  await page.getByText('จัดทำเล่มเอกสารเสร็จแล้ว').waitFor({timeout: 60_000})
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', {name: /PDF/}).click()])
  return extractPdfPages(readFileSync(await download.path()))
}

/** A browser script that counts the dark pixels at the top of the first rendered PDF page. */
const inked = `(() => {
  const canvas = document.querySelector('canvas[data-drawn]')
  return canvas.getContext('2d').getImageData(0, 0, canvas.width, 400).data.filter((value) => value < 60).length
})()`

test.serial(
  'a member reads the meeting pack on a phone, including a secret item from which another member is recused',
  async (t) => {
    t.timeout(240_000)
    const secretary = await house().as('secretary')
    await secretary.goto('/meetings/new')
    await secretary.getByLabel('คณะกรรมการ', {exact: true}).selectOption({label: 'อ.ก.พ.จังหวัดมุกดาหาร'})
    await secretary.getByRole('textbox', {name: 'วันประชุม'}).fill('25/1/2570')
    await secretary.getByLabel('สถานที่').fill('ห้องประชุมแก้วมุกดา')
    await secretary.getByRole('button', {name: 'กำหนดการประชุม'}).click()
    const first = await add(
      secretary,
      'กรอบการประเมินผลการปฏิบัติราชการ',
      await pdf('เอกสาร.pdf', 'ตารางน้ำหนักคะแนน', 'เกณฑ์'),
    )
    await add(secretary, 'การลงโทษทางวินัย', await pdf('สำนวน.pdf', 'พยานปากเอก'), 'มาลี ศรีมุกดา')
    await add(secretary, 'ข้าราชการดีเด่น', await pdf('เอกสาร.pdf', 'รายชื่อผู้ได้รับการเสนอ'))
    await secretary.getByRole('link', {name: 'บันทึกการส่งหนังสือเชิญ'}).click()
    await secretary.getByLabel('เลขที่หนังสือเชิญ').fill('มห 0017/ว 90')
    await secretary.getByRole('button', {name: 'บันทึกว่าส่งแล้ว'}).click()
    const meeting = new URL(secretary.url()).pathname

    await secretary.goto(first)
    await secretary.getByRole('link', {name: 'แทนที่ด้วยฉบับแก้ไข'}).click()
    await secretary.locator('input[type=file]').setInputFiles(await pdf('แก้ไข.pdf', 'ตารางที่แก้แล้ว', 'เกณฑ์'))
    await secretary.getByRole('button', {name: 'แทนที่', exact: true}).click()
    await secretary.getByText('แทนที่เอกสารแล้ว').waitFor()

    const chair = await house().as('governor', phone)
    await chair.goto('/')
    await chair.locator(`a[href="${first}"]`).click()
    await chair.getByRole('button', {name: 'รับทราบการเปลี่ยนแปลง'}).click()
    await chair.getByText('รับทราบการเปลี่ยนแปลงแล้ว').waitFor()
    await chair.getByRole('link', {name: 'อ่านทีละเรื่อง'}).click()
    await chair.locator('[data-pdf]').scrollIntoViewIfNeeded()
    await chair.locator('canvas[data-drawn]').first().waitFor()
    t.true((await chair.evaluate<number>(inked)) > 20)
    await chair.locator('canvas').first().scrollIntoViewIfNeeded()
    // The bar with the note's button leaves while a paper is read, and returns on scrolling up.
    await chair.evaluate('new Promise(requestAnimationFrame).then(() => scrollBy({top: -40, behavior: "instant"}))')
    await chair.locator('body:not(.is-reading)').waitFor()
    const place = await chair.evaluate('scrollY')
    await chair.getByRole('link', {name: 'เขียนบันทึก'}).click()
    await chair.getByRole('textbox', {name: 'บันทึกส่วนตัว'}).fill('ถามเรื่องน้ำหนัก')
    await chair.getByText(/^บันทึกแล้ว/).waitFor()
    await chair.getByRole('link', {name: 'ปิดบันทึก'}).click()
    t.is(await chair.evaluate('scrollY'), place, 'writing a note does not lose his place')
    t.deepEqual([...(await findHorizontalOverflow(chair)), ...(await findAxeViolations(chair))], [])
    await chair.getByRole('link', {name: 'เรื่องถัดไป 4.2 (ลับ)'}).click()
    await chair.getByRole('heading', {name: 'การลงโทษทางวินัย'}).waitFor()
    const whole = await packOf(chair)
    t.regex(whole.join(), /จัดทำครั้งที่ 2.*ตารางที่แก้แล้ว.*พยานปากเอก/s)
    await chair.goto(`${meeting}/notes`)
    await chair.getByText('ถามเรื่องน้ำหนัก').waitFor()

    const recused = await house().as('member', phone)
    await recused.goto(first)
    await recused.getByRole('link', {name: 'เรื่องถัดไป 4.3'}).click()
    const without = await packOf(recused)
    t.notRegex(without.join(), secretItemPattern)
    t.is(without.at(-1), whole.at(-1), 'the last page has the same number')

    const forms = countForms(secretary)
    await secretary.goto(meeting)
    await secretary.locator('summary', {hasText: 'เพิ่มเติม'}).click()
    await secretary.getByRole('link', {name: 'พิมพ์เล่มเอกสารให้กรรมการ'}).click()
    await secretary.waitForURL(/paper$/)
    const members = await secretary.getByRole('checkbox', {checked: true}).count()
    await secretary.getByRole('button', {name: 'จัดทำเล่มเอกสาร'}).click()
    await secretary.getByText('จัดทำเล่มเอกสารเสร็จแล้ว').waitFor({timeout: 60_000})
    t.is(await secretary.locator('#pack a[download]').count(), members)
    const [paper] = await Promise.all([
      secretary.waitForEvent('download'),
      secretary.getByRole('link', {name: /มาลี/}).click(),
    ])
    t.notRegex((await extractPdfPages(readFileSync(await paper.path()))).join(), secretItemPattern)
    t.is(forms.length, 1, 'one form hands out all paper packs')
  },
)
