import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {seedDemoCommittees} from '#example/committee/committee.ts'
import {seedProvince} from '#example/province.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({
  async seed(deps) {
    await seedProvince(deps)
    await seedDemoCommittees(deps)
  },
})

const about = 'การให้ข้าราชการช่วยราชการต่างอำเภอ'

async function add(page: Page, title: string, concerns = '') {
  await page.getByRole('link', {name: 'เพิ่มเรื่อง', exact: true}).nth(3).click()
  await page.getByLabel('เรื่อง', {exact: true}).fill(title)
  await page.getByLabel('ข้อเสนอให้ที่ประชุมพิจารณา').fill('เห็นชอบตามที่เสนอ')
  await page.getByLabel('ผู้ที่เกี่ยวข้องกับเรื่องนี้').fill(concerns)
  await page.getByRole('button', {name: 'เพิ่มเรื่อง'}).click()
  await page.getByRole('navigation').getByRole('link', {name: /ครั้งที่/}).click()
}

async function plan(page: Page) {
  await page.goto('/meetings/new')
  await page.getByLabel('คณะกรรมการ', {exact: true}).selectOption({label: 'อ.ก.พ.จังหวัดมุกดาหาร'})
  await page.getByRole('textbox', {name: 'วันประชุม'}).fill('15/1/2570')
  await page.getByLabel('สถานที่').fill('ห้องประชุมแก้วมุกดา')
  await page.getByRole('button', {name: 'กำหนดการประชุม'}).click()
}

async function call(page: Page, letter: string) {
  await page.getByRole('link', {name: 'บันทึกการส่งหนังสือเชิญ'}).click()
  await page.getByLabel('เลขที่หนังสือเชิญ').fill(letter)
  await page.getByLabel('แจ้งนัดในการประชุมครั้งก่อนแล้ว').check()
  await page.getByRole('button', {name: 'บันทึกว่าส่งแล้ว'}).click()
}

/** Marks seven members as present and starts the meeting. */
async function begin(page: Page) {
  await page.getByRole('link', {name: 'เข้าห้องประชุม'}).click()
  const people = page.locator('#room-people')
  for (let came = 1; came <= 7; came++) {
    await people.getByRole('button', {name: 'มาแล้ว'}).first().click()
    await people.getByText(new RegExp(`อยู่ ${came} จาก`)).waitFor()
  }
  await page.getByRole('button', {name: 'เริ่มประชุม'}).click()
  return people
}

test.serial(
  'during a meeting, a recusal changes the quorum count, a tie requires a casting vote, and a dissent requires reasons',
  async (t) => {
    const page = await house().as('secretary')
    await plan(page)
    await add(page, about, 'มาลี ศรีมุกดา')
    await add(page, 'หลักเกณฑ์ข้าราชการดีเด่น')
    await call(page, 'มห 0017/ว 90')

    const member = await house().as('member', {viewport: {width: 375, height: 800}})
    await member.goto(new URL(page.url()).pathname)
    await member.getByRole('button', {name: 'เข้าประชุม'}).click()
    await member.getByText('ท่านตอบรับเข้าประชุมแล้ว').waitFor()

    const people = await begin(page)
    await page.getByRole('button', {name: 'เริ่มพิจารณา'}).first().click()
    await people.getByText(/อยู่ 6 จาก/).waitFor()
    await page.getByLabel(/ข้ออภิปราย/).fill('กรรมการซักถามเรื่องอัตรากำลัง')
    await page.locator('.room-notes').getByText('บันทึกแล้ว').waitFor()
    await member.reload()
    t.notRegex(await member.content(), new RegExp(about), 'whom it concerns finds nothing, even while it is open')
    await member.locator('#now').getByText('เรื่องที่ 4.1 โดยท่านไม่ได้ร่วมพิจารณา').waitFor()

    await page.getByRole('link', {name: 'ลงมติ'}).click()
    await page.getByRole('link', {name: 'ยกมือ'}).click()
    await page
      .getByRole('spinbutton')
      .or(page.getByLabel('เห็นชอบ', {exact: true}))
      .first()
      .fill('3')
    await page.getByLabel('ไม่เห็นชอบ', {exact: true}).fill('3')
    await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()
    await page.getByText('ประธานจึงต้องออกเสียงชี้ขาด').first().waitFor()
    await page.getByLabel(/เสียงชี้ขาดของประธาน/).selectOption('for')
    await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()
    await page.getByText(/ชี้ขาดเห็นชอบ: ผ่าน/).waitFor()
    await page.locator('#room-agenda').getByRole('link', {name: about}).click()
    t.regex((await page.locator('.item-proposal').innerText()) ?? '', /เห็นชอบตามที่เสนอ/)
    await page.getByRole('link', {name: 'บันทึกความเห็นแย้ง'}).click()
    await page.getByLabel('กรรมการผู้เห็นแย้ง').selectOption({label: 'นายธรรมรงค์ พันธุ์ดี'})
    await page.getByRole('textbox', {name: 'เหตุผล'}).fill('อัตรากำลังไม่พอ')
    await page.getByRole('button', {name: 'บันทึกความเห็นแย้ง'}).click()
    await page.locator('#resolution').getByText('อัตรากำลังไม่พอ').waitFor()

    await page.getByRole('navigation').getByRole('link', {name: /ครั้งที่/}).click()
    await page.getByRole('link', {name: 'เข้าห้องประชุม'}).click()
    await page.locator('summary', {hasText: 'เลิกประชุม'}).click()
    await page.getByText('เรื่องที่ยังพิจารณาไม่เสร็จ 1 เรื่อง').waitFor()
    await page.getByRole('button', {name: 'เลิกประชุม'}).click()
    await page.getByText('เลื่อน 1 เรื่องไปพิจารณาในการประชุมครั้งถัดไป').waitFor()
    await member.locator('#now').getByText('ประชุมแล้ว').waitFor()
    const meeting = new URL(page.url()).pathname.replace(/\/room$/, '')
    const minutes = await sendMinutes(page, meeting)
    await confirmAtTheNext(page, minutes)
    await findsNothing(t, member, [meeting, `${meeting}/print`, minutes, `${minutes}/print`])
  },
)

/** Drafts the minutes, sends them to the members, and returns the path of the minutes. */
async function sendMinutes(page: Page, meeting: string): Promise<string> {
  await page.goto(meeting)
  await page.getByRole('button', {name: 'จัดทำรายงานการประชุม'}).click()
  await page.locator('summary', {hasText: 'ส่งให้กรรมการตรวจ'}).click()
  await page.getByRole('button', {name: 'ส่งให้กรรมการตรวจ'}).click()
  await page.getByText('ส่งรายงานให้กรรมการแล้ว').waitFor()
  return new URL(page.url()).pathname
}

/** Holds the next meeting, which confirms the minutes with a correction. */
async function confirmAtTheNext(page: Page, minutes: string) {
  await plan(page)
  await page.getByRole('link', {name: /^รับรองรายงานการประชุม ครั้งที่/}).waitFor()
  await call(page, 'มห 0017/ว 91')
  await begin(page)
  await page.getByRole('button', {name: 'เริ่มพิจารณา'}).first().click()
  await page.getByRole('link', {name: 'ลงมติ'}).click()
  await page.getByLabel('ที่ประชุมให้แก้ไขรายงาน').check()
  await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()
  await page
    .getByText(/ยังไม่ได้บันทึกการรับรอง/)
    .first()
    .waitFor()
  await page.goto(minutes)
  await page.getByRole('link', {name: 'บันทึกการรับรองรายงาน', exact: true}).click()
  await page.getByLabel('รายการแก้ไขตามมติที่ประชุม').fill('แก้คำผิดในเรื่องที่ 4.2')
  await page.getByRole('button', {name: 'บันทึกการรับรอง'}).click()
  await page.getByText('แก้คำผิดในเรื่องที่ 4.2').first().waitFor()
}

/** Asserts that the recused member cannot see the item's title in any HTML page, JSON response or search result. */
async function findsNothing(t: ExecutionContext, member: Page, addresses: string[]) {
  const search = `/resolutions?${new URLSearchParams({q: 'ช่วยราชการ'})}`
  for (const path of [...addresses, '/resolutions', search, '/resolutions/tasks', '/trail'])
    for (const accept of ['text/html', 'application/json']) {
      const answer = await member.request.get(new URL(path, member.url()).href, {headers: {accept}})
      t.is(answer.status(), 200, path)
      t.false((await answer.text()).includes(about), `${path} ${accept}`)
    }
}
