// A list that needs no template of its own: page and workbook both follow from its columns.
import type {Ability, Deps, Translate} from '#core'
import {notFound} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {formatDay} from '#thai'
import {
  buildPager,
  type Column,
  type Crumb,
  type Ctx,
  getPageViewerContext,
  type ListPageOptions,
  listPage,
  type NamedListItem,
  type PageViewerContext,
  pageHead,
  parseQueryParams,
  readPageOffset,
  withQuery,
} from '#web'
import type {ListColumn} from '../list-column.ts'
import {buildListExportEvent} from '../list-export.store.ts'
import type {ListSource} from './arrange-rows.ts'
import {applyListSortAndGrouping} from './arranged-list.ts'
import {buildSortedOrGroupedExport} from './arranged-sheet.ts'
import type {ListDefinition} from './list.routes.ts'

/**
 * A column of a list built with `defineSimpleListPage`. The function `of` returns a row's cell value. If `isDay` is set, that
 * value is a stored date, which the page formats and the workbook writes as a date cell.
 */
type PlainColumn<Item> = Omit<Column<Item>, 'of' | 'name'> & {
  of(item: Item, reader: PageViewerContext): ReturnType<Column<Item>['of']>
  isDay?: true
  /** Lets the reader sort and count by the column. Without `value`, the cell's text or date is used. */
  arranged?: Omit<ListColumn<Item>, 'label' | 'value'> & Partial<Pick<ListColumn<Item>, 'value'>>
  /** The message keys of the cell's possible texts in their order, if they have one, as states do. */
  ranks?: readonly string[]
}

type PlainList<Item extends NamedListItem> = {
  path: string
  /**
   * The key prefix of the list's messages: `many` (the title), `one` (the heading of the name column) and `none` (the
   * empty state).
   */
  messages: string
  /** The message key of the title. Defaults to `<messages>.many`. */
  title?: string
  /** The message key of the exported workbook's name. Defaults to the title. */
  exportName?: string
  /** The message under the title. */
  lead?: string
  /** The message key of the advice shown when the list is empty. */
  todo?: string
  /** Returns whether the user may open the list. Other users get 'not found'. */
  allows(ability: Ability): boolean
  /** Loads the items that the reader may see. A list with `perPage` loads only the items in `range`. */
  items(reader: PageViewerContext, range: {offset: number; limit: number}, ctx: Ctx): Promise<Item[]>
  /** The message key of the name column's heading. Defaults to `<messages>.one`. */
  head?: string
  columns: readonly PlainColumn<NoInfer<Item>>[]
  perPage?: number
  /** Returns the breadcrumbs of the parent pages. */
  above?(t: Translate): Crumb[]
  /** The button for a new record, with the key of its label. */
  add?: {path: string; label: string; allows(ability: Ability): boolean}
  /** Adds or overrides parts of the page around the table, such as tabs. */
  place?(reader: PageViewerContext, items: readonly NoInfer<Item>[], ctx: Ctx): Partial<ListPageOptions>
  /**
   * Enables the workbook export, and names the audit event recorded for each download. A list that can be counted needs
   * it. Without `subject`, the event belongs to the province.
   */
  exportEvent?: {type: string; subject?: string}
}

const unlimitedRange = {offset: 0, limit: Number.MAX_SAFE_INTEGER}

const toPageColumn = <Item>(
  {of, isDay, arranged, ranks, ...column}: PlainColumn<Item>,
  reader: PageViewerContext,
): Column<Item> => ({
  ...column,
  ...(arranged && {name: arranged.name}),
  of(item) {
    const value = of(item, reader)
    return isDay && value ? formatDay(String(value), reader.lang, 'short') : value
  },
})

function toSheetCell<Item>({of, isDay}: PlainColumn<Item>, item: Item, reader: PageViewerContext): ExportCellValue {
  const value = of(item, reader)
  if (typeof value !== 'string') return value?.label ?? null
  return isDay ? {date: value} : value
}

function listColumn<Item>(
  {label, of, isDay, arranged, ranks}: PlainColumn<Item>,
  reader: PageViewerContext,
): ListColumn<Item>[] {
  function value(item: Item) {
    const cell = of(item, reader)
    return typeof cell === 'string' ? cell : (cell?.label ?? null)
  }
  const order = ranks?.map((key) => reader.t(key))
  return arranged
    ? [{label: reader.t(label), value, ...(isDay && {kind: 'day'}), ...(order && {order}), ...arranged}]
    : []
}

export function defineSimpleListPage<Item extends NamedListItem>(deps: Deps, list: PlainList<Item>): ListDefinition {
  const {path, messages, head = `${messages}.one`, lead, todo, columns, perPage, add, exportEvent} = list
  const titleKey = list.title ?? `${messages}.many`

  function allowedReader(ctx: Ctx): PageViewerContext {
    if (!list.allows(ctx.state.caller.ability)) throw notFound()
    return getPageViewerContext(ctx, deps)
  }

  const canBeArranged = columns.some(({arranged}) => arranged)
  function sourceFor(reader: PageViewerContext, ctx: Ctx): ListSource<Item> {
    const byName: ListColumn<Item> = {name: 'name', label: reader.t(head), value: ({name}) => name, sortOnly: true}
    return {
      columns: canBeArranged ? [byName, ...columns.flatMap((column) => listColumn(column, reader))] : [],
      readAll: () => list.items(reader, unlimitedRange, ctx),
    }
  }

  async function page(ctx: Ctx) {
    const reader = allowedReader(ctx)
    const {ability, t} = reader
    const offset = readPageOffset(ctx)
    const arranged = await applyListSortAndGrouping(ctx, sourceFor(reader, ctx), {
      pageSize: perPage,
      pagingParameters: ['from'],
    })
    const found =
      arranged.rows ?? (await list.items(reader, perPage ? {offset, limit: perPage + 1} : unlimitedRange, ctx))
    const items = found.slice(0, perPage)
    const at = (end: string, from: number | null) => withQuery(path + end, {...parseQueryParams(ctx), from})
    const next = found.length > items.length ? at('', offset + items.length) : null
    const place = {
      ...pageHead(t(titleKey), ...(list.above?.(t) ?? [])),
      empty: {why: t(`${messages}.none`), todo: todo ? t(todo) : null, action: null},
      ...(lead && {lead: t(lead)}),
      ...(add && {add: add.allows(ability) ? add.path : null, addLabel: t(add.label)}),
      ...(perPage && {next, pager: buildPager(offset > 0 ? at('', null) : null, next)}),
      ...(exportEvent && items.length > 0 && {export: {href: at('/export.xlsx', null), count: null}}),
      ...list.place?.(reader, items, ctx),
    }
    const shown = columns.map((column) => toPageColumn(column, reader))
    const model = listPage(place, head, items, shown, t)
    return canBeArranged ? arranged.complete(model) : model
  }

  async function sheet(ctx: Ctx, {type, subject}: NonNullable<typeof exportEvent>) {
    const reader = allowedReader(ctx)
    const name = reader.t(list.exportName ?? titleKey)
    return buildSortedOrGroupedExport(
      sourceFor(reader, ctx),
      {query: parseQueryParams(ctx), lang: reader.lang},
      async (arranged) => {
        const items = arranged ?? (await list.items(reader, unlimitedRange, ctx))
        const details = items.some(({under}) => under) ? ['list.details'] : []
        return {
          name,
          sheet: name,
          headings: [head, ...columns.map(({label}) => label), ...details].map((key) => reader.t(key)),
          rows: items.map((item) => [
            item.name,
            ...columns.map((column) => toSheetCell(column, item, reader)),
            ...details.map(() => item.under ?? null),
          ]),
          count: items.length,
          eventOf: subject
            ? (rows: number) => ({type, subject, subjectId: 'all', after: {rows}})
            : await buildListExportEvent(deps.db, type),
        }
      },
    )
  }

  return {path, page, ...(exportEvent && {sheet: (ctx: Ctx) => sheet(ctx, exportEvent)})}
}
