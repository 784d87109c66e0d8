import test from 'ava'
import {extractPdfPages} from '../support/formats/pdf.ts'
import {setUpDocumentArchive} from '../support/services/issued.ts'
import {getSharedBrowser} from './browser.ts'

test.serial(
  'when several letters are printed together, page numbers restart for each letter and are omitted on its first page',
  async (t) => {
    const {client, issue} = await setUpDocumentArchive(t)
    const page = await (await getSharedBrowser()).newPage()
    t.teardown(() => page.close())
    const pageBreak = '<div class="page-break"></div>'
    const letter = `<div class="garuda-room"></div><p>letter</p>${pageBreak}<p>annex</p>`
    for (const mark of ['', '<p class="secrecy">ลับ</p>']) {
      const {print} = await issue(mark + [letter, letter, letter].join(pageBreak) + mark, {afterwards: 1})
      await page.goto(client.url + print)
      const pages = await extractPdfPages(await page.pdf({preferCSSPageSize: true}))
      t.deepEqual(
        pages.map((text) => text.replace(/[^\d-]/g, '')),
        ['', '-2-', '', '-2-', '', '-2-'],
      )
    }
  },
)
