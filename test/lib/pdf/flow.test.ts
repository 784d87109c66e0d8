import {PDFDocument, PDFName, type PDFPage, StandardFonts} from '@cantoo/pdf-lib'
import test from 'ava'
import {Document, Packer, Paragraph, Table, TableCell, TableRow} from 'docx'
import * as fc from 'fast-check'
import {type FlowPages, readFlowInWorker} from '#lib/pdf'
import {examinePdfOrPicture} from '#lib/pdf/examine.ts'
import {readPdfFlow} from '#lib/pdf/flow/pdf.ts'
import {readWordFlow} from '#lib/pdf/flow/word.ts'
import {createPdfKitDocument, drawTextLine, finishPdfDocument, measureTextWidth} from '#lib/pdf/typeset.ts'
import {wrapText} from '#thai'
import {editZipParts, embeddedPicture} from '../../support/formats/linked-files.ts'
import {buildTestWordFile} from '../../support/formats/office.ts'

/** Writes the first page as lines, or returns null if it is to be shown as the original. */
const print = ([page]: FlowPages) =>
  page?.blocks.flatMap((block) =>
    block.kind === 'paragraph'
      ? block.text
      : block.rows.map((row) =>
          row.map(({text, columns, rows}) => (columns * rows > 1 ? `${text} ${columns}x${rows}` : text)).join('|'),
        ),
  ) ?? null

async function draw(content: string, edit = (_page: PDFPage) => {}) {
  const file = await PDFDocument.create()
  const page = file.addPage([600, 800])
  page.node.setFontDictionary(PDFName.of('F'), (await file.embedFont(StandardFonts.Helvetica)).ref)
  page.node.setXObject(PDFName.of('Photo'), (await file.embedPng(embeddedPicture)).ref)
  for (const [name, ca] of Object.entries({Clear: 0, Faint: 0.3}))
    page.node.setExtGState(PDFName.of(name), file.context.obj({ca}))
  page.node.addContentStream(file.context.register(file.context.stream(content)))
  edit(page)
  return new Uint8Array(await file.save())
}

const readDrawing = async (...drawing: Parameters<typeof draw>) => print(await readPdfFlow(await draw(...drawing)))

async function readForSearch(content: string) {
  const result = await examinePdfOrPicture({kind: 'pdf', bytes: await draw(`${heading} ${content}`)})
  return result.outcome === 'pages' ? result.text : result.outcome
}

const text = (words: string, x = 70, y = 600, size = 12) => `BT /F ${size} Tf ${x} ${y} Td (${words}) Tj ET`
const heading = text('Report', 70, 700)
const salary = text('Malee earns 45000')
const box = '65 595 300 18 re f'

test('text that a reader of the PDF cannot see is left out', async (t) => {
  t.deepEqual(await readDrawing(`${heading} ${salary}`), ['Report', 'Malee earns 45000'])
  t.deepEqual(await readDrawing(`${heading} ${box} 1 g ${salary}`), ['Report', 'Malee earns 45000'])
  const hidden = {
    invisible: `3 Tr ${salary}`,
    white: `1 g ${salary}`,
    'nearly white': `0.99 g ${salary}`,
    'black on black': `${box} ${salary}`,
    transparent: `/Clear gs ${salary}`,
    tiny: text('Malee', 70, 600, 1),
    flattened: `1 0 0 0.05 0 500 cm ${salary}`,
    'off the page': text('Malee', 700),
    'raised off the page': `400 Ts ${salary}`,
    clipped: `0 0 9 9 re W n ${salary}`,
    'in a description': `/Span <</ActualText (Malee earns 45000)>> BDC ${text(' ')} EMC`,
  }
  for (const [name, content] of Object.entries(hidden)) {
    t.deepEqual(await readDrawing(`${heading} ${content}`), ['Report'], name)
    t.is(await readForSearch(content), 'Report\f', name)
  }
  t.deepEqual(await readDrawing(`${heading} ${salary}`, (page) => page.setCropBox(0, 650, 600, 150)), ['Report'])
  const hideLayer = ({doc: {context, catalog}, node}: PDFPage) => {
    const layer = context.register(context.obj({Type: 'OCG'}))
    catalog.set(PDFName.of('OCProperties'), context.obj({OCGs: [layer], D: {OFF: [layer]}}))
    node.Resources()?.set(PDFName.of('Properties'), context.obj({L: layer}))
  }
  t.deepEqual(await readDrawing(`${heading} /OC /L BDC ${salary} EMC`, hideLayer), ['Report'])
})

test('the search gets the recognised text of a scan and all text that shows, but none that is covered', async (t) => {
  const scan = 'q 600 0 0 800 0 0 cm /Photo Do Q'
  const shown = {
    plain: salary,
    'white on black': `${box} 1 g ${salary}`,
    'over a scan': `${scan} 3 Tr ${salary}`,
    'transparent over a scan': `${scan} /Clear gs ${salary}`,
    'behind a scan': `${salary} ${scan}`,
    'invisible behind a scan': `3 Tr ${salary} ${scan}`,
    turned: `0 1 -1 0 800 0 cm ${salary}`,
    'in separate words': `${text('Malee')} ${text('earns', 110)} ${text('45000', 70, 580)}`,
  }
  for (const [name, content] of Object.entries(shown))
    t.is(await readForSearch(content), 'Report Malee earns 45000\f', name)
  for (const content of [`${salary} ${box}`, `${scan} 3 Tr ${salary} ${box}`, `1 g 2 Tr 0.3 w ${salary}`])
    t.is(await readForSearch(content), 'Report\f', content)
  t.is(await readForSearch(`${salary} 1 g 137 595 40 18 re f`), 'Report Malee earns\f')
})

test('a page whose text may be hidden, or would read differently, is shown as the original', async (t) => {
  const photo = 'q 600 0 0 800 0 0 cm /Photo Do Q'
  const uncertain = {
    'black box': `${salary} ${box}`,
    'white box on one word': `${salary} 1 g 137 595 40 18 re f`,
    'thick line': `${salary} 20 w 60 612 m 300 612 l S`,
    'small picture': `${salary} q 40 0 0 18 137 595 cm /Photo Do Q`,
    'struck through': `${salary} 65 603 300 1 re f`,
    overprinted: `${salary} ${text('XXXXXXXXXXXX')}`,
    'white letters on top': `${salary} 1 g ${text('MMMM', 70, 590, 50)}`,
    'on a picture': `q 200 0 0 18 65 595 cm /Photo Do Q ${salary}`,
    'recognised scan': `${photo} 3 Tr ${salary}`,
    faint: `0.9 g ${salary}`,
    translucent: `/Faint gs ${salary}`,
    turned: `0.8 0.6 -0.6 0.8 400 0 cm ${salary}`,
    chart: '0 0 1 rg 100 100 100 300 re f 250 100 100 200 re f',
    'old Thai font': text('\\312\\323\\271\\321\\241\\247\\322\\271'),
  }
  for (const [name, content] of Object.entries(uncertain)) t.is(await readDrawing(`${heading} ${content}`), null, name)
  for (const Subtype of ['Square', 'Redact']) {
    const annotate = ({doc: {context}, node}: PDFPage) =>
      node.addAnnot(context.register(context.obj({Subtype, Rect: [65, 595, 365, 613], IC: [0, 0, 0]})))
    t.is(await readDrawing(`${heading} ${salary}`, annotate), null, Subtype)
  }
  t.deepEqual(await readDrawing(`${salary} 65 598 300 0.7 re f q 40 0 0 40 280 740 cm /Photo Do Q`), [
    'Malee earns 45000',
  ])
})

test('tables keep their columns, merged cells and empty cells, and a raised digit stays apart', async (t) => {
  const rules = '60 540 300 80 re 60 595 m 360 595 l 160 570 m 360 570 l 160 540 m 160 620 l 260 540 m 260 595 l S'
  const cells = [text('Name'), text('Score', 170), text('Malee', 70, 575), text('45', 170, 575), text('7', 270, 550)]
  t.deepEqual(await readDrawing(`${rules} ${cells.join(' ')} ${heading} ${text('End', 70, 500)}`), [
    'Report',
    'Name|Score 2x1',
    'Malee 1x2|45|',
    '|7',
    'End',
  ])
  t.is(await readDrawing(`${rules} ${cells.join(' ')} ${text('1', 70, 558)} ${text('2', 70, 544)}`), null)
  const unruled = [text('Food'), text('1,200', 200), text('baht', 300), text('Room', 70, 585), text('free', 300, 585)]
  t.deepEqual(await readDrawing(unruled.join(' ')), ['Food|1,200|baht', 'Room||free'])
  t.deepEqual(await readDrawing('BT /F 12 Tf 70 600 Td (100) Tj /F 8 Tf 4 Ts (1) Tj ET'), ['100^1'])
})

test('Thai paragraphs come back as they were written, wherever their lines break', async (t) => {
  const words = fc.constantFrom('สำนักงาน', 'น้ำท่วม', 'ผู้ว่าราชการ', 'ปฏิบัติหน้าที่', 'ฝ่าย', 'ประจำปี', 'กำหนด', 'ซึ่ง', 'และ')
  const paragraph = fc.array(words, {minLength: 1, maxLength: 60, size: 'max'}).map((all) => all.join(''))
  const style = {font: 'regular', size: 14} as const
  await fc.assert(
    fc.asyncProperty(fc.array(paragraph, {minLength: 1, maxLength: 3}), async (paragraphs) => {
      const sheet = createPdfKitDocument().addPage({size: 'A4'})
      let y = 40
      for (const each of paragraphs) {
        y += 20
        for (const line of wrapText(each, 470, (piece) => measureTextWidth(sheet, piece, style))) {
          y += 22
          drawTextLine(sheet, line, style, 60, y)
        }
      }
      t.deepEqual(print(await readPdfFlow(await finishPdfDocument(sheet))), paragraphs)
    }),
    {seed: 1, numRuns: 12},
  )
})

/** Draws glyphs with these names. A name that begins with `0` is a glyph without a width. */
function readGlyphs(names: string[], wrap = (shown: string) => shown) {
  const hex = (value: string) => Buffer.from(value, 'utf16le').swap16().toString('hex')
  const code = (at: number) => (65 + at).toString(16)
  const map = names.map((name, at) => `<${code(at)}> <${hex(name.replace(/^0/, ''))}>`).join('\n')
  const content = wrap(`BT /T 16 Tf 70 600 Td <${names.map((_, at) => code(at)).join('')}> Tj ET`)
  return readDrawing(content, ({doc: {context}, node}) => {
    const cmap = `begincmap 1 begincodespacerange <00> <ff> endcodespacerange ${names.length} beginbfchar\n${map}\nendbfchar endcmap`
    const font = {Type: 'Font', Subtype: 'TrueType', BaseFont: 'Thai', FirstChar: 65, LastChar: 64 + names.length}
    const Widths = names.map((name) => (name.startsWith('0') ? 0 : 500))
    const FontDescriptor = {Type: 'FontDescriptor', FontName: 'Thai', Flags: 32}
    const ToUnicode = context.register(context.stream(cmap))
    node.setFontDictionary(PDFName.of('T'), context.register(context.obj({...font, Widths, FontDescriptor, ToUnicode})))
  })
}

test('sara am and tone marks survive the ways in which programs name their glyphs', async (t) => {
  t.deepEqual(await readGlyphs(['ป', '0\uf706', 'า', 'ท', '0\u0e35', '0\uf713']), ['ป้าที่'])
  t.deepEqual(await readGlyphs(['น', '0 ', '0\u0e49', 'า']), ['น้ำ'])
  t.deepEqual(await readGlyphs(['ท', '0ำ', 'า']), ['ทำ'])
  t.deepEqual(await readGlyphs([...'กำรท', '0 ', ...'ำงำน']), ['การทำงาน'])
  t.deepEqual(await readGlyphs([...'คำนำ']), ['คำนำ'])
  t.deepEqual(await readGlyphs(['ม', ' '], (shown) => `/Span<</ActualText<FEFF0E210E32>>>BDC ${shown} EMC`), ['มา'])
  for (const names of [[...'รำยงำนกำรประชม'], ['ท', '0 ', 'น'], ['ก', '\ue000']])
    t.is(await readGlyphs(names), null, names.join(''))
})

const run = (words: string, properties = '') => `<w:r><w:rPr>${properties}</w:rPr><w:t>${words}</w:t></w:r>`

async function readWordBody(body: string) {
  const file = await editZipParts(await buildTestWordFile(new Paragraph('ประกาศ')), {
    'word/document.xml': (xml) => xml.replace('<w:sectPr', `${body}$&`),
    'word/styles.xml': (xml) =>
      xml.replace('</w:styles>', '<w:style w:styleId="Hidden"><w:rPr><w:vanish/></w:rPr></w:style>$&'),
    'word/comments.xml': () => `<w:comments><w:comment><w:p>${run('ข้อคิดเห็น')}</w:p></w:comment></w:comments>`,
  })
  return print([await readWordFlow(file).catch(() => null)])
}

test('a Word file without pages is read without its hidden text, deletions, field codes and comments', async (t) => {
  const field = (step: string) => `<w:r><w:fldChar w:fldCharType="${step}"/></w:r>`
  const hidden = [
    ...[
      '<w:vanish/>',
      '<w:rStyle w:val="Hidden"/>',
      '<w:color w:val="FFFFFF"/>',
      '<w:highlight w:val="black"/>',
      '<w:sz w:val="2"/>',
    ].map((properties) => run('ลับ', properties)),
    run('ลับ', '<w:vanish/><w:rPrChange w:id="3"><w:rPr><w:vanish w:val="0"/></w:rPr></w:rPrChange>'),
    '<w:del w:id="1"><w:r><w:delText>ลับ</w:delText></w:r></w:del>',
    `<w:moveFrom w:id="2">${run('ลับ')}</w:moveFrom>`,
    `${field('begin')}${run('ลับ')}${field('separate')}${field('end')}`,
  ]
  for (const each of hidden)
    t.deepEqual(
      await readWordBody(`<w:p>${run('ก')}${each}<w:ins w:id="9">${run('ข')}</w:ins></w:p>`),
      ['ประกาศ', 'กข'],
      each,
    )
  const row = (properties: string) => `<w:tr><w:trPr>${properties}</w:trPr><w:tc><w:p>${run('แถว')}</w:p></w:tc></w:tr>`
  t.deepEqual(await readWordBody(`<w:tbl>${row('')}${row('<w:del w:id="1"/>')}</w:tbl>`), ['ประกาศ', 'แถว'])
  for (const each of [run('ก', '<w:strike/>'), '<w:r><w:drawing><wp:anchor/></w:drawing></w:r>'])
    t.is(await readWordBody(`<w:p>${each}</w:p>`), null, each)
})

test('a Word file keeps its list numbers and merged cells, and a damaged file has no text', async (t) => {
  t.timeout(120_000)
  const levels = [
    {level: 0, format: 'thaiNumbers', text: '%1.'},
    {level: 1, format: 'decimal', text: '(%2)'},
  ] as const
  const cell = (words: string, rowSpan = 1) => new TableCell({children: [new Paragraph(words)], rowSpan})
  const children = [
    ...[0, 1, 1, 0, 1].map((level) => new Paragraph({text: 'ข้อ', numbering: {reference: 'list', level}})),
    new Table({rows: [[cell('ก', 2), cell('1')], [cell('2')]].map((cells) => new TableRow({children: cells}))}),
  ]
  const file = await Packer.toBuffer(
    new Document({numbering: {config: [{reference: 'list', levels}]}, sections: [{children}]}),
  )
  const lines = ['๑. ข้อ', '(1) ข้อ', '(2) ข้อ', '๒. ข้อ', '(1) ข้อ', 'ก 1x2|1', '2']
  t.deepEqual(print((await readFlowInWorker('docx', async () => file)) ?? []), lines)
  for (const kind of ['pdf', 'docx'] as const)
    t.deepEqual(await readFlowInWorker(kind, async () => file.subarray(0, 99)), [])
})
