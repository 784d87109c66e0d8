import test from 'ava'
import {seedDemoCommittees} from '#example/committee/committee.ts'
import {seedProvince} from '#example/province.ts'
import {parseCalendarEntries} from '../support/services/calendars.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({
  async seed(deps) {
    await seedProvince(deps)
    await seedDemoCommittees(deps)
  },
})

test.serial(
  'a member’s calendar feed is updated when a meeting is postponed, and returns 404 once the link is revoked',
  async (t) => {
    const member = await house().as('member')
    await member.goto('/account')
    await member.getByRole('link', {name: 'ปฏิทินของฉัน'}).click()
    await member.getByRole('button', {name: 'สร้างลิงก์ปฏิทิน'}).click()
    const link = await member.getByLabel('ลิงก์ของท่าน').inputValue()
    const meetings = async () =>
      parseCalendarEntries(t, await (await fetch(link)).text()).filter(({uid}) => uid.startsWith('meeting'))

    const page = await house().as('secretary')
    await page.goto('/meetings/new')
    await page.getByLabel('คณะกรรมการ', {exact: true}).selectOption({label: 'อ.ก.พ.จังหวัดมุกดาหาร'})
    await page.getByRole('textbox', {name: 'วันประชุม'}).fill('25/1/2570')
    await page.getByLabel('สถานที่').fill('ห้องประชุมแก้วมุกดา')
    await page.getByRole('button', {name: 'กำหนดการประชุม'}).click()
    await page.getByRole('link', {name: 'บันทึกการส่งหนังสือเชิญ'}).click()
    await page.getByLabel('เลขที่หนังสือเชิญ').fill('มห 0017/ว 90')
    await page.getByRole('button', {name: 'บันทึกว่าส่งแล้ว'}).click()
    await page.getByText('เชิญประชุมแล้ว').first().waitFor()
    const [called] = await meetings()
    t.regex(called?.start ?? '', /^2027-01-25/)

    await page.goto(`${called?.url}/postponement`)
    await page.getByRole('textbox', {name: 'วันประชุมใหม่'}).fill('2/2/2570')
    await page.locator('[name=startsAt]').fill('13.30')
    await page.getByLabel('เหตุที่เลื่อน').fill('ประธานติดราชการ')
    await page.getByLabel('เลขที่หนังสือแจ้งเลื่อน').fill('มห 0017/ว 91')
    await page.getByRole('button', {name: 'เลื่อนประชุม'}).click()
    await page.getByText('เลื่อนประชุมแล้ว').waitFor()
    const moved = {start: '2027-02-02T06:30:00.000Z', end: '2027-02-02T08:30:00.000Z'}
    t.deepEqual(await meetings(), [{...called, ...moved, sequence: Number(called?.sequence) + 1}])

    await member.goto('/account/calendar')
    await member.locator('summary', {hasText: 'ยกเลิกลิงก์'}).click()
    await member.getByRole('button', {name: 'ยกเลิกลิงก์'}).click()
    await member.getByText('ยกเลิกลิงก์ปฏิทินแล้ว').waitFor()
    t.is((await fetch(link)).status, 404)
  },
)
