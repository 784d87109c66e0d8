// Filters, sorts and groups the rows of a list in memory. The rows are already limited to those that the user may see.

import {getRowGroupKey, isKnownGroupKey, type ListColumn, sortDistinctColumnValues} from '../list-column.ts'
import {type ListSortGroupAndFilters, listSortAndGroupColumns} from './arrangement.ts'
import {isWithinBound} from './date-range.ts'

/** The columns and data source that a list provides, so that users can sort its rows or count them by group. */
export type ListSource<Row> = {
  columns: readonly ListColumn<Row>[]
  /**
   * Reads all rows that pass the list's own filters, in the default order. Called only when rows are sorted, counted or
   * selected in memory. `columnNames` lists the columns needed, so data for other columns can be skipped.
   */
  readAll(columnNames: string[]): Promise<readonly Row[]> | readonly Row[]
  /**
   * Set this if one of the active filters is implemented only in `readAll`. The list then calls `readAll` even when the
   * user has not asked for sorting or grouped counts.
   */
  filtersInMemory?: boolean
  /** Set this if a record can have several rows. The record is then counted once in each group, and once in the total. */
  recordIdOf?: ((row: Row) => string) | undefined
}

/**
 * Returns the selected rows in the requested order, or null if the user requested no sorting, counting or selection.
 */
export async function readSortedFilteredRows<Row>(source: ListSource<Row>, arrangement: ListSortGroupAndFilters<Row>) {
  const {sort, countBy, selections, dateBounds} = arrangement
  const inUse = listSortAndGroupColumns(arrangement)
  if (inUse.length === 0 && !source.filtersInMemory) return null
  const summed = countBy.length > 0 ? listSummedColumns(source) : []
  const all = await source.readAll([...inUse, ...summed].map(({name}) => name))
  const rows = all.filter(
    (row) =>
      selections.every(({column, key}) => getRowGroupKey(column, row) === key) &&
      dateBounds.every((bound) => isWithinBound(row, bound)),
  )
  return sort && countBy.length === 0 ? sortRows(rows, sort.column, sort.isDescending) : rows
}

export const listSummedColumns = <Row>({columns}: ListSource<Row>) => columns.filter(({summed}) => summed)

/** Rows with equal values keep their order. Rows whose value is hidden or not recorded come last in both directions. */
export function sortRows<Row>(rows: readonly Row[], column: ListColumn<Row>, isDescending: boolean): Row[] {
  const byValue = Map.groupBy(rows, (row) => {
    const value = column.value(row)
    return typeof value === 'symbol' || value === '' ? null : value
  })
  const values = sortDistinctColumnValues(
    column,
    byValue.keys().filter((value) => value !== null),
  )
  if (isDescending) values.reverse()
  return [...values, null].flatMap((value) => byValue.get(value) ?? [])
}

/**
 * The totals for a group of rows that share one value. `sums` has one total for each column marked `summed`. `groups`
 * holds the subgroups, if the rows are also grouped by a second column.
 */
export type RowGroupTotals = {key: string; count: number; sums: number[]; groups: RowGroupTotals[]}

/**
 * Groups rows by up to two columns and counts each group. The result is the root group, which holds the grand total and
 * has an empty key.
 */
export function countRowsByGroup<Row>(
  rows: readonly Row[],
  [column, ...further]: readonly ListColumn<Row>[],
  summed: readonly ListColumn<Row>[],
  recordIdOf?: ListSource<Row>['recordIdOf'],
): RowGroupTotals {
  const records = recordIdOf && [...Map.groupBy(rows, recordIdOf).values()]
  const count = (records ?? rows).length
  const sums = summed.map(({value, summedOncePerRecord}) => {
    const highestOf = (own: Row[]) => Math.max(...own.map((row) => addNumber(0, value(row))))
    return (records && summedOncePerRecord ? records.map(highestOf) : rows.map(value)).reduce(addNumber, 0)
  })
  if (!column) return {key: '', count, sums, groups: []}
  const byKey = Map.groupBy(rows, (row) => getRowGroupKey(column, row))
  const countKey = (key: string) => ({...countRowsByGroup(byKey.get(key) ?? [], further, summed, recordIdOf), key})
  const keys = [...byKey.keys()]
  const known = sortDistinctColumnValues(column, keys.filter(isKnownGroupKey)).map(countKey)
  // Values without an order of their own, such as agencies, are listed with the largest group first.
  if (!column.kind && !column.order) known.sort((one, other) => other.count - one.count)
  const unknown = keys.filter((key) => !isKnownGroupKey(key)).map(countKey)
  return {key: '', count, sums, groups: [...known, ...unknown]}
}

const addNumber = (sum: number, value: unknown): number => (typeof value === 'number' ? sum + value : sum)
