// Reads the value of one cell of a workbook from its type, style, value and formula.
import {type Cell, corruptSheetRefusal, formatNumberWithoutExponent, isoToDateCell, serialToDateCell} from '#lib/sheets'
import {applyDigitPattern, type NumberFormat} from './number-format.ts'
import {unescapeText} from './shared-strings.ts'
import type {SheetCellStyles} from './styles.ts'
import type {CompactStringList} from './text-list.ts'

type Texts = Pick<CompactStringList, 'at'>

/**
 * The workbook data that cells refer to. `kept` caches the inline strings seen so far, so that duplicates share memory.
 */
export type SheetContext = {
  strings: Texts
  struckStrings: ReadonlySet<number>
  styles: SheetCellStyles
  from1904: boolean
  kept: Map<string, string>
}

const maxCached = 10_000

/**
 * Converts the parts of an .xlsx cell to a value. A formula yields its saved result, or an `UnreadableCell` if it was
 * never calculated. A null argument means that the XML element is missing.
 */
export function parseXlsxCell(
  type: string | null,
  format: NumberFormat | undefined,
  value: string | null,
  formula: string | null,
  context: SheetContext,
): Cell {
  if (value === null || (value === '' && type !== 'str'))
    return formula === null ? null : {bad: 'formula', text: `=${formula}`}
  if (type === 's') return sharedText(value, context.strings)
  if (type === 'inlineStr') return internCellText(value, context.kept)
  if (type === 'str') return value === '' ? null : internCellText(unescapeText(value), context.kept)
  if (type === 'b') return value === '1' || value === 'true' ? 'TRUE' : 'FALSE'
  if (type === 'e') return {bad: 'error', text: value}
  if (type === 'd') return isoToDateCell(value)
  return parseNumericCell(Number(value), format, context.from1904, value)
}

function sharedText(value: string, strings: Texts): Cell {
  const text = strings.at(Number(value))
  if (text === undefined) throw corruptSheetRefusal()
  return text === '' ? null : text
}

/** Interprets a number according to its format: as a date, a percentage, a digit pattern or a plain number. */
export function parseNumericCell(
  number: number,
  format: NumberFormat | undefined,
  from1904: boolean,
  written: string,
): Cell {
  if (!Number.isFinite(number)) return {bad: 'error', text: written}
  if (format?.isDate) return serialToDateCell(number, from1904, format.isBuddhist)
  if (format?.isPercent && Number.isFinite(number * 100)) return `${formatNumberWithoutExponent(number * 100)}%`
  if (format?.pattern && Number.isInteger(number) && number >= 0)
    return applyDigitPattern(formatNumberWithoutExponent(number), format.pattern)
  return number
}

/** Returns one shared copy of a string, because the same few words occur in thousands of cells. */
export function internCellText(text: string, cache: Map<string, string>): string {
  const known = cache.get(text)
  if (known !== undefined) return known
  const own = ownCopy(text)
  if (cache.size < maxCached) cache.set(own, own)
  return own
}

/** Copies a substring, which would otherwise keep the whole chunk that it was cut from in memory. */
const ownCopy = (text: string): string => (text.length < 13 ? text : ` ${text}`.slice(1))
