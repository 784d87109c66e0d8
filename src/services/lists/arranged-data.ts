// Sorts, selects and counts a list's rows as data, for a caller that shows no page.
import type {Translate} from '#core'
import {invalid} from '#lib'
import {withQuery} from '#web'
import {
  countRowsByGroup,
  type ListSource,
  listSummedColumns,
  type RowGroupTotals,
  readSortedFilteredRows,
} from './arrange-rows.ts'
import {
  type ListQueryParameters,
  parseListSortAndGrouping,
  toSortAndGroupParams,
  validateArrangement,
} from './arrangement.ts'
import {formatRowGroupLabel, getRowGroupKey, isKnownGroupKey} from './list-column.ts'

/**
 * Applies the parameters `sort`, `countBy`, `is.`, `from.` and `to.`. `unknownKeys` lists the selections of a value that
 * its column cannot have.
 * @param address the list's path with its other parameters, for the links to the rows of each count
 * @throws Refusal invalid
 */
export async function arrangeListRows<Row>(
  source: ListSource<Row>,
  query: ListQueryParameters,
  address: string,
  t: Translate,
) {
  const problems = validateArrangement(query, source.columns)
  if (problems.length > 0) throw invalid(problems)
  const arrangement = parseListSortAndGrouping(query, source.columns)
  const {countBy, selections} = arrangement
  const rows = (await readSortedFilteredRows({...source, filtersInMemory: true}, arrangement)) ?? []
  const summed = listSummedColumns(source)

  function buildLine({count, sums}: RowGroupTotals, keys: string[]) {
    const chosen = countBy.slice(0, keys.length).map((column, index) => ({column, key: keys[index] ?? ''}))
    const others = selections.filter(({column}) => !chosen.some((each) => each.column === column))
    const last = chosen.at(-1)
    const totals = summed.map(({name, kind}, index) => [name, (sums[index] ?? 0) / (kind === 'money' ? 100 : 1)])
    return {
      keys,
      label: last ? formatRowGroupLabel(last.column, last.key, t) : t('list.total'),
      count,
      totals: Object.fromEntries(totals) as Record<string, number>,
      href: withQuery(address, toSortAndGroupParams({...arrangement, countBy: [], selections: [...others, ...chosen]})),
    }
  }

  const listLines = ({groups}: RowGroupTotals, above: string[]): ReturnType<typeof buildLine>[] =>
    groups.flatMap((group) => [buildLine(group, [...above, group.key]), ...listLines(group, [...above, group.key])])

  async function listUnknownKeys() {
    const doubtful = selections.filter(
      ({column: {order}, key}) => order?.length && isKnownGroupKey(key) && !order.includes(key),
    )
    const all = doubtful.length > 0 ? await source.readAll(doubtful.map(({column}) => column.name)) : []
    return doubtful
      .filter(({column, key}) => !all.some((row) => getRowGroupKey(column, row) === key))
      .map(({column, key}) => ({field: `is.${column.name}`, key, known: column.order ?? []}))
  }

  const total = countBy.length > 0 ? countRowsByGroup(rows, countBy, summed, source.recordIdOf) : null
  return {
    rows,
    counts: total && {lines: listLines(total, []), total: buildLine(total, [])},
    unknownKeys: rows.length === 0 ? await listUnknownKeys() : [],
  }
}
