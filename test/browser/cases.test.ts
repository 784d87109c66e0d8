import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {checkSecretRecords} from '#modules/compliance'
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import {setUpBrowserApp} from './support.ts'
import {openActionsMenu, openTab} from './user-actions.ts'

const house = setUpBrowserApp()

type Typed = Record<string, string | string[]>

const link = (page: Page, name: string | RegExp) => page.locator('main').getByRole('link', {name}).first().click()
const press = (page: Page, name: string) => page.locator('main').getByRole('button', {name}).first().click()
const pathOf = (page: Page) => new URL(page.url()).pathname

/**
 * Fills in the page's form and submits it. An array value lists the checkboxes to tick, and an empty array ticks all of
 * the field's checkboxes.
 */
async function submit(page: Page, typed: Typed): Promise<void> {
  const form = page.locator('main form[method=post]').first()
  await form.waitFor()
  for (const [name, value] of Object.entries(typed)) {
    const field = form.locator(`[name="${name}"]`)
    const boxOf = (each: string) => field.and(page.locator(`[value="${each}"]`))
    if (Array.isArray(value)) {
      for (const box of value.length > 0 ? value.map(boxOf) : await field.all()) await box.check()
      continue
    }
    const type = await field.first().evaluate((element) => (element as unknown as {type: string}).type)
    await (type === 'radio'
      ? boxOf(value).check()
      : type === 'select-one'
        ? field.selectOption(value)
        : field.fill(value))
  }
  const from = page.url()
  await form.locator('button[type=submit]').last().click()
  await page.waitForURL((url) => url.href !== from)
}

/**
 * Opens a browser page for each user who works on dockets, and returns functions that move a docket through its steps.
 */
async function office(t: ExecutionContext) {
  const {as, deps, url} = house()
  const officer = await as('hr-officer')
  const chief = await as('head-of-office')
  const governor = await as('governor')
  const signers = [
    [chief, 'agree', /^เห็นชอบ/],
    [governor, 'approve', /^อนุมัติ/],
  ] as const
  let docket = ''
  let hasClicked = false

  /**
   * Signs the docket's pending approval request. The first request is signed by clicking through the pages, and later
   * requests by posting the form directly.
   */
  async function sign(): Promise<void> {
    const decision = await officer.locator('#waiting a[href^="/decisions/"]').getAttribute('href')
    for (const [page, outcome, label] of signers) {
      if (hasClicked) {
        const row = deps.db
          .selectFrom('decision')
          .select('version')
          .where('id', '=', decision?.split('/')[2] ?? '')
        const form = {outcome, ...(await row.executeTakeFirstOrThrow())}
        const answer = await page.request.post(`${decision}/signature`, {form, headers: {origin: url}, maxRedirects: 0})
        t.is(answer.status(), 303)
        continue
      }
      await page.goto('/decisions')
      await page.locator(`tbody a[href="${decision}"]`).first().click()
      await page.getByRole('radio', {name: label}).check()
      await press(page, 'ลงนาม')
      await page.getByText('บันทึกผลการพิจารณาแล้ว').waitFor()
    }
    hasClicked = true
  }

  /**
   * Records a docket step through its link, which is in the next-step section unless `among` selects another part of
   * the page.
   */
  async function take(kind: DocketStepName, typed: Typed = {}, {by = officer, among = '#next'} = {}): Promise<void> {
    await by.goto(docket)
    if (among === '.page-actions .menu') await openActionsMenu(by)
    await by.locator(`${among} a[href*="/new/${kind}"]`).first().click()
    await by.waitForURL(/\/new\//)
    await submit(by, typed)
    if ((await by.locator('#waiting').count()) > 0) await sign()
  }

  return {
    officer,
    take,
    takeOther: (kind: DocketStepName, typed: Typed = {}) => take(kind, typed, {among: '.page-actions .menu'}),
    opened(page: Page) {
      docket = pathOf(page)
    },
    async enter(typed: Typed) {
      await officer.goto('/integrity/complaints')
      await link(officer, 'รับเรื่องร้องเรียน')
      await officer.waitForURL(/\/new$/)
      await submit(officer, typed)
      docket = pathOf(officer)
    },
    /**
     * Asserts that the disciplinary case is finished: its status is final, no further action is offered, and no
     * compliance rule is violated, undecided or due.
     */
    async isFinal() {
      await checkSecretRecords(deps, {})
      await officer.goto(docket)
      const id = docket.split('/').at(-1) ?? ''
      const {state, reference} = await deps.db
        .selectFrom('docket')
        .selectAll()
        .where('id', '=', id)
        .executeTakeFirstOrThrow()
      const results = await deps.db
        .selectFrom('ruleResult')
        .selectAll()
        .where('label', 'like', `%${reference}%`)
        .execute()
      const open = results.filter(({outcome}) => ['breached', 'undecided', 'due'].includes(outcome))
      t.true(results.length > 5)
      t.deepEqual([state, await officer.locator('#next').count(), open.map(({ruleId}) => ruleId)], ['final', 0, []])
    },
    /** Returns the text of the official's personnel file and service record, as an HR officer sees them. */
    async fileOf(name: string): Promise<{file: string; record: string}> {
      await officer.goto(`/personnel/officials?${new URLSearchParams({q: name})}`)
      await officer.locator('.row-link', {hasText: name}).first().click()
      await officer.waitForURL(/officials\/\w+$/)
      const file = await officer.locator('main').innerText()
      await officer.goto(`${pathOf(officer)}/record`)
      return {file, record: await officer.locator('main').innerText()}
    },
  }
}

/**
 * Has the secretary hold a meeting of อ.ก.พ.จังหวัด today, which passes a resolution on the pending disciplinary case.
 */
async function resolve(t: ExecutionContext, accused: string, text: string, letter: string): Promise<void> {
  const page = await house().as('secretary')
  await page.goto('/meetings/new')
  await page.getByLabel('คณะกรรมการ', {exact: true}).selectOption({label: 'อ.ก.พ.จังหวัดมุกดาหาร'})
  await submit(page, {heldOn: '15/1/2570', place: 'ห้องประชุมแก้วมุกดา'})
  const meeting = pathOf(page)
  await page.goto('/meetings/offers')
  await page.locator('tr', {hasText: 'การดำเนินการทางวินัย'}).getByRole('link', {name: 'บรรจุในระเบียบวาระ'}).click()
  await submit(page, {meetingId: meeting.split('/').at(-1) ?? ''})
  await page.goto(meeting)
  await link(page, 'บันทึกการส่งหนังสือเชิญ')
  await page.getByLabel('แจ้งนัดในการประชุมครั้งก่อนแล้ว').check()
  await submit(page, {letter})

  const member = await house().as('member')
  await member.goto(meeting)
  await link(member, 'การดำเนินการทางวินัย')
  await member.locator('a[href^="/integrity/items/"]').first().click()
  await member.getByText(accused).first().waitFor()

  await link(page, 'เข้าห้องประชุม')
  const people = page.locator('#room-people')
  for (let came = 1; came <= 6; came++) {
    await people.getByRole('button', {name: 'มาแล้ว'}).first().click()
    await people.getByText(new RegExp(`อยู่ ${came} จาก`)).waitFor()
  }
  await press(page, 'เริ่มประชุม')
  const item = page.locator('#room-agenda li', {hasText: 'เรื่องลับ'})
  await item.getByRole('button', {name: 'เริ่มพิจารณา'}).click()
  await link(page, 'ลงมติ')
  await page.getByLabel('ข้อความมติ').fill(text)
  await page.getByRole('radio', {name: /ปลดออก|ไล่ออก/.exec(text)?.[0] ?? ''}).check()
  await press(page, 'บันทึกมติและปิดเรื่อง')
  await page.locator('summary', {hasText: 'เลิกประชุม'}).click()
  await press(page, 'เลิกประชุม')
  await page.locator('summary', {hasText: 'เลิกประชุม'}).waitFor({state: 'detached'})
  t.is((await member.request.get(member.url())).status(), 404, 'the file is open for that meeting only')
}

const byHand = {way: 'hand'}
const charge = {whenWhere: 'พฤศจิกายน 2569 ที่สำนักงาน', words: 'เอกสารของสำนักงานและถ้อยคำของพยาน', answerDays: '15'}

test.serial(
  'a minor disciplinary case ends with a salary deduction, which appears in the personnel file',
  async (t) => {
    const {enter, take, takeOther, fileOf, isFinal} = await office(t)
    const accused = 'อรทัย แก้วราชวงศ์'
    const matter = {title: 'มาทำงานสายเป็นประจำ', category: 'conduct', what: 'ช่องรับเรื่องเปิดหลังสิบนาฬิกาเกือบทุกวัน'}
    await enter({channel: 'letter', ...matter, accused, signed: 'yes', name: 'นายมานพ รอนาน'})
    await take('screened', {marks: [], end: 'ours', words: 'ตรวจสอบกับบัญชีลงเวลาได้'})
    await takeOther('grounds-decided', {grounds: 'minor', words: 'บัญชีลงเวลาตรงกับคำร้อง'})
    await take('charged', {...charge, act: 'มาสายสิบสองครั้งในเดือนเดียว', section: 'มาตรา 82 (5)'})
    await take('charge-served', byHand)
    await take('heard', {answer: 'admits', words: 'ต้องส่งบุตรไปโรงเรียน'})
    await take('penalty-ordered', {penalty: 'ตัดเงินเดือน', cutPercent: '2', cutMonths: '1', words: 'มาสายสิบสองครั้ง'})
    t.regex((await fileOf(accused)).record, /ตัดเงินเดือน.*ร้อยละ 2 เป็นเวลา 1 เดือน/s)
    await take('penalty-served', byHand)
    await take('payer-told', {to: 'คลังจังหวัดมุกดาหาร'})
    await take('reported-up')
    await take('superior-answered', {letter: 'มท 0202/55', answer: 'stands'})
    await take('closed')
    await takeOther('told', {words: 'ได้ดำเนินการทางวินัยแล้ว'})
    await isFinal()
  },
)

test.serial(
  'a finding by the National Anti-Corruption Commission leads to dismissal without a separate inquiry',
  async (t) => {
    const {enter, take, takeOther, fileOf, isFinal} = await office(t)
    const accused = 'สุภาพร ภูมาสุข'
    const matter = {title: 'ยักยอกค่าธรรมเนียม', category: 'corruption', what: 'ส่งรายงานการไต่สวนและมติชี้มูล'}
    await enter({channel: 'nacc', letter: 'ปช 0040/12', ...matter, accused, signed: 'no'})
    await take('finding-received', {offence: 'corruption', section: 'มาตรา 85 (1)', words: 'รับเงินแล้วไม่นำส่งคลัง'})
    await take('sent-to-committee', {words: 'เห็นควรลงโทษไล่ออก'})
    await resolve(t, accused, 'ให้ลงโทษไล่ออกจากราชการ', 'มห 0017/ว 90')
    await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
    await take('penalty-ordered', {words: 'รับค่าธรรมเนียมแล้วไม่นำส่งคลัง'})
    const {file, record} = await fileOf(accused)
    t.regex(file, /พ้นจากราชการ\n/)
    t.regex(record, /ไล่ออก/)
    await take('penalty-served', byHand)
    await take('reported-up')
    await takeOther('closed')
    await isFinal()
  },
)

test.serial('an anonymous complaint leads to dismissal, and a successful appeal reinstates the official', async (t) => {
  const {as, visitor, deps} = house()
  const {take, takeOther, opened, fileOf, isFinal} = await office(t)
  const accused = 'ปิยะ จันทร์คำดี'
  const title = 'หักเงินอุดหนุนของกลุ่มอาชีพ'
  const writer = await visitor({viewport: {width: 375, height: 700}})
  await writer.goto('/report')
  await submit(writer, {title, category: 'corruption', what: 'ถูกหักร้อยละสิบทุกงวด', evidence: 'สมุดบัญชี', signed: 'no'})
  await writer.getByLabel('รหัสติดตามเรื่อง').waitFor()

  const head = await as('hr-head')
  await head.goto('/integrity/complaints')
  await link(head, title)
  await head.waitForURL(/dockets/)
  opened(head)
  await link(head, /^เพิ่มผู้ถูกกล่าวหา$/)
  await head.waitForURL(/accused/)
  await submit(head, {official: accused})
  await openTab(head, 'people')
  await link(head, 'มอบหมายเจ้าหน้าที่')
  await head.waitForURL(/duties/)
  await submit(head, {official: 'ธนกร อินทร์โคศรี'})
  await take('screened', {marks: [], end: 'ours', unsigned: 'evidence', words: 'อ้างสมุดบัญชีที่ตรวจสอบได้'})
  await takeOther('told')

  const investigator = {by: await as('unit-contact')}
  await take('fact-finding-ordered', {chair: 'วราภรณ์ ปากดี'})
  await take('fact-finding-reported', {words: 'ยอดโอนต่ำกว่ายอดเบิก', reasons: 'ขาดร้อยละสิบ', grounds: 'yes'}, investigator)
  await take('grounds-decided', {grounds: 'serious', words: 'เห็นพ้องกับรายงานการสืบสวน'})
  const members = {chair: 'เพ็ญศรี แก้วมามุก', members: 'หทัยรัตน์ ทองศรี', secretary: 'วราภรณ์ ปากดี'}
  await take('inquiry-ordered', {words: title, ...members, rankConfirmed: []})
  await take('chair-informed', {}, investigator)
  await take('order-served', byHand)
  await take('nacc-told')
  const meet = (text: string) => take('meeting', {place: 'ห้องประชุมชั้น 3', present: [], words: text}, investigator)
  await meet('กำหนดประเด็นสอบสวน')
  await meet('ให้แจ้งข้อกล่าวหา')
  await take('charged', {...charge, act: 'หักเงินอุดหนุนไว้เป็นของตน', section: 'มาตรา 85 (1)'}, investigator)
  await take('charge-served', byHand, investigator)
  await take('heard', {answer: 'denies', words: 'เป็นเงินที่กลุ่มฝากชำระหนี้'}, investigator)
  await meet('เห็นว่าผิดวินัยอย่างร้ายแรง')
  const opinion = {guilt1: 'serious', section1: 'มาตรา 85 (1)', penalty1: 'ไล่ออก'}
  await take('inquiry-reported', {found: 'หักเงินจริง', words: 'คำชี้แจงไม่มีหลักฐาน', ...opinion}, investigator)

  await take('sent-to-committee', {words: 'เห็นควรลงโทษไล่ออก'})
  await resolve(t, accused, 'ให้ลงโทษไล่ออกจากราชการ', 'มห 0017/ว 91')
  await take('resolved', {guilt: 'serious', penalty: 'ไล่ออก'})
  t.notRegex((await fileOf(accused)).record, /ไล่ออก/, 'nothing stands in his file before the order')
  await take('penalty-ordered', {words: 'หักเงินอุดหนุนไว้เป็นของตน'})
  const dismissed = await fileOf(accused)
  t.regex(dismissed.file, /พ้นจากราชการ\n/)
  t.regex(dismissed.record, /ไล่ออก/)
  await take('penalty-served', byHand)
  await take('reported-up')
  await takeOther('appealed')

  deps.clock.today = () => '2027-04-20'
  await take('appeal-decided', {letter: 'เรื่องแดงที่ 0012170', outcome: 'quashed'})
  await take('penalty-cancelled')
  const back = await fileOf(accused)
  t.regex(back.file, /ปฏิบัติราชการ\n/)
  t.notRegex(back.record, /ไล่ออก/)
  await take('closed')
  await isFinal()

  await writer.goto('/report/follow')
  await writer.getByText('การพิจารณาสิ้นสุดแล้ว').waitFor()
})
