import {execFile} from 'node:child_process'
import {mkdirSync, readFileSync, statSync, utimesSync, writeFileSync} from 'node:fs'
import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {join} from 'node:path'
import {pathToFileURL} from 'node:url'
import {promisify} from 'node:util'
import {CFB} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {convertToPdf} from '#lib/pdf'
import {libreOfficeProfileXml} from '#lib/pdf/convert-profile.ts'
import {
  buildBlackSquarePng,
  buildOdfContentXml,
  buildOdfFile,
  buildOdtWithLinkedBackground,
  buildWordFileWithPicture,
  createOfficeRelationshipAdder,
  editZipParts,
  embeddedPictureWidth,
  filesWithLinkedPicture,
  odfFrame,
  odfImage,
  odfParagraph,
  odfSheet,
  odfXml,
  svgWithLinkedImage,
} from '../../support/formats/linked-files.ts'
import {saveWithLibreOffice} from '../../support/formats/office.ts'
import {extractPdfPages} from '../../support/formats/pdf.ts'
import {testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {tempFolder} from '../../support/system/folder.ts'

const linkedWidth = 37
const hasPicture = (pdf: Buffer | string, width: number) =>
  new RegExp(`/Width ${width}\\b`).test(pdf.toString('latin1'))

/**
 * Creates an image file, a CSV file and a local web server for documents to link to. A conversion must read none of
 * them.
 */
async function linkTargets(t: ExecutionContext) {
  t.timeout(480_000)
  const folder = tempFolder(t)
  const files = [join(folder, 'private.png'), join(folder, 'private.csv')] as const
  writeFileSync(files[0], buildBlackSquarePng(linkedWidth))
  writeFileSync(files[1], 'Private')
  let connections = 0
  const server = createServer((_, response) => response.end(buildBlackSquarePng(linkedWidth)))
  server.on('connection', () => {
    connections += 1
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close())

  /**
   * Converts a document to PDF, and asserts that the converter opened none of the files or URLs that the document links
   * to. Returns the PDF, or the reason why the conversion failed.
   */
  async function convert(name: string, file: Buffer) {
    connections = 0
    for (const path of files) utimesSync(path, 0, 0)
    const pdf = await convertToPdf('soffice', file, name.split('.')[1]!)
    const seen = {
      connections,
      isRead: files.some((path) => statSync(path).atimeMs > 0),
      isPrinted: hasPicture(pdf, linkedWidth),
    }
    t.deepEqual(seen, {connections: 0, isRead: false, isPrinted: false}, name)
    return pdf
  }
  return {
    folder,
    picture: pathToFileURL(files[0]).href,
    table: pathToFileURL(files[1]).href,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/private.png`,
    connections: () => connections,
    convert,
  }
}

const textIn = async (pdf: Buffer | string) =>
  typeof pdf === 'string' ? pdf : (await extractPdfPages(new Uint8Array(pdf))).join()

/**
 * Builds a text document, a workbook and a presentation that contain `frames`, each in its legacy and its current
 * Microsoft format.
 */
async function inMicrosoftFormats(folder: string, frames: string, options = {}): Promise<Record<string, Buffer>> {
  const slide = `<draw:page>${frames}${odfFrame(`<draw:text-box>${odfParagraph()}</draw:text-box>`)}</draw:page>`
  const originals = [
    ['odt', 'doc', await buildOdfFile('text', odfParagraph(frames), options)],
    ['ods', 'xls', await buildOdfFile('spreadsheet', odfSheet(frames), options)],
    ['odp', 'ppt', await buildOdfFile('presentation', slide, options)],
  ] as const
  return Object.fromEntries(
    originals.flatMap(([from, old, file]) =>
      [old, `${old}x`].map((to) => [`file.${to}`, saveWithLibreOffice(folder, file, from, to)]),
    ),
  )
}

testIfLibreOfficeInstalled(test)(
  'conversion does not fetch a linked picture from the disk or from a server',
  async (t) => {
    const {picture, url, convert} = await linkTargets(t)
    for (const address of [picture, url])
      for (const [name, file] of Object.entries(await filesWithLinkedPicture(address)))
        t.is(await textIn(await convert(name, file)), 'linked', name)
  },
)

testIfLibreOfficeInstalled(test)('a linked picture is not read in any Microsoft format', async (t) => {
  const {folder, picture, convert} = await linkTargets(t)
  // When saving, LibreOffice embeds a copy of a linked picture. The picture on disk is changed afterwards, so that the
  // test can tell whether the PDF shows the embedded copy or the linked file.
  writeFileSync(new URL(picture), buildBlackSquarePng(embeddedPictureWidth))
  const files = await inMicrosoftFormats(folder, odfImage(picture))
  writeFileSync(new URL(picture), buildBlackSquarePng(linkedWidth))
  for (const [name, file] of Object.entries(files))
    t.regex(await textIn(await convert(name, file)), /^linked$|Own words/, name)
})

testIfLibreOfficeInstalled(test)('conversion does not follow a link inside an embedded document', async (t) => {
  const {folder, picture, convert} = await linkTargets(t)
  const parts = {'Object 1/content.xml': buildOdfContentXml('spreadsheet', odfSheet(odfImage(picture)))}
  const object = odfFrame('<draw:object xlink:href="./Object 1"/>')
  writeFileSync(new URL(picture), buildBlackSquarePng(embeddedPictureWidth))
  const files = await inMicrosoftFormats(folder, object, {parts, objectKind: 'spreadsheet'})
  for (const [name, file] of Object.entries(files)) t.regex(await textIn(await convert(name, file)), /Own words/, name)
})

testIfLibreOfficeInstalled(test)('a file whose content does not match its extension is not converted', async (t) => {
  const {picture, convert} = await linkTargets(t)
  const files = {
    'rtf.ppt': Buffer.from(`{\\rtf1 {\\field{\\*\\fldinst INCLUDEPICTURE "${picture}" \\\\d}{\\fldrslt x}}}`),
    'svg.webp': Buffer.from(svgWithLinkedImage(picture)),
    'odt.pptx': await buildOdtWithLinkedBackground(picture),
  }
  for (const [name, file] of Object.entries(files)) t.is(typeof (await convert(name, file)), 'string', name)
})

testIfLibreOfficeInstalled(test)('an INCLUDEPICTURE field in a .doc shows its saved picture', async (t) => {
  const {folder, url, convert} = await linkTargets(t)
  // To produce an INCLUDEPICTURE field, the document is saved with a hyperlink field, whose text and field type are
  // then patched in the binary file.
  const placeholder = `${url}${'a'.repeat(90)}`
  const text = await buildOdfFile(
    'text',
    odfParagraph(`<text:a xlink:href="${placeholder}">a${odfImage('Pictures/own.png')}b</text:a>`),
  )
  const container = CFB.read(saveWithLibreOffice(folder, text, 'odt', 'doc'), {type: 'buffer'})
  const document: Buffer = CFB.find(container, 'WordDocument').content
  const table: Buffer = CFB.find(container, '1Table').content
  const oldCode = `HYPERLINK "${placeholder}"`
  document.write(
    `INCLUDEPICTURE "${url}" \\d`.padEnd(oldCode.length),
    document.indexOf(oldCode, 0, 'utf16le'),
    'utf16le',
  )
  table.write('1343', table.indexOf('1358', document.readUInt32LE(0x11a), 'hex'), 'hex')
  t.true(hasPicture(await convert('field.doc', CFB.write(container, {type: 'buffer'})), embeddedPictureWidth))
})

testIfLibreOfficeInstalled(test)(
  'linked sections, include fields and formulas read no external file or URL during conversion',
  async (t) => {
    const {folder, picture, table, url, convert} = await linkTargets(t)
    const sections = [table, url].map(
      (address, at) =>
        `<text:section text:name="s${at}"><text:section-source xlink:href="${address}"/>${odfParagraph()}</text:section>`,
    )
    t.regex(await textIn(await convert('section.odt', await buildOdfFile('text', sections.join('')))), /Own words/)
    const fields = [`INCLUDEPICTURE "${picture}" \\d`, `INCLUDETEXT "${table}"`].map(
      (code) => `<w:fldSimple w:instr='${code}'><w:r><w:t>Saved</w:t></w:r></w:fldSimple>`,
    )
    const word = await editZipParts(await buildWordFileWithPicture(), {
      'word/document.xml': (xml) => xml.replace('</w:p>', `${fields.join('')}$&`),
    })
    t.regex(await textIn(await convert('fields.docx', word)), /Own words/)
    const formulas = [
      `['${table}'#$Sheet1.A1]`,
      `INDIRECT("'${table}'#$Sheet1.A1")`,
      `COM.MICROSOFT.WEBSERVICE("${table}")`,
      `DDE("soffice";"${table}";"A1")`,
    ]
    const sheets = formulas.map((formula) => odfSheet('', `table:formula="of:=${formula.replaceAll('"', '&quot;')}"`))
    const workbook = await buildOdfFile('spreadsheet', sheets.join(''))
    t.true(Buffer.isBuffer(await convert('formulas.ods', workbook)))
    for (const to of ['xls', 'xlsx'])
      t.true(Buffer.isBuffer(await convert(`formulas.${to}`, saveWithLibreOffice(folder, workbook, 'ods', to))))
  },
)

testIfLibreOfficeInstalled(test)(
  'a file with a hyperlink, a template, a picture and a chart is converted to PDF from every format',
  async (t) => {
    const {folder, table, url, convert} = await linkTargets(t)
    const chart =
      '<chart:chart xlink:href=".." chart:class="chart:bar" svg:width="6cm" svg:height="6cm"><chart:title><text:p>Budget</text:p></chart:title><chart:plot-area/></chart:chart>'
    const parts = {
      'Object 1/content.xml': buildOdfContentXml('chart', chart),
      'meta.xml': odfXml('office:document-meta', `<office:meta><meta:template xlink:href="${table}"/></office:meta>`),
    }
    const options = {parts, objectKind: 'chart'}
    const hyperlink = odfFrame(
      `<draw:text-box><text:p><text:a xlink:href="${url}">Website</text:a></text:p></draw:text-box>`,
    )
    const frames = odfImage('Pictures/own.png') + odfFrame('<draw:object xlink:href="./Object 1"/>') + hyperlink
    const files = await inMicrosoftFormats(folder, frames, options)
    files['file.odt'] = saveWithLibreOffice(
      folder,
      await buildOdfFile('text', odfParagraph(frames), options),
      'ott',
      'odt',
    )
    files['file.ods'] = await buildOdfFile('spreadsheet', odfSheet(frames), options)
    files['file.docx'] = await editZipParts(files['file.docx']!, {
      'word/settings.xml': (xml) =>
        xml.replace(
          '</w:settings>',
          '<w:attachedTemplate xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" r:id="added"/>$&',
        ),
      'word/_rels/settings.xml.rels': createOfficeRelationshipAdder('attachedTemplate', table),
    })
    for (const [name, file] of Object.entries(files)) {
      const pdf = await convert(name, file)
      const text = await textIn(pdf)
      for (const expected of [/Own words/, /Website/]) t.regex(text, expected, name)
      // In a .doc, LibreOffice saves the chart's preview as a bitmap, 6 cm wide at 96 dpi.
      t.true(text.includes('Budget') || hasPicture(pdf, 227), name)
      t.true(hasPicture(pdf, embeddedPictureWidth), name)
    }
  },
)

testIfLibreOfficeInstalled(test)(
  'even if a document’s links are not removed, LibreOffice makes no URL request with Mukda’s settings, whereas it does with its default settings',
  async (t) => {
    const {folder, url, connections} = await linkTargets(t)
    writeFileSync(join(folder, 'file.odt'), await buildOdtWithLinkedBackground(url))
    mkdirSync(join(folder, 'mukda/user'), {recursive: true})
    writeFileSync(join(folder, 'mukda/user/registrymodifications.xcu'), libreOfficeProfileXml)
    const print = async (profile: string) => {
      const options = [
        `-env:UserInstallation=${pathToFileURL(join(folder, profile))}`,
        '--headless',
        '--convert-to',
        'pdf',
      ]
      const env = {PATH: process.env.PATH, SystemRoot: process.env.SystemRoot, HOME: folder}
      await promisify(execFile)('soffice', [...options, 'file.odt'], {cwd: folder, env})
      return readFileSync(join(folder, 'file.pdf'))
    }
    t.regex(await textIn(await print('mukda')), /Own words/)
    t.is(connections(), 0)
    await print('default')
    t.true(connections() > 0)
  },
)

test('without LibreOffice nothing is converted', async (t) => {
  t.is(await convertToPdf('no-such-libreoffice', sampleFileBytes.xlsx, 'xlsx'), 'missing')
})
