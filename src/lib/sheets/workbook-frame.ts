// The XML of a workbook with one sheet, except its rows.
import {escapeWorkbookText, numberFormatCodes} from './written-cell.ts'

const main = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
const office = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
const pack = 'http://schemas.openxmlformats.org/package/2006'
const content = 'application/vnd.openxmlformats-officedocument.spreadsheetml'
const declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
/** Shows a day in the Thai Buddhist calendar: `5 มี.ค. 2531`. */
const buddhistDay = '[$-107041E]d mmm yyyy;@'
const minWidth = 12
const maxWidth = 60

/** Builds all XML files of a single-sheet .xlsx archive except the worksheet itself, as `[path, xml]` pairs. */
export const buildXlsxBoilerplateParts = (sheet: string): [string, string][] => [
  ['[Content_Types].xml', contentTypes],
  ['_rels/.rels', relations([['officeDocument', 'xl/workbook.xml']])],
  ['xl/workbook.xml', workbook(sheet)],
  [
    'xl/_rels/workbook.xml.rels',
    relations([
      ['worksheet', 'worksheets/sheet1.xml'],
      ['styles', 'styles.xml'],
    ]),
  ],
  ['xl/styles.xml', styles],
]

/** The beginning of the sheet, up to its first row. */
export function buildWorksheetOpeningXml(
  headings: readonly string[],
  widths: readonly (number | undefined)[] = [],
): string {
  const columns = headings.map((heading, at) => {
    const width = widths[at] ?? Math.min(maxWidth, Math.max(minWidth, [...heading].length + 4))
    return `<col min="${at + 1}" max="${at + 1}" width="${width}" customWidth="1"/>`
  })
  const pane = '<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>'
  const views = `<sheetViews><sheetView workbookViewId="0">${pane}</sheetView></sheetViews>`
  const cols = columns.length === 0 ? '' : `<cols>${columns.join('')}</cols>`
  return `${declaration}<worksheet xmlns="${main}">${views}${cols}<sheetData>`
}

const contentTypes = `${declaration}<Types xmlns="${pack}/content-types">\
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
<Default Extension="xml" ContentType="application/xml"/>\
<Override PartName="/xl/workbook.xml" ContentType="${content}.sheet.main+xml"/>\
<Override PartName="/xl/worksheets/sheet1.xml" ContentType="${content}.worksheet+xml"/>\
<Override PartName="/xl/styles.xml" ContentType="${content}.styles+xml"/></Types>`

const relations = (targets: readonly (readonly [string, string])[]) =>
  `${declaration}<Relationships xmlns="${pack}/relationships">${targets
    .map(([type, target], at) => `<Relationship Id="rId${at + 1}" Type="${office}/${type}" Target="${target}"/>`)
    .join('')}</Relationships>`

const workbook = (sheet: string) =>
  `${declaration}<workbook xmlns="${main}" xmlns:r="${office}"><sheets>\
<sheet name="${escapeWorkbookText(formatSheetName(sheet))}" sheetId="1" r:id="rId1"/></sheets></workbook>`

/**
 * Makes a valid sheet name, which has at most 31 characters and no brackets, colons, asterisks, question marks or
 * slashes.
 */
export const formatSheetName = (name: string) => name.replace(/[[\]:*?/\\]/g, ' ').slice(0, 31) || 'Sheet1'

const numberFormats = numberFormatCodes.map((code, at) => `<numFmt numFmtId="${165 + at}" formatCode="${code}"/>`)
const numberStyles = numberFormatCodes.map(
  (_, at) => `<xf numFmtId="${165 + at}" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>`,
)

const styles = `${declaration}<styleSheet xmlns="${main}">\
<numFmts count="${1 + numberFormats.length}"><numFmt numFmtId="164" formatCode="${buddhistDay}"/>\
${numberFormats.join('')}</numFmts>\
<fonts count="2"><font><sz val="16"/><name val="TH Sarabun New"/></font>\
<font><b/><sz val="16"/><name val="TH Sarabun New"/></font></fonts>\
<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>\
<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
<cellXfs count="${4 + numberStyles.length}"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>\
<xf numFmtId="0" fontId="1" fillId="0" borderId="0" xfId="0" applyFont="1"/>\
<xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>\
<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf>\
${numberStyles.join('')}</cellXfs><cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
