import test from 'ava'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {setUpDocumentArchive} from '../../support/services/issued.ts'

testIfLibreOfficeInstalled(test)('the QR code does not change the page breaks of a Word file', async (t) => {
  const {client, issue} = await setUpDocumentArchive(t)
  const files = []
  for (const afterwards of [0, 1])
    files.push(await downloadBytes(client, `${(await issue('<p>line</p>'.repeat(60), {afterwards})).print}?as=word`))
  const [withCode, without] = renderWordPages(files).map((pages) => pages.map((page) => page.split('line').length))
  t.deepEqual(withCode, without)
})
