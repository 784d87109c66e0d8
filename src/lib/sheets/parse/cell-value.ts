// Reads the value of one cell of a workbook from its type, style, value and formula.
import {type Cell, corrupt, isoDay, plainDigits, serialDay} from '#lib/sheets'
import {type NumberFormat, showInPattern} from './number-format.ts'
import {unescapeText} from './shared-strings.ts'
import type {Styles} from './styles.ts'
import type {TextList} from './text-list.ts'

type Texts = Pick<TextList, 'at'>

/** What the cells of a sheet refer to. `kept` holds the texts written in the cells themselves that were met so far. */
export type SheetContext = {
  strings: Texts
  struckStrings: ReadonlySet<number>
  styles: Styles
  from1904: boolean
  kept: Map<string, string>
}

const maxCached = 10_000

/**
 * A formula counts as its last value; one that was never calculated is a bad cell. Null stands for a missing element.
 */
export function cellOf(
  type: string | null,
  format: NumberFormat | undefined,
  value: string | null,
  formula: string | null,
  context: SheetContext,
): Cell {
  if (value === null || (value === '' && type !== 'str'))
    return formula === null ? null : {bad: 'formula', text: `=${formula}`}
  if (type === 's') return sharedText(value, context.strings)
  if (type === 'inlineStr') return cachedText(value, context.kept)
  if (type === 'str') return value === '' ? null : cachedText(unescapeText(value), context.kept)
  if (type === 'b') return value === '1' || value === 'true' ? 'TRUE' : 'FALSE'
  if (type === 'e') return {bad: 'error', text: value}
  if (type === 'd') return isoDay(value)
  return numberCell(Number(value), format, context.from1904, value)
}

function sharedText(value: string, strings: Texts): Cell {
  const text = strings.at(Number(value))
  if (text === undefined) throw corrupt()
  return text === '' ? null : text
}

/** A number as its format means it. */
export function numberCell(number: number, format: NumberFormat | undefined, from1904: boolean, written: string): Cell {
  if (!Number.isFinite(number)) return {bad: 'error', text: written}
  if (format?.isDate) return serialDay(number, from1904, format.isBuddhist)
  if (format?.isPercent && Number.isFinite(number * 100)) return `${plainDigits(number * 100)}%`
  if (format?.pattern && Number.isInteger(number) && number >= 0)
    return showInPattern(plainDigits(number), format.pattern)
  return number
}

/** The same few words occur in thousands of cells, so one copy serves them all. */
export function cachedText(text: string, cache: Map<string, string>): string {
  const known = cache.get(text)
  if (known !== undefined) return known
  const own = ownCopy(text)
  if (cache.size < maxCached) cache.set(own, own)
  return own
}

/** A text cut from a piece of the file keeps the whole piece in memory; a copy does not. */
const ownCopy = (text: string): string => (text.length < 13 ? text : ` ${text}`.slice(1))
