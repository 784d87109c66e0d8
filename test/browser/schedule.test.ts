import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {translator} from '#core'
import {postAndAssertAccepted, readPageJson} from '../support/modules/audit/audit-plans.ts'
import {
  acceptScheduleInput,
  schedule2571Path,
  scheduleProposal2571Path,
  setUpUnscheduledAuditPlan,
  setUpUnscheduledEngagement,
} from '../support/modules/audit/schedule.ts'
import {officeScreen, smallPhoneScreen} from './content-first.ts'
import {desktopScreen, findPageProblems} from './screen-checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

const follow = (page: Page, name: string) => page.getByRole('link', {name}).first().click()
const press = (page: Page, name: string) => page.getByRole('button', {name}).first().click()

/** Lists the page's layout and accessibility problems, in dark mode on a phone and in light mode on a desktop. */
const faultsOn = async (page: Page) => [
  ...(await findPageProblems(page, 'th')),
  ...(await findPageProblems(page, 'en')),
]

/** The size of each printed page, in centimetres. */
async function sheetsOf(page: Page) {
  const pdf = (await page.pdf({preferCSSPageSize: true})).toString('latin1')
  return [...pdf.matchAll(/MediaBox \[0 0 ([\d.]+) ([\d.]+)/g)].map(([, ...sides]) =>
    sides.map((points) => (Number(points) / 28.35).toFixed(1)).join(' × '),
  )
}

test.serial(
  'a year’s audits are scheduled from the automatic proposal, and rescheduled after an auditor’s sick leave',
  async (t) => {
    const {deps, chief, auditors} = await setUpUnscheduledAuditPlan(t, {items: 9, auditors: 3})
    const slots = () => deps.db.selectFrom('engagementSlot').selectAll().orderBy('id').execute()
    const page = await house().holding(chief.cookie, desktopScreen)
    await page.goto(chief.client.url + schedule2571Path)
    await follow(page, 'ให้ระบบเสนอตาราง')
    await page.getByText('ข้อเสนอสำหรับ 9 งาน').waitFor()
    t.deepEqual(await slots(), [])
    await page.getByRole('checkbox', {name: 'ลูกหนี้เงินยืม'}).uncheck()
    await page.locator('.gantt-unticked').first().waitFor()
    await press(page, 'ใช้ข้อเสนอที่เลือก')
    await page.getByText('ตามข้อเสนอลงในปฏิทินแล้ว 8 งาน').waitFor()
    t.regex(await page.locator('#unplaced li').innerText(), /ลูกหนี้เงินยืม/)
    const before = await slots()

    deps.clock.today = () => '2027-11-10'
    // Marks the audits scheduled before the sick leave as started. Otherwise the scheduler would treat their past days
    // as work that was never done.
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
    await page.getByText('ไม่อยู่ปฏิบัติงานตั้งแต่ 10 พ.ย. 2570').waitFor()
    t.deepEqual(await faultsOn(page), [])
    await press(page, 'ใช้ข้อเสนอที่เลือก')
    await page.getByText('จัดเวลาตรวจของปีนี้ครบทุกเรื่องแล้ว').waitFor()
    t.is(await page.locator('#mend').count(), 0)
    const changed = (await slots()).filter(({version}) => version > 1)
    t.like(changed, [{officialId: auditors[0], fromDay: '2027-11-01', toDay: '2027-11-09', personDays: 7}])
    // The other slots keep their dates, although a new slot may have been merged into one of them.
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
  },
)

/**
 * Opens the Gantt chart of November 2570, in which the chief auditor has one slot from Monday the 1st to Friday the
 * 5th.
 */
async function chartOfNovember(t: ExecutionContext) {
  const office = await setUpUnscheduledEngagement(t)
  const {deps, chief, place, head} = office
  await place(head, {fromDay: '1/11/2570', toDay: '5/11/2570', personDays: '5'})
  const page = await house().holding(chief.cookie, {refusals: 'expected'})
  const month = `${chief.client.url + schedule2571Path}&month=2027-11`
  await page.goto(month)
  /**
   * Moves the mouse to a day of November in an auditor's row. `day` may be fractional: 5.9 is near the end of the 5th.
   */
  async function pointAt(officialId: string, day: number) {
    // The lane of the auditor's audit, or else the lane of the row's heading.
    const lanes = page.locator(`[data-auditor="${officialId}"] .gantt-track:not(:has(.gantt-away))`)
    const track = (await lanes.last().boundingBox())!
    await page.mouse.move(track.x + ((day - 1) * track.width) / 30, track.y + 14, {steps: 2})
  }
  return {
    ...office,
    page,
    month,
    panel: page.getByRole('dialog'),
    async drag(officialId: string, from: number, to: number, toOfficialId = officialId) {
      await pointAt(officialId, from)
      await page.mouse.down()
      await pointAt(toOfficialId, to)
      await page.mouse.up()
    },
    async type(...keys: string[]) {
      for (const key of keys) await page.keyboard.press(key)
    },
    /** Waits for a message in the status line, and returns the stored slots. */
    async slotsAfter(message: string) {
      await page.locator('.gantt-status').getByText(message).waitFor()
      const slots = await deps.db.selectFrom('engagementSlot').selectAll().orderBy('fromDay').execute()
      return slots.map(
        ({officialId, fromDay, toDay, personDays}) =>
          `${officialId === head ? 'head' : 'other'} ${fromDay.slice(8)}-${toDay.slice(8)}:${personDays}`,
      )
    },
  }
}

const said = {moved: 'แก้ไขช่วงเวลาแล้ว', placed: 'จัดลงปฏิทินแล้ว', undone: 'ยกเลิกการเปลี่ยนแปลงแล้ว'}

test.serial('Gantt bars can be moved, resized and added by mouse, and each change can be undone in turn', async (t) => {
  const {page, month, panel, head, other, drag, slotsAfter} = await chartOfNovember(t)
  await drag(head, 3.5, 12.5, other)
  t.deepEqual(await slotsAfter(said.moved), ['other 10-16:5'])
  await drag(other, 16.95, 18.9)
  t.deepEqual(await slotsAfter(said.moved), ['other 10-18:7'])
  await drag(other, 10.05, 15.1)
  t.deepEqual(await slotsAfter(said.moved), ['other 15-18:4'])
  await drag(head, 24.5, 21.5)
  t.is(await panel.getByLabel('คนวัน').inputValue(), '3')
  await panel.getByRole('button', {name: 'บันทึก'}).click()
  t.deepEqual(await slotsAfter(said.placed), ['other 15-18:4', 'head 22-24:3'])
  t.regex(await page.locator('#unplaced').innerText(), /23/)
  t.is(page.url(), month)
  for (const expected of ['other 15-18:4', 'other 10-18:7', 'other 10-16:5', 'head 01-05:5']) {
    await press(page, 'เลิกทำ')
    t.deepEqual(await slotsAfter(said.undone), [expected])
  }
  t.true(await page.getByRole('button', {name: 'เลิกทำ'}).isDisabled())
  await page.locator('.gantt-bar').click()
  await page.waitForURL(/slots\/\w+$/)
})

test.serial('Gantt bars can be moved, resized and added by keyboard, and a change can be undone', async (t) => {
  const {page, month, other, type, slotsAfter} = await chartOfNovember(t)
  await page.goto(`${month}&lang=en`)
  await page.locator('.gantt-bar').focus()
  await type('ArrowRight', 'Escape', 'Shift+ArrowRight', 'ArrowRight')
  t.regex(await page.locator('.gantt-status').innerText(), /9.*15.*Person-days: 5/)
  await type('Enter')
  t.deepEqual(await slotsAfter('The scheduled period was updated'), ['head 09-15:5'])
  await type('End', 'ArrowRight', 'ArrowRight', 'Home', 'ArrowLeft', 'Enter')
  t.deepEqual(await slotsAfter('The scheduled period was updated'), ['head 08-17:8'])
  await type('Control+z')
  t.deepEqual(await slotsAfter('The change was undone'), ['head 09-15:5'])
  await page.locator(`[data-auditor="${other}"] .gantt-add`).focus()
  await type('Enter', 'ArrowRight', 'End', 'ArrowLeft', 'Enter', 'Tab', 'Enter')
  t.deepEqual(await slotsAfter('Added to the schedule'), ['other 02-05:4', 'head 09-15:5'])
})

test.serial(
  'a scheduling conflict is shown beside the Gantt bar, and a warning can be overridden there with a reason',
  async (t) => {
    const {chief, page, month, panel, head, place, drag, type, slotsAfter} = await chartOfNovember(t)
    const leave = {officialId: head, kind: 'training', fromDay: '10/11/2570', toDay: '10/11/2570'}
    await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', leave)
    await place(head, {fromDay: '22/11/2570', toDay: '26/11/2570', personDays: '5'})
    await drag(head, 3.5, 24.5)
    await panel.getByText('22 พ.ย. 2570').waitFor()
    t.is(await panel.getByRole('button', {name: 'บันทึก'}).count(), 0, 'no reason allows one audit twice on a day')
    await type('Escape', 'Shift+ArrowRight', 'Enter')
    await panel.getByLabel('ไม่อยู่ปฏิบัติงาน').waitFor()
    const preview = (await page.locator('.gantt-preview').boundingBox())!
    const box = (await panel.boundingBox())!
    const bar = (await page.locator('.gantt-moving').boundingBox())!
    t.true(Math.abs(preview.x - bar.x - (bar.width * 7) / 5) < 3 && Math.abs(preview.y - bar.y) < 3, 'a week later')
    t.true(Math.abs(box.x - preview.x) < 2 && Math.abs(box.y - preview.y - preview.height) < 10, 'under the preview')
    await type('Space')
    await panel.getByRole('button', {name: 'บันทึก'}).click()
    await panel.locator('#f-reason-error').waitFor()
    await page.keyboard.insertText('อบรมเฉพาะช่วงเช้า')
    await type('Tab', 'Enter')
    t.deepEqual(await slotsAfter(said.moved), ['head 08-12:5', 'head 22-26:5'])
    t.is(page.url(), month)
  },
)

test.serial(
  'moving an auditor’s past assignment after the audit’s final report asks for confirmation and shows the old dates',
  async (t) => {
    const {deps, page, panel, head, drag, slotsAfter} = await chartOfNovember(t)
    deps.clock.today = () => '2027-11-29'
    await deps.db.updateTable('engagement').set({state: 'final-report'}).execute()
    await page.reload()
    await drag(head, 3.5, 10.5)
    await panel.getByText('ช่วงเวลานี้ผ่านไปแล้ว').waitFor()
    t.regex(await panel.innerText(), /1.5\sพ\.ย\.\s2570 → 8.12\sพ\.ย\.\s2570/)
    t.like(await deps.db.selectFrom('engagementSlot').selectAll().execute(), [{fromDay: '2027-11-01'}])
    await panel.getByRole('button', {name: 'บันทึก'}).click()
    t.deepEqual(await slotsAfter(said.moved), ['head 08-12:5'])
  },
)

test.serial('moving a slot that another user has changed shows a conflict error beside its Gantt bar', async (t) => {
  const {deps, panel, head, drag} = await chartOfNovember(t)
  await deps.db.updateTable('engagementSlot').set({version: 2}).execute()
  await drag(head, 3.5, 10.5)
  await panel.getByText(translator('th')('refusal.changed')).waitFor()
  t.like(await deps.db.selectFrom('engagementSlot').selectAll().execute(), [{fromDay: '2027-11-01'}])
})

test.serial('without scripts the button in an auditor’s row opens the form with that auditor ticked', async (t) => {
  const {chief, other} = await setUpUnscheduledEngagement(t)
  const page = await house().holding(chief.cookie, {scripts: 'aborted'})
  await page.goto(chief.client.url + schedule2571Path)
  t.false(await page.locator('[data-undo]').isVisible())
  await page.locator(`[data-auditor="${other}"] .gantt-add`).click()
  t.is(await page.locator('[name=officialId]:checked').inputValue(), other)
})

test.serial('the scheduling form finds the first period in which the whole team is free', async (t) => {
  const {chief, head, place} = await setUpUnscheduledEngagement(t)
  await place(head, {fromDay: '1/11/2570', toDay: '12/11/2570', personDays: '10'})
  const page = await house().holding(chief.cookie)
  await page.goto(chief.client.url + schedule2571Path)
  await follow(page, 'จัดลงปฏิทิน')
  await page.locator('[name=fromDay]').fill('3/11/2570')
  await press(page, 'ค้นหาช่วงแรกที่ทุกคนว่าง')
  await page.getByText('ช่วง 15–26 พ.ย. 2570').waitFor()
  t.deepEqual(await faultsOn(page), [])
  await page.locator('[name=toDay]').press('Enter')
  await page.getByText('จัดเวลาตรวจของปีนี้ครบทุกเรื่องแล้ว').waitFor()
})

/** Lists the bars without a visible whole name, and the names that are cut or that overlap a name or a bar. */
const findLabelProblems = (page: Page) =>
  page.evaluate(`document.fonts.ready.then(() => {
    const boxOf = (label) => {
      const range = document.createRange()
      range.selectNodeContents(label)
      return range.getBoundingClientRect()
    }
    const labels = [...document.querySelectorAll('.gantt-label')]
    const bars = [...document.querySelectorAll('.gantt-bar')]
    const boxes = [...labels.map(boxOf), ...bars.map((bar) => bar.getBoundingClientRect())]
    const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom
    const isInside = (a, b) => a.left >= b.left && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1
    const nameOf = (bar) => bar.closest('.gantt-lane').querySelector('.gantt-label').innerText
    return [
      ...(bars.length > 0 ? [] : ['no bars']),
      ...bars.filter((bar) => !nameOf(bar).startsWith(bar.ariaLabel.split(' · ')[0])).map((bar) => bar.ariaLabel),
      ...labels
        .filter((label, at) => !label.checkVisibility() || !isInside(boxes[at], label.getBoundingClientRect()) ||
          boxes.some((other) => overlap(boxes[at], other)))
        .map((label) => label.textContent),
    ]
  })`)

test.serial(
  'every bar of 60 audits and 12 auditors has its whole name, on a desk, on a phone and in print',
  async (t) => {
    const {deps, chief} = await setUpUnscheduledAuditPlan(t, {items: 60, auditors: 12})
    const longTitle = 'Disbursement of provincial and cluster strategy budgets for the Mekong embankment project'
    const {id} = await deps.db.selectFrom('planItem').select('id').executeTakeFirstOrThrow()
    await deps.db.updateTable('planItem').set({what: longTitle}).where('id', '=', id).execute()
    const page = await house().holding(chief.cookie)
    async function checkLabels(path: string) {
      await page.goto(chief.client.url + path)
      for (const [media, {viewport}] of [
        ['screen', officeScreen],
        ['screen', smallPhoneScreen],
        ['print', officeScreen],
      ] as const) {
        await page.setViewportSize(viewport)
        await page.emulateMedia({media})
        t.deepEqual(await findLabelProblems(page), [], `${path} ${media} ${viewport.width}`)
      }
    }
    await checkLabels(`${scheduleProposal2571Path}&lang=en`)
    await postAndAssertAccepted(
      t,
      chief,
      scheduleProposal2571Path,
      acceptScheduleInput(await readPageJson(chief, scheduleProposal2571Path)),
    )
    for (const view of ['&month=2027-11', '&by=agency', '&lang=th']) await checkLabels(schedule2571Path + view)
    t.truthy(await page.locator('.gantt-label', {hasText: longTitle}).count())
    t.deepEqual([...new Set(await sheetsOf(page))], ['21.0 × 29.7'])
  },
)
