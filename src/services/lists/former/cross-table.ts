// Counts rows by two columns as a table: the values of one go down the side, and those of the other across the top.
import type {Translate} from '#core'
import {formatRowGroupLabel, type ListColumn} from '../list-column.ts'
import {countRowsByGroup, type ListSource, listSummedColumns, type RowGroupTotals} from './arrange-rows.ts'

/** With more values than this across the top, the table is turned if that makes it narrower. */
const maxValuesAcross = 8

/** Stands for all values of a column, and so for the row or column of totals. */
export const totalKey = null

/** The query parameter that makes the export of counts by two columns a table, instead of one row for each pair. */
export const crossTableExportQuery = {layout: 'table'}

export const formatCrossTableLabel = <Row>(column: ListColumn<Row>, key: string | null, t: Translate): string =>
  key === totalKey ? t('list.total') : formatRowGroupLabel(column, key, t)

/**
 * Counts rows by two columns. `downKeys` and `acrossKeys` end with `totalKey`. Totals are counted from the rows and not
 * added up from the cells, because one record can be in several cells. Returns null for fewer than two columns.
 */
export function crossTabulate<Row>(
  source: ListSource<Row>,
  rows: readonly Row[],
  [first, second]: readonly ListColumn<Row>[],
) {
  if (!first || !second) return null
  const summed = listSummedColumns(source)
  const countBy = (...columns: ListColumn<Row>[]) => countRowsByGroup(rows, columns, summed, source.recordIdOf)
  const one = {column: first, total: countBy(first, second)}
  const other = {column: second, total: countBy(second, first)}
  const isTurned = other.total.groups.length > Math.max(maxValuesAcross, one.total.groups.length)
  const [down, across] = isTurned ? [other, one] : [one, other]
  const listKeys = ({groups}: RowGroupTotals) => [...groups.map(({key}) => key), totalKey]
  const findGroup = (parent: RowGroupTotals | undefined, key: string | null) =>
    key === totalKey ? parent : parent?.groups.find((group) => group.key === key)
  return {
    down: down.column,
    across: across.column,
    downKeys: listKeys(down.total),
    acrossKeys: listKeys(across.total),
    /** Returns the figures of one cell, or undefined if no row has both values. */
    cellAt: (downKey: string | null, acrossKey: string | null) =>
      findGroup(downKey === totalKey ? across.total : findGroup(down.total, downKey), acrossKey),
  }
}
