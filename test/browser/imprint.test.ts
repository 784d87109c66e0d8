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
