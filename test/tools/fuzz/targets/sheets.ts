// Fuzzes every spreadsheet format, from raw bytes to the rows of an import table. An input counts as accepted unless
// the whole file is rejected.
import {read, write} from '@e965/xlsx'
import {Refusal} from '#lib'
import {formatCellAsText, sheetLimits, writeWorkbook} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {writeCsv} from '#lib/sheets/write-csv.ts'
import {type ImportTableDefinition, readLargeTable, readTable} from '#lib/tables'
import {buildLedgerImportDefinition} from '#modules/audit/analytics/ledger/ledger-form.ts'
import {buildPersonnelImportFormat} from '#modules/personnel/workbook/officials-form.ts'
import {buildOdsFile, buildXml2003Workbook, encodeWindows874} from '../../../lib/sheets/parse/other-formats.ts'
import {buildRawWorkbook} from '../../../lib/sheets/parse/raw-workbook.ts'
import {applyTableLayouts, tableLayouts, writeThirdPartyWorkbook} from '../../../support/formats/table-forms.ts'
import {createFileMutator} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

const today = '2027-01-15'
const forms: ImportTableDefinition[] = [
  buildPersonnelImportFormat([], today),
  buildLedgerImportDefinition('payments'),
  buildLedgerImportDefinition('contracts'),
]
const table = {
  headings: 'เลขประจำตัวประชาชน ชื่อ-สกุล ตำแหน่ง หน่วยงาน วันเกิด เลขที่เอกสาร วันที่ ผู้ขาย จำนวนเงิน'.split(' '),
  rows: [
    ['1234567890121', 'นายสมชาย ใจดี', 'นิติกรชำนาญการ', 'คลัง', {date: '1988-03-05'}, '001', '5/3/69', 'ร้าน "ก"', 25.5],
    [3100600123450, 'น.ส.มุก ดา', 'นิติกร', '"', '13/3/2531', '=2', 46_000, 'หจก. ข,\nค', '(1,250.00)'],
  ],
}
const joined = (row: (cells: string) => string, cell: (text: string) => string) =>
  [table.headings, ...table.rows].map((cells) => row(cells.map(formatCellAsText).map(cell).join(''))).join('\n')
const tag = (name: string) => (content: string) => `<${name}>${content}</${name}>`

const workbook = await writeWorkbook({sheet: 'แผ่นงาน', ...table})
const csv = Buffer.from(await writeCsv(table)).toString()
const savedAs = (bookType: 'ods' | 'xls' | 'xlsb'): Buffer => write(read(workbook), {type: 'buffer', bookType})

const files = await Promise.all(
  [
    workbook,
    writeThirdPartyWorkbook(applyTableLayouts(table, tableLayouts)),
    await buildRawWorkbook({
      strings: '<si><r><rPr><strike/></rPr><t>a_x000D_&amp;</t></r></si>',
      formats: ['[$-107041E]d mmm yyyy;@', '000"-"000', '0%'],
      workbookProperties: '<workbookPr date1904="1"/>',
      sheets: [
        {
          before: '<cols><col min="1" max="2" hidden="1"/></cols>',
          rows: `<row r="1"><c r="A1" t="s"><v>0</v></c><c s="1"><v>46000</v></c><c s="2"><f>A1</f><v>42</v></c></row>
            <row><c s='3'><v>0.5</v></c><c t="d"><v>1988-03-05</v></c><c t="e"><v><![CDATA[#N/A]]></v></c></row>`,
          after: '<mergeCells><mergeCell ref="A1:A2"/></mergeCells>',
        },
        {rows: '', hidden: true},
      ],
    }),
    csv,
    encodeWindows874(`sep=;\n${csv.slice(1).replaceAll(',', ';')}`),
    Buffer.from(csv.replaceAll(',', '\t'), 'utf16le'),
    `<html><style>a{}</style><!-- a --><table><col span="2" hidden><tr><th colspan="9" rowspan="1">ก&nbsp;<br>&#3585;
      ${joined(tag('tr'), tag('td'))}</table></html>`,
    savedAs('ods'),
    await buildOdsFile(`<table:table table:name="a"><table:table-column table:number-columns-repeated="2"/>
      <table:table-row table:number-rows-repeated="2"><table:table-cell table:number-columns-repeated="2"
       table:number-rows-spanned="2" office:value="42"><text:p>0<text:s text:c="1"/>42</text:p></table:table-cell>
      </table:table-row></table:table>`),
    buildXml2003Workbook(`<Style ss:ID="a"><NumberFormat ss:Format="d/m/bb"/></Style><Worksheet ss:Name="a"><Column ss:Span="1"/>
      ${joined(tag('Row'), (text) => `<Cell><Data ss:Type="String">${text}</Data></Cell>`)}<Row ss:Index="5">
      <Cell ss:Index="2" ss:MergeDown="1" ss:StyleID="a"><Data ss:Type="Number">46000</Data></Cell></Row></Worksheet>`),
  ].map(createFileMutator),
)
/**
 * Generators of corrupted .xls and .xlsb files. The fuzzer rarely picks them, because their parser runs in a separate
 * thread. Starting that thread takes as long as testing a hundred other inputs.
 */
const binary = await Promise.all([savedAs('xls'), savedAs('xlsb')].map(createFileMutator))

export const target: FuzzTarget = {
  make: (random) => random.pick(random.oneIn(500) ? binary : files)(random),
  async read(bytes, {pick, oneIn}) {
    const isLarge = oneIn(3)
    try {
      const sheets = await parseSheets(bytes, {
        ...sheetLimits,
        rows: 5000,
        binaryMs: 10_000,
        ...(isLarge && {unpackedRows: 60}),
      })
      if (isLarge) readLargeTable(sheets, pick(forms.slice(1)), {today}, () => {})
      else readTable(sheets, pick(forms), {today})
      return true
    } catch (error) {
      if (error instanceof Refusal) return false
      throw error
    }
  },
}
