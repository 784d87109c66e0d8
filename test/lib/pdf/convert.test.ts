import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {buffer} from 'node:stream/consumers'
import test from 'ava'
import {ZipFile} from 'yazl'
import {convertToPdf} from '#lib/pdf'
import {pagesIn} from '../../support/formats/pdf.ts'
import {inLibreOffice} from '../../support/formats/word.ts'
import {samples} from '../../support/services/files.ts'

const mediaType = 'application/vnd.oasis.opendocument.text'
const names = ['office', 'text', 'manifest'].map(
  (it) => `xmlns:${it}="urn:oasis:names:tc:opendocument:xmlns:${it}:1.0"`,
)

function textFile(body: string): Promise<Buffer> {
  const spaces = `${names.join(' ')} xmlns:draw="urn:oasis:names:tc:opendocument:xmlns:drawing:1.0" xmlns:xlink="http://www.w3.org/1999/xlink"`
  const entry = (path: string, type: string) =>
    `<manifest:file-entry manifest:full-path="${path}" manifest:media-type="${type}"/>`
  const zip = new ZipFile()
  zip.addBuffer(Buffer.from(mediaType), 'mimetype', {compress: false})
  zip.addBuffer(
    Buffer.from(
      `<manifest:manifest ${spaces}>${entry('/', mediaType)}${entry('content.xml', 'text/xml')}</manifest:manifest>`,
    ),
    'META-INF/manifest.xml',
  )
  zip.addBuffer(
    Buffer.from(
      `<office:document-content ${spaces}><office:body><office:text>${body}</office:text></office:body></office:document-content>`,
    ),
    'content.xml',
  )
  zip.end()
  return buffer(zip.outputStream)
}

inLibreOffice(test)('a document is converted without what it links to', async (t) => {
  t.timeout(120_000)
  const requests: unknown[] = []
  const server = createServer(({url}, response) => {
    requests.push(url)
    response.end(samples.png)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const picture = `<draw:frame><draw:image xlink:type="simple" xlink:href="${url}/picture.png"/></draw:frame>`
  const section = `<text:section text:name="a"><text:section-source xlink:type="simple" xlink:href="${url}/part.txt"/><text:p/></text:section>`
  const pdf = await convertToPdf('soffice', await textFile(`<text:p>Own words${picture}</text:p>${section}`), 'odt')
  t.regex((await pagesIn(pdf as Buffer)).join(), /Own words/)
  t.deepEqual(requests, [])
})

test('without LibreOffice nothing is converted', async (t) => {
  t.is(await convertToPdf('no-such-libreoffice', samples.xlsx, 'xlsx'), 'missing')
})
