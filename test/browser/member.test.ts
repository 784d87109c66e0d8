import test from 'ava'
import type {Page} from 'playwright-core'
import type {Client} from '../support/app.ts'
import {agendaItemInput, postAcceptedForm, setUpCommitteeWithMembers} from '../support/modules/committee/meetings.ts'
import {setUpUpcomingMeeting} from '../support/modules/committee/member-acts.ts'
import {attachItemEnclosures} from '../support/modules/committee/packs.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {officeScreen} from './content-first.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

const phone = {viewport: {width: 375, height: 740}}

async function pageOf({cookie, url}: Client, path: string, visit = {}): Promise<Page> {
  const page = await house().holding(cookie ?? '', visit)
  await page.goto(`${url}${path}`)
  return page
}

const follow = (page: Page, name: string) => page.locator('main').getByRole('link', {name}).first().click()
const press = (page: Page, name: string) => page.getByRole('button', {name}).click()

async function confirm(page: Page, name: string): Promise<void> {
  await page.locator('summary', {hasText: name}).click()
  await press(page, name)
}

/** Waits until `text` appears, and throws if the page scrolls horizontally. */
async function see(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor()
  if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) throw new Error(`too wide: ${text}`)
}

test.serial(
  'on a phone a committee member submits a question, declares an interest and proposes an agenda item',
  async (t) => {
    const {secretary, mali, meeting, item} = await setUpUpcomingMeeting(t)
    const member = await pageOf(mali.client, item, phone)
    await follow(member, 'ซักถามล่วงหน้า')
    await member.getByLabel('ข้อซักถาม').fill('ใช้งบประมาณจากที่ใด')
    await press(member, 'ส่งข้อซักถาม')
    await see(member, 'ยังไม่ได้บันทึกคำตอบ')

    const desk = await pageOf(secretary, '/')
    await follow(desk, 'ตอบข้อซักถามของกรรมการ')
    await follow(desk, 'ตอบข้อซักถาม')
    await desk.getByRole('textbox', {name: 'คำตอบ'}).fill('งบดำเนินงานของสำนักงานจังหวัด')
    await press(desk, 'บันทึกคำตอบ')
    await follow(desk, 'บันทึกข้อซักถามแทนกรรมการ')
    await desk.getByLabel('กรรมการ', {exact: true}).selectOption({label: 'นายปิติ ยินดี'})
    await desk.getByRole('textbox', {name: 'ข้อซักถาม'}).fill('เริ่มใช้เมื่อใด')
    await press(desk, 'ส่งข้อซักถาม')
    await see(desk, 'เริ่มใช้เมื่อใด')

    await member.goto(mali.client.url)
    await follow(member, 'อ่านคำตอบข้อซักถามของท่าน')
    await see(member, 'งบดำเนินงานของสำนักงานจังหวัด')
    await press(member, 'รับทราบ')

    await follow(member, 'แจ้งส่วนได้เสีย')
    await member.getByLabel('เป็นญาติของคู่กรณี').check()
    await see(member, 'เฉพาะผู้ดูแลเรื่องนี้เท่านั้นที่เห็นข้อความนี้')
    await press(member, 'แจ้งและไม่ร่วมพิจารณา')
    await see(member, 'ส่วนได้เสียที่ท่านแจ้งไว้')
    await desk.goto(`${secretary.url}${meeting}`)
    await see(desk, 'ไม่นับ นางสาวมาลี รักไทย')
    await confirm(member, 'ถอนการแจ้ง')

    await follow(member, 'เสนอเรื่องเข้าวาระ')
    await member.getByLabel('ชื่อเรื่อง').fill('แผนสืบทอดตำแหน่ง')
    await see(member, 'เป็นเรื่องลับ')
    await press(member, 'เสนอเรื่อง')
    await member.getByText('บันทึกเรื่องที่เสนอแล้ว').waitFor()
    await follow(desk, 'ดูเรื่องที่เสนอไว้')
    await see(desk, 'แผนสืบทอดตำแหน่ง')
    await desk.locator('a[href$="/placing"]').click()
    await desk.locator('main form button[type=submit]').click()
    await desk.waitForURL(/items/)
    await member.goto(mali.client.url)
    await follow(member, 'ดูผลของเรื่องที่ท่านเสนอ')
    await see(member, 'รับทราบ')
    await member.locator('main a[href*="/items/"]').click()
    t.is(await member.locator('h1').innerText(), 'แผนสืบทอดตำแหน่ง')
  },
)

test.serial(
  'on a small phone the proposal of an item is on the first screen, below a top bar of one row',
  async (t) => {
    const {secretary, mali, meeting} = await setUpUpcomingMeeting(t)
    const title =
      'การพิจารณาให้ความเห็นชอบหลักเกณฑ์และวิธีการประเมินผลการปฏิบัติราชการของข้าราชการพลเรือนสามัญ รอบที่ 1 ประจำปีงบประมาณ พ.ศ. 2570'
    const proposal = 'เห็นชอบหลักเกณฑ์และวิธีการประเมินตามที่ฝ่ายเลขานุการเสนอ และให้แจ้งส่วนราชการถือปฏิบัติ'
    const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title, proposal}))
    const page = await pageOf(mali.client, item, {viewport: {width: 375, height: 667}})
    async function edgesOf(selector: string) {
      const {y = Number.NaN, height = Number.NaN} = (await page.locator(selector).boundingBox()) ?? {}
      return {top: y, bottom: y + height}
    }
    await see(page, proposal)
    t.true((await edgesOf('.item-proposal')).bottom <= (await edgesOf('.item-turn')).top)
    t.true((await edgesOf('.item-turn')).bottom <= 667)
    t.true((await edgesOf('.topbar')).bottom <= 56)
    await page.getByRole('searchbox').click()
    t.true(((await page.getByRole('searchbox').boundingBox())?.width ?? 0) > 300)
  },
)

test.serial(
  'a member’s first screen of a meeting has a reply of one line, and then several agenda items',
  async (t) => {
    const {secretary, mali, meeting} = await setUpUpcomingMeeting(t)
    for (const title of ['สาม', 'สี่', 'ห้า'])
      await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title}))
    const page = await pageOf(mali.client, meeting, officeScreen)
    await press(page, 'รับทราบการเปลี่ยนแปลง')
    await page.locator('#unseen').waitFor({state: 'detached'})
    await page.reload()
    const reply = await page.locator('#reply').boundingBox()
    t.true((reply?.height ?? Number.NaN) <= 56)
    const last = await page.locator('.agenda-items > li').nth(4).boundingBox()
    t.true(last !== null && last.y + last.height <= 768)
    t.is(await page.locator('.way-steps, .record-tabs').count(), 0)
  },
)

test.serial('on a phone the fixed bars leave while a paper is read, and return on scrolling up', async (t) => {
  const {secretary, mali, item} = await setUpUpcomingMeeting(t)
  const pictures = ['ก', 'ข', 'ค', 'ง'].map((name) => ({
    field: 'files',
    name: `${name}.png`,
    bytes: sampleFileBytes.png,
  }))
  await attachItemEnclosures(t, secretary, item, pictures)
  const page = await pageOf(mali.client, item, phone)
  const waitForBar = (position: string) =>
    page.waitForFunction((wanted) => {
      const bar = Reflect.get(globalThis, 'document').querySelector('.item-turn')
      return Reflect.get(globalThis, 'getComputedStyle')(bar).position === wanted
    }, position)
  await waitForBar('sticky')
  await page
    .locator('.enclosure-pages')
    .nth(1)
    .evaluate((pages) => pages.scrollIntoView({block: 'center'}))
  await waitForBar('static')
  t.true(((await page.locator('.item-turn').boundingBox())?.y ?? 0) > phone.viewport.height)
  await page.mouse.wheel(0, -40)
  await waitForBar('sticky')
})

test.serial('on a phone a committee member adds a photo to a site visit, and then withdraws the photo', async (t) => {
  const {secretary, members, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'good-governance'})
  const road = {fiscalYear: '2570', name: 'ถนนเลียบโขง', agency: 'แขวงทางหลวง'}
  const project = await postAcceptedForm(t, secretary, `/committees/${committeeId}/oversight`, road)
  const visit = {visitedOn: '12/1/2570', others: 'กำนัน', observations: 'ล่าช้า', found: 'nothing'}
  await postAcceptedForm(t, secretary, `${project}/visits`, visit)
  const member = await pageOf(members[2]?.client ?? secretary, project, phone)
  await follow(member, 'เพิ่มภาพและความเห็น')
  await member.getByRole('textbox', {name: 'ความเห็น'}).fill('ทางเบี่ยงไม่มีไฟส่องสว่าง')
  const photo = {name: 'ทางเบี่ยง.png', mimeType: 'image/png', buffer: Buffer.from(sampleFileBytes.png)}
  await member.locator('input[type=file]').setInputFiles(photo)
  await press(member, 'บันทึก')
  await see(member, 'ภาพและความเห็นของกรรมการ')
  await confirm(member, 'ถอนรายการนี้')
  await member.getByText('ถอนรายการแล้ว').waitFor()
  t.is(await member.getByRole('link', {name: photo.name}).count(), 0)
})
