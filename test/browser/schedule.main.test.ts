import test from 'ava'
import type {Page} from 'playwright-core'
import {read, send} from '../support/audit/audit-plans.ts'
import {accepting, proposalYear, scheduleYear, toPlace, yearToSchedule} from '../support/audit/schedule.ts'
import {desk, problemsOf} from './soundness.ts'
import {houseFor} from './support.ts'

const house = houseFor({seed: async () => undefined})

const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()
const press = (page: Page, name: string) => page.getByRole('button', {name}).first().click()

/** On a phone by night, and on a desk by day. */
const faultsOn = async (page: Page) => [...(await problemsOf(page, 'th')), ...(await problemsOf(page, 'en'))]

/** The size of each printed page, in centimetres. */
async function sheetsOf(page: Page) {
  const pdf = (await page.pdf({preferCSSPageSize: true})).toString('latin1')
  return [...pdf.matchAll(/MediaBox \[0 0 ([\d.]+) ([\d.]+)/g)].map(([, ...sides]) =>
    sides.map((points) => (Number(points) / 28.35).toFixed(1)).join(' × '),
  )
}

test.serial('a year is scheduled by proposal, and mended after an illness', async (t) => {
  const {deps, chief, auditors} = await yearToSchedule(t, {items: 9, auditors: 3})
  const slots = () => deps.db.selectFrom('engagementSlot').selectAll().orderBy('id').execute()
  const page = await house().holding(chief.cookie, desk)
  await page.goto(chief.client.url + scheduleYear)
  await follow(page, 'ให้ระบบเสนอตาราง')
  await page.getByText('ข้อเสนอสำหรับ 9 งาน').waitFor()
  t.deepEqual(await slots(), [])
  await page.getByRole('checkbox', {name: 'ลูกหนี้เงินยืม'}).uncheck()
  await page.locator('.gantt-unticked').first().waitFor()
  await press(page, 'ใช้ข้อเสนอที่เลือก')
  await page.getByText('ตามข้อเสนอแล้ว 8 งาน').waitFor()
  t.regex(await page.locator('#unplaced li').innerText(), /ลูกหนี้เงินยืม/)
  const before = await slots()

  deps.clock.today = () => '2027-11-10'
  // otherwise the days before the illness would have passed unused
  const begun = before.flatMap(({engagementId, fromDay}) => (fromDay < '2027-11-10' ? engagementId : []))
  await deps.db.updateTable('engagement').set({startedOn: '2027-10-01'}).where('id', 'in', begun).execute()
  await page.getByText('เพิ่มเติม').click()
  await follow(page, 'บันทึกวันลาหรืองานอื่น')
  await page.locator('[name=officialId]').selectOption(auditors[0] ?? '')
  await page.getByLabel('ลาป่วย').check()
  await page.locator('[name=fromDay]').fill('10/11/2570')
  await page.locator('[name=toDay]').fill('19/11/2570')
  await press(page, 'บันทึก')
  await follow(page, 'เสนอตารางใหม่ตั้งแต่ 10 พ.ย. 2570')
  await page.getByText('ไม่อยู่ตั้งแต่ 10 พ.ย. 2570').waitFor()
  t.deepEqual(await faultsOn(page), [])
  await press(page, 'ใช้ข้อเสนอที่เลือก')
  await page.getByText('จัดเวลาครบทุกเรื่องของปีนี้แล้ว').waitFor()
  t.is(await page.locator('#mend').count(), 0)
  const changed = (await slots()).filter(({version}) => version > 1)
  t.like(changed, [{officialId: auditors[0], fromDay: '2027-11-01', toDay: '2027-11-09', personDays: 7}])
  // the others keep their days, though a new slot may have joined one
  const after = await slots()
  const isKept = (old: (typeof before)[number]) =>
    after.some(
      ({engagementId, officialId, fromDay, toDay}) =>
        engagementId === old.engagementId &&
        officialId === old.officialId &&
        fromDay <= old.fromDay &&
        toDay >= old.toDay,
    )
  t.is(before.filter(isKept).length, before.length - 1)
  t.deepEqual(await sheetsOf(page), ['29.7 × 21.0'])
  await follow(page, 'ตามหน่วยรับตรวจ')
  await page.getByRole('group', {name: 'สำนักงานคลังจังหวัดมุกดาหาร'}).waitFor()
  await follow(page, 'ตามผู้ตรวจสอบ')
  await follow(page, 'รายเดือน')
  await page.getByText('พฤศจิกายน 2570').waitFor()
  t.deepEqual(await faultsOn(page), [])
})

test.serial('a bar is moved by mouse and by keyboard, and what speaks against it is told in its form', async (t) => {
  const {deps, chief, place, head, other} = await toPlace(t)
  await place(head, {fromDay: '1/11/2570', toDay: '5/11/2570', personDays: '5'})
  const slot = () => deps.db.selectFrom('engagementSlot').selectAll().executeTakeFirstOrThrow()
  const page = await house().holding(chief.cookie)
  const bar = page.locator('.gantt-bar')
  async function drag(days: number, officialId: string) {
    const from = (await bar.locator('rect').boundingBox())!
    const row = (await page.locator(`[data-auditor="${officialId}"]`).boundingBox())!
    await page.mouse.move(from.x + 4, from.y + 8)
    await page.mouse.down()
    await page.mouse.move(from.x + 4 + (from.width / 5) * days, row.y + 14, {steps: 3})
    await page.mouse.up()
  }
  await page.goto(chief.client.url + scheduleYear)
  await drag(130, head)
  await page.getByLabel('แผนที่อนุมัติไม่ได้กำหนดให้ตรวจในเดือน').waitFor()
  t.like(await slot(), {version: 1})

  const month = `${chief.client.url + scheduleYear}&month=2027-11`
  await page.goto(month)
  await drag(9, other)
  await page.getByText('แก้ไขช่วงเวลาแล้ว').waitFor()
  t.like(await slot(), {officialId: other, fromDay: '2027-11-10', toDay: '2027-11-16'})
  t.is(page.url(), month)

  await page.goto(`${month}&lang=en`)
  await bar.focus()
  for (const key of ['ArrowLeft', 'Escape', 'Shift+ArrowRight', 'ArrowRight', 'ArrowDown'])
    await page.keyboard.press(key)
  t.regex(await page.locator('.gantt-status').innerText(), /หนึ่ง.*18.*24/)
  await page.keyboard.press('Enter')
  await page.locator('.flash').waitFor()
  t.like(await slot(), {officialId: head, fromDay: '2027-11-18', toDay: '2027-11-24'})
  await bar.click()
  await page.waitForURL(/slots\/\w+$/)
})

test.serial('a team is given the first days when all are free', async (t) => {
  const {chief, head, place} = await toPlace(t)
  await place(head, {fromDay: '1/11/2570', toDay: '12/11/2570', personDays: '10'})
  const page = await house().holding(chief.cookie)
  await page.goto(chief.client.url + scheduleYear)
  await follow(page, 'จัดลงปฏิทิน')
  await page.locator('[name=fromDay]').fill('3/11/2570')
  await press(page, 'หาช่วงแรกที่ทุกคนว่าง')
  await page.getByText('ช่วง 15–26 พ.ย. 2570').waitFor()
  t.deepEqual(await faultsOn(page), [])
  await page.locator('[name=toDay]').press('Enter')
  await page.getByText('จัดเวลาครบทุกเรื่องของปีนี้แล้ว').waitFor()
})

test.serial('60 audits of 12 auditors print on one A4, and no name runs into another', async (t) => {
  const {chief} = await yearToSchedule(t, {items: 60, auditors: 12})
  await send(t, chief, proposalYear, accepting(await read(chief, proposalYear)))
  const page = await house().holding(chief.cookie)
  for (const view of ['', '&by=agency']) {
    await page.goto(chief.client.url + scheduleYear + view)
    const collisions = await page.evaluate(`document.fonts.ready.then(() => {
      const boxes = [...document.querySelectorAll('.gantt-label')].map((each) => each.getBoundingClientRect())
      return boxes.filter((a) => boxes.some((b) => a !== b && Math.abs(a.top - b.top) < 8 && a.left < b.right && b.left < a.right)).length
    })`)
    t.is(collisions, 0)
    t.deepEqual(await sheetsOf(page), ['21.0 × 29.7'])
  }
})
