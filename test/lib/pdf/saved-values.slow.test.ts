import {CFB} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {Document, Footer, FootnoteReferenceRun, Header, Packer, PageBreak, PageNumber, Paragraph, TextRun} from 'docx'
import {convertToPdf} from '#lib/pdf'
import {buildOdfFile, editZipParts, odfXml} from '../../support/formats/linked-files.ts'
import {
  buildOneColumnWorkbook,
  buildWordFileWithTrackedChange,
  saveWithLibreOffice,
  slidesXml,
} from '../../support/formats/office.ts'
import {extractPdfPages} from '../../support/formats/pdf.ts'
import {testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {tempFolder} from '../../support/system/folder.ts'

const withLibreOffice = testIfLibreOfficeInstalled(test)

/** Returns the words on the converted pages, or the reason why the file has no pages. */
async function print(t: ExecutionContext, file: Buffer, extension: string): Promise<string> {
  t.timeout(480_000)
  const pdf = await convertToPdf('soffice', file, extension)
  return typeof pdf === 'string'
    ? pdf
    : (await extractPdfPages(new Uint8Array(pdf))).join(' ').replace(/\s+/g, ' ').trim()
}
const sortWords = (text: string) => text.split(' ').sort().join(' ')

const run = (text: string) => `<w:r><w:t xml:space="preserve">${text}</w:t></w:r>`
const code = (text: string) => `<w:r><w:instrText xml:space="preserve">${text}</w:instrText></w:r>`
const mark = (step: string) => `<w:r><w:fldChar w:fldCharType="${step}"/></w:r>`
const complex = (codes: string, result: string) => mark('begin') + codes + mark('separate') + result + mark('end')
const simple = (instruction: string, text: string) => `<w:fldSimple w:instr="${instruction}">${run(text)}</w:fldSimple>`
const paragraph = (content: string) => `<w:p>${content}</w:p>`
const column = (cells: string[]) =>
  `<w:tbl><w:tblGrid><w:gridCol w:w="4000"/></w:tblGrid>${cells.map((cell) => `<w:tr><w:tc>${paragraph(cell)}</w:tc></w:tr>`).join('')}</w:tbl>`
const amounts = ['12,000', '1,200,000', '3,500']

/** Builds two pages with page numbers. `header`, `footnote` and `body` are XML. */
async function buildWordFile({body = '', header = '', footnote = ''}): Promise<Buffer> {
  const placeholder = () => ({children: [new Paragraph('PLACE')]})
  const numbers = new TextRun({children: ['p', PageNumber.CURRENT, '/', PageNumber.TOTAL_PAGES]})
  const section = {
    headers: {default: new Header(placeholder())},
    footers: {default: new Footer({children: [new Paragraph({children: [numbers]})]})},
    children: [new Paragraph({children: [new FootnoteReferenceRun(1), new PageBreak()]}), new Paragraph('end')],
  }
  const fill = (content: string) => (xml: string) => xml.replace(/<w:r><w:t [^>]*>PLACE<\/w:t><\/w:r>/, content)
  return editZipParts(await Packer.toBuffer(new Document({footnotes: {1: placeholder()}, sections: [section]})), {
    'word/document.xml': (xml) => xml.replace('<w:body>', `$&${body}`),
    'word/header1.xml': fill(header),
    'word/footnotes.xml': fill(run(' ') + footnote),
  })
}

withLibreOffice(
  'every kind of Word field keeps its saved text wherever it is, and pages are still numbered',
  async (t) => {
    const kinds = [
      'SEQ Table',
      'NUMWORDS',
      'TITLE',
      'REF gone',
      'PAGEREF gone',
      'DOCPROPERTY Company',
      'REVNUM',
      'NUMPAGES',
    ]
    const box = `<w:r><w:pict><v:rect style="width:200pt;height:40pt"><v:textbox><w:txbxContent>${paragraph(simple('=2*3', 'box'))}</w:txbxContent></v:textbox></v:rect></w:pict></w:r>`
    const datePicker = `<w:sdt><w:sdtPr><w:date w:fullDate="2026-12-03T00:00:00Z"><w:dateFormat w:val="d/M/yyyy"/><w:calendar w:val="thai"/></w:date></w:sdtPr><w:sdtContent>${run('3/12/2569')}</w:sdtContent></w:sdt>`
    const condition = code('IF ') + complex(code('DATE'), run('inner')) + code(' = 1 "yes" "no"')
    const body = [
      column([
        ...amounts.map(run),
        complex(code(' =SUM(ABOVE) '), run('1,215,500')),
        simple('=MAX(ABOVE)', '1,215,501'),
      ]),
      ...kinds.map((kind, at) => paragraph(complex(code(kind), run(`saved${at}`)))),
      ...[complex(code(' DA') + code('TE '), run('split')), complex(condition, run('nested')), datePicker, box].map(
        paragraph,
      ),
    ].join('')
    const file = await buildWordFile({body, header: simple('TIME', 'header'), footnote: simple('=1+1', 'footnote')})
    const saved = kinds.map((_, at) => `saved${at}`).join(' ')
    t.is(
      sortWords(await print(t, file, 'docx')),
      sortWords(
        `header ${amounts.join(' ')} 1,215,500 1,215,501 ${saved} split nested 3/12/2569 box 1 1 footnote p1/2 header end p2/2`,
      ),
    )
  },
)

test('a Word file gets no pages if a field has no saved text or differs from page to page', async (t) => {
  const nextPage = complex(code('=') + complex(code('PAGE'), code('1')) + code('+1'), run('2'))
  const unsaved = paragraph(mark('begin') + code('AUTONUM') + mark('end'))
  const convert = async (parts: object) => convertToPdf('no-such-libreoffice', await buildWordFile(parts), 'docx')
  t.is(await convert({header: nextPage}), 'unfaithful')
  t.is(await convert({body: unsaved}), 'unfaithful')
  t.is(await convert({body: paragraph(nextPage)}), 'missing', 'in the body, the saved text is the value')
})

withLibreOffice('the fields of a .doc file keep their saved text', async (t) => {
  const body = column([...amounts.map(run), simple('=SUM(ABOVE)', '0')]) + paragraph(simple('FILENAME', ''))
  const file = saveWithLibreOffice(tempFolder(t), await buildWordFile({body}), 'docx', 'doc')
  // LibreOffice saves the total that it has calculated. Word would have saved the right one.
  const total = file.indexOf(Buffer.from('\x14', 'utf16le'), file.indexOf(Buffer.from('SUM', 'utf16le')))
  file.write('\x149999', total, 'utf16le')
  t.regex(await print(t, file, 'doc'), /3,500 9999 file\.docx? .*p1\/2.*p2\/2/)
})

const odfCell = (attributes: string, text: string) =>
  `<table:table-row><table:table-cell ${attributes}><text:p>${text}</text:p></table:table-cell></table:table-row>`
const odfNumber = (value: number, formula = '') =>
  odfCell(`${formula && `table:formula="${formula}"`} office:value-type="float" office:value="${value}"`, String(value))
const odfTable = (...rows: string[]) =>
  `<table:table table:name="a"><table:table-column/>${rows.join('')}</table:table>`

withLibreOffice('the fields and formulas of OpenDocument files keep their saved text', async (t) => {
  const fields = ['date', 'time', 'file-name', 'author-name', 'word-count', 'page-count', 'title', 'sequence']
  const text = fields.map((kind) => `<text:p><text:span><text:${kind}>${kind}</text:${kind}></text:span></text:p>`)
  const footer = '<text:p>p<text:page-number>9</text:page-number> <text:date>footer</text:date></text:p>'
  const styles = odfXml(
    'office:document-styles',
    `<office:automatic-styles><style:page-layout style:name="L"><style:footer-style/></style:page-layout></office:automatic-styles><office:master-styles><style:master-page style:name="Standard" style:page-layout-name="L"><style:footer>${footer}</style:footer></style:master-page></office:master-styles>`,
  )
  const table = odfTable(odfNumber(5), odfNumber(77, '&lt;A1&gt;+1'))
  const document = await buildOdfFile('text', text.join('') + table, {parts: {'styles.xml': styles}})
  t.is(sortWords(await print(t, document, 'odt')), sortWords(`${fields.join(' ')} 5 77 p1 footer`))
  const sheet = odfTable(
    odfNumber(40000, 'of:=RAND()'),
    odfCell('table:formula="of:=TODAY()" office:value-type="date" office:date-value="2026-12-03"', '3/12/2569'),
    odfNumber(77, 'of:=[.A1]+1'),
    odfCell(
      'table:formula="of:=TEXT(NOW();&quot;yyyy&quot;)" office:value-type="string" office:string-value="old"',
      'old',
    ),
    odfCell('office:value-type="string"', '<text:date>field</text:date>'),
  )
  t.regex(await print(t, await buildOdfFile('spreadsheet', sheet), 'ods'), /40000 3\/12\/2569 77 old field/)
})

const formulas = [
  {t: 'n', v: 40000, f: 'TODAY()+0.5'},
  {t: 'n', v: 77, f: 'A1+1'},
  {t: 's', v: 'เดิม', f: 'TEXT(NOW(),"yyyy")'},
] as const

withLibreOffice('an .xlsx file keeps its saved results, even if it asks to be calculated on load', async (t) => {
  const onLoad = (file: Buffer) =>
    editZipParts(file, {
      'xl/workbook.xml': (xml) => xml.replace('</workbook>', '<calcPr fullCalcOnLoad="1"/>$&'),
      'xl/worksheets/sheet1.xml': (xml) =>
        xml.replace('</sheetData>', '$&<headerFooter><oddFooter>p&amp;P &amp;D &amp;T</oddFooter></headerFooter>'),
    })
  t.is(await print(t, await onLoad(buildOneColumnWorkbook([...formulas])), 'xlsx'), 'p1 40000 77 เดิม')
  const uncalculated = (f: string) =>
    onLoad(
      buildOneColumnWorkbook([
        {t: 'n', v: 4},
        {t: 'n', v: 0, f},
      ]),
    )
  t.is(await print(t, await uncalculated('SUM(A1,1)'), 'xlsx'), 'p1 4 5')
  t.is(await print(t, await uncalculated('TODAY()'), 'xlsx'), 'unfaithful')
})

withLibreOffice('an .xls file keeps its saved results', async (t) => {
  const cells = ['RAND()*0+1234.5', 'IF(RAND()<2,"ใหม่","")', 'RAND()<2', 'A1*2'].map(
    (f) => ({t: 'n', f, v: 0}) as const,
  )
  const file = saveWithLibreOffice(tempFolder(t), buildOneColumnWorkbook(cells), 'xlsx', 'xls')
  // The saved results are changed, so that a recalculation would show.
  const double = (value: number) => Buffer.from(Float64Array.of(value).buffer)
  double(4321).copy(file, file.indexOf(double(1234.5)))
  file.write('เดิม', file.lastIndexOf(Buffer.from('ใหม่', 'utf16le')), 'utf16le')
  t.regex(await print(t, file, 'xls'), /^4321 เดิม (1|TRUE|จริง) 2469$/)
})

const conditionalFormat = (rule: string) => `<conditionalFormatting sqref="A1">${rule}</conditionalFormatting>`
const formulaRule = (formula: string) =>
  conditionalFormat(`<cfRule type="expression" dxfId="0" priority="1"><formula>${formula}</formula></cfRule>`)
const definedNames = '<definedName name="วันนี้">TODAY()</definedName><definedName name="Due">วันนี้+7</definedName>'
const buildWorkbookWithRules = (rules: string) =>
  editZipParts(buildOneColumnWorkbook([{t: 'n', v: 4}]), {
    'xl/workbook.xml': (xml) => xml.replace('</sheets>', `$&<definedNames>${definedNames}</definedNames>`),
    'xl/worksheets/sheet1.xml': (xml) => xml.replace('</sheetData>', `$&${rules}`),
  })
/** Returns `missing` for a file that would have been converted. */
const convertWithoutLibreOffice = (file: Buffer, extension: string) =>
  convertToPdf('no-such-libreoffice', file, extension)

test('an .xlsx file gets no pages if a conditional format depends on the date or on chance', async (t) => {
  const convert = async (rules: string) => convertWithoutLibreOffice(await buildWorkbookWithRules(rules), 'xlsx')
  for (const rules of [
    ...['A1&lt;TODAY()', 'now()&gt;A1', 'RANDBETWEEN(1,9)=A1', 'A1&lt;due'].map(formulaRule),
    conditionalFormat('<cfRule type="timePeriod" timePeriod="lastWeek" priority="1"/>'),
    '<x14:conditionalFormatting><x14:cfRule><xm:f>RAND()</xm:f></x14:cfRule></x14:conditionalFormatting>',
  ])
    t.is(await convert(rules), 'unfaithful', rules)
  const validation = '<dataValidation sqref="A1"><formula1>TODAY()</formula1></dataValidation>'
  t.is(await convert(formulaRule('A1="today"') + validation + formulaRule('A1&gt;3')), 'missing')
})

withLibreOffice('an .ods or .xls file gets no pages if a conditional format depends on the date', async (t) => {
  t.timeout(480_000)
  const folder = tempFolder(t)
  const convert = async (rules: string, to: string) =>
    convertWithoutLibreOffice(saveWithLibreOffice(folder, await buildWorkbookWithRules(rules), 'xlsx', to), to)
  for (const extension of ['ods', 'xls']) {
    t.is(await convert(formulaRule('A1&lt;TODAY()'), extension), 'unfaithful', extension)
    t.is(await convert(formulaRule('A1&gt;3'), extension), 'missing', extension)
  }
  t.is(await convert(formulaRule('A1&lt;Due'), 'ods'), 'unfaithful')
  const lastWeek = conditionalFormat('<cfRule type="timePeriod" dxfId="0" timePeriod="lastWeek" priority="1"/>')
  t.is(await convert(lastWeek, 'ods'), 'unfaithful')
})

const showsDate = `<style:style style:name="First" style:family="drawing-page">
<style:drawing-page-properties presentation:display-date-time="true"/></style:style>`

withLibreOffice('a date on a slide keeps its saved text; a .ppt file saves none, and gets no pages', async (t) => {
  const folder = tempFolder(t)
  const date = '<a:fld id="{00000000-0000-0000-0000-000000000001}" type="datetime1"><a:t>Saved</a:t></a:fld>'
  const file = await editZipParts(saveWithLibreOffice(folder, slidesXml, 'fodp', 'pptx'), {
    'ppt/slides/slide1.xml': (xml) => xml.replace(/<a:r>.*?<\/a:r>/, date),
  })
  t.is(await print(t, file, 'pptx'), 'Saved Last')
  const withDate = slidesXml
    .replace('<office:automatic-styles>', `$&${showsDate}`)
    .replace(
      '<office:presentation>',
      '$&<presentation:date-time-decl presentation:name="d" presentation:source="current-date"/>',
    )
    .replace('draw:style-name="First"', '$& presentation:use-date-time-name="d"')
  t.is(await print(t, saveWithLibreOffice(folder, withDate, 'fodp', 'ppt'), 'ppt'), 'unfaithful')
  t.is(await print(t, saveWithLibreOffice(folder, slidesXml, 'fodp', 'ppt'), 'ppt'), 'First Last')
})

function buildNumberedList(format: 'decimal' | 'thaiNumbers' | 'thaiCounting'): Promise<Buffer> {
  const numbering = {config: [{reference: 'list', levels: [{level: 0, format, text: '%1.', start: 77}]}]}
  const children = ['first', 'second'].map((text) => new Paragraph({text, numbering: {reference: 'list', level: 0}}))
  return Packer.toBuffer(new Document({numbering, sections: [{children}]}))
}

withLibreOffice('a list in Thai digits is drawn in Thai digits, and one in Thai words gets no pages', async (t) => {
  t.timeout(480_000)
  async function drawsThaiDigits(format: Parameters<typeof buildNumberedList>[0]) {
    const pdf = await convertToPdf('soffice', await buildNumberedList(format), 'docx')
    return typeof pdf === 'string' ? pdf : Buffer.from(pdf).includes('MukdaTh')
  }
  t.is(await drawsThaiDigits('thaiNumbers'), process.platform === 'linux' || 'unfaithful')
  t.is(await drawsThaiDigits('thaiCounting'), 'unfaithful')
  t.false(await drawsThaiDigits('decimal'))
})

withLibreOffice('a .doc file with tracked changes or Thai list numbers gets no pages', async (t) => {
  t.timeout(480_000)
  const folder = tempFolder(t)
  const tracked = saveWithLibreOffice(folder, await buildWordFileWithTrackedChange(), 'docx', 'doc')
  t.is(await print(t, tracked, 'doc'), 'unfaithful')
  const list = saveWithLibreOffice(folder, await buildNumberedList('decimal'), 'docx', 'doc')
  t.regex(await print(t, list, 'doc'), /^77\. ?first .*second/)
  // LibreOffice cannot write the format, so it is set in the level that starts at 77.
  const table = Buffer.from(CFB.find(CFB.read(list, {type: 'buffer'}), '1Table').content)
  const levelAt = table.indexOf('4d00000000', 0, 'hex')
  list[list.indexOf(table.subarray(levelAt, levelAt + 8)) + 4] = 0x36
  t.is(await print(t, list, 'doc'), 'unfaithful')
})
