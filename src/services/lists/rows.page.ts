// The rows of a list's page (`lists/_rows`), with the headings that sort them.
import {buildPageCell, readCellData} from './cells.ts'
import {withoutEmpty} from './list.ts'
import {isQuantity, type ListColumn} from './list-column.ts'
import type {ListView} from './list-view.ts'
import {markSecretLines} from './secrets.ts'
import {getTickedId} from './ticks.ts'

/** A link that sorts by a column. `direction` is the value of `aria-sort`, or null if the list is not sorted by it. */
export function buildSortLink<Row>({arrangement: {sort}, linkTo}: ListView<Row>, column: ListColumn<Row>) {
  const isSorted = sort?.column === column
  // The first click brings the largest quantities to the top. A second click reverses the order.
  const isDescending = isSorted ? !sort.isDescending : column.kind === 'money' || column.kind === 'number'
  const direction = isSorted ? (sort.isDescending ? 'descending' : 'ascending') : null
  return {label: column.label, href: linkTo({sort: {column, isDescending}, countBy: []}), direction}
}

const classOf = <Row>(column: ListColumn<Row>): string =>
  isQuantity(column) ? 'number' : (column.width ?? (column.kind ? 'nowrap' : ''))

/** Each item has its cells, and the value of each shown column under the column's name. */
export function buildRowsTable<Row>(view: ListView<Row>, rows: readonly Row[], hasTicks: boolean) {
  const {source, shown, request} = view
  const isSecondLine = ({under}: ListColumn<Row>) => shown.some(({name}) => name === under)
  const columns = shown
    .filter((column) => !isSecondLine(column))
    .map((column) => ({column, under: shown.filter(({under}) => under === column.name)}))
  const items = rows.map((row) => {
    const href = source.href?.(row) ?? null
    const cells = columns.map(({column, under}, index) => {
      const cell = buildPageCell(column, under, row, request)
      if (index === 0 && source.isSecretRow?.(row)) cell.lines = markSecretLines(cell.lines, request.t)
      const isFirst = index === 0
      return Object.assign(cell, {
        rowHref: isFirst ? href : null,
        tick: isFirst && hasTicks ? getTickedId(source, row) : null,
      })
    })
    const actions = withoutEmpty(source.rowActions?.(row)).map((action) =>
      'href' in action ? {link: action, confirm: null} : {link: null, confirm: action},
    )
    const item: Record<string, unknown> = {id: (row as {id?: unknown}).id ?? null, href, cells, actions}
    for (const column of shown) item[column.name] = readCellData(column, row)
    return item as {href: string | null; cells: typeof cells; actions: typeof actions}
  })
  return {
    columns: columns.map(({column}, index) => ({
      name: column.name,
      label: column.label,
      phoneLabel: index === 0 || column.isSelfExplanatory ? null : column.label,
      class: classOf(column),
      sort: source.readAll ? buildSortLink(view, column) : null,
    })),
    items,
    isWide: columns.length > 7,
    hasBadges: shown.some(({tone}) => tone),
    hasActions: items.some(({actions}) => actions.length > 0),
  }
}
