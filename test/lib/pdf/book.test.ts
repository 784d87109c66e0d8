import {degrees, PDFDocument, PDFName, PDFString} from '@cantoo/pdf-lib'
import test from 'ava'
import * as fc from 'fast-check'
import {getDocumentProxy} from 'unpdf'
import {
  buildCombinedPdfInWorker,
  buildStampedPdfCopy,
  type CombinedPdfDefinition,
  examineFilesForCombinedPdf,
  type PdfSection,
} from '#lib/pdf'
import {createPdfKitDocument, measureTextWidth, wrapPdfText} from '#lib/pdf/typeset.ts'
import {buildTestPdf, extractPdfPages} from '../../support/formats/pdf.ts'

const asPdf = (bytes: Uint8Array) => ({kind: 'pdf', bytes: new Uint8Array(bytes)}) as const
const bookOf = (sections: PdfSection[]): CombinedPdfDefinition => ({
  title: 'เล่ม',
  pageWord: 'หน้า',
  sections,
  attachments: [],
})
const bound = async (sections: PdfSection[], files: Uint8Array[]) =>
  new Uint8Array(Buffer.concat(await buildStampedPdfCopy(await buildCombinedPdfInWorker(bookOf(sections), files), {})))

test('wrapped lines keep all characters in order, fit their width, and never begin with a combining mark', async (t) => {
  const sheet = createPdfKitDocument()
  const type = {font: 'regular', size: 12} as const
  const word = fc.constantFrom('น้ำท่วม', 'ผู้ว่าราชการจังหวัด', 'ที่', ' ', '\n', '2570', 'x'.repeat(90), 'กี่'.repeat(60))
  await fc.assert(
    fc.property(fc.array(word, {maxLength: 30}), (words) => {
      const text = words.join('')
      const lines = wrapPdfText(sheet, text, type, 200)
      t.is(lines.join('').replaceAll(/\s/g, ''), text.replaceAll(/\s/g, ''))
      for (const line of lines) t.true(measureTextWidth(sheet, line, type) < 205 && !/^\p{M}/u.test(line), line)
    }),
    {numRuns: 40},
  )
})

test('Thai text is extracted from a PDF unchanged, and encrypted or corrupt files are reported as such', async (t) => {
  const plain = await buildTestPdf(['คำสั่งเรื่องน้ำท่วม', 'หน้าสอง'])
  const files = [await buildTestPdf(['ก'], {userPassword: 'x'}), plain.subarray(0, 300), plain].map(asPdf)
  t.deepEqual(await examineFilesForCombinedPdf([...files, {kind: 'picture', bytes: new Uint8Array(plain)}]), [
    {outcome: 'encrypted'},
    {outcome: 'broken'},
    {outcome: 'pages', pages: 2, text: 'คำสั่งเรื่องน้ำท่วม\fหน้าสอง\f'},
    {outcome: 'broken'},
  ])
})

test('a merged page keeps its orientation and visible signature, and loses its scripts, links and embedded files', async (t) => {
  const source = await PDFDocument.load(await buildTestPdf(['เนื้อหา']))
  const page = source.getPage(0)
  const script = {S: 'JavaScript', JS: PDFString.of('app.alert("left-behind")')}
  const signature = source.getForm().createTextField('signature')
  signature.setText('Signed by the governor')
  signature.addToPage(page, {x: 60, y: 400, width: 200, height: 20})
  const link = {Subtype: 'Link', Rect: [0, 0, 9, 9], A: {S: 'URI', URI: PDFString.of('left-behind')}}
  page.node.addAnnot(source.context.register(source.context.obj(link)))
  page.node.set(PDFName.of('AA'), source.context.obj({O: script}))
  source.catalog.set(PDFName.of('OpenAction'), source.context.obj(script))
  await source.attach(new Uint8Array([1]), 'left-behind.txt')
  page.setRotation(degrees(90))

  const pdf = await bound([{id: 'a', content: {pdf: 0, pages: 1}, footer: ''}], [await source.save()])
  t.is(/left-behind|JavaScript|\/URI|\/Annot\b|EmbeddedFile/.exec(Buffer.from(pdf).toString('latin1'))?.[0], undefined)
  const [text = ''] = await extractPdfPages(pdf)
  t.regex(text.replaceAll(/\s/g, ''), /Signedbythegovernor/)
  const {width, height} = (await PDFDocument.load(pdf)).getPage(0).getSize()
  t.true(width > height)
})

test('PDF page labels match the printed page numbers, even after an omitted section', async (t) => {
  const text = (words: string) => ({blocks: [{style: 'text', text: words} as const]})
  const pdf = await bound(
    [
      {id: 'a', content: text('หนึ่ง'), footer: '', bookmark: {title: 'ก', nested: false}},
      {id: 'b', content: {pdf: -1, pages: 40}, instead: []},
      {id: 'c', content: text('สอง'), footer: '', bookmark: {title: 'ข', nested: true}},
    ],
    [],
  )
  t.regex((await extractPdfPages(pdf))[1] ?? '', /หน้า\s42/)
  const viewed = await getDocumentProxy(pdf)
  t.deepEqual(await viewed.getPageLabels(), ['1', '42'])
  t.like(await viewed.getOutline(), [{title: 'ก', items: [{title: 'ข'}]}])
})
