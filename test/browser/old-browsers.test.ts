import {drawObject, PDFDocument, scale} from '@cantoo/pdf-lib'
import test, {type ExecutionContext} from 'ava'
import type {BrowserContextOptions, Page} from 'playwright-core'
import {attachItemEnclosures, setUpMeetingWithEnclosures} from '../support/modules/committee/packs.ts'
import {setUpDocumentArchive} from '../support/services/issued.ts'
import {rewriteResponses, simulateOldBrowser} from './old-browser.ts'
import {setUpBrowserApp} from './support.ts'

const house = setUpBrowserApp({seed: async () => undefined})
const phone = {viewport: {width: 375, height: 760}}

/** Sets up a meeting with enclosures, and returns a function that opens one of its pages in a simulated old browser. */
async function setUpMeeting(t: ExecutionContext, who: 'member' | 'secretary', options: BrowserContextOptions = {}) {
  const office = await setUpMeetingWithEnclosures(t)
  const {url, cookie} = who === 'member' ? office.member.client : office.secretary
  return {...office, page: await simulateOldBrowser(await house().holding(cookie ?? '', {baseURL: url, ...options}))}
}

const styleOf = (page: Page, selector: string, property: string, pseudo = '') =>
  page.evaluate<string>(`getComputedStyle(document.querySelector('${selector}'), '${pseudo}')['${property}']`)

/** Waits until a page of the reader is drawn, and returns the share of its colour values that are dark. */
async function darkShareOf(page: Page, index: number): Promise<number> {
  const sheet = page.locator('.enclosure-pages > div').nth(index)
  await page.evaluate(`document.querySelectorAll('.enclosure-pages > div')[${index}].scrollIntoView()`)
  return sheet.locator('canvas[data-drawn]').evaluate((canvas) => {
    const {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height)
    return data.filter((value: number) => value < 100).length / data.length
  })
}

/** Builds a PDF as scanners make them, with two black pages: a JPEG picture, and a picture in the fax format. */
async function buildScannedPdf(jpeg: Uint8Array): Promise<Uint8Array> {
  const pdf = await PDFDocument.create()
  pdf.addPage([64, 64]).drawImage(await pdf.embedJpg(jpeg), {width: 64, height: 64})
  // In this format, one set bit repeats the previous row.
  const fax = pdf.context.stream(new Uint8Array(8).fill(255), {
    Subtype: 'Image',
    Width: 64,
    Height: 64,
    ColorSpace: 'DeviceGray',
    BitsPerComponent: 1,
    Filter: 'CCITTFaxDecode',
    DecodeParms: {K: -1, Columns: 64, BlackIs1: true},
  })
  const page = pdf.addPage([64, 64])
  const name = page.node.newXObject('Fax', pdf.context.register(fax))
  page.pushOperators(scale(64, 64), drawObject(name))
  return pdf.save()
}

test.serial('without newer built-ins, the reader draws scanned pages', async (t) => {
  const {page, secretary, last} = await setUpMeeting(t, 'member')
  await page.setContent('<body bgcolor="black">')
  const bytes = await buildScannedPdf(await page.screenshot({type: 'jpeg'}))
  await attachItemEnclosures(t, secretary, last, {field: 'files', name: 'สแกน.pdf', bytes})
  await page.goto(last)
  for (const index of [1, 2]) t.true((await darkShareOf(page, index)) > 0.5, `page ${index}`)
})

test.serial('without newer built-ins, a member sees the text of an enclosure, and notes are saved', async (t) => {
  const {page, first} = await setUpMeeting(t, 'member')
  await page.goto(first)
  const share = await darkShareOf(page, 0)
  t.true(share > 0.0001 && share < 0.01, `${share}`)
  await page.locator('form[data-autosave] textarea').fill('ถามเรื่องน้ำหนักคะแนน')
  await page.locator('[data-said]').getByText('บันทึกแล้ว').waitFor()
})

test.serial('when PDF.js cannot run, the reader shows a link that downloads the enclosure', async (t) => {
  const {page, first} = await setUpMeeting(t, 'member')
  await rewriteResponses(page, /pdfjs\.mjs$/, () => 'not a script')
  await page.goto(first)
  await page.locator('.enclosure-pages').scrollIntoViewIfNeeded()
  const link = page.locator('.enclosure-pages').getByRole('link', {name: 'โปรดดาวน์โหลด'}).first()
  const [download] = await Promise.all([page.waitForEvent('download'), link.click()])
  t.regex(download.suggestedFilename(), /\.pdf$/)
})

test.serial('without popovers, the menu of a phone starts closed, opens, and closes again', async (t) => {
  const {page, meeting} = await setUpMeeting(t, 'member', phone)
  await page.goto(meeting)
  const rail = page.locator('#rail')
  t.false(await rail.isVisible())
  for (const close of [() => page.mouse.click(360, 400), () => page.keyboard.press('Escape')]) {
    await page.getByRole('button', {name: 'เมนู', exact: true}).click()
    t.true(await rail.isVisible())
    await close()
    t.false(await rail.isVisible())
  }
  await page.evaluate(`document.querySelector('main').append(Object.assign(document.createElement('a'),
    {href: '#followed', style: 'position: fixed; inset: 380px 0 0 340px'}))`)
  await page.getByRole('button', {name: 'เมนู', exact: true}).click()
  await page.mouse.click(360, 400)
  t.deepEqual([await rail.isVisible(), new URL(page.url()).hash], [false, ''])
  await page.setViewportSize({width: 1024, height: 768})
  t.like(await rail.boundingBox(), {x: 0, width: 240})
})

test.serial('without :has(:target), the tabs of a record show their panels, also after going back', async (t) => {
  const {page, meeting} = await setUpMeeting(t, 'secretary')
  await page.goto(meeting)
  const shownPanels = () =>
    page.locator('.tab-panel').evaluateAll((panels) => panels.filter((it) => it.offsetParent).map(({id}) => id))
  const first = await shownPanels()
  await page.locator('.record-tabs [href="#tab-history"]').click()
  t.deepEqual(await shownPanels(), ['tab-history'])
  await page.goBack()
  await page.locator('#tab-history').waitFor({state: 'hidden'})
  t.deepEqual(await shownPanels(), first)
})

test.serial('without newer CSS, a ticked radio button has its mark and a select has its arrow', async (t) => {
  const {page, meeting} = await setUpMeeting(t, 'secretary')
  await page.goto(`${meeting}/items/new`)
  await page.locator('[name=secrecy]').last().check()
  t.regex(await styleOf(page, '[name=secrecy]:checked', 'webkitMaskImage', '::before'), /^url/)
  t.regex(await styleOf(page, 'select', 'backgroundImage'), /stroke='%23/)
})

test.serial('where buttons get no focus, the calendar stays open while its arrows change the month', async (t) => {
  const {page} = await setUpMeeting(t, 'secretary')
  await page.goto('/meetings/new')
  const date = page.getByRole('textbox', {name: 'วันประชุม'})
  await date.fill('25/1/2570')
  const button = page.locator('[data-calendar]').first()
  await button.click()
  await page.locator('.calendar-next').click()
  t.true(await page.locator('.day-picker').isVisible())
  await page.getByRole('button', {name: '9 กุมภาพันธ์ 2570', exact: true}).click()
  t.is(await date.inputValue(), '9/2/2570')
  await button.click()
  await button.click()
  t.is(await page.locator('.day-picker').count(), 0)
})

test.serial('without requestSubmit, a script submits a form with its validation and its button’s value', async (t) => {
  const {page} = await setUpMeeting(t, 'secretary')
  await page.goto('/meetings/new')
  const sent = await page.evaluate(`{
    const form = document.createElement('form')
    form.innerHTML = '<input required><button name="next" value="yes"></button>'
    document.body.append(form)
    const sent = []
    form.addEventListener('submit', (event) => (event.preventDefault(), sent.push(event.submitter.value)))
    form.requestSubmit()
    form.elements[0].value = 'filled'
    form.requestSubmit(form.elements.next)
    sent
  }`)
  t.deepEqual(sent, ['yes'])
})

test.serial('a changed form asks before it is left in the way that Chrome 109 needs', async (t) => {
  const {page} = await setUpMeeting(t, 'secretary')
  await page.goto('/meetings/new')
  await page.getByLabel('สถานที่').fill('ห้องประชุม')
  const returnValue = await page.evaluate(`{
    const event = Object.defineProperty(new Event('beforeunload'), 'returnValue', {value: '', writable: true})
    dispatchEvent(event)
    event.returnValue
  }`)
  t.truthy(returnValue)
})

test.serial('only a browser below the supported versions shows a notice, which needs no script', async (t) => {
  const {secretary, meeting} = await setUpMeetingWithEnclosures(t)
  const visit = {baseURL: secretary.url, scripts: 'aborted' as const}
  for (const [page, path, text] of [
    [await house().holding(secretary.cookie ?? '', visit), meeting, 'เบราว์เซอร์นี้เป็นรุ่นเก่า'],
    [await house().visitor(visit), '/sign-in?lang=en', 'This browser is too old'],
  ] as const) {
    await page.goto(path)
    t.false(await page.getByText(text).isVisible())
    await rewriteResponses(page, /\.css$/, (css) => css.replaceAll('math-style', 'x-math-style'))
    await page.reload()
    t.true(await page.getByText(text).isVisible())
  }
})

test.serial('the print page warns only in a browser that prints no page numbers', async (t) => {
  const {client, issue} = await setUpDocumentArchive(t)
  const {print} = await issue('<p>letter</p>', {afterwards: 1})
  const page = await house().visitor()
  const warning = page.getByText('เบราว์เซอร์นี้ไม่พิมพ์เลขหน้า')
  await page.goto(client.url + print)
  t.false(await warning.isVisible())
  await (await simulateOldBrowser(page)).reload()
  t.true(await warning.isVisible())
  await page.emulateMedia({media: 'print'})
  t.false(await warning.isVisible())
})
