// Adds sorting and counting to the page of a list.

import type {Translate} from '#core'
import {createObjectCache, invalid} from '#lib'
import {buildPager, type Ctx, markModelReusable, parseQueryParams, translatorFor, withQuery} from '#web'
import {formatRowGroupLabel} from '../list-column.ts'
import {hasRefusedFilters, refuseFiltersOnPage} from '../refused-filters.ts'
import {type ListSource, readSortedFilteredRows} from './arrange-rows.ts'
import {buildGroupCountsTable, buildSortAndGroupChips, buildSortAndGroupMenus} from './arrangement.page.ts'
import {
  isSortOrGroupingParameter,
  type ListSortGroupAndFilters,
  parseListSortAndGrouping,
  toSortAndGroupParams,
  validateArrangement,
} from './arrangement.ts'
import {buildListPanels, findOpenPanel, panelParameter} from './panels.page.ts'

type Paging = {
  /** The number of rows on a page. Without it, all rows are on one page. */
  pageSize?: number | undefined
  /** The list's own paging parameters, which are dropped when the order changes. Defaults to `after` and `before`. */
  pagingParameters?: readonly string[]
}

type Link = {href: string}
type HiddenField = {name: string; value: string}

/**
 * The parts of a list page's view model that hold links or forms, in the shape used by `views/partials/list`. Each must
 * carry over the user's chosen sorting and counting options.
 */
type ListModel = {
  lead?: string | null
  chips?: readonly (Link & {label: string})[]
  clear?: string | null
  tabs?: readonly object[] | null
  search?: {keep: readonly HiddenField[]} | null
  filters?: Link | {keep: readonly HiddenField[]} | null
  export?: object | null
  /** The address of the list's printout. */
  print?: unknown
  /**
   * The column headings, for a table whose columns are defined by the view model. A heading with a `name` becomes a
   * link that sorts by that column.
   */
  columns?: readonly {name?: string | null}[]
}

/**
 * The query parameter for paging through a list that is sorted or filtered in memory. Its value is the number of rows
 * to skip.
 */
const skipParameter = 'skip'

/** The sort and count menus, which have dozens of links. They are reused only if a list caches its array of columns. */
const cachedMenus = createObjectCache<
  object,
  ReturnType<typeof buildSortAndGroupMenus> & ReturnType<typeof buildListPanels>
>(20)

/**
 * Applies the sorting, counting and selection requested in the URL. `rows` is the page to show, or null if nothing was
 * requested and the list should load its page as usual. In both cases, pass the finished view model through `complete`.
 */
export async function applyListSortAndGrouping<Row>(ctx: Ctx, source: ListSource<Row>, paging: Paging = {}) {
  const {pageSize = Number.POSITIVE_INFINITY, pagingParameters = ['after', 'before']} = paging
  const {path} = ctx
  const query = parseQueryParams(ctx)
  const t = translatorFor(ctx)
  const arrangement = parseListSortAndGrouping(query, source.columns)
  refuseFiltersOnPage(ctx, validateArrangement(query, source.columns))
  const all = hasRefusedFilters(ctx) ? [] : await readSortedFilteredRows(source, arrangement)
  const ownParameters = Object.entries(query).filter(
    ([name]) =>
      !isSortOrGroupingParameter(name) && ![skipParameter, panelParameter, ...pagingParameters].includes(name),
  )
  // A page has dozens of these links, so the part that they share is encoded once.
  const ownAddress = withQuery(path, ownParameters)
  const linkTo = (change: Partial<ListSortGroupAndFilters<Row>>, ...more: [string, string][]) =>
    withQuery(ownAddress, [...toSortAndGroupParams({...arrangement, ...change}), ...more])
  const view = {source, arrangement, linkTo, t}
  const skipped = /^\d{1,9}$/.test(query[skipParameter] ?? '') ? Number(query[skipParameter]) : 0
  const isCounted = arrangement.countBy.length > 0

  function buildControls(openPanel: ReturnType<typeof findOpenPanel>) {
    const links = buildSortAndGroupMenus(view)
    return {...links, ...buildListPanels(view, links.menus, openPanel, query, ctx.state.lang)}
  }

  function arrangedParts(page: ListModel, total: number): object {
    const hasNext = !isCounted && skipped + pageSize < total
    const next = hasNext ? linkTo({}, [skipParameter, String(skipped + pageSize)]) : null
    const carried = carryParameters(page, path, toSortAndGroupParams(arrangement))
    return {
      ...carried,
      ...(arrangement.selections.length + arrangement.dateBounds.length > 0 && {
        lead: t('list.selected', {count: total}),
      }),
      chips: [...carried.chips, ...buildSortAndGroupChips(view)],
      ...(carried.export && 'href' in carried.export && {export: {...carried.export, count: isCounted ? null : total}}),
      total,
      next,
      pager: buildPager(skipped > 0 ? linkTo({}) : null, next),
    }
  }

  return {
    rows: all?.slice(skipped, skipped + pageSize) ?? null,
    /**
     * The number of rows on all pages. Null if no in-memory sorting, grouping or filtering was requested, in which case
     * the rows were not loaded here.
     */
    total: all?.length ?? null,
    /**
     * The user's sorting and grouping options as query parameters. Add them to any link that the `complete` method
     * below does not update.
     */
    parameters: toSortAndGroupParams(arrangement),
    /**
     * Adds the list's current sort and group parameters to each link, so that following the link keeps them. Use it for
     * links that the `complete` method below does not update, such as year links or a filter menu.
     */
    keptIn: <Part extends Link>(links: readonly Part[]): readonly Part[] =>
      all
        ? links.map((link) => ({...link, href: withArrangement(link.href, toSortAndGroupParams(arrangement))}))
        : links,
    /**
     * Adds `arrangement` and `counts` to the view model. If the list is sorted or counted, also replaces the pager and
     * adds filter chips.
     */
    complete<Page extends ListModel>(page: Page) {
      const openPanel = findOpenPanel(view, query)
      const model = openPanel
        ? buildControls(openPanel)
        : cachedMenus(source.columns, `${ctx.state.lang} ${linkTo({})}`, () => markModelReusable(buildControls(null)))
      const {columns} = page
      const sortLinks: object | undefined = columns && {
        headSort: model.headings.name ?? null,
        columns: columns.map((column) => ({...column, sort: model.headings[column.name ?? ''] ?? null})),
      }
      return {
        chips: [] as NonNullable<ListModel['chips']>,
        clear: path,
        ...page,
        ...sortLinks,
        ...(all && arrangedParts(page, all.length)),
        arrangement: model,
        counts:
          isCounted && all?.length
            ? buildGroupCountsTable(view, all, findExportHref(page, toSortAndGroupParams(arrangement)))
            : null,
      }
    },
  }
}

/**
 * Applies the sorting and selection of a list's page to its printout. `rows` is null if none is requested.
 * `conditions` names each selection, so that the paper says which rows it has.
 * @throws Refusal invalid
 */
export async function arrangePrintedRows<Row>(ctx: Ctx, source: ListSource<Row>, t: Translate) {
  const query = parseQueryParams(ctx)
  const problems = validateArrangement(query, source.columns)
  if (problems.length > 0) throw invalid(problems)
  const arrangement = {...parseListSortAndGrouping(query, source.columns), countBy: []}
  const selected = arrangement.selections.map(({column, key}) => {
    const value = formatRowGroupLabel(column, key, t)
    return value.startsWith(column.label) ? value : `${column.label} ${value}`
  })
  const ranges = [...Map.groupBy(arrangement.dateBounds, ({column}) => column.label)].map(([label, bounds]) =>
    [label, ...bounds.map(({end, day}) => t(end === 'from' ? 'list.printedFrom' : 'list.printedTo', {day}))].join(' '),
  )
  return {
    rows: await readSortedFilteredRows(source, arrangement),
    conditions: [...selected, ...ranges],
    parameters: toSortAndGroupParams(arrangement),
  }
}

/** Returns the address of a list's export with the given arrangement. Of several exports, the first is taken. */
function findExportHref(page: ListModel, parameters: [string, string][]): string | undefined {
  const link = (Array.isArray(page.export) ? page.export[0] : page.export) as Partial<Link> | null | undefined
  return link?.href && withArrangement(link.href, parameters)
}

function withArrangement(href: string, parameters: [string, string][]): string {
  const [target = '', query = ''] = href.split('?')
  const own = [...new URLSearchParams(query)].filter(([name]) => !isSortOrGroupingParameter(name))
  return withQuery(target, [...own, ...parameters])
}

/** Adds parameters to those links and forms of a page that lead to the same list, its filters, its export or its printout. */
function carryParameters(page: ListModel, path: string, parameters: [string, string][]) {
  function carry<Part extends object>(part: Part): Part {
    if ('keep' in part && Array.isArray(part.keep))
      return {...part, keep: [...part.keep, ...parameters.map(([name, value]) => ({name, value}))]}
    if (!('href' in part) || typeof part.href !== 'string') return part
    const [target = ''] = part.href.split('?')
    const isSameList = [path, `${path}/filters`, `${path}/export.xlsx`].includes(target)
    return isSameList ? {...part, href: withArrangement(part.href, parameters)} : part
  }
  return {
    chips: (page.chips ?? []).map(carry),
    export: page.export ? carry(page.export) : null,
    ...(typeof page.print === 'string' &&
      page.print.split('?')[0] === `${path}/print` && {print: withArrangement(page.print, parameters)}),
    ...(page.tabs && {tabs: page.tabs.map(carry)}),
    ...(page.search && {search: carry(page.search)}),
    ...(page.filters && {filters: carry(page.filters)}),
  }
}
