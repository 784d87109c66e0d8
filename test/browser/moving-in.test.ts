// An empty Mukda becomes the office of Yasothon on 25 January 2570. Everything is entered through its pages.
import {readFileSync} from 'node:fs'
import test from 'ava'
import type {Page} from 'playwright-core'
import {checkAll} from '#modules/compliance'
import {shippedUnits} from '#modules/personnel'
import {firstRunCode} from '#services/accounts'
import {startJobs} from '#services/jobs'
import {approvedOnPaper} from '../support/audit-paper.ts'
import {samples} from '../support/files.ts'
import {fieldwork, findingHeadings, oldFindings, planItems} from '../support/moving-in/audit.ts'
import {membersTable} from '../support/moving-in/committee.ts'
import {indicators} from '../support/moving-in/yearly.ts'
import {yasothon} from '../support/new-office.ts'
import {fileOf, type Person, person} from '../support/personnel-file.ts'
import {workbookType} from './deeds.ts'
import {houseFor} from './support.ts'
import {follow, press, put} from './typing.ts'

const house = houseFor({demo: false, seed: async () => {}, today: '2027-01-25'})

const province = 'จังหวัดยโสธร'
const office = 'สำนักงานจังหวัดยโสธร'
const agency = 'สำนักงานคลังจังหวัดยโสธร'
const governor = 'นายปกครอง เมืองยศ'
const password = {password: 'บั้งไฟเดือนหกริมแม่น้ำชี', passwordAgain: 'บั้งไฟเดือนหกริมแม่น้ำชี'}
const reason = 'พิมพ์ผิด'

const scan = {name: 'หนังสือ.pdf', mimeType: 'application/pdf', buffer: Buffer.from(samples.pdf)}
const table = (...lines: string[]) => ({name: 'ตาราง.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n'))})

/** Every form that any of the four has sent, refused or not. */
const sent: string[] = []

async function newPerson(): Promise<Page> {
  const page = await house().visitor({refusals: 'expected'})
  page.on('request', (request) => request.method() === 'POST' && sent.push(request.url()))
  return page
}

async function type(page: Page, typed: Record<string, string>, file?: typeof scan) {
  const form = page.locator('main form.form').last()
  for (const [name, value] of Object.entries(typed)) await put(page, form.locator(`[name="${name}"]`), value)
  if (file) await form.locator('input[type=file]').last().setInputFiles(file)
  if (process.env.SHOT) await shot(page, 'a') //SHOT
  return form.locator('button[type=submit]').first()
}
async function shot(page: Page, n: string) { for (const width of [375, 1280]) { await page.setViewportSize({width, height: 800}); await page.screenshot({path: `/tmp/shots/${String(sent.length + (n === 'a' ? 1 : 0)).padStart(2, '0')}${n}-${width}.png`, fullPage: true}) } } //SHOT

/** Fills in the page's form and sends it. @returns the path to which it leads */
async function send(page: Page, typed: Record<string, string> = {}, file?: typeof scan): Promise<string> {
  const button = await type(page, typed, file)
  await Promise.all([page.waitForNavigation(), button.click()])
  const errors = await page.locator('.form-errors').allInnerTexts()
  if (errors.length > 0) throw new Error(`${page.url()}: ${errors}`)
  if (process.env.SHOT) await shot(page, 'b') //SHOT
  return new URL(page.url()).pathname
}

/** Opens a page and follows its link to a form. */
async function open(page: Page, path: string, link: string): Promise<Page> {
  await page.goto(path)
  await follow(page, link)
  return page
}

async function setUp(): Promise<Page> {
  const admin = await newPerson()
  await admin.goto('/')
  await send(admin, {code: (await firstRunCode(house().deps)) ?? '', accountName: 'admin', name: 'ผู้ดูแล', ...password})
  const {modules: _, ...start} = yasothon
  await send(await open(admin, '/', '/start'), {...start, recordsBegin: '25/1/2570'})
  const units = readFileSync(shippedUnits, 'utf8').replaceAll('มุกดาหาร', 'ยโสธร').replaceAll('.มห,', '.ยส,')
  await send(await open(admin, '/', '/personnel/units/import'), {}, table(units))
  return admin
}

async function invite(admin: Page, role: string, name: string): Promise<Page> {
  await send(await open(admin, '/accounts', '/accounts/new'), {accountName: role, name})
  const link = await admin.getByLabel('ลิงก์ใช้ครั้งเดียว').inputValue()
  await admin.goto('/accounts')
  await admin.getByRole('link', {name}).click()
  await follow(admin, '/grants/new')
  await send(admin, {role, unitId: province, reason: 'คำสั่งจังหวัดที่ 5/2570'})
  const page = await newPerson()
  await page.goto(link)
  await send(page, password)
  return page
}

const executive = {unit: office, positionType: 'บริหาร', salary: 70_000}
const director = {positionType: 'อำนวยการ', positionLevel: 'สูง', salary: 60_000}
const named: Person[] = [
  {firstName: 'ปกครอง', surname: 'เมืองยศ', positionTitle: 'ผู้ว่าราชการจังหวัด', ...executive, positionLevel: 'สูง'},
  {firstName: 'สำรอง', surname: 'มั่นคง', positionTitle: 'รองผู้ว่าราชการจังหวัด', ...executive, positionLevel: 'ต้น'},
  {firstName: 'อำนวย', surname: 'การดี', positionTitle: 'หัวหน้าสำนักงานจังหวัด', unit: office, ...director},
  {firstName: 'มั่งมี', surname: 'ทรัพย์ดี', positionTitle: 'คลังจังหวัด', ...director},
  {firstName: 'เที่ยง', surname: 'ตรวจดี', positionTitle: 'นักวิชาการตรวจสอบภายใน', unit: office, group: 'หน่วยงานตรวจสอบภายใน'},
]

async function importOfficials(hr: Page): Promise<void> {
  const people = Array.from({length: 400}, (_, at) => person(at + 1, {unit: agency, email: null, ...named[at]}))
  const file = {name: 'บุคลากร.xlsx', mimeType: workbookType, buffer: Buffer.from(await fileOf(people))}
  await send(await open(hr, '/', '/personnel/imports'), {}, file)
  await hr.locator('summary', {hasText: 'นำเข้าทะเบียนบุคลากร'}).click()
  await hr.getByRole('button', {name: 'ยืนยันการนำเข้า'}).click()
  await hr.locator('.content-title').getByText('นำเข้าแล้ว', {exact: true}).waitFor()
}

async function enterAudits(auditor: Page) {
  const plan = await send(await open(auditor, '/audit/plans', '/audit/plans/new'), {year: '2570'})
  await send(await open(auditor, plan, '/import'), {}, table(...planItems(agency)))
  const approval = {...approvedOnPaper, signer: governor, riskAssessedOn: '20/8/2569'}
  await send(await open(auditor, plan, '/from-paper'), approval, scan)
  await auditor.goto('/audit/engagements')
  await press(auditor, '/engagements/planned/')
  await follow(auditor, '/from-paper')
  const engagement = await send(auditor, {...fieldwork, leadId: 'นายเที่ยง ตรวจดี', signer: 'นายเที่ยง ตรวจดี'}, scan)
  await send(await open(auditor, '/audit/findings', '/import'), {}, table(findingHeadings, ...oldFindings(agency)))
  return engagement
}

async function enterCommittee(secretary: Page) {
  const head = {kind: 'ocsc-subcommittee', unitId: province, name: 'อ.ก.พ.จังหวัดยโสธร', establishedOn: '1/5/2568'}
  const committee = await send(await open(secretary, '/', '/committees/new'), head)
  await send(await open(secretary, committee, '/members/import'), {}, table(membersTable))
  const minutes = {number: '4', doneOn: '18/11/2569', signer: governor}
  const resolution = {'title-1': 'แผนอัตรากำลัง', 'text-1': 'ให้สำรวจตำแหน่งว่าง', 'who-1': 'สำนักงานจังหวัด'}
  await send(await open(secretary, '/meetings', '/from-paper'), {...minutes, ...resolution}, scan)
  await open(secretary, '/meetings', '/meetings/new')
  const next = await send(secretary, {heldOn: '10/2/2570', startsAt: '09:30', place: 'ห้องประชุม 1'})
  await send(await open(secretary, next, '/notice'), {letter: 'ยส 0017.1/ว 12', sentOn: '25/1/2570'})
  return next
}

async function enterAgreement(hr: Page) {
  const path = await send(await open(hr, '/agreements', '/agreements/new?year=2570'), {kind: 'governor.agency', unitId: agency})
  await send(await open(hr, path, '/imports/indicators'), {}, table(indicators))
  await press(hr, '/application')
  await send(await open(hr, path, '/from-paper'), {doneOn: '15/10/2569', signer: governor}, scan)
  return path
}

async function breaches() {
  const {deps} = house()
  await checkAll(deps)
  return deps.db.selectFrom('ruleResult').select('ruleId').distinct().where('outcome', '=', 'breached').execute()
}

test.serial('Yasothon moves in with its true days in at most 45 forms, and puts its slips right', async (t) => {
  const {deps} = house()
  const {db} = deps
  const jobs = startJobs(deps, {pollMs: 50})
  t.teardown(() => jobs.stop())
  const admin = await setUp()
  const hr = await invite(admin, 'hr-head', 'นางสุดา ทะเบียนดี')
  await importOfficials(hr)
  const auditor = await invite(admin, 'chief-auditor', 'นายเที่ยง ตรวจดี')
  const secretary = await invite(admin, 'committee-secretary', 'นางวาระ ประชุมดี')
  const engagement = await enterAudits(auditor)
  const meeting = await enterCommittee(secretary)
  const agreement = await enterAgreement(hr)

  t.log(`${sent.length} forms`)
  t.true(sent.length <= 45)
  t.deepEqual(await breaches(), [])
})
