// The column of a list. One declaration gives its cell, sorting, filter, groups, totals, export and field in the API.
import type {Translate} from '#core'
import {bangkokDay, fiscalYearOf, formatBaht, formatInstant, formatNumber, type Lang, sortInThaiOrder} from '#thai'

/** Stands for a value that this reader may not see. */
export const hiddenValue = Symbol('hidden')

/** Stands for a value that the record cannot have, such as the debt of a finding that concerns no money. */
export const notApplicable = Symbol('not applicable')

/** Null stands for a value that is not recorded. A total says how many such values, and how many hidden ones, it lacks. */
export type ColumnValue = string | number | null | typeof hiddenValue

/** A remark under a cell's value, such as the days that are left. It is shown and printed, but not exported. */
type CellRemark = string | {text: string; tone: string | null} | null | undefined | false

/** A coarser way to group a column's values, such as units by their ministry. */
export type Grouping<Row> = {
  /** Follows the column's name in an address, as in `countBy=agency:ministry`. */
  name: string
  label: string
  /** Returns the key of the group to which a value belongs, or null if that is not recorded. */
  keyOf(value: string, row: Row): string | null
  keyLabel?(key: string): string
  groupLabel?(key: string): string | null
}

export type ListColumn<Row> = {
  /** The column's name in addresses. Saved reports store it, and an operation of the API may promise it. */
  name: string
  /** The heading, in the reader's language. */
  label: string
  /** Returns `hiddenValue` wherever the reader may not see the value, because order and counts would reveal it. */
  value(row: Row): ColumnValue | typeof notApplicable
  /** The type of the values; text if omitted. Money is in satang. */
  kind?: 'day' | 'number' | 'money'
  /** Returns the label of a text value that is an id or a code. Rows are sorted by this label. */
  valueLabel?(value: string): string
  /** Returns the label of a value's group, where the value's own label would be misread above a figure. */
  groupLabel?(value: string): string | null
  /** What a missing value means, such as 'Never signed in'. Omit it for a plain gap, which is shown as a dash. */
  unrecordedLabel?: string
  /** The label of `notApplicable`, if it needs more than a dash. */
  notApplicableLabel?: string
  /** The order of text values that have one, such as levels or states. Other values follow alphabetically. */
  order?: readonly string[]
  /** Returns the text for page and workbook, where `value` is only a key to sort or group by. */
  text?(row: Row): string
  /** Formats a number for the page, as in '40 %'. The workbook gets the number. */
  format?(value: number): string

  /** Shows the value as a badge in this tone, or as plain text if the tone is null. */
  tone?(row: Row): string | null
  /** Makes the value a link. The first column links to the list's `href` instead. */
  href?(row: Row): string | null
  remarks?(row: Row): readonly CellRemark[]
  /** Shows the value as a second line of the named column. It is left out where it is not recorded. */
  under?: string
  /** `wide` keeps a text from being squeezed, and `widest` gives it the spare room. */
  width?: 'nowrap' | 'wide' | 'widest'
  /** Set this if the value needs no heading before it on a phone, as a unit's name does not. */
  isSelfExplanatory?: boolean

  /** Set this where nearly every row has a different value, as with names. Numbers are then grouped only in `bands`. */
  sortOnly?: boolean
  /** The first whole number of each band after the lowest, ascending: `[30, 40]` gives below 30, 30–39, and 40 or more. */
  bands?: readonly number[]
  groupings?: readonly Grouping<Row>[]
  /**
   * Set this if a number can be known only in part. `of` names the parts that a row's value lacks. A total adds such a
   * value, but also counts it as lacking. `describe` words how many records lack a part, for the notes of a table.
   */
  gaps?: {of(row: Row): readonly string[]; describe(gap: string, count: number): string}
  /** Shows the column's total without being asked. */
  summed?: boolean
  /**
   * Shows the column's total, or its average if it is `averagedOnly`, whenever the reader chooses the named measure, such
   * as `avg:daysToAnswer`. A table by two dimensions has no room for it.
   */
  beside?: string
  /** A table's chart shows the figures of such columns side by side. A chosen measure without another one is drawn alone. */
  compared?: boolean
  /** Set this for a number whose sum means nothing, such as an age or a score. It can still be averaged. */
  averagedOnly?: boolean
  /** Set by `shareOfRecords`. The column's label already names its average. */
  isShare?: boolean
  /** If true, a total takes only the highest value among the rows of one record. See `ListSource.recordIdOf`. */
  summedOncePerRecord?: boolean
}

/** The order and labels of a column of codes whose messages are `<prefix>.<code>`. An address can hold any other code. */
export const translatedCodes = (codes: readonly string[], prefix: string, t: Translate) => ({
  order: codes,
  valueLabel: (code: string) => (codes.includes(code) ? t(`${prefix}.${code}`) : code),
})

/** The column of the fiscal year that a record belongs to. The year is a name, and no quantity. */
export const fiscalYearColumn = <Row extends {fiscalYear: number}>(t: Translate): ListColumn<Row> => ({
  name: 'fiscalYear',
  label: t('list.fiscalYear'),
  kind: 'number',
  value: (row) => row.fiscalYear,
  text: (row) => t('list.ofYear', {year: row.fiscalYear}),
  valueLabel: (year) => (/^\d{4}$/.test(year) ? t('list.ofYear', {year}) : year),
  width: 'nowrap',
})

/** The type of a column of days that something has been open or overdue. */
export const ageInDays = {kind: 'number', sortOnly: true, averagedOnly: true, bands: [31, 91, 181, 366]} as const

/** The type of a column of 100 or 0, whose average is the percentage of the records that have 100. */
export const shareOfRecords = {kind: 'number', sortOnly: true, averagedOnly: true, isShare: true} as const

/** The values of a column of instants. They are shown with their time, and sorted, filtered and grouped by their day. */
export const instantValues = <Row>(instantOf: (row: Row) => string | null, lang: Lang) => ({
  kind: 'day' as const,
  value: (row: Row) => instantOf(row) && bangkokDay(instantOf(row) ?? ''),
  text: (row: Row) => formatInstant(instantOf(row) ?? '', lang),
})

const unrecordedKey = '(none)'
const hiddenKey = '(hidden)'
const notApplicableKey = '(n/a)'

/** Returns the key of the group in which a row is counted. The key also selects the group's rows in an address. */
export function getRowGroupKey<Row>(column: ListColumn<Row>, row: Row): string {
  const value = column.value(row)
  if (value === hiddenValue) return hiddenKey
  if (value === notApplicable) return notApplicableKey
  if (value === null || value === '') return unrecordedKey
  return String(column.kind === 'day' ? fiscalYearOf(String(value)) : value)
}

export const isKnownGroupKey = (key: string): boolean =>
  key !== hiddenKey && key !== unrecordedKey && key !== notApplicableKey

export function formatRowGroupLabel<Row>(column: ListColumn<Row>, key: string, t: Translate): string {
  const {kind, valueLabel, unrecordedLabel, notApplicableLabel} = column
  if (key === hiddenKey) return t('list.hiddenValue')
  if (key === notApplicableKey) return notApplicableLabel ?? t('list.notApplicable')
  if (key === unrecordedKey) return unrecordedLabel ?? t('list.unrecorded')
  if (kind === 'day') return t('list.ofYear', {year: key})
  return valueLabel?.(key) ?? key
}

export const formatGroupHeading = <Row>(column: ListColumn<Row>, key: string, t: Translate): string =>
  column.groupLabel?.(key) ?? formatRowGroupLabel(column, key, t)

export const formatSum = <Row>({kind}: ListColumn<Row>, sum: number): string =>
  kind === 'money' ? formatBaht(sum) : formatNumber(sum)

/** Whether the column holds quantities, which can be added up and limited to a range. */
export const isQuantity = <Row>({kind, text}: ListColumn<Row>): boolean =>
  (kind === 'number' || kind === 'money') && !text

/** Converts a quantity to the unit that files and programs get: baht for money. */
export const toPlainNumber = <Row>({kind}: ListColumn<Row>, value: number): number =>
  kind === 'money' ? value / 100 : value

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
