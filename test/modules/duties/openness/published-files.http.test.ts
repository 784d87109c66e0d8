import {PDFDocument, PDFName, PDFRawStream, PDFString} from '@cantoo/pdf-lib'
import {read, utils, type WorkBook, type WorkSheet, write} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {Document, ImageRun, Packer, Paragraph, TextRun} from 'docx'
import {translator} from '#core'
import {unzipParts} from '#lib/zip'
import {runJobs, scheduleJob} from '#services/jobs'
import {
  metadataAuthorName as author,
  buildJpegWithMetadata,
  buildMp3WithMetadata,
  buildPngWithMetadata,
} from '../../../support/formats/files-with-metadata.ts'
import {
  buildOdfFile,
  createOfficeRelationshipAdder,
  editZipParts,
  odfFrame,
  odfXml,
} from '../../../support/formats/linked-files.ts'
import {buildTestWordFile, buildWordFileWithTrackedChange} from '../../../support/formats/office.ts'
import {buildTestPdf, downloadBytes, extractPdfPages} from '../../../support/formats/pdf.ts'
import {buildTestZip} from '../../../support/formats/zip.ts'
import {setUpYearlyDutiesOffice} from '../../../support/modules/duties/duties.ts'

const nationalId = '3490100123458'

async function setUp(t: ExecutionContext) {
  t.timeout(300_000)
  const office = await setUpYearlyDutiesOffice(t)
  const {hr, nobody} = office
  const year = await office.year('openness')
  const toUpload = async (name: string, bytes: Uint8Array | Promise<Uint8Array>) => ({
    field: 'files',
    name,
    bytes: await bytes,
  })
  async function publish(name: string, bytes: Uint8Array | Promise<Uint8Array>, fields = {}, code = 'O3') {
    const {address, version} = await year.item(code)
    return hr.upload(`${address}/disclosure/file`, {version: String(version), ...fields}, await toUpload(name, bytes))
  }
  async function downloadPublic(code = 'O3'): Promise<Buffer> {
    const [file] = (await nobody.getJson(`/open/2570/${code}`)).json().files
    return Buffer.from(await downloadBytes(nobody, file.href))
  }
  return {...office, year, publish, downloadPublic}
}

function workbook(sheet: WorkSheet = {}, edit = (_book: WorkBook) => {}): Buffer {
  const book = {...utils.book_new(), Props: {Author: author}}
  utils.book_append_sheet(
    book,
    {
      ...utils.aoa_to_sheet([
        ['งบ', 5],
        ['รวม', 7],
      ]),
      ...sheet,
    },
    'a',
  )
  edit(book)
  return write(book, {type: 'buffer', bookType: 'xlsx', bookSST: true})
}

const withHiddenSheet = (Hidden: 1 | 2) =>
  workbook({}, (book) => {
    utils.book_append_sheet(book, utils.aoa_to_sheet([[nationalId, 25_000]]), 'เงินเดือน')
    book.Workbook = {Sheets: [{Hidden: 0}, {Hidden}]}
  })

const withPart = (file: Buffer, rels: string, type: string, path: string, content = '<a/>') =>
  editZipParts(file, {[rels]: createOfficeRelationshipAdder(type, `/${path}`, 'Internal'), [path]: () => content})
const workbookWithPart = (type: string, content?: string) =>
  withPart(workbook(), 'xl/_rels/workbook.xml.rels', type, 'xl/part.xml', content)

const wordFile = async (body: string, styles = '') =>
  editZipParts(await buildTestWordFile(new Paragraph('ประกาศ')), {
    'word/document.xml': (xml) => xml.replace('<w:body>', `$&${body}`),
    'word/styles.xml': (xml) => xml.replace('</w:styles>', `${styles}$&`),
  })

function presentation(attributes = '', shape = ''): Promise<Buffer> {
  const link = (type: string, target: string) => createOfficeRelationshipAdder(type, target, 'Internal')('')
  const type = 'application/vnd.openxmlformats-officedocument.presentationml.presentation.main+xml'
  return buildTestZip({
    '[Content_Types].xml': `<Types><Override PartName="/ppt/presentation.xml" ContentType="${type}"/></Types>`,
    '_rels/.rels': link('officeDocument', 'ppt/presentation.xml'),
    'ppt/presentation.xml': '<p:presentation><p:sldId r:id="added"/></p:presentation>',
    'ppt/_rels/presentation.xml.rels': link('slide', 'slides/slide1.xml'),
    'ppt/slides/slide1.xml': `<p:sld ${attributes}><p:sp><p:nvSpPr><p:cNvPr name="Box" ${shape}/></p:nvSpPr><a:t>ประกาศ</a:t></p:sp></p:sld>`,
    'ppt/slides/_rels/slide1.xml.rels': link('notesSlide', '../notesSlides/notesSlide1.xml'),
    'ppt/notesSlides/notesSlide1.xml': `<p:notes><a:t>${author}</a:t></p:notes>`,
  })
}

const odsTable = (table = '', column = '', row = '') =>
  `<table:table table:name="a" ${table}><table:table-column ${column}/><table:table-row ${row}><table:table-cell><text:p>งบ</text:p></table:table-cell></table:table-row></table:table>`
const hiddenOdfStyle = (properties: string) => ({styles: `<style:style style:name="H">${properties}</style:style>`})

async function pdfWith(edit: (pdf: PDFDocument) => unknown): Promise<Uint8Array> {
  const pdf = await PDFDocument.load(await buildTestPdf(['ประกาศ']))
  await edit(pdf)
  return pdf.save()
}
const annotate = (pdf: PDFDocument, annotation: object) =>
  pdf.getPage(0).node.addAnnot(pdf.context.register(pdf.context.obj({Rect: [9, 9, 99, 99], ...annotation})))

test('a file with hidden content is refused at the field with the cause, and nothing becomes public', async (t) => {
  const {publish, nobody} = await setUp(t)
  const hiddenRun = (properties: string) => `<w:p><w:r><w:rPr>${properties}</w:rPr><w:t>ลับ</w:t></w:r></w:p>`
  const derivedStyle =
    '<w:style w:styleId="A"><w:rPr><w:vanish/></w:rPr></w:style><w:style w:styleId="B"><w:basedOn w:val="A"/></w:style>'
  const wordRels = 'word/_rels/document.xml.rels'
  const cases: [string, Uint8Array | Promise<Uint8Array>, string, string?][] = [
    ['xlsx', withHiddenSheet(1), 'hiddenSheets', 'เงินเดือน'],
    ['xlsx', withHiddenSheet(2), 'hiddenSheets', 'เงินเดือน'],
    ['xlsx', workbook({'!rows': [{}, {hidden: true}]}), 'hiddenRows', 'a!A2'],
    ['xlsx', workbook({'!cols': [{}, {hidden: true}]}), 'hiddenColumns', 'a!B1'],
    ['xlsx', workbook({'!cols': [{}, {width: 0.1}]}), 'hiddenColumns', 'a!B1'],
    ['xlsx', workbook({B2: {t: 'n', v: 7, z: ';;;'}}), 'hiddenCells', 'a!B2'],
    ['xlsx', workbook({'!merges': [utils.decode_range('A2:B2')]}), 'hiddenCells', 'a!B2'],
    ['xlsx', workbook({B2: {t: 'n', v: 7, c: [{a: author, t: 'ลับ'}]}}), 'comments'],
    ['xlsx', workbookWithPart('pivotCacheDefinition'), 'pivotTables'],
    ['xlsx', workbookWithPart('externalLink'), 'externalData'],
    ['xlsx', workbookWithPart('revisionHeaders'), 'trackedChanges'],
    ['xlsx', editZipParts(workbook(), {'xl/bomb.xml': () => Buffer.alloc(129 * 1024 * 1024)}), 'unreadable'],
    ['docx', buildWordFileWithTrackedChange(), 'trackedChanges'],
    ['docx', wordFile(hiddenRun('<w:vanish/>')), 'hiddenText'],
    ['docx', wordFile(hiddenRun('<w:rStyle w:val="B"/>'), derivedStyle), 'hiddenText'],
    [
      'docx',
      withPart(
        await wordFile(''),
        wordRels,
        'comments',
        'word/comments.xml',
        '<w:comments><w:comment w:id="1"/></w:comments>',
      ),
      'comments',
    ],
    [
      'docx',
      withPart(await wordFile('<o:OLEObject r:id="added"/>'), wordRels, 'oleObject', 'word/a.bin'),
      'embeddedFiles',
    ],
    [
      'docx',
      withPart(await wordFile('<a:blip r:embed="added"/>'), wordRels, 'image', 'word/a.tif', 'II*\0'),
      'pictures',
      'a.tif',
    ],
    ['pptx', presentation('show="0"'), 'hiddenSlides'],
    ['pptx', presentation('', 'hidden="1"'), 'hiddenObjects', 'Box'],
    [
      'ods',
      buildOdfFile(
        'spreadsheet',
        odsTable('table:style-name="H"'),
        hiddenOdfStyle('<style:table-properties table:display="false"/>'),
      ),
      'hiddenSheets',
      'a',
    ],
    ['ods', buildOdfFile('spreadsheet', odsTable('', 'table:visibility="collapse"')), 'hiddenColumns', 'a!A1'],
    ['ods', buildOdfFile('spreadsheet', odsTable('', '', 'table:visibility="filter"')), 'hiddenRows', 'a!A1'],
    [
      'odt',
      buildOdfFile(
        'text',
        '<text:p text:style-name="H">ลับ</text:p>',
        hiddenOdfStyle('<style:text-properties text:display="none"/>'),
      ),
      'hiddenText',
    ],
    ['odt', buildOdfFile('text', '<text:p><office:annotation/></text:p>'), 'comments'],
    [
      'odt',
      buildOdfFile('text', '<text:tracked-changes><office:change-info/></text:tracked-changes>'),
      'trackedChanges',
    ],
    [
      'odt',
      buildOdfFile('text', odfFrame('<draw:object xlink:href="./Object 1"/>'), {
        parts: {'Object 1/content.xml': '<a/>'},
      }),
      'embeddedFiles',
    ],
    ['pdf', pdfWith((pdf) => annotate(pdf, {Subtype: 'Square', IC: [0]})), 'markup', '1'],
    ['pdf', pdfWith((pdf) => pdf.getPage(0).setCropBox(0, 0, 300, 300)), 'croppedPages', '1'],
    ['pdf', pdfWith((pdf) => pdf.getPage(0).drawText(nationalId, {x: 700})), 'textOffPage', '1'],
    ['docx', wordFile(hiddenRun('<w:highlight w:val="black"/>')), 'concealedText', 'ลับ'],
    ['docx', wordFile('<a:srcRect b="50000"/>'), 'croppedPictures'],
    ['pdf', buildTestPdf(['ลับ'], {userPassword: 'secret'}), 'unreadable'],
  ]
  for (const [at, [extension, bytes, cause, place]] of cases.entries()) {
    const name = `${at}.${extension}`
    const {status, text} = await publish(name, bytes)
    const message = translator('th')(`file.notPublic.${cause}`, {name, place: place ? ` (${place})` : ''})
    t.deepEqual([status, text.includes(message)], [422, true], `${name} ${cause}`)
  }
  t.regex((await publish('เสียง.mp3', buildMp3WithMetadata())).text, /เสียง\.mp3.*PDF, DOCX/)
  t.is((await nobody.get('/open/2570/O3')).status, 404)
  const emptyAndHidden = {'!rows': [{}, {}, {hidden: true}], '!cols': [{}, {}, {hidden: true}]}
  t.is((await publish('งบ.xlsx', workbook(emptyAndHidden))).status, 303)
  t.is(
    (
      await publish(
        'ประกาศ.docx',
        wordFile('<w:p><w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr><w:r><w:t>ก</w:t></w:r></w:p>', derivedStyle),
      )
    ).status,
    303,
  )
})

test('the public gets office files and pictures without metadata, notes and unused content; the original stays internal', async (t) => {
  const {publish, downloadPublic, hr, year} = await setUp(t)
  const photo = new ImageRun({
    type: 'jpg',
    data: buildJpegWithMetadata(),
    transformation: {width: 9, height: 9},
    altText: {name: 'a', description: `C:\\Users\\${author}\\a.jpg`},
  })
  const sections = [{children: [new Paragraph({children: [new TextRun('ประกาศ'), photo]})]}]
  const files = {
    docx: await Packer.toBuffer(
      new Document({creator: author, customProperties: [{name: 'a', value: author}], sections}),
    ),
    pptx: await presentation(),
    odt: await buildOdfFile('text', '<text:p>ประกาศ</text:p>', {
      parts: {'meta.xml': odfXml('office:document-meta', author), 'Versions/1': author},
    }),
    xlsx: await editZipParts(workbook({A1: {t: 's', v: 'ประกาศ'}}), {
      'xl/sharedStrings.xml': (xml) => xml.replace('</sst>', `<si><t>${author}</t></si>$&`),
      'xl/worksheets/deleted.xml': () => author,
    }),
  }
  const unpack = async (file: Buffer) => String(Buffer.concat([...(await unzipParts(file)).values()]))
  for (const [extension, file] of Object.entries(files)) {
    t.is((await publish(`ประกาศ.${extension}`, file)).status, 303, extension)
    const content = await unpack(await downloadPublic())
    t.deepEqual([content.includes('ประกาศ'), content.includes(author)], [true, false], extension)
  }
  t.like(read(await downloadPublic()).Sheets.a, {A1: {v: 'ประกาศ'}, B2: {v: 7}})
  const {evidence} = (await hr.getJson((await year.item('O3')).address)).json()
  const {href} = evidence.at(-1).files[0]
  t.deepEqual(Buffer.from(await downloadBytes(hr, href)), files.xlsx)
  t.is((await hr.get(`${href}?pdf`)).status, 404)
  for (const [name, picture] of [
    ['a.jpg', buildJpegWithMetadata()],
    ['a.png', buildPngWithMetadata(author)],
  ] as const) {
    t.is((await publish(name, picture)).status, 303)
    const copy = await downloadPublic()
    t.deepEqual([copy.subarray(0, 2), copy.includes(author)], [picture.subarray(0, 2), false])
  }
})

test('the public gets the pages and web links of a PDF, without its metadata, notes, attachments and unused pictures', async (t) => {
  const {publish, downloadPublic} = await setUp(t)
  const original = await pdfWith(async (pdf) => {
    const {context, catalog} = pdf
    const page = pdf.getPage(0).node
    const xmp = context.register(context.stream(author, {Type: 'Metadata', Subtype: 'XML'}))
    const image = {Subtype: 'Image', Width: 1, Height: 1, BitsPerComponent: 8, ColorSpace: 'DeviceGray'}
    pdf.setAuthor(author)
    catalog.set(PDFName.of('Metadata'), xmp)
    await pdf.attach(Buffer.from(author), 'a.txt')
    annotate(pdf, {Subtype: 'Text', Contents: PDFString.of(author)})
    annotate(pdf, {Subtype: 'Link', A: {S: 'URI', URI: PDFString.of('https://example.org/ita')}})
    page.setXObject(PDFName.of('Unused'), context.register(context.stream(author, image)))
    page.setXObject(
      PDFName.of('Photo'),
      context.register(context.stream(buildJpegWithMetadata(), {...image, Filter: 'DCTDecode', Metadata: xmp})),
    )
    page.addContentStream(context.register(context.stream('/Photo Do')))
  })
  t.is((await publish('ประกาศ.pdf', original)).status, 303)
  const copy = await downloadPublic()
  const {context} = await PDFDocument.load(copy, {updateMetadata: false})
  const objects = context
    .enumerateIndirectObjects()
    .map(([, each]) => (each instanceof PDFRawStream ? each.dict + each.getContentsString() : String(each)))
    .join()
  t.notRegex(objects, new RegExp(`${author}|/Author|/Producer|/Metadata|/EmbeddedFile`))
  t.regex(objects, /DCTDecode/)
  t.regex(objects, /https:\/\/example\.org\/ita/)
  t.regex((await extractPdfPages(copy)).join(), /ประกาศ/)
})

test('a valid national ID raises a question, however it is written, and the file is published once that is confirmed', async (t) => {
  const {publish, nobody, hr, year} = await setUp(t)
  const split = new Paragraph({children: [new TextRun('เลขที่ ๓-๔๙๐๑-'), new TextRun({text: '๐๐๑๒๓-๔๕-๘', bold: true})]})
  const files = {
    'number.xlsx': workbook({B2: {t: 'n', v: Number(nationalId)}}),
    'exponent.xlsx': editZipParts(workbook(), {
      'xl/worksheets/sheet1.xml': (xml) => xml.replace('<v>7<', '<v>3.490100123458E+12<'),
    }),
    'text.xlsx': workbook({B2: {t: 's', v: nationalId}}),
    'runs.docx': buildTestWordFile(split),
    'boxes.odt': buildOdfFile('text', [...nationalId].map((digit) => `<text:p>${digit}</text:p>`).join('')),
    'spaces.pdf': buildTestPdf(['ประกาศ', '12 3 4901 00123 45 8 25000']),
    'wide.txt': Buffer.from(`\ufeff${nationalId}`, 'utf16le'),
    [`${nationalId}.png`]: buildPngWithMetadata(),
    'list.csv': Buffer.from(`1,${nationalId},25000`),
  }
  let confirmed = ''
  for (const [name, file] of Object.entries(files)) {
    const {status, text} = await publish(name, file, {confirmed: 'none'})
    t.deepEqual([status, text.includes('มีเลขประจำตัวประชาชน 1 หมายเลข เช่น x-xxxx-xxxxx-45-8')], [409, true], name)
    confirmed = /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''
  }
  const {address} = await year.item('O3')
  await hr.upload(
    `${address}/file`,
    {title: 'รายชื่อ', onDay: '15/1/2570'},
    {field: 'files', name: 'list.csv', bytes: files['list.csv'] as Buffer},
  )
  const {version, evidence} = (await hr.getJson(address)).json()
  const byProgram = await hr.postJson(`${address}/disclosure/file`, {version, evidenceId: evidence[0].id})
  t.deepEqual([byProgram.status, /เลขประจำตัวประชาชน/.test(byProgram.text)], [409, true])
  t.is((await nobody.get('/open/2570/O3')).status, 404)
  t.is((await publish('list.csv', files['list.csv'], {confirmed})).status, 303)
  t.is(
    (await publish('other.xlsx', workbook({B1: {t: 'n', v: 0.3490100123458}, B2: {t: 'n', v: 3490100123452}}))).status,
    303,
  )
})

test('existing evidence is inspected like a new file', async (t) => {
  const {hr, year} = await setUp(t)
  const {address} = await year.item('O3')
  await hr.upload(
    `${address}/file`,
    {title: 'งบ', onDay: '15/1/2570'},
    {field: 'files', name: 'งบ.xlsx', bytes: withHiddenSheet(1)},
  )
  const {version, evidence} = (await hr.getJson(address)).json()
  const {error} = (await hr.postJson(`${address}/disclosure/file`, {version, evidenceId: evidence[0].id})).json()
  t.regex(String(error.fields.evidenceId), /แผ่นงานที่ซ่อนอยู่/)
})

test('a file that an earlier release published is not served until it is cleaned, and is withdrawn if it would be refused', async (t) => {
  const {hr, nobody, deps, year, publish, downloadPublic} = await setUp(t)
  const earlier = {O1: workbook(), O3: withHiddenSheet(1), O8: workbook({B2: {t: 's', v: nationalId}})}
  const links: string[] = []
  for (const [code, bytes] of Object.entries(earlier)) {
    await publish('ใหม่.xlsx', workbook(), {}, code)
    const {address, id} = await year.item(code)
    await hr.upload(`${address}/file`, {title: 'เดิม', onDay: '15/1/2570'}, {field: 'files', name: 'เดิม.xlsx', bytes})
    const evidence = (await hr.getJson(address)).json().evidence.at(-1)
    await deps.db.updateTable('disclosure').set({evidenceId: evidence.id}).where('itemId', '=', id).execute()
    links.push(`/open/2570/${code}/${evidence.files[0].id}`)
  }
  const statuses = () => Promise.all(links.map(async (link) => (await nobody.get(link)).status))
  t.deepEqual(await statuses(), [404, 404, 404])
  await scheduleJob(deps.db, {kind: 'duties.copy-published-files'})
  await runJobs(deps)
  t.deepEqual(await statuses(), [200, 404, 404])
  t.is(read(await downloadPublic('O1')).Props?.Author, undefined)
  t.regex((await hr.get((await year.item('O3')).address)).text, /ระบบถอนการเผยแพร่.*แผ่นงานที่ซ่อนอยู่/)
  t.regex((await hr.get((await year.item('O8')).address)).text, /ระบบถอนการเผยแพร่.*เลขประจำตัวประชาชน/)
})
