// Sets up an empty installation for Yasothon province on 25 January 2570, entering all data through the browser.
import {readFileSync} from 'node:fs'
import test from 'ava'
import type {Page} from 'playwright-core'
import {asUntypedDatabase, type TableName} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {exampleUnitsCsvUrl} from '#modules/personnel'
import {getInitialSetupCode} from '#services/accounts'
import {startJobs} from '#services/jobs'
import {optionalModules} from '#services/settings'
import {paperApprovalInput} from '../support/modules/audit/audit-paper.ts'
import {
  buildPersonnelWorkbook,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
} from '../support/modules/personnel/personnel-file.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {
  earlierFindingCsvLines,
  findingImportCsvHeader,
  pastFieldworkStartInput,
  planItemCsvLines,
} from '../support/services/moving-in/audit.ts'
import {committeeMembersCsv} from '../support/services/moving-in/committee.ts'
import {indicatorsCsv} from '../support/services/moving-in/yearly.ts'
import {yasothonSetupInput} from '../support/services/new-office.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, followLinkTo, setFieldValue} from './typing.ts'
import {xlsxMimeType} from './user-actions.ts'

const house = setUpBrowserApp({demo: false, seed: async () => {}, today: '2027-01-25'})

const province = 'จังหวัดยโสธร'
const provincialOffice = 'สำนักงานจังหวัดยโสธร'
const agency = 'สำนักงานคลังจังหวัดยโสธร'
const governor = 'นายปกครอง เมืองยศ'
const secretaryName = 'นางวาระ ประชุมดี'
const nameOf = (number: number) => `${personnelWorkbookRow(number).firstName} ${personnelWorkbookRow(number).surname}`
const password = {password: 'บั้งไฟเดือนหกริมแม่น้ำชี', passwordAgain: 'บั้งไฟเดือนหกริมแม่น้ำชี'}
const reason = 'พิมพ์ผิด'

const scan = {name: 'หนังสือ.pdf', mimeType: 'application/pdf', buffer: Buffer.from(sampleFileBytes.pdf)}
const table = (...lines: string[]) => ({name: 'ตาราง.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n'))})

/** The URL of every form that the four users have submitted, including rejected submissions. */
const sent: string[] = []

async function newPerson(): Promise<Page> {
  const page = await house().visitor({refusals: 'expected'})
  page.on('request', (request) => request.method() === 'POST' && sent.push(request.url()))
  return page
}

type Typed = Record<string, string | string[]>

async function type(page: Page, typed: Typed, file?: typeof scan) {
  const form = page.locator('main form.form').last()
  for (const [name, value] of Object.entries(typed))
    for (const each of [value].flat()) await setFieldValue(page, form.locator(`[name="${name}"]`), each)
  if (file) await form.locator('input[type=file]').last().setInputFiles(file)
  return form.locator('button[type=submit]').first()
}

/** Fills in and submits the page's form, and returns the path of the resulting page. */
async function send(page: Page, typed: Typed = {}, file?: typeof scan): Promise<string> {
  const button = await type(page, typed, file)
  await Promise.all([page.waitForNavigation(), button.click()])
  const errors = await page.locator('.form-errors').allInnerTexts()
  if (errors.length > 0) throw new Error(`${page.url()}: ${errors}`)
  if (page.url().includes('/tables/'))
    await Promise.all([page.waitForNavigation(), page.locator('form.reading .btn-primary').click()])
  return new URL(page.url()).pathname
}

async function sendAt(page: Page, path: string, typed: Typed): Promise<void> {
  await page.goto(path)
  await send(page, typed)
}

/** The end of a link's URL, or a pattern that matches the URL. */
type Link = string | RegExp

async function followLink(page: Page, link: Link): Promise<void> {
  const all = await page.locator('main a').evaluateAll((links) => links.map((each) => each.getAttribute('href') ?? ''))
  await followLinkTo(page, typeof link === 'string' ? link : (all.find((href) => link.test(href)) ?? link.source))
}

/** Opens a page and follows its link to a form. */
async function open(page: Page, path: string, link: Link): Promise<Page> {
  await page.goto(path)
  await followLink(page, link)
  return page
}

async function setUp(): Promise<Page> {
  const admin = await newPerson()
  await admin.goto('/')
  await send(admin, {
    code: (await getInitialSetupCode(house().deps)) ?? '',
    accountName: 'admin',
    name: 'ผู้ดูแล',
    ...password,
  })
  const {modules: _, ...start} = yasothonSetupInput
  await (await open(admin, '/', '/start')).locator('[name=standardUnits]').uncheck()
  await send(admin, {...start, recordsBegin: '25/1/2570'})
  const units = readFileSync(exampleUnitsCsvUrl, 'utf8').replaceAll('มุกดาหาร', 'ยโสธร').replaceAll('.มห,', '.ยส,')
  await followLink(await open(admin, '/', '/start/units'), '/personnel/units/import')
  await send(admin, {}, table(units))
  return admin
}

async function grant(admin: Page, name: string, role: string): Promise<void> {
  await admin.goto('/accounts')
  await admin.getByRole('link', {name}).click()
  await followLinkTo(admin, '/grants/new')
  await send(admin, {role, unitId: province, reason: 'คำสั่งจังหวัดที่ 5/2570'})
}

async function confirmRole(hr: Page): Promise<void> {
  await open(hr, '/accounts/confirmations', /accounts\/grants\/\w+$/)
  await Promise.all([hr.waitForNavigation(), hr.locator('form[action$="/confirmation"] button').click()])
}

async function tieToFile(admin: Page, name: string): Promise<void> {
  await admin.goto('/accounts')
  await admin.getByRole('link', {name}).click()
  await followLinkTo(admin, '/person')
  await admin.locator('main').getByRole('searchbox').fill(name.replace('นาย', ''))
  await admin.locator('main').getByRole('searchbox').press('Enter')
  await admin.locator('tbody button').click()
  await admin.waitForURL(({pathname}) => !pathname.endsWith('/person'))
}

async function invite(admin: Page, role: string, name: string): Promise<Page> {
  await send(await open(admin, '/accounts', '/accounts/new'), {accountName: role, name})
  const link = await admin.getByLabel('ลิงก์แบบใช้ครั้งเดียว').inputValue()
  await grant(admin, name, role)
  const page = await newPerson()
  await page.goto(link)
  await send(page, password)
  return page
}

const executive = {unit: provincialOffice, positionType: 'บริหาร', salary: 70_000}
const director = {positionType: 'อำนวยการ', positionLevel: 'สูง', salary: 60_000}
const named: PersonnelWorkbookRow[] = [
  {firstName: 'ปกครอง', surname: 'เมืองยศ', positionTitle: 'ผู้ว่าราชการจังหวัด', ...executive, positionLevel: 'สูง'},
  {firstName: 'สำรอง', surname: 'มั่นคง', positionTitle: 'รองผู้ว่าราชการจังหวัด', ...executive, positionLevel: 'ต้น'},
  {firstName: 'อำนวย', surname: 'การดี', positionTitle: 'หัวหน้าสำนักงานจังหวัด', unit: provincialOffice, ...director},
  {firstName: 'มั่งมี', surname: 'ทรัพย์ดี', positionTitle: 'คลังจังหวัด', ...director},
  {
    firstName: 'เที่ยง',
    surname: 'ตรวจดี',
    positionTitle: 'นักวิชาการตรวจสอบภายใน',
    unit: provincialOffice,
    group: 'หน่วยงานตรวจสอบภายใน',
  },
]

async function importOfficials(hr: Page): Promise<void> {
  const people = Array.from({length: 400}, (_, at) =>
    personnelWorkbookRow(at + 1, {unit: agency, email: null, ...named[at]}),
  )
  const file = {name: 'บุคลากร.xlsx', mimeType: xlsxMimeType, buffer: Buffer.from(await buildPersonnelWorkbook(people))}
  await send(await open(hr, '/', '/personnel/imports'), {}, file)
  await hr.locator('summary', {hasText: 'นำข้อมูลเข้าทะเบียนบุคลากร'}).click()
  await hr.getByRole('button', {name: 'ยืนยันการนำเข้า'}).click()
  await hr.locator('.content-title').getByText('นำเข้าแล้ว', {exact: true}).waitFor()
}

async function enterAudits(auditor: Page) {
  const plan = await send(await open(auditor, '/audit/plans', '/audit/plans/new'), {year: '2570'})
  await send(await open(auditor, plan, '/import'), {}, table(...planItemCsvLines(agency)))
  const {signer: _, ...paper} = paperApprovalInput
  const approval = {...paper, riskAssessedOn: '20/8/2569'}
  await send(await open(auditor, plan, '/from-paper'), approval, scan)
  await auditor.goto('/audit/engagements')
  await confirmAction(auditor, '/engagements/planned/')
  await followLinkTo(auditor, '/from-paper')
  const engagement = await send(
    auditor,
    {...pastFieldworkStartInput, leadId: 'นายเที่ยง ตรวจดี', signer: 'นายเที่ยง ตรวจดี'},
    scan,
  )
  await send(
    await open(auditor, '/audit/findings', '/import'),
    {},
    table(findingImportCsvHeader, ...earlierFindingCsvLines(agency)),
  )
  return engagement
}

async function enterCommittee(secretary: Page) {
  const head = {kind: 'ocsc-subcommittee', unitId: province, name: 'อ.ก.พ.จังหวัดยโสธร', establishedOn: '1/5/2568'}
  const committee = await send(await open(secretary, '/', '/committees/new'), head)
  await send(await open(secretary, committee, '/members/import'), {}, table(committeeMembersCsv))
  const minutes = {number: '4', doneOn: '18/11/2569'}
  const resolution = {'title-1': 'แผนอัตรากำลัง', 'text-1': 'ให้สำรวจตำแหน่งว่าง', 'who-1': 'สำนักงานจังหวัด'}
  await send(await open(secretary, '/meetings', '/from-paper'), {...minutes, ...resolution}, scan)
  await open(secretary, '/meetings', '/meetings/new')
  const next = await send(secretary, {heldOn: '10/2/2570', startsAt: '09:30', place: 'ห้องประชุม 1'})
  await send(await open(secretary, next, '/notice'), {letter: 'ยส 0017.1/ว 12', sentOn: '25/1/2570'})
  return next
}

async function enterAgreement(hr: Page) {
  const path = await send(await open(hr, '/agreements', '/agreements/new?year=2570'), {
    kind: 'governor.agency',
    unitId: agency,
  })
  await send(await open(hr, path, '/imports/indicators'), {}, table(indicatorsCsv))
  await confirmAction(hr, '/application')
  await send(await open(hr, path, '/from-paper'), {doneOn: '15/10/2569', paperNumber: '12/2569'}, scan)
  return path
}

/**
 * Records a procedural step of a complaint or disciplinary case. If `file` holds a signed scan, the step is recorded as
 * already signed on paper, by the signer that the form suggests.
 */
async function takeStep(hr: Page, docket: string, kind: string, typed: Typed, file?: typeof scan) {
  await open(hr, docket, new RegExp(`/steps/new/${kind}`))
  if (file && kind !== 'order-served') await followLinkTo(hr, 'paper=1')
  await send(hr, typed, file)
}

async function enterCase(hr: Page) {
  const complaint = {channel: 'commander', sender: agency, receivedOn: '1/9/2569', title: 'ละทิ้งหน้าที่', category: 'duty'}
  await open(hr, '/integrity/complaints', '/complaints/new')
  const path = await send(hr, {...complaint, accused: nameOf(10), what: 'ไม่มาปฏิบัติราชการหลายครั้ง', signed: 'no'})
  await takeStep(hr, path, 'post-stated', {administration: 'provincial', source: 'ก.พ. 7'})
  await takeStep(
    hr,
    path,
    'screened',
    {onDay: '4/9/2569', marks: ['signed', 'identified', 'enough'], end: 'ours', words: 'อยู่ในอำนาจ'},
    scan,
  )
  await takeStep(hr, path, 'grounds-decided', {onDay: '10/9/2569', grounds: 'serious', words: 'มีหลักฐานการลงเวลา'}, scan)
  const committee = {chair: nameOf(11), members: nameOf(12), secretary: nameOf(13), qualified: nameOf(13)}
  const order = {onDay: '21/9/2569', letter: '2101/2569', words: 'ละทิ้งหน้าที่', qualification: 'degree'}
  await takeStep(hr, path, 'inquiry-ordered', {...order, ...committee}, scan)
  return path
}

async function moveIn() {
  const admin = await setUp()
  const hr = await invite(admin, 'hr-head', 'นางสุดา ทะเบียนดี')
  await importOfficials(hr)
  const auditor = await invite(admin, 'chief-auditor', 'นายเที่ยง ตรวจดี')
  await confirmRole(hr)
  await tieToFile(admin, 'นายเที่ยง ตรวจดี')
  const secretary = await invite(admin, 'committee-secretary', secretaryName)
  await confirmRole(hr)
  const engagement = await enterAudits(auditor)
  const meeting = await enterCommittee(secretary)
  const agreement = await enterAgreement(hr)
  return {admin, hr, auditor, secretary, engagement, meeting, agreement, docket: await enterCase(hr)}
}

type Office = Awaited<ReturnType<typeof moveIn>>

/** Opens a correction form and submits it. If the form first previews the consequences, it is submitted again. */
async function correct(page: Page, link: Link, typed: Typed): Promise<void> {
  await followLink(page, link)
  const form = new URL(page.url()).pathname
  if ((await send(page, typed)) === form) await send(page)
}

/**
 * A typing mistake in one module: the user, the steps that enter the mistake, the correction's link and input, and the
 * value that must then be stored.
 */
type Slip = {
  by: Page
  enter(page: Page): Promise<unknown>
  link: Link
  typed: Typed
  stored: [TableName, column: string, value: unknown]
}

const slipsIn = ({
  admin,
  hr,
  auditor,
  secretary,
  engagement,
  meeting,
  agreement,
  docket,
}: Office): Record<string, Slip> => ({
  personnel: {
    by: hr,
    enter: (page) =>
      sendAt(page, '/personnel/liaison/letters/new', {
        number: 'นร 1008/ว 21',
        title: 'สำรวจอัตรากำลัง',
        datedOn: '20/1/2570',
      }),
    link: '/change',
    typed: {number: 'นร 1008/ว 12'},
    stored: ['commissionLetter', 'number', 'นร 1008/ว 12'],
  },
  audit: {
    by: auditor,
    enter: (page) => page.goto(engagement),
    link: `${engagement}/correction`,
    typed: {noticeLetter: 'ยส 0017.5/60', reason},
    stored: ['engagement', 'noticeLetter', 'ยส 0017.5/60'],
  },
  quality: {
    by: auditor,
    enter: (page) => sendAt(page, '/audit/quality/assessors/new', {name: 'นางประเมิณ ผลดี', office: 'จังหวัดร้อยเอ็ด'}),
    link: '/edit',
    typed: {name: 'นางประเมิน ผลดี'},
    stored: ['assessor', 'name', 'นางประเมิน ผลดี'],
  },
  committee: {
    by: secretary,
    enter: (page) => page.goto(meeting),
    link: '/correction',
    typed: {place: 'ห้องประชุม 2', reason},
    stored: ['meeting', 'place', 'ห้องประชุม 2'],
  },
  performance: {
    by: hr,
    enter: (page) => page.goto(agreement),
    link: '/correction',
    typed: {paperNumber: '21/2569', reason},
    stored: ['signature', 'paperNumber', '21/2569'],
  },
  integrity: {
    by: hr,
    enter: (page) => takeStep(page, docket, 'order-served', {onDay: '22/9/2569', way: 'hand'}, scan),
    link: /steps\/\w+\/correction/,
    typed: {onDay: '25/9/2569', reason},
    stored: ['docketStep', 'onDay', '2026-09-25'],
  },
  duties: {
    by: hr,
    enter: (page) => sendAt(page, '/duties/measures/result?year=2569', {iit: '90', eit: '90', oit: '90', total: '9'}),
    link: '/result?year=2569',
    typed: {total: '90'},
    stored: ['itaResult', 'total', 9000],
  },
  development: {
    by: hr,
    enter: (page) =>
      sendAt(page, '/duties/development/edit', {aims: 'พัฒนาสมรรถนะ', budget: '50000', approvedOn: '25/10/2569'}),
    link: /development\/edit/,
    typed: {approvedOn: '15/10/2569'},
    stored: ['developmentYear', 'approvedOn', '2026-10-15'],
  },
  control: {
    by: secretary,
    async enter(page) {
      await grant(admin, secretaryName, 'control-secretary')
      await confirmRole(hr)
      await sendAt(page, '/duties/control/reports/new', {dueOn: '15/2/2570'})
    },
    link: '/call',
    typed: {dueOn: '25/2/2570'},
    stored: ['controlReport', 'dueOn', '2027-02-25'],
  },
  privacy: {
    by: secretary,
    async enter(page) {
      await grant(admin, secretaryName, 'privacy-officer')
      await confirmRole(hr)
      const applicant = {applicant: 'นายสิทธิ ขอดู', contact: 'ยโสธร', identifiedBy: 'บัตรประชาชน', words: 'ขอแก้ที่อยู่'}
      await sendAt(page, '/duties/privacy/requests/new', {
        kind: 'correct',
        from: 'public',
        ...applicant,
        receivedOn: '12/1/2570',
      })
    },
    link: '/receipt',
    typed: {receivedOn: '21/1/2570', reason},
    stored: ['dataRequest', 'receivedOn', '2027-01-21'],
  },
  damrongtham: {
    by: secretary,
    async enter(page) {
      await grant(admin, secretaryName, 'centre-officer')
      await confirmRole(hr)
      await page.goto('/damrongtham/matters/new')
      await page.locator('details:has([name="receivedOn"]) > summary').click()
      // This form is submitted by a script, which stores the matter while the device is offline.
      const button = await type(page, {
        name: 'นางดี ใจงาม',
        phone: '0812345678',
        what: 'สะพานชำรุด',
        receivedOn: '20/1/2569',
      })
      await button.click()
      await page.getByText('เดือนและปีถูกต้องหรือไม่').first().waitFor()
      await button.click()
      await page.getByText('20 มกราคม พ.ศ. 2569').waitFor()
      await open(page, '/damrongtham/matters', /matters\/\w{26}$/)
    },
    link: '/correction',
    typed: {receivedOn: '20/1/2570', reason},
    stored: ['matter', 'receivedOn', '2027-01-20'],
  },
})

async function breaches() {
  const {deps} = house()
  await runComplianceCheck(deps)
  const rows = await deps.db.selectFrom('ruleResult').select('ruleId').where('outcome', '=', 'breached').execute()
  return rows.map(({ruleId}) => ruleId)
}

test.serial(
  'a new office enters its existing records with their actual dates in at most 52 forms, and corrects a typing mistake in each module',
  async (t) => {
    const {deps} = house()
    const rowsOf = (table: TableName) =>
      asUntypedDatabase(deps.db)
        .selectFrom(table as 'any')
        .selectAll()
        .orderBy('id')
        .execute()
    const jobs = startJobs(deps, {pollMs: 50})
    t.teardown(() => jobs.stop())
    const office = await moveIn()

    t.log(`${sent.length} forms`)
    t.true(sent.length <= 52)
    t.is((await rowsOf('account')).length, 4)
    t.is((await rowsOf('official')).length, 400)
    t.like(await rowsOf('annualAuditPlan'), [{approvedOn: '2026-09-25'}])
    t.like(await rowsOf('engagement'), [{state: 'fieldwork', startedOn: '2026-11-09'}])
    t.like(await rowsOf('finding'), {length: 20, 0: {issuedOn: '2026-06-15'}})
    t.like(await rowsOf('meeting'), [{state: 'ended', heldOn: '2026-11-18'}, {state: 'called'}])
    t.like(await rowsOf('agreement'), [{signedOn: '2026-10-15', makerName: 'นายมั่งมี ทรัพย์ดี', receiverName: governor}])
    t.like((await rowsOf('docketStep')).at(-1), {state: 'done', onDay: '2026-09-21', letter: '2101/2569'})
    const signers = (await rowsOf('signature')).filter(
      ({signer, source}) => signer === governor && source !== 'original',
    )
    t.deepEqual(
      signers.map(({unverified}) => unverified),
      [0, 0, 0, 0, 0, 0],
    )
    t.deepEqual(await breaches(), [])

    await office.auditor.goto('/recorded-later?over=30&from=40')
    t.regex(await office.auditor.locator('tbody tr', {hasText: '25 ก.ย. 2569'}).innerText(), /\b122\b/)

    const slips = slipsIn(office)
    t.deepEqual(Object.keys(slips).sort(), ['personnel', ...optionalModules].sort())
    for (const [module, {by: page, enter, link, typed, stored}] of Object.entries(slips)) {
      const [table, column, value] = stored
      const isRight = async () => (await rowsOf(table)).some((row) => row[column] === value)
      await enter(page)
      t.false(await isRight(), module)
      await correct(page, link, typed)
      t.true(await isRight(), module)
    }
    t.like(await rowsOf('matter'), {length: 1, 0: {fiscalYear: 2570}})
  },
)
