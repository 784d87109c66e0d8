import test from 'ava'
import {Math as Equation, MathRun, Paragraph, SimpleField, SymbolRun, TextRun} from 'docx'
import {getDocumentProxy} from 'unpdf'
import {allFileKinds, detectFileKind} from '#lib/file-kinds'
import {convertToPdf, listMissingLibreOfficeComponents} from '#lib/pdf'
import {prepareForConversion} from '#lib/pdf/convert-source.ts'
import {
  buildOneColumnWorkbook,
  buildTestWordFile,
  dateCellWithFormat,
  saveWithLibreOffice,
  slidesXml,
} from '../../support/formats/office.ts'
import {extractPdfPages} from '../../support/formats/pdf.ts'
import {testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {tempFolder} from '../../support/system/folder.ts'

async function converted(bytes: Buffer, extension: string) {
  const known = await detectFileKind(`file.${extension}`, bytes, allFileKinds)
  const pdf = known.ok ? await convertToPdf('soffice', bytes, extension) : known.problem.key
  if (typeof pdf === 'string') throw new Error(`${extension}: ${pdf}`)
  return new Uint8Array(pdf)
}
const printed = async (bytes: Buffer, extension: string) =>
  (await extractPdfPages(await converted(bytes, extension))).map((page) => page.replaceAll(' ', '').trim())

testIfLibreOfficeInstalled(test)(
  'a workbook converted to PDF shows Thai dates and cached formula results, and omits hidden sheets',
  async (t) => {
    t.timeout(240_000)
    const days = {
      'm/d/yy': '3/1/2027',
      '[$-th-TH,107]d mmmm yyyy;@': '3มกราคม2570',
      '[$-th-TH,D07]d mmm yy': '๓ม.ค.๗๐',
      '[$-,107]d/m/yyyy': '3/1/2570',
      '[$-D07041E]d/m/yyyy': '๓/๑/๒๕๗๐',
      'd mmmm "พ.ศ." bbbb': '3มกราคมพ.ศ.2570',
      '[$-41E]d mmm bb;@': '3ม.ค.70',
      'ว ดดดด ปปปป': '๓มกราคม๒๕๗๐',
      '[$-en-US]d mmm yyyy': '3Jan2027',
      '[Blue]#,##0 "bbl"': '46,390bbl',
    }
    const cells = [
      dateCellWithFormat('[$-x-sysdate]dddd, mmmm dd, yyyy'),
      {...dateCellWithFormat('d/m/yyyy'), f: 'TODAY()'},
    ]
    const pages = await printed(
      buildOneColumnWorkbook([...cells, ...Object.keys(days).map(dateCellWithFormat)]),
      'xlsx',
    )
    const expected = ['วันอาทิตย์ที่3มกราคมพ.ศ.2570', '3/1/2027', ...Object.values(days)]
    t.deepEqual(pages.join().split('\n').sort(), expected.sort())
  },
)

testIfLibreOfficeInstalled(test)(
  'text in TH Sarabun keeps its width and line spacing when converted to PDF',
  async (t) => {
    t.timeout(240_000)
    const lineHeights = {'TH SarabunPSK': 18.1, 'TH SarabunIT๙': 18.1, 'TH Sarabun New': 21.3}
    const text = 'รายงานผลการตรวจสอบภายใน ของกองกลาง'
    const line = (font: string) => new TextRun({text, font, size: 32, break: 1})
    const page = (font: string) => new Paragraph({children: [line(font), line(font)], pageBreakBefore: true})
    const pdf = await getDocumentProxy(
      await converted(await buildTestWordFile(...Object.keys(lineHeights).map(page)), 'docx'),
    )
    for (const [at, height] of Object.values(lineHeights).entries()) {
      const {items} = await (await pdf.getPage(at + 1)).getTextContent()
      const runs = items.flatMap((item) => ('str' in item && item.str ? item : []))
      const width = Math.max(...runs.map((run) => run.transform[4] + run.width)) - 72
      const distance = runs[0]?.transform[5] - runs.at(-1)?.transform[5]
      // 191 is the total width of this text in TH SarabunPSK.
      t.true(Math.abs(width - 191) < 2, `width ${width}`)
      t.true(Math.abs(distance - height) < 0.2, `distance ${distance}`)
    }
  },
)

testIfLibreOfficeInstalled(test)(
  'slides, WebP images and legacy Office files are converted to PDF, and a corrupt file fails',
  async (t) => {
    t.timeout(480_000)
    const folder = tempFolder(t)
    t.deepEqual(await listMissingLibreOfficeComponents('soffice'), [])
    for (const kind of ['pptx', 'ppt'])
      t.deepEqual(await printed(saveWithLibreOffice(folder, slidesXml, 'fodp', kind), kind), ['First', 'Last'])
    t.deepEqual(await printed(saveWithLibreOffice(folder, slidesXml, 'fodp', 'webp'), 'webp'), [''])
    t.deepEqual(
      await printed(
        saveWithLibreOffice(folder, await buildTestWordFile(new Paragraph('รายงาน')), 'docx', 'doc'),
        'doc',
      ),
      ['รายงาน'],
    )
    t.deepEqual(await printed(buildOneColumnWorkbook([dateCellWithFormat('[$-107041E]d/m/yyyy')], 40, 'xls'), 'xls'), [
      '3/1/2570',
    ])
    for (const kind of ['doc', 'webp']) t.is(await convertToPdf('soffice', Buffer.from('mere text'), kind), 'failed')
  },
)

testIfLibreOfficeInstalled(test)(
  'a converted Word file keeps its saved date, file name field and checkboxes; a file with an equation is not converted',
  async (t) => {
    t.timeout(240_000)
    const box = (char: string) => new SymbolRun({char, symbolfont: 'Wingdings 2'})
    const fields = [new SimpleField('DATE \\@ "d/M/bbbb"', '3/12/2569'), new SimpleField(' FILENAME ', 'memo.docx')]
    const file = await buildTestWordFile(new Paragraph({children: [...fields, box('F052'), box('F0A3')]}))
    t.deepEqual(await printed(file, 'docx'), ['3/12/2569memo.docx☑☐'])
    const equation = new Paragraph({children: [new Equation({children: [new MathRun('1+1')]})]})
    t.is(await prepareForConversion(await buildTestWordFile(equation), 'docx'), null)
  },
)
