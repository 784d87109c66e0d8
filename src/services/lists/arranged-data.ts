// Sorts, selects and counts a list's rows as data, for a caller that shows no page.
import {invalid} from '#lib'
import {withQuery} from '#web'
import {
  type ArrangementContext,
  listArrangedColumns,
  parseArrangement,
  selectGroup,
  toArrangementParameters,
} from './arrangement.ts'
import type {ListQuery, ListSource} from './list.ts'
import {formatRowGroupLabel, getRowGroupKey, isKnownGroupKey, toPlainNumber} from './list-column.ts'
import {selectRows, sortRows} from './select-rows.ts'
import {listTableMeasures, type Summary, summarise} from './summary.ts'

/**
 * Applies the parameters of an arrangement. `unknownKeys` lists the selections of a value that its column cannot have.
 * @param address the list's path with its other parameters, for the links to the rows of each count
 * @throws Refusal invalid
 */
export async function arrangeListRows<Row>(
  source: ListSource<Row>,
  query: ListQuery,
  address: string,
  context: ArrangementContext,
) {
  const {arrangement, problems} = parseArrangement(query, source.columns, context)
  if (problems.length > 0) throw invalid(problems)
  const {countBy, selections, sort} = arrangement
  const summed = countBy.length > 0 ? listTableMeasures(source, arrangement).map(({column}) => column) : []
  const all = (await source.readAll?.([...listArrangedColumns(arrangement), ...summed].map(({name}) => name))) ?? []
  const selected = selectRows(all, arrangement)

  function buildLine({axes, measures, totalsAt}: Summary<Row>, keys: string[]) {
    const {count, figures} = totalsAt(keys[0] ?? null, keys[1])
    const chosen = axes.reduce(
      (rest, {dimension}, index) => selectGroup(rest, dimension, keys[index] ?? null),
      selections,
    )
    const byColumn = <Value>(of: (index: number) => Value) =>
      Object.fromEntries(measures.map(({column}, index) => [column.name, of(index)]))
    const last = axes[keys.length - 1]
    return {
      keys,
      label: last ? formatRowGroupLabel(last.dimension, keys.at(-1) ?? '', context.t) : context.t('list.total'),
      count,
      totals: byColumn((index) => {
        const value = figures[index]?.value ?? null
        const measure = measures[index]
        return value === null || !measure ? null : toPlainNumber(measure.column, value)
      }),
      missing: byColumn((index) => figures[index]?.missing ?? 0),
      href: withQuery(address, toArrangementParameters({...arrangement, countBy: [], selections: chosen})),
    }
  }

  function listLines(summary: Summary<Row>) {
    const [first, second] = summary.axes
    return (first?.keys ?? [])
      .flatMap((key) => [[key], ...(second?.keys ?? []).map((other) => [key, other])])
      .map((keys) => buildLine(summary, keys))
      .filter(({count}) => count > 0)
  }

  const summary = summarise(source, selected, arrangement, context.today)
  return {
    rows: sort && !summary ? sortRows(selected, sort.column, sort.isDescending) : selected,
    counts: summary && {lines: listLines(summary), total: buildLine(summary, [])},
    unknownKeys: (selected.length === 0 ? selections : [])
      .filter(({dimension: {order}, key}) => order?.length && isKnownGroupKey(key) && !order.includes(key))
      .filter(({dimension, key}) => !all.some((row) => getRowGroupKey(dimension, row) === key))
      .map(({dimension, key}) => ({field: `is.${dimension.name}`, key, known: dimension.order ?? []})),
  }
}
