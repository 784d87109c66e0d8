// Builds the XML for the cells of exported workbooks. Text is always written as text, even if it looks like a number or
// formula.
import {type Day, daysBetween} from '#thai'
import {maxCellCharacters} from './limits.ts'

/** Text, a number, a day (shown in the Buddhist Era), or nothing. */
export type ExportCellValue = string | number | {date: Day} | null

export const cellStyleIds = {text: 0, heading: 1, date: 2, wrapped: 3} as const

/** Both have thousands separators. Money always has two decimals, and a number only those that it needs. */
export type NumberFormat = 'money' | 'number'

/** Their styles follow those of `cellStyleIds`, in this order. */
export const numberFormatCodes = ['#,##0.00', '#,##0', '#,##0.0#####'] as const

export const getNumberFormatCode = (format: NumberFormat, value: number) =>
  numberFormatCodes[format === 'money' ? 0 : Number.isInteger(value) ? 1 : 2]

const firstNumberStyleId = Object.keys(cellStyleIds).length

const dayZero = '1899-12-30'
const firstTrueDay = '1900-03-01'

/** Returns the letters of a zero-based column index: `A` for 0, `AA` for 26. */
export function columnName(column: number): string {
  const letter = String.fromCharCode(65 + (column % 26))
  return column < 26 ? letter : columnName(Math.floor(column / 26) - 1) + letter
}

/** The XML of a row; `row` is the number a spreadsheet shows. */
export function buildXlsxRowXml(
  row: number,
  cells: readonly ExportCellValue[],
  textStyle: number,
  numberFormats: readonly (NumberFormat | undefined)[] = [],
): string {
  let xml = `<row r="${row}">`
  for (let column = 0; column < cells.length; column += 1)
    xml += cellXml(`${columnName(column)}${row}`, cells[column] ?? null, textStyle, numberFormats[column])
  return `${xml}</row>`
}

function cellXml(reference: string, cell: ExportCellValue, textStyle: number, format?: NumberFormat): string {
  if (cell === null || cell === '') return ''
  if (typeof cell === 'number') return numberXml(reference, cell, format)
  if (typeof cell === 'string') return textXml(reference, cell, textStyle)
  if (cell.date < firstTrueDay) return textXml(reference, cell.date, textStyle)
  return `<c r="${reference}" s="${cellStyleIds.date}"><v>${daysBetween(dayZero, cell.date)}</v></c>`
}

function numberXml(reference: string, value: number, format?: NumberFormat): string {
  if (!Number.isFinite(value)) return ''
  const style = format && firstNumberStyleId + numberFormatCodes.indexOf(getNumberFormatCode(format, value))
  return `<c r="${reference}"${style ? ` s="${style}"` : ''}><v>${value}</v></c>`
}

/** Builds the XML of a text cell. Text that begins with `=` or contains tags is shown literally, never as a formula. */
const textXml = (reference: string, text: string, style: number) =>
  `<c r="${reference}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${escapeWorkbookText(text)}</t></is></c>`

/** Escapes text for XML. Characters that XML cannot hold become `_x0007_`, as spreadsheets write them. */
export function escapeWorkbookText(text: string): string {
  const truncated = text.length > maxCellCharacters ? `${text.slice(0, maxCellCharacters - 1)}…` : text
  if (!needsEscape.test(truncated)) return truncated
  return truncated
    .toWellFormed()
    .replace(/_x[0-9a-f]{4}_/gi, (code) => `_x005F${code}`)
    .replace(controls, (character) => `_x${character.charCodeAt(0).toString(16).padStart(4, '0').toUpperCase()}_`)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

const controls = /(?![\t\n])\p{Cc}|[\ufffe\uffff]/gu
const needsEscape = /[&<>"\p{Cc}\p{Cs}\ufffe\uffff]|_x/u
