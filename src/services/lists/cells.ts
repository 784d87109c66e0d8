// Turns a column's value into the cell of a page, of a workbook and of the API.
import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import {formatDay, type Lang} from '#thai'
import {withoutEmpty} from './list.ts'
import {formatSum, hiddenValue, type ListColumn, notApplicable, toPlainNumber} from './list-column.ts'

type Words = {t: Translate; lang: Lang}

/** Returns a value as data: a day as `YYYY-MM-DD`, a quantity as its number, a code as its label, and else null. */
export function readCellData<Row>(column: ListColumn<Row>, row: Row): string | number | null {
  const value = column.value(row)
  if (value === null || value === '' || typeof value === 'symbol') return null
  if (column.text) return column.text(row)
  return column.kind || !column.valueLabel ? value : column.valueLabel(String(value))
}

function formatCellData<Row>(column: ListColumn<Row>, data: string | number, lang: Lang): string {
  if (typeof data === 'number') return column.format?.(data) ?? formatSum(column, data)
  return column.kind === 'day' && !column.text ? formatDay(data, lang, 'short') : data
}

/** Returns the words for a cell without a value, or null if the cell is only a dash. */
function describeAbsentValue<Row>(column: ListColumn<Row>, row: Row, t: Translate): string | null {
  const value = column.value(row)
  if (value === hiddenValue) return t('list.hiddenValue')
  return (value === notApplicable ? column.notApplicableLabel : column.unrecordedLabel) ?? null
}

type Line = {text: string; tone: string | null; isSecondLine?: true}
const noLines: Line[] = []

const listRemarks = <Row>(column: ListColumn<Row>, row: Row): Line[] =>
  column.remarks && column.value(row) !== hiddenValue
    ? withoutEmpty(column.remarks(row)).map((remark) =>
        typeof remark === 'string' ? {text: remark, tone: null} : remark,
      )
    : noLines

/** A second line has no heading above it, so dates and quantities bring their own. */
function listSecondLines<Row>(columns: readonly ListColumn<Row>[], row: Row, lang: Lang): Line[] {
  const texts = columns.flatMap((column) => {
    const data = readCellData(column, row)
    if (data === null) return []
    const text = formatCellData(column, data, lang)
    return column.kind && !column.text && !column.format ? `${column.label} ${text}` : text
  })
  return texts.length > 0 ? [{text: texts.join(' · '), tone: null, isSecondLine: true}] : noLines
}

/** Builds a cell of `lists/_rows`. `under` are the columns that are shown as its second line. */
export function buildPageCell<Row>(column: ListColumn<Row>, under: readonly ListColumn<Row>[], row: Row, words: Words) {
  const data = readCellData(column, row)
  const remarks = listRemarks(column, row)
  const text = data === null ? describeAbsentValue(column, row, words.t) : formatCellData(column, data, words.lang)
  return {
    name: column.name,
    text: text ?? '–',
    isBlank: text === null,
    isInapplicable: text === null && column.value(row) === notApplicable,
    isAbsent: data === null,
    tone: (data !== null && column.tone?.(row)) || null,
    href: (data !== null && column.href?.(row)) || null,
    lines: under.length > 0 ? [...listSecondLines(under, row, words.lang), ...remarks] : remarks,
  }
}

/** A value that is not recorded leaves the cell empty, so that a spreadsheet does not take it for 0 or for a text. */
export function buildSheetCell<Row>(column: ListColumn<Row>, row: Row, t: Translate): ExportCellValue {
  const data = readCellData(column, row)
  if (typeof data === 'number') return toPlainNumber(column, data)
  if (data !== null) return column.kind === 'day' && !column.text ? {date: data} : data
  const value = column.value(row)
  if (value === hiddenValue) return t('list.hiddenValue')
  return (!column.kind && (value === notApplicable ? column.notApplicableLabel : column.unrecordedLabel)) || null
}

/** Builds a cell of the API. Its `value` is the stored one, or the text where the stored value is only a sort key. */
export function buildDataCell<Row>(column: ListColumn<Row>, row: Row, {t, lang}: Words) {
  const {name, label} = column
  const stored = column.value(row)
  const data = readCellData(column, row)
  if (data === null || typeof stored === 'symbol') {
    const isRestricted = stored === hiddenValue
    return {name, label, text: describeAbsentValue(column, row, t) ?? '', value: null, isRestricted}
  }
  const text = formatCellData(column, data, lang)
  const value = typeof stored === 'number' ? toPlainNumber(column, stored) : column.text ? text : stored
  return {name, label, text, value, isRestricted: false}
}
