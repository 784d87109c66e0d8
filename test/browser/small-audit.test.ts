// Counts the forms and entries of a small audit: two procedures, one finding and two auditors. Every user follows the
// primary buttons, and enters only what the forms require.
import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {runComplianceCheck} from '#modules/compliance'
import type {TestPersonWithClient} from '../support/modules/audit/audit-office.ts'
import {setUpApprovedPlan} from '../support/modules/audit/engagements.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {countForms} from './count-forms.ts'
import {desktopScreen, phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {followLinkTo, setFieldValue} from './typing.ts'

const house = setUpBrowserApp({seed: async () => undefined})

/** A scan whose content differs for each field. */
const scanFor = (field: string) => ({
  name: 'หลักฐาน.pdf',
  mimeType: 'application/pdf',
  buffer: Buffer.concat([Buffer.from(sampleFileBytes.pdf), Buffer.from(`\n% ${field}`)]),
})
const finding = {
  severity: 'สูง',
  criteria: 'ระเบียบพัสดุ',
  cause: 'ไม่ทราบระเบียบ',
  effect: 'ตรวจสอบไม่ได้',
  recommendation: 'ให้เรียกใบสำคัญให้ครบ',
}
const result = 'ไม่มีใบสำคัญ 2 รายการ\nฎีกา\tจำนวนเงิน\n12/2570\t4,500.00\n31/2570\t12,800.00'

const mainButton = (page: Page) => page.locator('main a.btn-primary').first()

async function pressMain(page: Page, from?: string): Promise<Page> {
  if (from) await page.goto(from)
  await Promise.all([page.waitForNavigation(), mainButton(page).click()])
  return page
}

/** The fields that were typed, chosen or attached, and apart from them the ticks with which somebody signed. */
const entered = {entries: [] as string[], signatures: [] as string[]}

/**
 * Fills in and submits the page's form. A key of `typed` that ends in a dash fills that field in every row, and
 * `files` names the uploads in the same way.
 */
async function send(page: Page, typed: Record<string, string>, files?: string): Promise<void> {
  const form = page.locator('main form.form')
  const names = await listFieldNames(page)
  const named = (key: string) => (key.endsWith('-') ? names.filter((each) => each.startsWith(key)) : [key])
  for (const [key, value] of Object.entries(typed))
    for (const name of named(key)) {
      await setFieldValue(page, form.locator(`[name="${name}"]`), value)
      entered[value === 'yes' ? 'signatures' : 'entries'].push(name)
    }
  for (const name of files ? named(files) : []) {
    await form.locator(`[name="${name}"]`).setInputFiles(scanFor(name))
    entered.entries.push(name)
  }
  await Promise.all([page.waitForNavigation(), form.locator('button[type=submit]').first().click()])
  const errors = await page.locator('.form-errors').allInnerTexts()
  if (errors.length > 0) throw new Error(`${page.url()}: ${errors}`)
}

const listFieldNames = (page: Page): Promise<string[]> =>
  page
    .locator('main form.form [name]')
    .evaluateAll((all) => [...new Set(all.map((it) => it.getAttribute('name') ?? ''))])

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

/** Takes an audit from its plan item to the draft report. The notice is printed before it has a number. */
async function untilTheDraft(t: ExecutionContext) {
  const office = await setUpApprovedPlan(t)
  Object.assign(entered, {entries: [], signatures: []})
  const sent: string[][] = []
  const on = (day: string) => Object.assign(office.deps.clock, {today: () => day})
  async function pageOf({cookie, client}: TestPersonWithClient) {
    const page = await house().holding(cookie, {baseURL: client.url})
    sent.push(countForms(page))
    return page
  }
  const chief = await pageOf(office.chief)
  const auditor = await pageOf(office.auditor)
  on('2027-10-25')
  await chief.goto('/audit/engagements')
  await followLinkTo(await sound(t, chief), '/preparation')
  await send(await sound(t, chief), {})
  const path = (await sound(t, chief)).url()
  const next = async (page: Page) => sound(t, await pressMain(page, path))
  await chief.locator('#gate a[href$="/notice/print"]').click()
  await chief.waitForURL(/print$/)
  t.regex(await chief.locator('main').innerText(), /ระหว่างวันที่ 1 พฤศจิกายน(?=.*หนึ่ง)(?=.*สอง)/s)
  await send(await next(auditor), {what: 'ตรวจใบสำคัญ', 'what-2': 'ตรวจสัญญา', affirm: 'yes', sign: 'yes'})
  await send(await next(chief), {letter: 'มห 0017.6/1', affirm: 'yes', approve: 'yes'})
  await chief.goto(`${path}/team`)
  t.is(await (await sound(t, chief)).getByText('รับรองความเป็นอิสระเมื่อ').count(), 2)

  on('2027-11-01')
  await send(await next(chief), {})
  on('2027-11-10')
  const [first = '', second = ''] = (await listFieldNames(await next(auditor))).filter((it) => it.startsWith('result-'))
  await auditor.getByText('เขียนข้อตรวจพบจากผลการตรวจนี้').first().click()
  const found = Object.entries(finding).map(([name, value]) => [first.replace('result', name), value])
  await send(auditor, {[first]: result, ...Object.fromEntries(found), [second]: 'ถูกต้อง', sign: 'yes'}, 'files-')
  await send(await next(chief), {'reviewed-': 'yes', letter: 'มห 0017.6/2'})
  on('2027-11-17')
  return {office, forms: () => sent.flat().length, on, pageOf, chief, path, next}
}

const report = {'conclusion-': 'ส่วนใหญ่ถูกต้อง'}

async function assertClosed(t: ExecutionContext, {office: {deps}}: Awaited<ReturnType<typeof untilTheDraft>>) {
  const {db} = deps
  const records = [
    ...(await db.selectFrom('engagement').select(['id', 'state']).execute()),
    ...(await db.selectFrom('finding').select(['id', 'state']).execute()),
  ]
  t.deepEqual(
    records.map(({state}) => state),
    ['closed', 'closed'],
  )
  t.like(await db.selectFrom('engagementReport').select('state').execute(), [{state: 'ordered'}])
  const order = await db.selectFrom('reportOrder').select(['what', 'byWhen']).executeTakeFirstOrThrow()
  t.true(order.what.startsWith(finding.recommendation))
  t.is(order.byWhen, '2028-01-09')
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
  'a small audit needs 10 forms and 25 entries when the governor and the agency’s head have no accounts and sign on paper',
  async (t) => {
    const audit = await untilTheDraft(t)
    const {office, chief, next} = audit
    await office.deps.db.deleteFrom('roleGrant').where('role', '=', 'governor').execute()
    await send(
      await next(chief),
      {doneOn: '16/11/2570', signer: 'นางคลัง จังหวัด', 'stance-': 'agree', ...report},
      'scans',
    )
    await pressMain(chief)
    await send(chief, {signedOn: '17/11/2570', outcome: 'order', signer: 'นายปกครอง เมืองมุก'}, 'scan')
    await send(await next(chief), {letter: 'มห 0017.6/3'})
    audit.on('2027-12-20')
    await send(await next(chief), {'outcome-': 'verified'}, 'files-')
    await assertClosed(t, audit)
    t.deepEqual([audit.forms(), entered.entries.length, entered.signatures.length], [10, 25, 7])
    await chief.goto(`${audit.path}/report/print`)
    t.is(await chief.getByRole('cell', {name: '12,800.00'}).count(), 1)
    t.is(await chief.getByText(report['conclusion-']).count(), 1)
  },
)

test.serial('the agency’s contact and head add one form each when they respond on screen', async (t) => {
  const audit = await untilTheDraft(t)
  const {office, pageOf, chief, next} = audit
  const contact = await pageOf(await office.staff('auditee-contact', 'ผู้ประสานงาน', {unitId: office.agency}))
  const head = await pageOf(await office.staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: office.agency}))
  await send(await sound(t, await pressMain(contact, '/audits')), {'stance-': 'agree', 'action-': 'จะแก้ไขตามข้อเสนอแนะ'})
  await send(await pressMain(head, '/audits'), {})
  await send(await next(chief), report)
  const governor = await pageOf(office.governor)
  await governor.goto(chief.url())
  await send(governor, {outcome: 'order'})
  await send(await next(chief), {letter: 'มห 0017.6/3'})
  audit.on('2027-12-20')
  await send(await next(chief), {'outcome-': 'verified'}, 'files-')
  await assertClosed(t, audit)
  t.is(audit.forms(), 12)
})
