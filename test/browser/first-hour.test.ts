// Counts the forms from an empty installation to a scheduled audit, and on to a meeting. Orders are signed on paper.
import test from 'ava'
import type {Page} from 'playwright-core'
import {getInitialSetupCode} from '#services/accounts'
import {startJobs} from '#services/jobs'
import {
  buildPersonnelWorkbook,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
} from '../support/modules/personnel/personnel-file.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {countForms} from './count-forms.ts'
import {setUpBrowserApp} from './support.ts'
import {followLinkTo, setFieldValue} from './typing.ts'
import {xlsxMimeType} from './user-actions.ts'

const house = setUpBrowserApp({demo: false, seed: async () => {}, today: '2027-01-25'})

const password = {password: 'บั้งไฟเดือนหกริมแม่น้ำชี', passwordAgain: 'บั้งไฟเดือนหกริมแม่น้ำชี'}
const scan = {name: 'คำสั่ง.pdf', mimeType: 'application/pdf', buffer: Buffer.from(sampleFileBytes.pdf)}
const office = 'สำนักงานจังหวัดยโสธร'
const treasury = 'สำนักงานคลังจังหวัดยโสธร'
const governor = 'นายปกครอง เมืองยศ'
const staff: PersonnelWorkbookRow[] = [
  {
    firstName: 'ปกครอง',
    surname: 'เมืองยศ',
    positionTitle: 'ผู้ว่าราชการจังหวัด',
    positionType: 'บริหาร',
    positionLevel: 'สูง',
    salary: 70_000,
  },
  {
    firstName: 'มั่งมี',
    surname: 'ทรัพย์ดี',
    unit: treasury,
    positionTitle: 'คลังจังหวัด',
    positionType: 'อำนวยการ',
    positionLevel: 'สูง',
    salary: 60_000,
  },
  {firstName: 'เที่ยง', surname: 'ตรวจดี', positionTitle: 'นักวิชาการตรวจสอบภายใน', group: 'หน่วยงานตรวจสอบภายใน'},
  {firstName: 'บุคคล', surname: 'งานดี'},
  {firstName: 'วาระ', surname: 'ประชุมดี'},
  {firstName: 'ดูแล', surname: 'เครื่องดี'},
]

/** Fills in and submits the page's form. */
async function send(page: Page, typed: Record<string, string> = {}, file?: typeof scan): Promise<void> {
  const form = page.locator('main form.form').last()
  for (const [name, value] of Object.entries(typed)) await setFieldValue(page, form.locator(`[name="${name}"]`), value)
  if (file) await form.locator('input[type=file]').last().setInputFiles(file)
  await Promise.all([page.waitForNavigation(), form.locator('button[type=submit]').first().click()])
  const errors = await page.locator('.form-errors').allInnerTexts()
  if (errors.length > 0) throw new Error(`${page.url()}: ${errors}`)
}

async function openFromToday(page: Page, ending: string): Promise<Page> {
  await page.goto('/')
  await followLinkTo(page, ending)
  return page
}

const readSlip = (page: Page, name: string) =>
  page.locator('.account-slip', {hasText: name}).locator('.as-is').innerText()

async function setPassword(page: Page, link: string): Promise<void> {
  await page.goto(link)
  await send(page, password)
}

async function importStaff(hr: Page): Promise<void> {
  const rows = staff.map((row, at) => personnelWorkbookRow(at + 1, {title: 'นาย', unit: office, email: null, ...row}))
  const file = {name: 'บุคลากร.xlsx', mimeType: xlsxMimeType, buffer: Buffer.from(await buildPersonnelWorkbook(rows))}
  await send(await openFromToday(hr, '/personnel/imports'), {}, file)
  await hr.locator('summary', {hasText: 'นำข้อมูลเข้าทะเบียนบุคลากร'}).click()
  await hr.getByRole('button', {name: 'ยืนยันการนำเข้า'}).click()
  await hr.locator('.content-title').getByText('นำเข้าแล้ว', {exact: true}).waitFor()
}

async function scheduleAudit(chief: Page): Promise<void> {
  await followLinkTo(await openFromToday(chief, '/audit/plans'), '/audit/plans/new')
  await send(chief, {year: '2570'})
  await followLinkTo(chief, '/items/new')
  const item = {what: 'การเบิกจ่าย', agencyId: treasury, kind: 'financial', objective: 'ความถูกต้อง', months: '2'}
  await send(chief, {...item, auditors: 'เที่ยง', personDays: '5'})
  await followLinkTo(chief, '/from-paper')
  await send(
    chief,
    {doneOn: '25/9/2569', signer: governor, paperNumber: 'ยส 0017.5/41', riskAssessedOn: '20/8/2569'},
    scan,
  )
  await chief.locator('main a.btn-primary[href*="/audit/schedule"]').click()
  await chief.locator('main a[href*="/proposal"]').first().click()
  await Promise.all([
    chief.waitForNavigation({url: /schedule\?/}),
    chief.locator('main form[method=post] .btn-primary').click(),
  ])
}

test.serial(
  'an empty installation needs 12 forms to a scheduled audit and 18 to a meeting, and raises no alert',
  async (t) => {
    t.timeout(240_000)
    const {deps, visitor} = house()
    const [admin, hr, chief, secretary] = [await visitor(), await visitor(), await visitor(), await visitor()]
    const jobs = startJobs(deps, {pollMs: 50})
    t.teardown(() => jobs.stop())
    const forms = countForms(admin, hr, chief, secretary)
    const faults: unknown[] = []
    const checkPage = async (page: Page) =>
      faults.push(...(await findAxeViolations(page)), ...(await findHorizontalOverflow(page)))

    await admin.goto('/')
    await send(admin, {code: (await getInitialSetupCode(deps)) ?? '', accountName: 'admin', name: 'ผู้ดูแล', ...password})
    await send(await openFromToday(admin, '/start'), {
      province: 'ยโสธร',
      letterPrefix: 'ยส 0017.1',
      hrName: 'นายบุคคล งานดี',
    })
    await setPassword(hr, await readSlip(admin, 'บุคคล งานดี'))
    await importStaff(hr)
    await checkPage(await openFromToday(admin, '/accounts/staff'))
    await send(admin, {'person-1': 'เที่ยง ตรวจดี', 'person-3': 'วาระ ประชุมดี', 'person-5': 'ดูแล เครื่องดี'})
    await hr.goto('/')
    await hr.getByRole('link', {name: 'ยืนยันบทบาทตามคำสั่งที่ลงนามแล้ว'}).click()
    for (const name of ['เที่ยง', 'วาระ', 'ดูแล เครื่องดี']) await hr.getByRole('checkbox', {name}).check()
    await send(hr, {doneOn: '25/1/2570', paperNumber: '12/2570', signer: governor}, scan)
    await setPassword(chief, await readSlip(admin, 'เที่ยง ตรวจดี'))
    await scheduleAudit(chief)
    t.is((await deps.db.selectFrom('engagement').select('id').execute()).length, 1)
    t.is(forms.length, 12, forms.join(' '))

    await send(await openFromToday(hr, '/positions/from-officials'))
    while (!(await deps.db.selectFrom('position').select('id').executeTakeFirst())) await hr.reload()
    await setPassword(secretary, await readSlip(admin, 'วาระ ประชุมดี'))
    const committee = {kind: 'ordinary', unitId: 'จังหวัดยโสธร', name: 'คณะกรรมการพัฒนาจังหวัด', establishedOn: '4/1/2570'}
    await send(await openFromToday(secretary, '/committees/new'), committee)
    await followLinkTo(secretary, '/members/all')
    await checkPage(secretary)
    await send(secretary, {
      'name-chair_1': 'ผู้ว่าราชการจังหวัด',
      'name-member_1': 'คลังจังหวัด',
      'name-member_2': 'บุคคล งานดี',
      'name-expert_1': 'นายรอบรู้ นอกราชการ',
      'post-expert_1': 'ทนายความ',
      'name-secretary_1': 'วาระ ประชุมดี',
    })
    const slips = await secretary.locator('.account-slip').count()
    await secretary.locator('.sheet-tools a').first().click()
    await secretary.locator('main a.btn-primary[href*="/meetings/new"]').click()
    await send(secretary, {heldOn: '10/2/2570', startsAt: '09:30', place: 'ห้องประชุม 1'})
    await send(await openFromToday(hr, '/invitations'))
    t.is((await deps.db.selectFrom('meeting').select('id').execute()).length, 1)
    t.is(forms.length, 18, forms.join(' '))
    t.deepEqual(await deps.db.selectFrom('alert').select('message').execute(), [])
    t.deepEqual([slips, faults], [3, []])
  },
)
