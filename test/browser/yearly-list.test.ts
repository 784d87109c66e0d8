import {readFileSync} from 'node:fs'
import test from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {findUnitByName} from '#modules/personnel'
import {buildTestPdf, extractPdfPages} from '../support/formats/pdf.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({
  seed: async (deps) => void (await seedTestUnits(deps)),
  demo: false,
  today: '2027-10-05',
})

test.serial('next year’s ITA disclosure list is imported from a workbook and published at /open', async (t) => {
  const {deps, holding, visitor} = house()
  const unitId = (await findUnitByName(deps.db, 'จังหวัดมุกดาหาร'))?.id ?? ''
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId})
  const page = await holding(cookie, {viewport: {width: 375, height: 700}})
  const main = page.locator('main')
  const follow = (name: string) => main.getByRole('link', {name}).first().click()
  async function send(name: string) {
    const button = main.getByRole('button', {name, exact: true})
    await button.waitFor()
    t.deepEqual(await findHorizontalOverflow(page), [])
    await button.click()
    await button.waitFor({state: 'detached'})
  }
  const attach = (name: string, bytes: Uint8Array) =>
    main
      .locator('input[type=file]')
      .setInputFiles({name, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes)})

  await page.goto('/duties/years/new?kind=openness&year=2571')
  await send('เปิดภารกิจประจำปี')
  const warning = page.getByText('เป็นฉบับปี 2569 ควรเปลี่ยนเป็นฉบับปี 2571')
  await warning.waitFor()
  await follow('นำเข้าบัญชีรายการ')
  const rows = [
    ['o1', 'ข้อมูลการติดต่อ', 'ที่อยู่และแผนที่'],
    ['o2', 'ข้อมูลผู้บริหาร', 'ชื่อและตำแหน่ง\nช่องทางติดต่อ'],
    ['o3', 'โครงสร้าง', 'แผนผังส่วนงาน'],
  ]
  await attach('OIT 2571.xlsx', await writeWorkbook({sheet: 'OIT', headings: ['ข้อ', 'ข้อมูล', 'องค์ประกอบด้านข้อมูล'], rows}))
  await send('ตรวจไฟล์')
  await page.getByText('เพิ่ม O2 ข้อมูลผู้บริหาร').waitFor()
  await page.getByLabel('คู่มือหรือหนังสือ').fill('คู่มือ ITA 2571')
  t.deepEqual(await findAxeViolations(page), [])
  await send('ใช้บัญชีรายการนี้')
  await page.locator('#items').waitFor()
  t.is(await warning.count(), 0)

  await follow('บันทึกปฏิทิน')
  await page.getByRole('textbox', {name: '(OIT) ถึง'}).fill('30/6/2571')
  await send('บันทึก')
  await follow('เผยแพร่ทุกรายการที่พร้อม')
  await send('เผยแพร่ต่อสาธารณะ')
  await follow('O2 ข้อมูลผู้บริหาร')
  await follow('เผยแพร่เป็นไฟล์')
  await attach('ผู้บริหาร.pdf', await buildTestPdf(['Executives']))
  await send('เผยแพร่ต่อสาธารณะ')

  const citizen = await visitor()
  await citizen.goto('/open')
  t.deepEqual(await citizen.locator('.open-code').allInnerTexts(), ['O2', 'O3'])
  await citizen.getByRole('link', {name: 'ข้อมูลผู้บริหาร'}).click()
  const download = citizen.waitForEvent('download')
  await citizen.getByRole('link', {name: 'ผู้บริหาร.pdf'}).click()
  t.deepEqual(await extractPdfPages(readFileSync(await (await download).path())), ['Executives\n'])
})
