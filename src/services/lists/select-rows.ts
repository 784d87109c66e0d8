// Filters and sorts the rows of a list in memory. The rows are already limited to those that the reader may see.
import type {Arrangement, Range} from './arrangement.ts'
import {getRowGroupKey, type ListColumn, sortDistinctColumnValues} from './list-column.ts'

/** A hidden value is in no range, so that narrowing the range cannot reveal it. */
function isWithinRange<Row>(row: Row, {column, from, to}: Range<Row>): boolean {
  const value = column.value(row)
  if (value === null || value === '' || typeof value === 'symbol') return false
  return (from === null || value >= from) && (to === null || value <= to)
}

export function selectRows<Row>(rows: readonly Row[], {selections, ranges}: Arrangement<Row>): readonly Row[] {
  if (selections.length + ranges.length === 0) return rows
  return rows.filter(
    (row) =>
      selections.every(
        ({dimension, key, isExcluded = false}) => (getRowGroupKey(dimension, row) === key) !== isExcluded,
      ) && ranges.every((range) => isWithinRange(row, range)),
  )
}

/** Rows with equal values keep their order. Rows without a value that the reader may see come last in both directions. */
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
