import test from 'ava'
import {extractPdfPages} from '../support/formats/pdf.ts'
import {setUpDocumentArchive} from '../support/services/issued.ts'
import {getSharedBrowser} from './browser.ts'

test.serial('the QR code and hash are printed on an issued document without changing its page breaks', async (t) => {
  const {client, issue} = await setUpDocumentArchive(t)
  const page = await (await getSharedBrowser()).newPage()
  t.teardown(() => page.close())
  async function printed(afterwards: number) {
    await page.goto(client.url + (await issue('<p>line</p>'.repeat(40), {afterwards})).print)
    await page.evaluate('document.querySelector(".imprint img")?.decode()')
    const pdf = await page.pdf({preferCSSPageSize: true})
    t.is(pdf.includes('/Subtype /Image'), afterwards === 0)
    return extractPdfPages(pdf)
  }
  const lines = (pages: string[]) => pages.map((each) => each.split('line').length)
  const pages = await printed(0)
  t.true(pages.length > 1)
  for (const each of pages) t.regex(each, /( ?[\da-f]{8}){4}/)
  t.deepEqual(lines(pages), lines(await printed(1)))
})

test.serial(
  'in a browser that cannot print in the margins, the QR code is printed below the contact lines',
  async (t) => {
    const {client, issue} = await setUpDocumentArchive(t)
    const page = await (await getSharedBrowser()).newPage()
    t.teardown(() => page.close())
    await page.addInitScript('delete window.CSSMarginRule')
    await page.emulateMedia({media: 'print'})
    for (const lineCount of [1, 2, 3, 4]) {
      const contact = '<span>โทร. 0 4200 0000</span>'
      const foot = `<p class="sign-foot">${Array(lineCount).fill(contact).join('<br>')}</p>`
      await page.goto(client.url + (await issue(`<div class="sign-line"><p>ผู้ว่าราชการจังหวัด</p></div>${foot}`)).print)
      const lastLine = (await page.locator('.sign-foot span').last().boundingBox())!
      t.true((await page.locator('.imprint').boundingBox())!.y >= lastLine.y + lastLine.height, `${lineCount} lines`)
    }
  },
)
