import {execFileSync} from 'node:child_process'
import {PDFDocument, PDFHexString, PDFName, PDFString} from '@cantoo/pdf-lib'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {buildCombinedPdfInWorker, buildStampedPdfCopy, examineFilesForCombinedPdf, type PdfSection} from '#lib/pdf'
import {removeLayersFromContentStream} from '#lib/pdf/layers.ts'
import {loadPdf} from '#lib/pdf/load.ts'
import {getPdfEntry, readPdfString} from '#lib/pdf/objects.ts'
import {createPdfKitDocument, finishPdfDocument, paginateBlocks} from '#lib/pdf/typeset.ts'
import {extractPdfPages} from '../../support/formats/pdf.ts'
import {isWindows} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const examined = (...files: Uint8Array[]) =>
  examineFilesForCombinedPdf(files.map((bytes) => ({kind: 'pdf', bytes: new Uint8Array(bytes)})))

async function book(sections: PdfSection[], files: Uint8Array[] = [], stamps = {}) {
  const copies = files.map((bytes) => new Uint8Array(bytes))
  const body = await buildCombinedPdfInWorker({title: 'เล่ม', pageWord: 'หน้า', sections, attachments: []}, copies)
  return Buffer.concat(await buildStampedPdfCopy(body, stamps))
}
const bound = (...files: Uint8Array[]) =>
  book(
    files.map((_, pdf) => ({id: `f${pdf}`, content: {pdf, pages: 1}})),
    files,
  )

/**
 * The largest page that fits, without scaling, between the header and footer that are added to each page of a merged
 * PDF.
 */
const size: [number, number] = [595.28, 761.89]
const text = PDFHexString.fromText
const line = (words: string, y: number) => `BT /F 20 Tf 60 ${y} Td (${words}) Tj ET`
const Font = {F: {Type: 'Font', Subtype: 'Type1', BaseFont: 'Helvetica'}}

type Parts = {content?: string; resources?: object; annotations?: object[]; catalog?: object}

async function draft() {
  const pdf = await PDFDocument.create()
  const {context} = pdf
  const add = (object: object) => context.register(context.obj(object as Record<string, string>))
  const form = (content: string, more = {}) =>
    context.register(context.flateStream(content, {Subtype: 'Form', BBox: [0, 0, ...size], Resources: {Font}, ...more}))
  function save({content = line('Amount:', 700), resources, annotations = [], catalog = {}}: Parts = {}) {
    const {node} = pdf.addPage(size)
    node.set(PDFName.of('Contents'), context.register(context.flateStream(content)))
    node.set(PDFName.of('Resources'), add({Font, ...resources}))
    node.set(PDFName.of('Annots'), add(annotations.map((each) => add({Type: 'Annot', ...each}))))
    for (const [key, value] of Object.entries(catalog)) pdf.catalog.set(PDFName.of(key), add(value))
    return pdf.save()
  }
  return {pdf, add, form, save}
}
const fileOf = async (parts: Parts) => (await draft()).save(parts)

/** Without poppler these tests are reported as skipped. In CI on Unix they fail instead. */
const withPoppler = !isWindows && (findInstalledProgram('pdftoppm') || process.env.CI === 'true') ? test : test.skip

/**
 * Renders each file with poppler, alone and as a page of a merged book, and asserts that at most `share` of its dark
 * pixels differ.
 */
async function looksAlike(t: ExecutionContext, files: Uint8Array[], share: number) {
  const whole = await bound(...files)
  const dots = (input: Uint8Array, page: number, top: number) =>
    execFileSync('pdftoppm', `-r 72 -f ${page} -l ${page} -y ${top} -W 400 -H 700 -`.split(' '), {input})
  for (const [at, file] of files.entries()) {
    const original = dots(file, 1, 0)
    const differing = dots(whole, at + 1, 40).filter((dot, place) => Math.abs(dot - original[place]!) > 100).length
    const inked = original.filter((dot) => dot < 200).length
    t.true(inked > 100 && differing <= inked * share, `file ${at}: ${differing} of ${inked}`)
  }
}

/** Returns a file for each kind of encryption, and asserts that encrypted strings can be read. */
async function lockedFiles(t: ExecutionContext) {
  const value = 'a) \\n 1,250'
  const files: Uint8Array[] = []
  for (const pdfVersion of ['1.3', '1.4', '1.7', '1.7ext3'] as const) {
    const sheet = createPdfKitDocument({pdfVersion, font: 'Helvetica', ownerPassword: 'owner', info: {Title: value}})
    const file = await finishPdfDocument(sheet.addPage({size}).fontSize(20).text('Amount:', 60, 60))
    const {context} = await loadPdf(file)
    t.is(readPdfString(getPdfEntry(context.lookup(context.trailerInfo.Info), 'Title')), value)
    files.push(file)
  }
  for (const algorithm of ['RC4-128', 'AES-128', 'AES-256'] as const) {
    const {pdf, save} = await draft()
    pdf.encrypt({ownerPassword: 'owner', algorithm, allowWeakCryptography: true})
    files.push(await save())
  }
  return files
}

test('a PDF with only an owner password can be merged, including its encrypted strings and object streams', async (t) => {
  const files = await lockedFiles(t)
  for (const found of await examined(...files)) t.deepEqual(found, {outcome: 'pages', pages: 1, text: 'Amount:\f'})
  t.is((await extractPdfPages(await bound(...files))).length, files.length)
})

test('an encrypted stream without a declared length is not truncated, whatever its last byte', async (t) => {
  const sheet = createPdfKitDocument({ownerPassword: 'owner', compress: false})
  // Create 1,000 streams, so that some end in a carriage return after encryption. That happens to about one in 256.
  for (let count = 0; count < 1000; count += 1) sheet.ref({}).end(Buffer.from('the end'))
  const file = (await finishPdfDocument(sheet.addPage()))
    .toString('latin1')
    .replace(/\/Length(?= \d+\n>>\nstream)/g, '/Absent')
  t.regex(file, /Absent/)
  const {context} = await loadPdf(Buffer.from(file, 'latin1'))
  t.is(context.enumerateIndirectObjects().filter(([, object]) => readPdfString(object) === 'the end').length, 1000)
})

test('a filled PDF form shows its values even if their appearance streams are missing, blank or outdated', async (t) => {
  const {add, form, save} = await draft()
  const states = {N: {Yes: form(line('ticked', 9), {BBox: [0, 0, 200, 30]})}}
  const placed = (fields: object[]) =>
    fields.map((field, at) => ({
      Subtype: 'Widget',
      Rect: [150, 690 - at * 40, 350, 720 - at * 40],
      MK: {BC: [0]},
      ...field,
    }))
  const annotations = placed([
    {FT: 'Tx', V: text('ค่าน้ำ ๑,๒๕๐ บาท'), Q: 2},
    {Parent: add({FT: 'Tx', V: text('inherited')})},
    {FT: 'Tx', V: text('fresh'), AP: {N: form(line('stale', 9))}},
    {FT: 'Tx', V: text('first\rsecond'), Ff: 1 << 12},
    {FT: 'Tx', V: text('pin'), Ff: 1 << 13},
    {FT: 'Tx', V: text('49000'), Ff: 1 << 24, MaxLen: 5},
    {FT: 'Tx', V: text('hidden'), F: 2},
    {FT: 'Ch', V: text('49'), Opt: [[text('49'), text('มุกดาหาร')]]},
    {FT: 'Btn', V: 'Yes'},
    {FT: 'Btn', V: 'Off'},
    {FT: 'Btn', V: 'Yes', AS: 'Off', AP: states},
    {FT: 'Btn', V: 'Off', AS: 'Yes', AP: states},
  ])
  const stale = await save({annotations, catalog: {AcroForm: {Fields: [], NeedAppearances: true}}})
  const other = await draft()
  const stored = await other.save({
    annotations: placed([
      {FT: 'Tx', V: text('filled'), AP: {N: other.form('/Tx BMC EMC')}},
      {FT: 'Tx', V: text('1250'), AP: {N: other.form(line('1,250.00', 9), {BBox: [0, 0, 200, 30]})}},
      {Subtype: 'FreeText', Contents: text('โปรดแก้ไข'), DA: PDFString.of('/Helv 14 Tf 1 0 0 rg')},
    ]),
  })
  t.like(await examined(stale, stored), [{outcome: 'pages'}, {outcome: 'pages'}])
  t.deepEqual(
    (await extractPdfPages(await bound(stale, stored))).map((page) => page.replace(/\s/g, '')),
    ['Amount:ค่าน้ำ๑,๒๕๐บาทinheritedfreshfirstsecond***49000มุกดาหาร✔ticked', 'Amount:filled1,250.00โปรดแก้ไข'],
  )
})

withPoppler(
  'highlights, ink and shapes without an appearance stream are drawn as a PDF viewer draws them',
  async (t) => {
    const QuadPoints = [60, 720, 380, 720, 60, 695, 380, 695]
    const points = [70, 500, 200, 650, 350, 520]
    const marks = [
      {Subtype: 'Highlight', QuadPoints, C: [1, 1, 0]},
      {Subtype: 'StrikeOut', QuadPoints},
      {Subtype: 'Ink', InkList: [points]},
      {Subtype: 'Line', L: points.slice(0, 4), LE: ['None', 'OpenArrow']},
      {Subtype: 'Polygon', Vertices: points, IC: [0, 1, 0]},
      {Subtype: 'Square'},
      {Subtype: 'Circle', IC: [0.5], CA: 0.5},
    ]
    const files = marks.map((mark) =>
      fileOf({annotations: [{Rect: [50, 480, 390, 730], C: [1, 0, 0], BS: {W: 3}, ...mark}]}),
    )
    await looksAlike(t, await Promise.all(files), 0.1)
  },
)

test('a PDF that cannot be reproduced faithfully is flagged, and does not make the merge fail', async (t) => {
  const annotated = (more: object) => fileOf({annotations: [{Rect: [60, 600, 200, 620], ...more}]})
  const untrue = await Promise.all([
    fileOf({catalog: {AcroForm: {Fields: [], XFA: []}}}),
    fileOf({catalog: {Collection: {}}}),
    annotated({Subtype: 'Redact'}),
    annotated({Subtype: 'Stamp', Name: 'Approved'}),
    annotated({Subtype: 'Widget', FT: 'Tx', V: text('中文')}),
    annotated({Subtype: 'Widget', FT: 'Tx', V: text('long '.repeat(99))}),
  ])
  for (const found of await examined(...untrue)) t.deepEqual(found, {outcome: 'unfaithful'})
  t.is((await extractPdfPages(await bound(...untrue))).length, untrue.length)
  const harmless = await Promise.all(['Link', 'Popup', 'Text', 'Widget'].map((Subtype) => annotated({Subtype})))
  for (const {outcome} of await examined(...harmless)) t.is(outcome, 'pages')
})

async function layered(shown: 'A' | 'B') {
  const {add, form, save} = await draft()
  const A = add({Type: 'OCG', Name: text('A')})
  const B = add({Type: 'OCG', Name: text('B')})
  const Properties = {
    A,
    B,
    Both: add({Type: 'OCMD', OCGs: [A, B], P: 'AllOn'}),
    NotA: add({Type: 'OCMD', VE: ['Not', A]}),
  }
  const inLayers = Object.keys(Properties).map((key, at) => `/OC /${key} BDC ${line(key, 700 - 30 * at)} EMC`)
  const XObject = {
    Whole: form(line('whole', 500), {OC: A}),
    Part: form(`/OC /B BDC ${line('part', 470)} EMC`, {Resources: {Font, Properties}}),
  }
  return save({
    content: `${inLayers.join('\n')} /OC/A BDC 1 0 0 rg 200 600 50 50 re f EMC /Whole Do /Part Do`,
    resources: {Properties, XObject},
    annotations: [{Subtype: 'Stamp', Rect: [0, 0, ...size], OC: B, AP: {N: form(line('stamp', 400))}}],
    catalog: {OCProperties: {OCGs: [A, B], D: shown === 'A' ? {OFF: [B]} : {BaseState: 'OFF', ON: [B]}}},
  })
}

test('hidden layers are left out of the merged pages and the extracted text, according to each file’s own settings', async (t) => {
  const files = [await layered('A'), await layered('B')]
  const words = (page: string) => page.replace(/\s/g, '')
  t.deepEqual(
    (await examined(...files)).map((found) => 'text' in found && words(found.text)),
    ['Awhole', 'BNotApartstamp'],
  )
  t.deepEqual((await extractPdfPages(await bound(...files))).map(words), ['Awhole', 'BNotApartstamp'])
})

withPoppler('encrypted PDFs and PDFs with hidden layers look the same after merging as in a viewer', async (t) => {
  await looksAlike(t, [...(await lockedFiles(t)), await layered('A'), await layered('B')], 0.02)
})

test('when a hidden PDF layer is removed, its end marker (EMC) is ignored inside strings, comments and images, and content outside the layer is preserved', async (t) => {
  const hidden = new Set(['L 1'])
  const piece = fc.constantFrom(
    'BT (word EMC \\) (EMC)) Tj ET',
    'BT[(word)-3<454d43>]TJ 1 2(word)" ET',
    '% EMC (\nq',
    '/Span<</ActualText(word)/A true>>BDC EMC',
    'BI /W 9 ID (EI \xff EMC word\nEI',
    '/word Do',
  )
  const pieces = fc.array(piece).map((all) => ['q', ...all].join(' '))
  await fc.assert(
    fc.property(pieces, pieces, (inside, outside) => {
      const {content, movesText} = removeLayersFromContentStream(
        `${outside} /OC /L#201 BDC ${inside} EMC ${outside}`,
        hidden,
      )
      t.true(content.startsWith(outside) && content.endsWith(outside) && !movesText)
      t.notRegex(content.slice(outside.length, -outside.length), /word/)
    }),
    {seed: 1},
  )
  t.true(removeLayersFromContentStream('BT /OC /L#201 BDC (a) Tj EMC (b) Tj ET', hidden).movesText)
})

test('symbols missing from the Sarabun font are drawn with a fallback font, and a character missing from every font is shown as its code point', async (t) => {
  const blocks = [{style: 'heading', text: '✓ ● ➢ \uf0fc \uf0b7 ✔\ufe0f ✅ 中'} as const]
  const [page = ''] = await extractPdfPages(
    await book([{id: 'a', content: {blocks}, footer: '①', stamp: 's'}], [], {s: '☒'}),
  )
  t.regex(page.replace(/\s/g, ''), /^✓●➢✓•✔☑\[U\+4E2D\]①.*☒/)
})

test('a pasted table keeps its columns, never splits a number, and repeats its header on every page', async (t) => {
  const head = ['รายการ', 'หมายเหตุ', 'บาท']
  const rows = Array.from({length: 40}, (_, at) => `${'โครงการน้ำที่ยั่งยืน'.repeat(1 + (at % 6))}\t\t-1,250,${100 + at}.00`)
  const wide = Array(2).fill(Array(12).fill('1,250,000.00').join('\t'))
  const blocks = [
    {style: 'text', text: [...wide, '➢\tก่อน', '➢\tตาราง', head.join('\t'), ...rows, 'หลัง'].join('\n')} as const,
  ]
  const pages = paginateBlocks(createPdfKitDocument(), blocks)
  t.deepEqual(
    pages[1]?.[0]?.row?.cells.map((cell) => cell.text),
    head,
  )
  t.is(pages.flat().filter(({row}) => /^-1,250,\d+\.00$/.test(row?.cells[2]?.text ?? '')).length, 40)
  t.deepEqual(
    pages.flat().flatMap((each) => each.text || []),
    ['➢ ก่อน', '➢ ตาราง', 'หลัง'],
  )
  const printed = (await extractPdfPages(await book([{id: 'a', content: {blocks}}]))).join()
  t.is(printed.match(/1,250,\d+\.00/g)?.length, 64)
})
