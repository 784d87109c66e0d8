import test from 'ava'
import type {Page} from 'playwright-core'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../support/modules/committee/meetings.ts'
import {setUpMinutesToAdopt} from '../support/modules/committee/proceedings.ts'
import {openRenderedForm} from '../support/pages/long-form.ts'
import {countForms} from './count-forms.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

/** Enters the counts of a vote by show of hands. */
async function vote(page: Page, votesFor: string, against: string) {
  await page.getByRole('textbox', {name: 'เห็นชอบ', exact: true}).fill(votesFor)
  await page.getByRole('textbox', {name: 'ไม่เห็นชอบ', exact: true}).fill(against)
}

const textOf = (page: Page): Promise<string> => page.locator('main').innerText()

test.serial(
  'a motion is voted down, the record is corrected afterwards, and the next meeting confirms the minutes',
  async (t) => {
    const motion = {title: 'ลงโทษทางวินัย', proposal: 'ลงโทษปลดออกจากราชการ'}
    const office = await setUpMeetingForToday(t, {items: [agendaItemInput(motion)]})
    const {secretary, members, meeting, committeeId} = office
    await postAcceptedForm(t, secretary, `${meeting}/opening`)
    const page = await house().holding(secretary.cookie ?? '')
    const open = (path: string) => page.goto(`${secretary.url}${path}`)

    await open(`${meeting}/room`)
    await page.getByRole('button', {name: 'เริ่มพิจารณา'}).click()
    await page.getByRole('link', {name: 'ลงมติ'}).click()
    await page.getByRole('link', {name: 'ยกมือ'}).click()
    await vote(page, '2', '3')
    await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()
    await page.getByText(/จะระบุข้อความว่า/).waitFor()
    await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()
    await page.getByText(/เห็นชอบ 2 ไม่เห็นชอบ 3 .*ไม่ผ่าน/).waitFor()
    await page.locator('summary', {hasText: 'เลิกประชุม'}).click()
    await page.getByRole('button', {name: 'เลิกประชุม'}).click()

    await open(meeting)
    await page.locator('summary', {hasText: 'เพิ่มเติม'}).click()
    await page.getByRole('link', {name: 'แก้ไขผลการประชุม'}).click()
    await page.getByLabel('เริ่มประชุมเวลา').fill('๐๙.๓๕ น.')
    await page.getByLabel('เลิกประชุมเวลา').fill('11.20')
    await vote(page, '2', '4')
    await page.getByRole('textbox', {name: 'งดออกเสียง'}).fill('0')
    await page.getByRole('button', {name: 'บันทึกการแก้ไข'}).click()
    await page.getByText('บันทึกผลการประชุมแล้ว').waitFor()

    const minutes = `${meeting}/minutes`
    await postAcceptedForm(t, secretary, `${minutes}/sending`)
    await postAcceptedForm(t, members[0]?.client ?? secretary, `${minutes}/remarks`, {
      text: 'ขอให้บอกเหตุผลของเสียงข้างน้อย',
    })
    const plan = {committeeId, heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'}
    const next = await postAcceptedForm(t, secretary, '/meetings', plan)
    await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
    for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
    await postAcceptedForm(t, secretary, `${next}/opening`)
    await open(`${next}/room`)
    await page.getByRole('button', {name: 'เริ่มพิจารณา'}).first().click()
    await page.getByRole('link', {name: 'ลงมติ'}).click()
    await page.getByLabel(/ขอให้บอกเหตุผลของเสียงข้างน้อย/).fill('กรรมการเสียงข้างน้อยไม่ได้ขอบันทึกเหตุผล')
    await page.getByRole('button', {name: 'บันทึกมติและปิดเรื่อง'}).click()

    await open(minutes)
    const message = await textOf(page)
    for (const text of [
      'รับรองแล้ว',
      'เริ่มประชุมเวลา 09.35 น.',
      'เลิกประชุมเวลา 11.20 น.',
      'กรรมการเสียงข้างน้อยไม่ได้ขอบันทึกเหตุผล',
    ])
      t.true(message.includes(text), `${text} in ${message}`)
    t.regex(message, /ไม่เห็นชอบข้อเสนอต่อไปนี้: ลงโทษปลดออกจากราชการ/)
    t.regex(message, /เห็นชอบ 2 เสียง ไม่เห็นชอบ 4 เสียง/)
    await open(meeting)
    t.is(await page.getByRole('link', {name: 'แก้ไขผลการประชุม'}).count(), 0, 'the minutes stand')
  },
)

test.serial('adopting minutes with a correction takes two forms', async (t) => {
  const {secretary, meeting, next} = await setUpMinutesToAdopt(t)
  await (await openRenderedForm(secretary, `${meeting}/minutes/completion`)).submit({completedOn: '18/1/2570'})
  const page = await house().holding(secretary.cookie ?? '')
  const forms = countForms(page)
  await page.goto(`${secretary.url}${next}`)
  await page.getByRole('link', {name: 'บันทึกผลการประชุม'}).first().click()
  await page.getByLabel('เลิกประชุมเวลา').fill('10.30')
  for (const present of await page.getByLabel('มาที่ห้องประชุม').all()) await present.check()
  await page.getByLabel('มีมติโดยไม่มีผู้คัดค้าน').check()
  await page.getByLabel('มติ หรือข้อเสนอ').fill('รับรอง โดยแก้จำนวนเงินเป็น 60,000 บาท')
  await page.getByLabel('ที่ประชุมให้แก้ไขรายงาน').check()
  await page.getByRole('button', {name: 'บันทึกและจัดทำร่างรายงานการประชุม'}).click()

  await page.locator('.notice', {hasText: 'โดยแก้จำนวนเงินเป็น'}).waitFor()
  await page.getByLabel('ข้ออภิปราย').fill('งบประมาณ 60,000 บาท')
  await page.getByRole('button', {name: 'บันทึกและรับรองรายงาน'}).click()
  await page.waitForURL(/minutes$/)
  t.regex(await textOf(page), /รับรองแล้ว.*งบประมาณ 60,000 บาท.*แก้ไขตามมติที่ประชุม/s)
  t.is(forms.length, 2)
})
