// The columns by which a list can be sorted and counted, and the order and labels of their values.
import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import {fiscalYearOf, formatBaht, formatNumber, sortInThaiOrder} from '#thai'

/** Stands for a value that this reader may not see. Null stands for a value that is not recorded. */
export const hiddenValue = Symbol('hidden')
export type ColumnValue = string | number | null | typeof hiddenValue

export type ListColumn<Row> = {
  /** The column's name in URLs. Saved lists store it, and an operation of the API may promise it. */
  name: string
  /** The heading, in the reader's language. */
  label: string
  /**
   * Returns the row's value for sorting and grouping. It must return `hiddenValue` if the user may not see the value,
   * because the sort order would otherwise reveal it.
   */
  value(row: Row): ColumnValue
  /**
   * The type of the column's values; text if omitted. Dates are grouped by fiscal year when rows are counted. Money
   * values are in satang (1/100 baht).
   */
  kind?: 'day' | 'number' | 'money'
  /** Returns the label of a text value that is an id or a code. Rows are sorted by this label. */
  valueLabel?(value: string): string
  /** The label of the rows without a value, if the list has words of its own for them. */
  unrecordedLabel?: string
  /** Returns the row's cell in `buildListExport`, where `value` is only a sort key. It is not called for a hidden value. */
  exported?(row: Row): ExportCellValue
  /** The order of text values that have one, such as levels or states. Other values follow alphabetically. */
  order?: readonly string[]
  /**
   * If true, users can sort by this column but not group by it. Use this where nearly every row has a different value,
   * as with names and amounts.
   */
  sortOnly?: boolean
  /**
   * If true, the view that counts rows by group also shows this column's total. The column must hold numbers or money.
   */
  summed?: boolean
  /** If true, the total takes only the highest value among the rows of one record. See `ListSource.recordIdOf`. */
  summedOncePerRecord?: boolean
}

const unrecordedKey = '(none)'
const hiddenKey = '(hidden)'

/** Returns the key of the group in which a row is counted. The key also selects the group's rows in an address. */
export function getRowGroupKey<Row>(column: ListColumn<Row>, row: Row): string {
  const value = column.value(row)
  if (value === hiddenValue) return hiddenKey
  if (value === null || value === '') return unrecordedKey
  return String(column.kind === 'day' ? fiscalYearOf(String(value)) : value)
}

export const isKnownGroupKey = (key: string): boolean => key !== hiddenKey && key !== unrecordedKey

export function formatRowGroupLabel<Row>(column: ListColumn<Row>, key: string, t: Translate): string {
  const {kind, valueLabel, unrecordedLabel} = column
  if (key === hiddenKey) return t('list.hiddenValue')
  if (key === unrecordedKey) return unrecordedLabel ?? t('layout.none')
  if (kind === 'day') return t('list.ofYear', {year: key})
  return valueLabel?.(key) ?? key
}

export const formatSum = <Row>({kind}: ListColumn<Row>, sum: number): string =>
  kind === 'money' ? formatBaht(sum) : formatNumber(sum)

/** Returns the distinct values of a column in ascending order. */
export function sortDistinctColumnValues<Row, Value extends string | number>(
  column: ListColumn<Row>,
  values: Iterable<Value>,
) {
  const {kind, order = [], valueLabel = String} = column
  const distinct = [...new Set(values)]
  if (kind === 'day') return distinct.sort()
  if (kind) return distinct.sort((one, other) => Number(one) - Number(other))
  const ordered = [...new Set(order)].flatMap((name) => distinct.filter((value) => String(value) === name))
  const others = distinct.filter((value) => !order.includes(String(value)))
  return [...ordered, ...sortInThaiOrder(others, (value) => valueLabel(String(value)))]
}
