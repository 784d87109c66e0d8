import test from 'ava'
import type {Page} from 'playwright-core'
import type {Client} from '../support/app.ts'
import {buildPdfUpload} from '../support/formats/pdf.ts'
import {attachItemEnclosures, setUpMeetingWithEnclosures} from '../support/modules/committee/packs.ts'
import {lastPathSegment, setPackPageLabels} from '../support/modules/committee/page-labels.ts'
import {sampleFileBytes} from '../support/services/files.ts'
import {getSharedBrowser} from './browser.ts'
import {collectBrowserErrors} from './browser-errors.ts'
import {findAxeViolations, findHorizontalOverflow} from './checks.ts'

async function goTo(page: Page, number: string) {
  await page.getByLabel('ไปที่หน้า').fill(number)
  await page.getByRole('button', {name: 'ไป', exact: true}).click()
}

/** Waits until the pack page with this label has scrolled to the top of the screen, just below the go-to-page form. */
const atTop = (page: Page, label: string) =>
  page.waitForFunction((wanted) => {
    const target = Reflect.get(globalThis, 'document').querySelector(':target')
    return target.textContent === wanted && Math.abs(target.getBoundingClientRect().top - 70) < 15
  }, label)

test.serial(
  'on a phone, jumping to a page of the meeting pack keeps that page in view and loads only nearby pages',
  async (t) => {
    t.timeout(180_000)
    const {deps, secretary, member, meeting, last} = await setUpMeetingWithEnclosures(t)
    const pictures = Array.from({length: 12}, (_, at) => ({
      field: 'files',
      name: `ภาพ ${at + 1}.png`,
      bytes: sampleFileBytes.png,
    }))
    await attachItemEnclosures(t, secretary, last, pictures.slice(0, 6))
    await attachItemEnclosures(
      t,
      secretary,
      last,
      pictures.slice(6),
      await buildPdfUpload('แผน.pdf', 'หนึ่ง', 'สอง', 'สาม', 'สี่'),
    )
    const papers: {id: string}[] = (await secretary.getJson(last)).json().papers
    const labels = papers.map(({id}, at) => [id, at === 13 ? '42 42ก 42ข 43' : `${29 + at}`])
    await setPackPageLabels(deps, meeting, {[lastPathSegment(last)]: '28', ...Object.fromEntries(labels)})
    const complaints: string[] = []
    async function phoneOf({url, cookie}: Client) {
      const context = await (await getSharedBrowser()).newContext({
        baseURL: url,
        locale: 'th-TH',
        viewport: {width: 375, height: 800},
      })
      t.teardown(() => context.close())
      const [name = '', ...value] = (cookie ?? '').split('=')
      await context.addCookies([{name, value: value.join('='), url}])
      collectBrowserErrors(context, complaints, {scripts: true, refusals: false})
      // Turns off scroll anchoring to simulate the iPhone's browser, which does not support it.
      await context.addInitScript(
        `addEventListener('DOMContentLoaded', () => { document.body.style.overflowAnchor = 'none' })`,
      )
      return context.newPage()
    }

    const phone = await phoneOf(member.client)
    await phone.goto(meeting)
    await goTo(phone, '๔๒ก')
    await phone.locator(':target + div canvas[data-drawn]').waitFor()
    await atTop(phone, 'หน้า 42ก')
    const isLoaded = () => phone.getByAltText('ภาพ 6').evaluate((image) => Reflect.get(image, 'naturalWidth') > 0)
    t.false(await isLoaded())
    t.deepEqual([...(await findHorizontalOverflow(phone)), ...(await findAxeViolations(phone))], [])
    await goTo(phone, '36')
    while (!(await isLoaded())) await phone.evaluate('new Promise(requestAnimationFrame)')
    await atTop(phone, 'หน้า 36')

    const secretarys = await phoneOf(secretary)
    await secretarys.goto(last)
    await goTo(secretarys, '42')
    await secretarys.locator(':target + div canvas[data-drawn]').waitFor()
    await atTop(secretarys, 'หน้า 42')
    await secretarys.goto(`${last}/papers`)
    await secretarys
      .locator('[type=file]')
      .setInputFiles(['ข.png', 'ก.png'].map((name) => ({name, mimeType: 'image/png', buffer: sampleFileBytes.png})))
    t.deepEqual(await secretarys.locator('.chosen-files li').allInnerTexts(), ['ข.png', 'ก.png'])
    t.deepEqual(complaints, [])
  },
)
