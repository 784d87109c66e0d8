import test from 'ava'
import {setUpMeetingWithManualClock} from '../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../support/modules/committee/meetings.ts'
import {setUpUnrecordedPastMeeting} from '../support/modules/committee/proceedings.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

for (const width of [1366, 375])
  test.serial(
    `at ${width} pixels, typed meeting proceedings survive closing the tab and appear in the minutes`,
    async (t) => {
      const {secretary, meeting, minutes} = await setUpUnrecordedPastMeeting(t, [
        agendaItemInput(),
        agendaItemInput({title: 'เรื่องที่สอง'}),
      ])
      const open = async () => {
        const page = await house().holding(secretary.cookie ?? '')
        await page.setViewportSize({width, height: 800})
        await page.goto(`${secretary.url}${meeting}/proceedings`)
        return page
      }
      const first = await open()
      await first.getByLabel('เลิกประชุมเวลา').fill('11.45')
      for (const present of await first.getByLabel('มาที่ห้องประชุม').all()) await present.check()
      const voted = first.locator('.proceedings-item').first()
      t.false(await voted.getByLabel('มติ หรือข้อเสนอ').isVisible())
      await voted.getByLabel('ข้ออภิปราย').fill('ประธานชี้แจงเพิ่มเติม')
      await voted.getByLabel('ลงคะแนน', {exact: true}).check()
      await voted.getByRole('textbox', {name: 'เห็นชอบ', exact: true}).fill('4')
      await voted.getByRole('textbox', {name: 'ไม่เห็นชอบ', exact: true}).fill('1')
      await voted.locator('.proceedings-rare > summary').click()
      await voted.getByRole('combobox', {name: 'นายปิติ ยินดี'}).selectOption('out')
      await first.locator('[data-said]').getByText('บันทึกร่างแล้ว').waitFor()
      t.deepEqual([await findHorizontalOverflow(first), await findAxeViolations(first)], [[], []])
      await first.close()

      const second = await open()
      await second.getByLabel('มีมติโดยไม่มีผู้คัดค้าน').last().check()
      await second.getByRole('button', {name: 'บันทึกและจัดทำร่างรายงานการประชุม'}).click()
      await second.waitForURL(/minutes$/)
      const [decided, assented] = (await minutes()).parts[3].items
      t.regex([...decided.paragraphs, ...decided.resolution].join(), /ปิติ.*ประธานชี้แจงเพิ่มเติม.*เห็นชอบตามที่เสนอ.*เห็นชอบ 4/)
      t.is(assented.resolution[0], 'เห็นชอบตามที่เสนอ')
    },
  )

test.serial('a form that is saved after confirming a warning leaves no draft in the browser', async (t) => {
  const {secretary, meeting, items, post, at} = await setUpMeetingWithManualClock(t)
  for (const path of [meeting, items[0]]) await post(`${path}/opening`)
  const page = await house().holding(secretary.cookie ?? '', {refusals: 'expected'})
  async function saveAfterWarning(path: string, label: string, button: string) {
    await page.goto(`${secretary.url}${path}`)
    await page.getByLabel(label).first().fill(`${label} ร่างประกาศ พ.ศ. …`)
    const submit = page.getByRole('button', {name: button})
    await submit.click()
    await page.getByText(/จะระบุข้อความว่า/).waitFor()
    await submit.click()
    await page.locator('.flash').waitFor()
    t.deepEqual(await page.evaluate('Object.keys(sessionStorage).filter((key) => key.startsWith("draft "))'), [], path)
  }
  await saveAfterWarning(`${items[0]}/resolution?way=assent`, 'ข้อความมติ', 'บันทึกมติและปิดเรื่อง')
  at('09:40')
  await post(`${meeting}/ending`)
  await saveAfterWarning(`${meeting}/proceedings`, 'มติ หรือข้อเสนอ', 'บันทึกการแก้ไข')
})

test.serial(
  'the sheet for ten items shows only the usual controls, and its Save button takes the first press',
  async (t) => {
    const agenda = Array.from({length: 10}, () => agendaItemInput())
    const {secretary, meeting} = await setUpUnrecordedPastMeeting(t, agenda)
    const page = await house().holding(secretary.cookie ?? '')
    await page.goto(`${secretary.url}${meeting}/proceedings`)
    const controls = await page
      .locator('form.proceedings :is(input, select, textarea, button, summary):visible')
      .count()
    t.is(controls, 77)
    await page.getByLabel('เลิกประชุมเวลา').fill('11.45')
    for (const label of ['มาที่ห้องประชุม', 'รับทราบ'])
      for (const choice of await page.getByLabel(label, {exact: true}).all()) await choice.check()
    await page.locator('[name=takenBy]').fill('นางจด ครบถ้วน')
    await page.locator('[data-said]').getByText('บันทึกร่างแล้ว').waitFor()
    await page.evaluate(`scrollTo({top: 1e6, behavior: 'instant'})`)
    const save = page.getByRole('button', {name: 'บันทึกและจัดทำร่างรายงานการประชุม'})
    const box = await save.boundingBox()
    await page.mouse.move((box?.x ?? 0) + 20, (box?.y ?? 0) + 5)
    await page.mouse.down()
    t.deepEqual(await save.boundingBox(), box)
    await page.mouse.up()
    await page.waitForURL(/minutes$/)
  },
)
