import test from 'ava'
import type {Page} from 'playwright-core'
import {serve} from '../support/app.ts'
import {buildPdfUpload} from '../support/formats/pdf.ts'
import {insertTestCommittee, insertTestMember} from '../support/modules/committee/committees.ts'
import {seatTestMember} from '../support/modules/committee/meetings.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson} from '../support/people.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {phoneScreen} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'
import {mainHeading} from './user-actions.ts'

const house = setUpBrowserApp({
  async seed(deps) {
    await seedTestUnits(deps)
  },
})

const names = ['วีระ', 'มาลี', 'ปิติ', 'ชูใจ', 'มานะ', 'สมคิด', 'เพชร', 'จันทร', 'ดวงแก้ว', 'ทวี']

/** Creates a committee of eleven members, of whom only the chair has an account. */
async function committee(t: Parameters<typeof serve>[0], kind: string, name: string) {
  const {deps, holding} = house()
  const {id: unitId} = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const committeeId = await insertTestCommittee(deps, unitId, {kind, name})
  const chair = await createTestPerson(deps, {name: 'นายสมชาย ใจดี'})
  await seatTestMember(
    deps,
    await serve(t, deps),
    {committeeId, unitId, name: 'นายสมชาย ใจดี', capacity: 'chair'},
    chair,
  )
  for (const each of names) await insertTestMember(deps, committeeId, {name: `นาย${each} ยินดี`})
  const {cookie} = await createTestPerson(deps, {roles: ['committee-secretary'], unitId})
  return {committeeId, page: await holding(cookie), member: await holding(chair.cookie, phoneScreen)}
}

const follow = (page: Page, name: string | RegExp) => page.getByRole('link', {name}).first().click()

async function press(page: Page, name: string) {
  await page.waitForLoadState()
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', {name}).first().click()])
}

async function confirm(page: Page, name: string) {
  await page.locator('summary', {hasText: name}).click()
  await press(page, name)
}

type Item = {part: number; title: string; vote?: 'assent' | 'show'; hasFile?: true; concerns?: string}

/** Schedules a meeting, records its notice, and starts it with nine members present. Returns the meeting's path. */
async function begin(page: Page, committeeId: string, letter: string, items: Item[]) {
  await page.goto(`/meetings/new?committee=${committeeId}`)
  await page.getByRole('textbox', {name: 'วันประชุม'}).fill('15/1/2570')
  await page.getByLabel('สถานที่').fill('ห้องประชุมแก้วมุกดา')
  await press(page, 'กำหนดการประชุม')
  const meeting = new URL(page.url()).pathname
  const file = {
    name: 'เอกสาร.pdf',
    mimeType: 'application/pdf',
    buffer: Buffer.from((await buildPdfUpload('', 'ตาราง')).bytes),
  }
  for (const {part, title, vote, hasFile, concerns} of items) {
    await page.goto(`${meeting}/items/new?part=${part}`)
    await page.getByLabel('เรื่อง', {exact: true}).fill(title)
    if (vote) await page.getByLabel('ข้อเสนอให้ที่ประชุมพิจารณา').fill(`เห็นชอบ${title}ตามที่เสนอ`)
    if (hasFile) await page.locator('[type=file]').setInputFiles(file)
    if (concerns) {
      await page.getByLabel('ผู้ที่เกี่ยวข้องกับเรื่องนี้').fill(concerns)
      await page.getByLabel('ลับ', {exact: true}).check()
    }
    await press(page, 'เพิ่มเรื่อง')
  }
  await page.goto(`${meeting}/notice`)
  await page.getByLabel('เลขที่หนังสือเชิญ').fill(letter)
  await page.getByLabel('แจ้งนัดในการประชุมครั้งก่อนแล้ว').check()
  await press(page, 'บันทึกว่าส่งแล้ว')
  await follow(page, 'เข้าห้องประชุม')
  await follow(page, 'ตรวจรายชื่อผู้มาประชุม')
  for (const name of ['สมชาย', ...names.slice(0, 8)]) await page.getByRole('checkbox', {name}).check()
  await press(page, 'บันทึกผู้มาประชุม')
  await press(page, 'เริ่มประชุม')
  return meeting
}

async function decide(page: Page, {title, vote, concerns}: Item) {
  if (concerns) await press(page, 'เริ่มพิจารณา')
  await page.locator('#current h2').getByText(title).waitFor()
  if (!vote) return press(page, 'ที่ประชุมรับทราบ')
  await follow(page, 'ลงมติ')
  if (vote === 'show') {
    await follow(page, 'ยกมือ')
    await page.getByLabel('เห็นชอบ', {exact: true}).fill('7')
    await page.getByLabel('ไม่เห็นชอบ', {exact: true}).fill('1')
  }
  await press(page, 'บันทึกมติและปิดเรื่อง')
}

async function endWithMinutes(page: Page) {
  await confirm(page, 'เลิกประชุม')
  await press(page, 'จัดทำรายงานการประชุม')
  await confirm(page, 'ส่งให้กรรมการตรวจ')
}

const twelve: Item[] = [
  {part: 1, title: 'นโยบายกำลังคนของกระทรวง'},
  {part: 1, title: 'ข้าราชการที่ย้ายมาใหม่'},
  {part: 3, title: 'ผลการเลื่อนเงินเดือน', hasFile: true},
  {part: 3, title: 'ตำแหน่งว่าง', hasFile: true},
  {part: 3, title: 'ผลการฝึกอบรม'},
  {part: 4, title: 'แผนพัฒนาบุคลากร', vote: 'assent', hasFile: true},
  {part: 4, title: 'หลักเกณฑ์การประเมิน', vote: 'show', hasFile: true},
  {part: 4, title: 'การให้ไปช่วยราชการ', vote: 'show', hasFile: true, concerns: 'ปิติ ยินดี'},
  {part: 4, title: 'ข้าราชการดีเด่น', vote: 'assent'},
  {part: 4, title: 'การเกลี่ยอัตรากำลัง', vote: 'show'},
  {part: 4, title: 'แนวทางการย้าย', vote: 'assent'},
  {part: 5, title: 'กำหนดประชุมครั้งต่อไป'},
]

test.serial(
  'a meeting with twelve items takes at most 45 form submissions, including the next meeting that confirms its minutes',
  async (t) => {
    const {page, committeeId} = await committee(t, 'ocsc-subcommittee', 'อ.ก.พ.จังหวัดมุกดาหาร')
    let submissions = 0
    page.on('request', (request) => {
      if (request.method() === 'POST') submissions++
    })
    const meeting = await begin(page, committeeId, 'มห 0017/ว 90', twelve)
    for (const item of twelve) await decide(page, item)
    await follow(page, 'แผนพัฒนาบุคลากร')
    await follow(page, 'มอบหมายงานตามมติ')
    await page.locator('[name=what]').fill('แจ้งเวียนแผน')
    await page.locator('[name=who]').fill('สำนักงานจังหวัด')
    await press(page, 'มอบหมาย')
    await page.goto(`${meeting}/room`)
    await endWithMinutes(page)
    await begin(page, committeeId, 'มห 0017/ว 91', [])
    await decide(page, {part: 2, title: 'รับรองรายงานการประชุม', vote: 'assent'})

    const {db} = house().deps
    const {state, document} = await db.selectFrom('minutes').selectAll().executeTakeFirstOrThrow()
    t.is(state, 'confirmed')
    t.is(document?.match(/ที่ประชุมรับทราบ/g)?.length, 6)
    t.regex(document ?? '', /แจ้งเวียนแผน.*ปิติ ยินดี ออกจากห้องประชุม/)
    t.notRegex(document ?? '', /ไม่ได้นำขึ้นพิจารณา|ไม่ได้มีมติ|ตามลำดับดังนี้/)
    t.is((await db.selectFrom('file').select('id').where('subject', '=', 'AgendaItem').execute()).length, 5)
    t.log(`${submissions} submissions`)
    t.true(submissions <= 45)
  },
)

test.serial(
  'during a Good Governance Committee meeting, the projector view and a member’s phone show the agenda item that the secretary has opened',
  async (t) => {
    const {page, member, committeeId} = await committee(t, 'good-governance', 'ก.ธ.จ.มุกดาหาร')
    const road: Item = {part: 4, title: 'ข้อเสนอแนะจากการสอดส่องโครงการถนนบ้านคำป่าหลาย', vote: 'show', hasFile: true}
    const plan: Item = {part: 4, title: 'แผนการสอดส่องครึ่งปีหลัง', vote: 'assent'}
    await begin(page, committeeId, 'มห 0017/ว 92', [road, plan])
    const [screen] = await Promise.all([page.context().waitForEvent('page'), follow(page, 'เปิดหน้าจอฉาย')])
    await screen.getByText(`เห็นชอบ${road.title}`).waitFor()
    await member.goto('/')
    await member.locator('.queue a').first().click()
    await mainHeading(member, road.title).waitFor()

    await decide(page, road)
    await screen.getByRole('heading', {name: `4.2 ${plan.title}`}).waitFor()
    t.regex(await screen.locator('.projector-result').innerText(), /4\.1.*7.*1.*ผ่าน/s)
    t.is(await screen.locator('a, button, nav, form').count(), 0)
    t.deepEqual(await findAxeViolations(screen), [])
    await member.locator('#now').getByRole('link', {name: plan.title}).click()
    await mainHeading(member, plan.title).waitFor()
    t.deepEqual(await findHorizontalOverflow(member), [])

    await decide(page, plan)
    await endWithMinutes(page)
    await screen.getByText('ประชุมแล้ว').waitFor()
  },
)
