import test, {type ExecutionContext} from 'ava'
import type {Page} from 'playwright-core'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../support/modules/committee/meetings.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

/**
 * Starts a meeting with two items and opens the first. `windowOf` opens the meeting room page, and `savedOf` reads an
 * item's saved discussion notes.
 */
async function roomOfTwo(t: ExecutionContext) {
  const {secretary, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput(), agendaItemInput({title: 'เรื่องที่สอง', secrecy: 'secret'})],
  })
  const [first = '', second = ''] = items
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${first}/opening`)
  const windowOf = async () => {
    const page = await house().holding(secretary.cookie ?? '', {refusals: 'expected'})
    await page.goto(`${secretary.url}${meeting}/room`)
    return page
  }
  const savedOf = async (item: string): Promise<string> =>
    (await secretary.getJson(`${item}/discussion`)).json().form.fields.discussion.value
  return {secretary, meeting, first, second, windowOf, savedOf}
}

const notes = (page: Page) => page.getByLabel(/ข้ออภิปราย/)
const said = (page: Page, words: string | RegExp) => page.locator('[data-said]').getByText(words).waitFor()

test.serial(
  'discussion notes typed during a slow autosave are also saved, and to the correct agenda item',
  async (t) => {
    const {first, second, windowOf, savedOf} = await roomOfTwo(t)
    const page = await windowOf()
    let line = Promise.withResolvers<void>()
    await page.route('**/discussion', async (route) => {
      await line.promise
      await route.continue()
    })
    const sent = page.waitForRequest(/discussion/)
    await notes(page).pressSequentially('ประธานแจ้ง')
    await sent
    await notes(page).pressSequentially(' ที่ประชุมซักถาม')
    line.resolve()
    await said(page, 'บันทึกแล้ว')
    t.is(await notes(page).inputValue(), 'ประธานแจ้ง ที่ประชุมซักถาม')
    t.is(await savedOf(first), 'ประธานแจ้ง ที่ประชุมซักถาม')

    line = Promise.withResolvers()
    await notes(page).pressSequentially(' ไม่มีข้อสังเกต')
    await page.getByRole('button', {name: 'ที่ประชุมรับทราบ'}).click()
    await page.getByRole('button', {name: 'เริ่มพิจารณา'}).first().click()
    await page.locator('#current').getByText('เรื่องที่สอง').waitFor()
    t.is(await notes(page).inputValue(), '', 'the next item begins empty')
    line.resolve()
    for (let waited = 0; !(await savedOf(first)).endsWith('ไม่มีข้อสังเกต') && waited < 200; waited++)
      await page.waitForTimeout(100)
    t.is(await savedOf(first), 'ประธานแจ้ง ที่ประชุมซักถาม ไม่มีข้อสังเกต', 'the last words came from the next page')
    t.is(await savedOf(second), '')
  },
)

test.serial('a failed autosave of discussion notes is reported, and is retried until it succeeds', async (t) => {
  const {first, windowOf, savedOf} = await roomOfTwo(t)
  const page = await windowOf()
  await page.route('**/discussion', (route) => route.fulfill({status: 503, body: ''}), {times: 1})
  await notes(page).fill('ถ้อยคำที่ต้องไม่หาย')
  await said(page, 'ยังบันทึกไม่สำเร็จ')
  await said(page, /^บันทึกแล้ว/)
  t.is(await savedOf(first), 'ถ้อยคำที่ต้องไม่หาย')
})

test.serial(
  'when two windows edit the same notes, the second shows the first one’s text and asks before overwriting it',
  async (t) => {
    const {first, windowOf, savedOf} = await roomOfTwo(t)
    const one = await windowOf()
    const other = await windowOf()
    await notes(one).fill('จากหน้าต่างแรก')
    await said(one, 'บันทึกแล้ว')
    await notes(other).fill('จากหน้าต่างที่สอง')
    await said(other, /มีการบันทึกข้อความจากหน้าต่างอื่นแล้ว[\s\S]*จากหน้าต่างแรก/)
    t.is(await savedOf(first), 'จากหน้าต่างแรก', 'nothing is written over unasked')
    await notes(other).fill('จากหน้าต่างแรก จากหน้าต่างที่สอง')
    await other.getByRole('button', {name: 'บันทึกข้ออภิปราย'}).click()
    await said(other, /^บันทึกแล้ว/)
    t.is(await savedOf(first), 'จากหน้าต่างแรก จากหน้าต่างที่สอง')
  },
)

test.serial('a form draft belongs to one record only, and is cleared once the form is saved', async (t) => {
  const {meeting, windowOf, first} = await roomOfTwo(t)
  const page = await windowOf()
  const origin = new URL(page.url()).origin
  await page.goto(`${origin}${meeting}/items/new`)
  const proposal = page.getByLabel('ข้อเสนอให้ที่ประชุมพิจารณา')
  await proposal.fill('ข้อเสนอที่พิมพ์ค้างไว้')
  await page.goto(`${origin}${first}`, {waitUntil: 'commit'})
  await page.goto(`${origin}${meeting}/items/new`)
  t.is(await proposal.inputValue(), 'ข้อเสนอที่พิมพ์ค้างไว้')
  await page.getByLabel('เรื่อง', {exact: true}).fill('เรื่องที่สาม')
  await page.getByRole('button', {name: 'เพิ่มเรื่อง'}).click()
  await page.waitForURL((url) => !url.pathname.endsWith('/new'))
  await page.goto(`${origin}${meeting}/items/new`)
  t.is(await proposal.inputValue(), '')
})

test.serial('on a phone, the link to the next agenda item shows its whole label', async (t) => {
  const {secretary, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput(), agendaItemInput({title: 'สอง'}), agendaItemInput({title: 'สาม', secrecy: 'secret'})],
  })
  const page = await house().holding(secretary.cookie ?? '', {viewport: {width: 375, height: 740}})
  for (const lang of ['th', 'en']) {
    await page.goto(`${secretary.url}${items[1]}?lang=${lang}`)
    t.true(await page.locator('.item-turn [rel=next]').evaluate((link) => link.scrollWidth <= link.clientWidth), lang)
  }
})
