// Counts the form submissions of a small audit: three days, one agency, two findings and two auditors. Every user
// follows the primary buttons.
import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {runComplianceCheck} from '#modules/compliance'
import type {TestPersonWithClient} from '../support/modules/audit/audit-office.ts'
import {setUpApprovedPlan} from '../support/modules/audit/engagements.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {desktopScreen, phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, setFieldValue} from './typing.ts'

const house = setUpBrowserApp({seed: async () => undefined})

const scan = {name: 'หลักฐาน.pdf', mimeType: 'application/pdf', buffer: Buffer.from(sampleFileBytes.pdf)}
const findings = [
  {title: 'เบิกค่าเดินทางโดยไม่มีใบสำคัญ', recommendation: 'ให้เรียกใบสำคัญให้ครบ', owner: 'หัวหน้ากลุ่มงานบัญชี'},
  {title: 'ทะเบียนพัสดุไม่เป็นปัจจุบัน', recommendation: 'ให้ลงทะเบียนพัสดุให้ครบ', owner: 'หัวหน้าเจ้าหน้าที่พัสดุ'},
]
const found = {
  severity: 'สูง',
  conditionFound:
    'พบ 12 รายการ ดังนี้\n1. ไม่มีใบเสร็จ 9 รายการ\n2. ใบเสร็จไม่ลงวันที่ 3 รายการ\nฎีกา\tจำนวนเงิน\n12/2570\t4,500.00\n31/2570\t12,800.00',
  cause: 'ไม่ทราบระเบียบ',
  effect: 'ตรวจสอบไม่ได้',
  dueOn: '30/12/2570',
}

const mainButton = (page: Page) => page.locator('main a.btn-primary').first()

async function pressMain(page: Page, from?: string): Promise<Page> {
  if (from) await page.goto(from)
  await Promise.all([page.waitForNavigation(), mainButton(page).click()])
  return page
}

/** Fills in and submits the page's form. A key of `typed` that ends in a dash fills that field in every row. */
async function send(page: Page, typed: Record<string, string>, file?: typeof scan): Promise<void> {
  const form = page.locator('main form.form')
  const names = await form.locator('[name]').evaluateAll((all) => all.map((each) => each.getAttribute('name') ?? ''))
  for (const [key, value] of Object.entries(typed))
    for (const name of key.endsWith('-') ? new Set(names.filter((each) => each.startsWith(key))) : [key])
      await setFieldValue(page, form.locator(`[name="${name}"]`), value)
  if (file) for (const input of await form.locator('input[type=file]').all()) await input.setInputFiles(file)
  await Promise.all([page.waitForNavigation(), form.locator('button[type=submit]').first().click()])
  const errors = await page.locator('.form-errors').allInnerTexts()
  if (errors.length > 0) throw new Error(`${page.url()}: ${errors}`)
}

const seen = new Set<string>()

/**
 * Asserts that the page has no overflow or accessibility violation on a phone. Pages with the same heading are checked
 * only once.
 */
async function sound(t: ExecutionContext, page: Page): Promise<Page> {
  const kind = await page.locator('h1').innerText()
  if (seen.has(kind)) return page
  seen.add(kind)
  await page.setViewportSize(phoneScreen.viewport)
  t.deepEqual([...(await findHorizontalOverflow(page)), ...(await findAxeViolations(page))], [], kind)
  await page.setViewportSize(desktopScreen.viewport)
  return page
}

/** Takes an audit from its plan item to the draft report. */
async function untilTheDraft(t: ExecutionContext) {
  const office = await setUpApprovedPlan(t)
  const {deps} = office
  const posts: string[] = []
  const on = (day: string) => Object.assign(deps.clock, {today: () => day})
  async function pageOf({cookie, client}: TestPersonWithClient) {
    const page = await house().holding(cookie, {baseURL: client.url})
    page.on('request', (request) => request.method() === 'POST' && posts.push(request.url()))
    return page
  }
  const chief = await pageOf(office.chief)
  const auditor = await pageOf(office.auditor)
  on('2027-11-01')
  await chief.goto('/audit/engagements')
  await confirmAction(chief, '/planned/')
  const path = (await sound(t, chief)).url()
  const next = async (page: Page) => sound(t, await pressMain(page, path))

  const days = {fromDay: '8/11/2570', toDay: '10/11/2570'}
  await send(await next(chief), {...days, scope: 'ปีงบประมาณ 2570', criteria: 'ระเบียบพัสดุ', letter: 'มห 0017.6/1'})
  await chief.goto(`${path}/notice/print`)
  t.regex(await chief.locator('main').innerText(), /ระหว่างวันที่ 8 พฤศจิกายน.*ถึงวันที่ 10 พฤศจิกายน(?=.*หนึ่ง)(?=.*สอง)/s)
  await send(await next(auditor), {what: 'ตรวจสัญญาและใบสำคัญ', affirm: 'yes', sign: 'yes'})
  await send(await pressMain(await pressMain(chief, path)), {affirm: 'yes'})
  await chief.goto(`${path}/team`)
  t.is(await (await sound(t, chief)).getByText('รับรองความเป็นอิสระเมื่อ').count(), 2)

  on('2027-11-08')
  await send(await next(chief), {minutes: 'ชี้แจงขอบเขต'})
  const paper = {source: 'ทะเบียนคุม', workDone: 'ตรวจ 25 ฉบับ', result: 'ไม่ครบ 12 ฉบับ', conclusion: 'ควรปรับปรุง'}
  await send(await next(auditor), {...paper, sign: 'yes'}, scan)
  for (const finding of findings) await send(await next(auditor), {...finding, ...found, papers: 'A-1'})
  on('2027-11-10')
  await send(await pressMain(await pressMain(chief, path)), {})
  await send(await next(chief), {minutes: 'แจ้งผลการตรวจสอบ', letter: 'มห 0017.6/2'})
  on('2027-11-17')
  return {office, posts, on, pageOf, chief, path, next}
}

const response = {'stance-': 'agree', 'action-': 'จะแก้ไขตามข้อเสนอแนะ'}
const report = {'conclusion-': 'ส่วนใหญ่ถูกต้อง', summary: 'พบข้อบกพร่องสองเรื่อง'}
const verdicts = {'outcome-': 'verified', 'words-': 'ตรวจหลักฐานแล้ว ครบถ้วน'}

async function assertClosed(t: ExecutionContext, {office: {deps}}: Awaited<ReturnType<typeof untilTheDraft>>) {
  const {db} = deps
  const records = [
    ...(await db.selectFrom('engagement').select(['id', 'state']).execute()),
    ...(await db.selectFrom('finding').select(['id', 'state']).execute()),
  ]
  t.deepEqual(
    records.map(({state}) => state),
    ['closed', 'closed', 'closed'],
  )
  t.like(await db.selectFrom('engagementReport').select('state').execute(), [{state: 'ordered'}])
  t.deepEqual(
    await db.selectFrom('reportOrder').select(['what', 'byWhen']).orderBy('position').execute(),
    findings.map(({recommendation, owner}) => ({
      what: `${recommendation}\n(ผู้รับผิดชอบ: ${owner})`,
      byWhen: '2027-12-30',
    })),
  )
  await runComplianceCheck(deps)
  const results = await db
    .selectFrom('ruleResult')
    .select(['ruleId', 'outcome'])
    .where(
      'subjectId',
      'in',
      records.map(({id}) => id),
    )
    .execute()
  t.true(results.some(({outcome}) => outcome === 'met'))
  t.deepEqual(
    results.filter(({outcome}) => outcome !== 'met' && outcome !== 'not-applicable'),
    [],
  )
}

test.serial(
  'a small audit needs 16 form submissions when the agency’s contact drafts its response and the corrective actions are reported weeks later',
  async (t) => {
    const audit = await untilTheDraft(t)
    const {office, pageOf, chief, next} = audit
    const contact = await pageOf(await office.staff('auditee-contact', 'ผู้ประสานงาน', {unitId: office.agency}))
    const head = await pageOf(await office.staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: office.agency}))
    await send(await sound(t, await pressMain(contact, '/audits')), response)
    await send(await pressMain(head, '/audits'), {})
    await send(await next(chief), report)
    const governor = await pageOf(office.governor)
    await governor.goto(chief.url())
    await send(governor, {outcome: 'order'})
    await send(await next(chief), {letter: 'มห 0017.6/3'})
    audit.on('2027-12-20')
    await send(await next(chief), verdicts, scan)
    await assertClosed(t, audit)
    t.is(audit.posts.length, 16)
    await chief.goto(`${audit.path}/report/print`)
    t.is(await chief.getByRole('cell', {name: '12,800.00'}).count(), findings.length)
    t.is(await chief.getByText(report['conclusion-']).count(), 1)
  },
)

test.serial(
  'a small audit needs 15 form submissions when the governor and the agency’s head have no accounts and sign on paper',
  async (t) => {
    const audit = await untilTheDraft(t)
    const {office, chief, next} = audit
    await office.deps.db.deleteFrom('roleGrant').where('role', '=', 'governor').execute()
    await send(await next(chief), {...response, doneOn: '16/11/2570', signer: 'นางคลัง จังหวัด'}, scan)
    await send(await next(chief), report)
    await pressMain(await pressMain(chief, audit.path))
    await send(chief, {signedOn: '17/11/2570', outcome: 'order', signerName: 'นายปกครอง เมืองมุก'}, scan)
    await send(await next(chief), {letter: 'มห 0017.6/3'})
    audit.on('2027-12-20')
    await send(await next(chief), verdicts, scan)
    await assertClosed(t, audit)
    t.is(audit.posts.length, 15)
  },
)
