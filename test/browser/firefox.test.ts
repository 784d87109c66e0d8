import test from 'ava'
import {extractPdfPages} from '../support/formats/pdf.ts'
import {setUpMeetingWithEnclosures} from '../support/modules/committee/packs.ts'
import {firefoxPath, launchFirefox} from '../support/system/firefox.ts'

const testIfFirefoxInstalled = firefoxPath ? test.serial : test.serial.skip

testIfFirefoxInstalled('in Firefox, a member reads an enclosure and takes notes, and a secretary prints', async (t) => {
  t.timeout(240_000)
  const {member, secretary, meeting, first} = await setUpMeetingWithEnclosures(t)
  const browser = await launchFirefox()
  t.teardown(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  const errors: unknown[] = []
  page.on('pageerror', (error) => errors.push(error))
  async function open({url, cookie}: typeof secretary, path: string) {
    const [name = '', ...value] = (cookie ?? '').split('=')
    await browser.setCookie({name, value: value.join('='), domain: new URL(url).hostname, path: '/'})
    await page.goto(url + path)
  }
  const waitForText = (selector: string, text: string) =>
    page.waitForSelector(`${selector}::-p-text(${text})`, {visible: true})

  await open(member.client, first)
  t.false(await (await page.$('.old-browser'))?.isVisible())
  await (await page.$('.enclosure-pages'))?.scrollIntoView()
  await page.waitForSelector('canvas[data-drawn]')
  await page.type('form[data-autosave] textarea', 'ถามเรื่องคะแนน')
  await waitForText('[data-said]', 'บันทึกแล้ว')
  await page.reload()
  t.is(await page.$eval('form[data-autosave] textarea', (field) => field.defaultValue), 'ถามเรื่องคะแนน')

  await open(secretary, `${meeting}/print`)
  await waitForText('.print-warning', 'เบราว์เซอร์นี้ไม่พิมพ์เลขหน้า')
  const mark = '<p class="secrecy" data-label="ลับมาก"><strong>ลับมาก</strong></p>'
  const sheet = mark + '<p class="paper-text">line</p>'.repeat(80) + mark
  await page.evaluate(`document.querySelector('.sheet').innerHTML = ${JSON.stringify(sheet)}`)
  const pdf = await page.pdf({format: 'A4'})
  const pages = await extractPdfPages(new Uint8Array(pdf))
  t.true(pages.length > 2)
  t.deepEqual(
    pages.map((text) => text.match(/มาก/g)?.length),
    pages.map(() => 2),
  )
  t.is(pages.join('').match(/line/g)?.length, 80)
  t.deepEqual(errors, [])
})
