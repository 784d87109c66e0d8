// test/project/status-lines.test.ts checks that every status line has one of the two layouts that are measured here.
import test from 'ava'
import type {Page} from 'playwright-core'
import {postAcceptedForm, setUpMeetingForToday} from '../support/modules/committee/meetings.ts'
import {setUpOfficeForLeaveTests} from '../support/modules/personnel/leave.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})

/** Scrolls to the end, where a change of the page's height moves everything, and returns the controls' positions. */
const measureControls = (page: Page) =>
  page.evaluate(`scrollTo({top: 1e6, behavior: 'instant'}),
    [...document.querySelectorAll('main :is(input, textarea, button, summary)')]
      .map((control) => control.getBoundingClientRect())
      .map(({x, y}) => Math.round(x) + ',' + Math.round(y))
      .join(' ')`)

const showEveryStatus = `for (const line of document.querySelectorAll('[data-said], .upload, .upload-broken')) {
    line.hidden = false
    if (line.matches('[data-said]')) line.textContent = line.closest('form').dataset.waiting
  }
  document.dispatchEvent(new Event('htmx:error'))`

test.serial('status lines appear without moving a control, on a desktop and on a phone', async (t) => {
  const {secretary, members, meeting, items} = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  const pages = [
    [secretary, `${meeting}/proceedings`],
    [secretary, `${meeting}/room`],
    [secretary, `${items[0]}/papers`],
    [members[0]?.client, `${items[0]}#note`],
  ] as const
  for (const [client, path] of pages) {
    const page = await house().holding(client?.cookie ?? '')
    for (const width of [1366, 375]) {
      await page.setViewportSize({width, height: 768})
      await page.goto('about:blank')
      await page.goto(`${secretary.url}${path}`)
      await page.evaluate('document.fonts.ready')
      const before = await measureControls(page)
      await page.evaluate(showEveryStatus)
      t.true(await page.locator('[data-said], .upload-broken').first().isVisible(), path)
      t.is(await measureControls(page), before, `${path} at ${width}`)
    }
  }
})

test.serial('the leave form’s day count fills the room that is reserved for it on a phone', async (t) => {
  const {clerk, id} = await setUpOfficeForLeaveTests(t)
  const page = await house().holding(clerk.cookie ?? '')
  await page.setViewportSize({width: 375, height: 768})
  await page.goto(`${clerk.url}/personnel/leave/officials/${id}/paper`)
  const measure = (selector: string) => page.locator(selector).first().boundingBox()
  const box = await measure('.status-line-tall > :not(#count), #count > *')
  const room = await measure('.status-line-tall')
  t.true((room?.height ?? 0) - (box?.height ?? 0) <= 24, `${room?.height} ${box?.height}`)
})
