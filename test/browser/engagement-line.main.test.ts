import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {idFromPath, postAndAssertAccepted} from '../support/modules/audit/audit-plans.ts'
import {setUpApprovedPlan} from '../support/modules/audit/engagements.ts'
import {setUpBrowserApp} from './support.ts'
import {confirmAction, fillAndSubmit, followLinkTo} from './typing.ts'
import {openTab} from './user-actions.ts'

const house = setUpBrowserApp({seed: async () => undefined})
const today = '15/1/2570'
const state = (page: Page) => page.locator('.way-current .way-name').innerText()

const mainButton = (page: Page, go: string) => page.locator('main .btn-primary', {hasText: new RegExp(`^${go}`)})

/**
 * Asserts that the button of the next step (`go`) is hidden, that the page lists the blocking `reasons` as links, and
 * that the first link opens.
 */
async function blocked(t: ExecutionContext, page: Page, path: string, reasons: RegExp, go: string): Promise<void> {
  await page.goto(path)
  const gate = page.locator('#gate')
  t.regex((await gate.locator('a').allInnerTexts()).join(' '), reasons)
  t.is(await mainButton(page, go).count(), 0, go)
  const way = gate.locator('a').first()
  const href = (await way.getAttribute('href')) ?? ''
  await way.click()
  await page.waitForURL((url) => `${url.pathname}${url.hash}` === href)
  await page.locator('main h1, h1').first().waitFor()
}

/** Clicks the button of the engagement's next step (`go`), and submits the step's form. */
async function take(page: Page, path: string, go: string, typed: Record<string, string>): Promise<void> {
  await page.goto(path)
  await mainButton(page, go).click()
  await fillAndSubmit(page, typed)
}

/** Opens a proposed revision of a finding as a user other than its author, and issues the revision. */
async function issue(page: Page, finding: string): Promise<void> {
  await page.goto(finding)
  await page.locator('main .notice a[href*="/editions/"]').click()
  await page.getByRole('button', {name: 'เห็นชอบและแจ้งหน่วยรับตรวจ'}).click()
  await page.getByRole('link', {name: 'พิมพ์หนังสือแจ้งหน่วยรับตรวจ'}).waitFor()
}

const mistaken = 'จัดซื้อโดยไม่ผ่านระบบ'
const finding = {
  title: 'เบิกค่าเดินทางโดยไม่มีใบสำคัญ',
  severity: 'สูง',
  criteria: 'ระเบียบกระทรวงการคลังว่าด้วยการเบิกเงิน',
  conditionFound: 'เบิกจ่าย 12 รายการโดยไม่มีใบสำคัญ',
  cause: 'ผู้เบิกไม่ทราบระเบียบ',
  effect: 'ทางราชการจ่ายเงินโดยไม่มีหลักฐาน',
  recommendation: 'ให้เรียกใบสำคัญและเรียกเงินคืน',
  owner: 'หัวหน้ากลุ่มงานบัญชี',
  dueOn: '31/3/2570',
}

test.serial(
  'an engagement runs from a plan item to verified closure, with every participant using the browser',
  async (t) => {
    const office = await setUpApprovedPlan(t)
    const {staff, agency} = office
    const people = {
      ...{chief: office.chief, auditor: office.auditor, governor: office.governor},
      contact: await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency}),
      head: await staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agency}),
    }
    const visit = {baseURL: office.chief.client.url}
    const [chief, auditor, governor, contact, head] = (await Promise.all(
      (['chief', 'auditor', 'governor', 'contact', 'head'] as const).map((who) =>
        house().holding(people[who].cookie, visit),
      ),
    )) as [Page, Page, Page, Page, Page]

    await chief.goto('/audit/engagements?year=2571')
    await confirmAction(chief, '/audit/engagements')
    const engagement = new URL(chief.url()).pathname

    await blocked(t, auditor, engagement, /ขอบเขต.*หัวหน้าคณะ/, 'แจ้งหน่วยรับตรวจ')
    for (const [who, role] of [
      [people.chief, 'lead'],
      [people.auditor, 'member'],
    ] as const) {
      await chief.goto(`${engagement}/team`)
      await followLinkTo(chief, '/team/members/new')
      await fillAndSubmit(chief, {officialId: who.caller.actor.officialId ?? '', role, fromDay: today})
    }
    await auditor.goto(engagement)
    await followLinkTo(auditor, '/plan')
    await fillAndSubmit(auditor, {scope: 'ปีงบประมาณ 2570', criteria: 'ระเบียบพัสดุ', risks: 'ซื้อซ้ำ'})
    await followLinkTo(auditor, '/objectives/new')
    await fillAndSubmit(auditor, {objective: 'ให้มั่นใจว่าตรวจรับครบถ้วน'})
    await postAndAssertAccepted(t, office.chief, '/audit/schedule/slots', {
      what: `engagement.${idFromPath(engagement)}`,
      officialId: office.auditors[0] ?? '',
      fromDay: '8/11/2570',
      toDay: '10/11/2570',
      personDays: '3',
    })
    await chief.goto(engagement)
    await followLinkTo(chief, '/preparation')
    await fillAndSubmit(chief, {onDay: today, letter: 'มห 0017.6/1'})
    t.is(await state(chief), 'แจ้งหน่วยรับตรวจแล้ว')

    await blocked(t, governor, engagement, /ยังไม่มีวิธีการตรวจสอบ/, 'เริ่มปฏิบัติงาน')
    await auditor.goto(`${engagement}/programme`)
    await followLinkTo(auditor, '/programme/procedures/new')
    const labels = {subject: 'การจัดซื้อจัดจ้าง', purpose: 'ให้เป็นไปตามระเบียบ', what: 'ตรวจสัญญา'}
    await fillAndSubmit(auditor, {...labels, officialId: people.auditor.caller.actor.officialId ?? ''})
    await confirmAction(auditor, '/submission')
    t.is(await auditor.locator('a[href$="/programme/review"]').count(), 0, 'never by himself')
    await chief.goto(`${engagement}/programme`)
    await followLinkTo(chief, '/programme/review')
    await fillAndSubmit(chief, {note: 'เห็นชอบ'})
    await chief.goto(engagement)
    t.is(await state(chief), 'อนุมัติแนวการตรวจสอบแล้ว')
    await followLinkTo(chief, '/opening')
    await fillAndSubmit(chief, {onDay: today})

    await blocked(t, governor, engagement, /ยังไม่ได้ปฏิบัติ 1 ข้อ/, 'สิ้นสุดการปฏิบัติงาน')
    await auditor.goto(`${engagement}/papers`)
    await followLinkTo(auditor, '/papers/new')
    const written = {purpose: 'ให้ทราบว่ามีหลักฐานครบ', source: 'ทะเบียนคุม', workDone: 'ตรวจ 25 ฉบับ', result: 'ขาด 12 ฉบับ'}
    await fillAndSubmit(auditor, {
      title: 'ตรวจใบสำคัญคู่จ่าย',
      procedureId: labels.what,
      ...written,
      conclusion: 'ไม่เป็นไปตามระเบียบ',
    })
    const paper = new URL(auditor.url()).pathname
    await followLinkTo(auditor, '/evidence/new')
    await fillAndSubmit(auditor, {}, 'ใบสำคัญ.pdf')
    await confirmAction(auditor, '/signature')
    t.is(await auditor.locator('main a.btn-primary[href$="/review"]').count(), 0, 'not his own')
    await blocked(t, governor, engagement, /สอบทาน/, 'สิ้นสุดการปฏิบัติงาน')
    await chief.goto(paper)
    await followLinkTo(chief, '/review')
    await fillAndSubmit(chief, {note: 'ครบถ้วน'})
    await auditor.goto(`${engagement}/findings`)
    await followLinkTo(auditor, '/findings/new')
    await fillAndSubmit(auditor, finding)
    const found = new URL(auditor.url()).pathname
    await auditor.goto(`${engagement}/findings`)
    await followLinkTo(auditor, '/findings/new')
    await fillAndSubmit(auditor, {...finding, title: mistaken})
    const wrong = new URL(auditor.url()).pathname
    await chief.goto(engagement)
    await followLinkTo(chief, '/wrap-up')
    await chief.locator('#f-issue').uncheck()
    await fillAndSubmit(chief, {endedOn: today})
    t.is(await state(chief), 'ร่างรายงาน')

    const sent = {onDay: today, letter: 'มห 0017.6/3', responseDueOn: '14/2/2570'}
    await take(chief, engagement, 'ส่งร่างรายงานให้หน่วยรับตรวจ', sent)
    await blocked(t, chief, engagement, /คำชี้แจง/, 'เสนอรายงาน')
    await contact.goto('/audits')
    await contact.locator('main a.row-link', {hasText: finding.title}).click()
    await followLinkTo(contact, '/response')
    await fillAndSubmit(contact, {stance: 'disagree', reasons: 'ใบสำคัญเก็บไว้ที่อำเภอ'}, 'หนังสืออำเภอ.pdf')
    t.is(await contact.locator('main form[action$="/confirmation"]').count(), 0, 'his head confirms')
    const agencySide = new URL(contact.url()).pathname
    await head.goto('/audits')
    await head.locator('main a.row-link', {hasText: finding.title}).click()
    await confirmAction(head, '/confirmation')

    // The agency's attachment is added as evidence, and the auditors amend their finding accordingly.
    await auditor.goto(paper)
    await followLinkTo(auditor, '/evidence/sent')
    await auditor.getByRole('checkbox', {name: 'หนังสืออำเภอ.pdf'}).check()
    await fillAndSubmit(auditor, {})
    t.regex(await auditor.locator('#evidence').innerText(), /หนังสืออำเภอ\.pdf.*มากับคำชี้แจง/s)
    await confirmAction(auditor, '/signature')
    await chief.goto(paper)
    await followLinkTo(chief, '/review')
    await fillAndSubmit(chief, {note: 'ตรวจหลักฐานเพิ่มแล้ว'})
    await auditor.goto(found)
    await followLinkTo(auditor, '/editions/amendment')
    await fillAndSubmit(auditor, {reason: 'พบใบสำคัญเพิ่ม 3 รายการ', conditionFound: 'เบิกจ่าย 9 รายการโดยไม่มีใบสำคัญ'})
    t.is(await auditor.locator('main form[action$="/issue"]').count(), 0, 'not his own')
    await blocked(t, chief, engagement, /รอสอบทาน/, 'เสนอรายงาน')
    await issue(chief, found)
    await chief.goto(wrong)
    await followLinkTo(chief, '/editions/withdrawal')
    await fillAndSubmit(chief, {reason: 'ได้รับยกเว้นจากกรมบัญชีกลาง'})
    await issue(auditor, wrong)
    await contact.goto(wrong.replace('/audit/', '/audits/'))
    t.regex(await contact.locator('#editions').innerText(), /การถอนข้อตรวจพบ.*ได้รับยกเว้น/s)
    await contact.goto(agencySide)
    t.regex(await contact.locator('#editions').innerText(), /พบใบสำคัญเพิ่ม.*12 รายการ.*9 รายการ/s)
    await followLinkTo(contact, '/response')
    await fillAndSubmit(contact, {
      stance: 'in-part',
      action: 'เรียกเงินคืน 8 รายการ',
      owner: finding.owner,
      actionDueOn: '28/2/2570',
    })
    await head.goto(agencySide)
    await confirmAction(head, '/confirmation')
    await blocked(t, governor, engagement, /ยังไม่ได้ตอบคำชี้แจง/, 'เสนอรายงาน')
    await auditor.goto(found)
    await followLinkTo(auditor, '/reply')
    await fillAndSubmit(auditor, {reply: 'ต้องเรียกคืนทั้ง 9 รายการ'})
    await head.reload()
    t.regex(await head.locator('#response').innerText(), /ต้องเรียกคืนทั้ง 9 รายการ/)

    await auditor.goto(engagement)
    for (const at of [0, 1]) {
      await auditor.goto(engagement)
      await openTab(auditor, 'plan')
      await auditor.locator('#objectives a[href*="/objectives/"][href$="/conclusion"]').nth(at).click()
      await fillAndSubmit(auditor, {conclusion: 'ส่วนใหญ่ถูกต้อง'})
    }
    await auditor.locator('#conclusion a.btn').click()
    await fillAndSubmit(auditor, {conclusion: 'ควรปรับปรุงการควบคุมภายใน'})
    await auditor.goto(`${engagement}/report`)
    await followLinkTo(auditor, '/reporting')
    await auditor.locator('[name^="what-"]').fill('')
    await fillAndSubmit(auditor, {summary: 'พบการเบิกจ่ายไม่มีหลักฐาน', rating: 'ควรปรับปรุง'})
    await followLinkTo(auditor, '/report/orders/new')
    await fillAndSubmit(auditor, {what: 'ให้เรียกเงินคืน'})
    await chief.goto(engagement)
    await followLinkTo(chief, '/reporting')
    await fillAndSubmit(chief, {note: 'โปรดพิจารณา'})
    await blocked(t, governor, engagement, /ผู้ว่า/, 'ปิดงาน')
    await governor.goto('/decisions')
    await governor.locator('tbody tr', {hasText: 'รายงานผลการตรวจสอบ'}).getByRole('link').first().click()
    t.regex(
      await governor.locator('article.paper').innerText(),
      /9 รายการ.*ฉบับที่ 2.*เห็นด้วยบางส่วน.*เก็บไว้ที่อำเภอ.*หนังสืออำเภอ\.pdf.*ต้องเรียกคืนทั้ง 9.*ถอนภายหลัง.*ได้รับยกเว้น/s,
    )
    await governor.getByRole('radio', {name: /^สั่งการตามที่เสนอ/}).check()
    await governor.locator('main').getByRole('button', {name: 'ลงนาม'}).click()
    await governor.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()

    await blocked(t, governor, engagement, /ข้อตรวจพบ/, 'ปิดงาน')
    await chief.goto(engagement)
    t.is(await state(chief), 'ติดตามผล')
    await auditor.goto(`${engagement}/distribution`)
    await followLinkTo(auditor, '/distribution/report/new')
    await fillAndSubmit(auditor, {others: 'ผู้ว่าราชการจังหวัดมุกดาหาร', letter: 'มห 0017.6/4', sentOn: today, way: 'letter'})
    await contact.goto(agencySide)
    await followLinkTo(contact, '/progress')
    await fillAndSubmit(contact, {words: 'เรียกเงินคืนครบแล้ว', percent: '100'}, 'ใบนำส่งเงิน.pdf')
    await head.goto(agencySide)
    await confirmAction(head, '/completion')
    await auditor.goto(found)
    await followLinkTo(auditor, '/verification')
    await fillAndSubmit(auditor, {outcome: 'verified', onDay: today, words: 'ตรวจใบนำส่งแล้ว'})
    await followLinkTo(auditor, '/closure')
    await fillAndSubmit(auditor, {words: 'แก้ไขครบถ้วน'})
    await take(chief, engagement, 'ปิดงาน', {onDay: today})
    await chief.locator('h1 ~ *, main').getByText('ปิดงานตรวจสอบแล้ว').first().waitFor()
  },
)
