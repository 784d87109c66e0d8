// View models for sorting and counting a list: the menus, heading links, chips and table of counts.
import type {Translate} from '#core'
import {formatWithCommas} from '#thai'
import {withQuery} from '#web'
import {formatRowGroupLabel, formatSum, type ListColumn} from '../list-column.ts'
import {countRowsByGroup, type ListSource, listSummedColumns, type RowGroupTotals} from './arrange-rows.ts'
import {type ListSortGroupAndFilters, maxGroupByColumns} from './arrangement.ts'
import {crossTableExportQuery, crossTabulate, formatCrossTableLabel, totalKey} from './cross-table.ts'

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

/**
 * A link that sorts by a column. `direction` is the value of `aria-sort`, or null if the list is not sorted by it.
 * `isRanked` says that the texts sort in an order of their own, and not alphabetically.
 */
function sortLink<Row>({arrangement: {sort}, linkTo}: SortAndGroupContext<Row>, column: ListColumn<Row>) {
  const isSorted = sort?.column === column
  // The first click sorts numeric columns in descending order, and other columns in ascending order. Clicking the
  // sorted column again reverses its order.
  const isDescending = isSorted ? !sort.isDescending : column.kind === 'money' || column.kind === 'number'
  const direction = isSorted ? (sort.isDescending ? 'descending' : 'ascending') : null
  const href = linkTo({sort: {column, isDescending}, countBy: []})
  return {label: column.label, href, direction, isRanked: column.order !== undefined}
}

/**
 * Builds the sort and count menus. Each entry of `headings` is passed as `sort` to a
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

/** The model of `partials/list/cross-tables`: a table of the counts, and one for each summed column. */
function buildCrossTables<Row>(
  {source, arrangement, linkTo, t}: SortAndGroupContext<Row>,
  rows: readonly Row[],
  exportHref: string | undefined,
) {
  const table = crossTabulate(source, rows, arrangement.countBy)
  if (!table) return null
  const {down, across, downKeys, acrossKeys, cellAt} = table
  const select = (selections: typeof arrangement.selections, column: ListColumn<Row>, key: string | null) =>
    key === totalKey ? selections : [...selections.filter((other) => other.column !== column), {column, key}]
  const buildTable = (title: string, format: (cell: RowGroupTotals) => string) => {
    const lines = downKeys.map((downKey) => ({
      label: formatCrossTableLabel(down, downKey, t),
      cells: acrossKeys.map((acrossKey) => {
        const cell = cellAt(downKey, acrossKey)
        const selections = select(select(arrangement.selections, down, downKey), across, acrossKey)
        return {
          label: formatCrossTableLabel(across, acrossKey, t),
          count: cell?.count ?? 0,
          text: cell ? format(cell) : '0',
          href: cell ? linkTo({countBy: [], selections}) : null,
        }
      }),
    }))
    return {
      title: t('list.crossTitle', {figure: title, down: down.label, across: across.label}),
      heading: down.label,
      columns: acrossKeys.map((key) => formatCrossTableLabel(across, key, t)),
      lines: lines.slice(0, -1),
      total: lines.at(-1),
    }
  }
  return {
    tables: [
      buildTable(t('list.count'), ({count}) => formatWithCommas(count)),
      ...listSummedColumns(source).map((column, index) =>
        buildTable(column.label, ({sums}) => formatSum(column, sums[index] ?? 0)),
      ),
    ],
    export: exportHref ? withQuery(exportHref, crossTableExportQuery) : null,
  }
}

/**
 * The model of `partials/list/counts`. Every count links to the rows that it counts. Counts by two columns are shown
 * from `cross`.
 */
export function buildGroupCountsTable<Row>(
  view: SortAndGroupContext<Row>,
  rows: readonly Row[],
  exportHref: string | undefined,
) {
  const {source, arrangement, linkTo, t} = view
  const [column] = arrangement.countBy
  const cross = buildCrossTables(view, rows, exportHref)
  if (cross || !column) return {cross}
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
  const total = countRowsByGroup(rows, [column], summed, source.recordIdOf)
  const otherSelections = arrangement.selections.filter((other) => other.column !== column)
  return {
    heading: column.label,
    sumHeadings: summed.map(({label}) => label),
    lines: total.groups.map((group) =>
      lineOf(group, formatRowGroupLabel(column, group.key, t), [...otherSelections, {column, key: group.key}]),
    ),
    total: lineOf(total, t('list.total'), arrangement.selections),
    cross,
  }
}

/**
 * Builds one removable filter chip for each active sort, grouping, group filter or date. Clicking a chip opens the list
 * without that setting.
 */
export function buildSortAndGroupChips<Row>({
  arrangement: {sort, countBy, selections, dateBounds},
  linkTo,
  t,
}: SortAndGroupContext<Row>) {
  const sortLabel = sort && t(sort.isDescending ? 'list.sortedDown' : 'list.sortedUp', {column: sort.column.label})
  return [
    ...selections.map((selection) => ({
      label: `${selection.column.label} · ${formatRowGroupLabel(selection.column, selection.key, t)}`,
      href: linkTo({selections: selections.filter((other) => other !== selection)}),
    })),
    ...dateBounds.map((bound) => ({
      label: t(bound.end === 'from' ? 'list.fromDay' : 'list.toDay', {column: bound.column.label, day: bound.day}),
      href: linkTo({dateBounds: dateBounds.filter((other) => other !== bound)}),
    })),
    ...countBy.map((column) => ({
      label: t('list.countedBy', {column: column.label}),
      href: linkTo({countBy: countBy.filter((other) => other !== column)}),
    })),
    ...(sortLabel && countBy.length === 0 ? [{label: sortLabel, href: linkTo({sort: null})}] : []),
  ]
}
