// View models for sorting and counting a list: the menus, heading links, chips and table of counts.
import type {Translate} from '#core'
import {formatWithCommas} from '#thai'
import {countRowsByGroup, type ListSource, listSummedColumns, type RowGroupTotals} from './arrange-rows.ts'
import {type ListSortGroupAndFilters, maxGroupByColumns} from './arrangement.ts'
import {formatRowGroupLabel, formatSum, type ListColumn} from './list-column.ts'

/**
 * The context for rendering a sorted or counted list. `linkTo` returns the URL of the list's first page with part of
 * the arrangement changed.
 */
export type SortAndGroupContext<Row> = {
  source: ListSource<Row>
  arrangement: ListSortGroupAndFilters<Row>
  linkTo(change: Partial<ListSortGroupAndFilters<Row>>): string
  t: Translate
}

/** A link that sorts by a column. `direction` is the value of `aria-sort`, or null if the list is not sorted by it. */
function sortLink<Row>({arrangement: {sort}, linkTo}: SortAndGroupContext<Row>, column: ListColumn<Row>) {
  const isSorted = sort?.column === column
  // The first click sorts numeric columns in descending order, and other columns in ascending order. Clicking the
  // sorted column again reverses its order.
  const isDescending = isSorted ? !sort.isDescending : column.kind === 'money' || column.kind === 'number'
  const direction = isSorted ? (sort.isDescending ? 'descending' : 'ascending') : null
  return {label: column.label, href: linkTo({sort: {column, isDescending}, countBy: []}), direction}
}

/**
 * Builds the sort and count menus for `partials/list/arrange`. Each entry of `headings` is passed as `sort` to a
 * `{{#column}}` helper.
 */
export function buildSortAndGroupMenus<Row>(view: SortAndGroupContext<Row>) {
  const {source, arrangement, linkTo, t} = view
  const {countBy} = arrangement
  const isCounted = countBy.length > 0
  const sortLinks = source.columns.map((column) => [column.name, sortLink(view, column)] as const)
  // Rows can be grouped by at most two columns. Choosing another column then replaces the second one.
  const keptColumns = countBy.slice(0, maxGroupByColumns - 1)
  const countLinks = source.columns
    .filter((column) => !column.sortOnly && !countBy.includes(column))
    .map((column) => ({label: column.label, href: linkTo({countBy: [...keptColumns, column]})}))
  const countLabel = listSummedColumns(source).length > 0 ? 'list.countAndSumBy' : 'list.countBy'
  const menus = [
    {
      label: t('list.sortBy'),
      icon: 'sort',
      items: isCounted ? [] : sortLinks.map(([, {label, href}]) => ({label, href})),
    },
    {label: t(isCounted ? 'list.thenBy' : countLabel), icon: 'chart', items: countLinks},
  ]
  return {
    menus: menus.filter(({items}) => items.length > 0),
    headings: Object.fromEntries(sortLinks),
  }
}

/** The model of `partials/list/counts`. Every count links to the rows that it counts. */
export function buildGroupCountsTable<Row>(
  {source, arrangement, linkTo, t}: SortAndGroupContext<Row>,
  rows: readonly Row[],
) {
  const {countBy} = arrangement
  const summed = listSummedColumns(source)
  const lineOf = (
    {count, sums}: RowGroupTotals,
    label: string,
    selections: ListSortGroupAndFilters<Row>['selections'],
  ) => ({
    label,
    count,
    countText: formatWithCommas(count),
    sums: summed.map((column, index) => formatSum(column, sums[index] ?? 0)),
    href: linkTo({countBy: [], selections}),
  })
  type Line = ReturnType<typeof lineOf> & {level: string}
  function linesOf(
    parent: RowGroupTotals,
    depth: number,
    selections: ListSortGroupAndFilters<Row>['selections'],
  ): Line[] {
    const column = countBy[depth]
    if (!column) return []
    const level = countBy.length === 1 ? 'single' : depth === 0 ? 'group' : 'subgroup'
    return parent.groups.flatMap((group) => {
      const narrowed = [...selections.filter((other) => other.column !== column), {column, key: group.key}]
      const line = {...lineOf(group, formatRowGroupLabel(column, group.key, t), narrowed), level}
      return [line, ...linesOf(group, depth + 1, narrowed)]
    })
  }
  const total = countRowsByGroup(rows, countBy, summed)
  return {
    heading: countBy.map(({label}) => label).join(' / '),
    sumHeadings: summed.map(({label}) => label),
    lines: linesOf(total, 0, arrangement.selections),
    total: lineOf(total, t('list.total'), arrangement.selections),
  }
}

/**
 * Builds one removable filter chip for each active sort, grouping or group filter. Clicking a chip opens the list
 * without that setting.
 */
export function buildSortAndGroupChips<Row>({
  arrangement: {sort, countBy, selections},
  linkTo,
  t,
}: SortAndGroupContext<Row>) {
  const sortLabel = sort && t(sort.isDescending ? 'list.sortedDown' : 'list.sortedUp', {column: sort.column.label})
  return [
    ...selections.map((selection) => ({
      label: `${selection.column.label} · ${formatRowGroupLabel(selection.column, selection.key, t)}`,
      href: linkTo({selections: selections.filter((other) => other !== selection)}),
    })),
    ...countBy.map((column) => ({
      label: t('list.countedBy', {column: column.label}),
      href: linkTo({countBy: countBy.filter((other) => other !== column)}),
    })),
    ...(sortLabel && countBy.length === 0 ? [{label: sortLabel, href: linkTo({sort: null})}] : []),
  ]
}
