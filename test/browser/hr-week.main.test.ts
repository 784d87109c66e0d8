import test from 'ava'
import type {Page} from 'playwright-core'
import {writeWorkbook} from '#lib/sheets'
import {positionImportFields, positionImportHeadings} from '#modules/personnel/position/position-import.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {type Day, formatDay} from '#thai'
import {readWordXml} from '../support/formats/word.ts'
import {insertTestOfficial} from '../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {countForms} from './count-forms.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'
import {mainHeading, openTab, xlsxMimeType} from './user-actions.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const labour = 'สำนักงานแรงงานจังหวัดมุกดาหาร'
const today = '15/1/2570'

const cookies: Record<string, string> = {}
const ids: Record<string, string> = {}

/**
 * The office that all tests in this file share. Each test is one part of HR's week and depends on the tests before it.
 */
const house = setUpBrowserApp({
  async seed(deps) {
    const {named} = await seedTestUnits(deps)
    const province = named('จังหวัดมุกดาหาร').id
    const unit = named(treasury).id
    ids.treasury = unit
    const born = {เกษียณ: '1967-10-01', ปีถัดไป: '1967-10-02', สุดท้าย: '1971-10-01', หลังจากนั้น: '1971-10-02'}
    for (const [firstName, birthDate] of Object.entries(born))
      ids[firstName] = await insertTestOfficial(deps, unit, {firstName, birthDate, enteredOn: '1992-10-01'})
    for (const firstName of ['มานะ', 'มานี', 'ปิติ', 'ชูใจ', 'วีระ', 'ก้าวหน้า', 'อำลา'])
      ids[firstName] = await insertTestOfficial(deps, unit, {firstName})
    const staff = async (who: string, name: string, input: Parameters<typeof createTestPerson>[1]) => {
      cookies[who] = (await createTestPerson(deps, {unitId: province, name, ...input})).cookie
    }
    await staff('hr', 'นางสาวสุดา ทะเบียนดี', {roles: ['hr-head']})
    await staff('governor', 'นายผู้ว่า ราชการดี', {roles: ['governor']})
    await staff('deputy', 'นายวีระ ใจดี', {roles: ['deputy-governor'], officialId: ids.วีระ ?? null})
    await staff('official', 'นางชูใจ ใจดี', {officialId: ids.ชูใจ ?? null})
  },
})

const as = (who: string): Promise<Page> => house().holding(cookies[who] ?? '')

/** Moves the clock to `day` and runs the nightly job that applies orders. */
async function night(day: Day): Promise<void> {
  const {deps} = house()
  deps.clock.today = () => day
  await scheduleJob(deps.db, {kind: 'personnel.apply-orders'})
  await runJobs(deps)
}

/** Adds an entry to an order: searches for the official by name, then fills in the entry's form. */
async function name(page: Page, order: string, who: string, typed: Record<string, string>): Promise<void> {
  await page.goto(order)
  await followLinkTo(page, '/lines/new')
  await page.locator('#q').fill(who)
  await page.locator('select[name=officialId] option', {hasText: who}).waitFor({state: 'attached'})
  await fillAndSubmit(page, typed)
}

/** Submits a draft order, has the governor approve it, and issues it with the next number. */
async function decided(hr: Page, order: string, subject: string): Promise<void> {
  await hr.goto(order)
  await followLinkTo(hr, '/proposal')
  await fillAndSubmit(hr, {route: 'governor'})
  const governor = await as('governor')
  await governor.goto('/decisions')
  await governor.locator('tbody tr', {hasText: subject}).getByRole('link').first().click()
  await governor.getByRole('radio', {name: /^อนุมัติ/}).check()
  await governor.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
  await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
  await hr.goto(order)
  await followLinkTo(hr, '/issue')
  await fillAndSubmit(hr, {manner: 'next'})
}

async function drafted(page: Page, kind: string, subject: string, effectiveOn: string): Promise<string> {
  await page.goto('/personnel/orders')
  await followLinkTo(page, '/personnel/orders/new')
  await fillAndSubmit(page, {kind, subject, effectiveOn})
  await mainHeading(page, subject).waitFor()
  return new URL(page.url()).pathname
}

test.serial('positions imported from a workbook appear in the table of authorised positions', async (t) => {
  const post = {kind: 'ข้าราชการ', title: 'นักวิชาการแรงงาน', positionType: 'วิชาการ', unitId: labour}
  const of = {levelLow: 'ปฏิบัติการ', levelHigh: 'ชำนาญการ', ministry: 'กระทรวงแรงงาน', department: 'สป.รง.'}
  const rows = ['91', '92'].map((number) => ({...post, ...of, number}) as Record<string, string>)
  const headings = positionImportFields.map((field) => positionImportHeadings[field])
  const cells = rows.map((row) => positionImportFields.map((field) => row[field] ?? null))
  const buffer = Buffer.from(await writeWorkbook({sheet: 'ตำแหน่ง', headings, rows: cells}))
  const page = await as('hr')
  await page.goto('/personnel/positions')
  await page.getByRole('link', {name: 'นำเข้าข้อมูลตำแหน่งจากไฟล์'}).click()
  await page.getByLabel('ไฟล์รายการ').setInputFiles({name: 'ตำแหน่ง.xlsx', mimeType: xlsxMimeType, buffer})
  await page.getByRole('button', {name: 'ตรวจไฟล์'}).click()
  await page.locator('summary', {hasText: 'นำเข้า 2 ตำแหน่ง'}).click()
  await page.getByRole('button', {name: 'นำเข้า 2 ตำแหน่ง'}).click()
  await runJobs(house().deps)
  await page.getByText('นำเข้าแล้ว 2 ตำแหน่ง').waitFor()
  await page.goto('/personnel/establishment')
  t.regex(await page.locator('main').innerText(), /ตำแหน่ง 2 อัตรา มีผู้ครอง 0 ว่าง 2 ระงับการใช้ 0/)
})

test.serial(
  'a transfer order for several officials is drafted, checked, approved, numbered, printed, and applied on its effective date',
  async (t) => {
    const hr = await as('hr')
    const subject = 'โอนข้าราชการไปแรงงานจังหวัด'
    const order = await drafted(hr, 'โอน', subject, '18/1/2570')
    await name(hr, order, 'มานะ', {toUnitId: labour, toPositionNumber: '91'})
    await name(hr, order, 'มานี', {toUnitId: labour, toPositionNumber: '92'})
    await name(hr, order, 'ปิติ', {toUnitId: labour, toPositionNumber: '92'})
    const twice = hr.getByText('แต่งตั้งบุคลากรสองคนให้ดำรงตำแหน่ง')
    await twice.waitFor()
    const wrong = hr.locator('#lines tbody tr', {hasText: 'ปิติ'})
    await wrong.locator('summary').click()
    await Promise.all([hr.waitForNavigation(), wrong.locator('button[type=submit]').click()])
    t.is(await twice.count(), 0)
    await decided(hr, order, subject)
    t.is(await hr.locator('#lines tbody tr').count(), 2)
    await followLinkTo(hr, '/print')
    t.regex(await hr.locator('main.sheet').innerText(), /มานะ[\s\S]*มานี/)
    const [word] = await Promise.all([hr.waitForEvent('download'), hr.getByRole('link', {name: /Word/}).click()])
    t.regex(word.suggestedFilename(), /\.docx$/)
    t.regex(await readWordXml(await bytesOf(word)), /มานะ/)
    await hr.goto(`/personnel/officials/${ids.มานะ}`)
    t.true((await hr.locator('main').innerText()).includes(treasury), 'not before its day')
    await night('2027-01-18')
    await hr.reload()
    await hr.locator('main').getByText(labour).first().waitFor()
    await hr.goto(order)
    await hr.getByText('มีผลแล้ว').first().waitFor()
  },
)

async function bytesOf(download: {createReadStream(): Promise<NodeJS.ReadableStream>}): Promise<Uint8Array> {
  const pieces: Buffer[] = []
  for await (const piece of await download.createReadStream()) pieces.push(Buffer.from(piece))
  return Buffer.concat(pieces)
}

test.serial('a ministry’s order is recorded from paper with its scan, and updates the personnel file', async (t) => {
  const hr = await as('hr')
  await hr.goto('/personnel/orders')
  await followLinkTo(hr, '/personnel/orders/recorded/new')
  const paper = {issuer: 'กรมบัญชีกลาง', number: '77', numberYear: '2570', orderedOn: today}
  const signed = {signedByName: 'นายอธิบดี', signedByPost: 'อธิบดีกรมบัญชีกลาง'}
  const head = {kind: 'เลื่อนระดับ', subject: 'เลื่อนข้าราชการ', effectiveOn: '16/1/2570'}
  await fillAndSubmit(hr, {...paper, ...signed, ...head})
  const order = new URL(hr.url()).pathname
  await name(hr, order, 'ปิติ', {toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'})
  await followLinkTo(hr, '/scans/new')
  await fillAndSubmit(hr, {}, 'คำสั่งกรม.pdf')
  await confirmAction(hr, '/enforcement')
  await night('2027-01-18')
  await hr.goto(`/personnel/officials/${ids.ปิติ}`)
  await hr.locator('main').getByText('ชำนาญการพิเศษ').first().waitFor()
  await hr.goto(order)
  await openTab(hr, 'scans')
  t.is(await hr.getByRole('link', {name: /คำสั่งกรม\.pdf/}).count(), 1)
})

test.serial('an official requests a correction with evidence, and HR corrects the personnel file', async (t) => {
  const official = await as('official')
  await official.goto('/personnel/officials/own')
  await followLinkTo(official, '/owner')
  await official.getByRole('link', {name: 'ขอแก้ไขข้อมูล'}).first().click()
  await official.getByRole('link', {name: 'ข้อมูลส่วนบุคคล ตำแหน่ง เงินเดือน หรือสถานะ'}).first().click()
  await fillAndSubmit(official, {phone: '042-111-222', request: 'หมายเลขโทรศัพท์เปลี่ยนแล้ว'}, 'หลักฐาน.pdf')
  const hr = await as('hr')
  await hr.goto('/')
  await hr.locator('main a[href^="/personnel/correction-requests#"]').first().click()
  await hr.getByText('หมายเลขโทรศัพท์เปลี่ยนแล้ว').waitFor()
  await hr.getByRole('link', {name: 'แก้ไขตามคำขอ'}).first().click()
  await hr.getByRole('button', {name: 'บันทึก'}).click()
  await hr.getByText('บันทึกการแก้ไข และตอบคำขอของเจ้าของแฟ้มแล้ว').waitFor()
  await official.goto('/personnel/officials/own')
  t.regex(await official.locator('main').innerText(), /042-111-222/)
})

test.serial(
  'after a deputy governor signs an order appointing an acting unit head on the governor’s behalf, the unit’s page shows the acting head',
  async (t) => {
    const hr = await as('hr')
    const delegation = await drafted(hr, 'มอบอำนาจให้ปฏิบัติราชการแทน', 'มอบอำนาจให้รองผู้ว่า', '18/1/2570')
    const position = 'รองผู้ว่าราชการจังหวัดมุกดาหาร'
    await name(hr, delegation, 'วีระ', {office: 'governor', toUnitId: 'จังหวัดมุกดาหาร', position})
    await decided(hr, delegation, 'มอบอำนาจให้รองผู้ว่า')

    const subject = 'แต่งตั้งผู้รักษาราชการแทนคลังจังหวัด'
    const acting = await drafted(hr, 'รักษาราชการแทน', subject, '18/1/2570')
    const power = {office: 'unit-head', toUnitId: treasury, position: 'นักวิชาการคลัง', untilOn: '31/1/2570'}
    await name(hr, acting, 'ชูใจ', power)
    await followLinkTo(hr, '/proposal')
    await fillAndSubmit(hr, {route: 'governor'})
    const deputy = await as('deputy')
    await deputy.goto('/decisions')
    await deputy.locator('tbody tr', {hasText: subject}).getByRole('link').first().click()
    await deputy.getByText('ปฏิบัติราชการแทน').first().waitFor()
    await deputy.getByRole('radio', {name: /^อนุมัติ/}).check()
    await deputy.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
    await deputy.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
    await hr.goto(acting)
    await followLinkTo(hr, '/issue')
    await fillAndSubmit(hr, {manner: 'next', orderedOn: '18/1/2570'})
    await hr.goto(`/personnel/units/${ids.treasury}`)
    const text = await hr.locator('#acting').innerText()
    t.regex(text, /ชูใจ[\s\S]*18 ม\.ค\. 2570 ถึง 31 ม\.ค\. 2570/)
  },
)

test.serial('retirements in the fiscal years 2570 to 2574 are listed and can be exported to Excel', async (t) => {
  const hr = await as('hr')
  await hr.goto('/personnel/officials/retirements')
  await hr.getByRole('link', {name: 'ตัวกรอง'}).click()
  await hr.locator('select[name="date.period"]').selectOption('next5FiscalYears')
  await hr.locator('select[name="date.column"]').selectOption('lastDay')
  await hr.getByRole('button', {name: 'ใช้ตัวกรอง'}).click()
  await hr.waitForURL(/next5FiscalYears/)
  const names = await hr.locator('main tbody th a').allInnerTexts()
  t.deepEqual(names, ['นายเกษียณ ใจดี', 'นายปีถัดไป ใจดี', 'นายสุดท้าย ใจดี'])
  const days = (await hr.locator('main tbody td:nth-child(5)').allInnerTexts()).map((text) => text.split('\n')[0])
  t.deepEqual(days, ['1 ต.ค. 2570', '1 ต.ค. 2571', '1 ต.ค. 2574'])
  const [file] = await Promise.all([hr.waitForEvent('download'), hr.getByRole('link', {name: /Excel/}).click()])
  t.regex(file.suggestedFilename(), /\.xlsx$/)
})

const singleOrders: {kind: string; who: string; typed: Record<string, string>; day: Day; shows: string}[] = [
  {
    kind: 'promote',
    who: 'ก้าวหน้า',
    typed: {effectiveOn: '18/1/2570', toPositionLevel: 'ชำนาญการพิเศษ'},
    day: '2027-01-18',
    shows: 'ชำนาญการพิเศษ',
  },
  {
    kind: 'resign',
    who: 'อำลา',
    typed: {effectiveOn: '1/3/2570', submittedOn: today},
    day: '2027-03-01',
    shows: 'พ้นจากราชการ',
  },
  {kind: 'retire', who: 'เกษียณ', typed: {}, day: '2027-10-01', shows: 'พ้นจากราชการ'},
]

for (const {kind, who, typed, day, shows} of singleOrders)
  test.serial(
    `an order to ${kind} takes three forms from the personnel file, with the signature on paper`,
    async (t) => {
      const hr = await as('hr')
      const file = `/personnel/officials/${ids[who]}`
      await hr.goto(file)
      const sent = countForms(hr)
      await followLinkTo(hr, `kind=${kind}&officialId=${ids[who]}`)
      await fillAndSubmit(hr, typed)
      await followLinkTo(hr, '/proposal')
      await fillAndSubmit(hr, {route: 'governor'})
      await followLinkTo(hr, '/paper')
      const signedOn = formatDay(house().deps.clock.today(), 'th', 'numeric')
      await fillAndSubmit(hr, {signer: 'นายผู้ว่า ราชการดี', signedOn, outcome: 'approve', manner: 'next'}, 'คำสั่ง.pdf')
      t.is(sent.length, 3)
      await night(day)
      await hr.goto(file)
      t.true((await hr.locator('main').innerText()).includes(shows))
    },
  )
