// The page of a list (`lists/page`): its rows or its table, with the controls around them.
import {pageHead, withQuery} from '#web'
import {buildSeriesChart} from '#web/charts'
import {isArrangementParameter, maxDimensions, toArrangementParameters} from './arrangement.ts'
import {buildSummaryChart} from './chart.ts'
import {listActiveFilters, listDefaultFilters, loadOwnFilters} from './conditions.ts'
import {listColumnDimensions} from './dimensions.ts'
import {buildFilterForm, hasFilterPanel} from './filter-panel.page.ts'
import {
  canExportList,
  isListReported,
  type ListFilter,
  type ListPageParts,
  type RowsPage,
  withoutEmpty,
} from './list.ts'
import {type ArrangedRows, type ListView, needsAllRows, pagingParameters, readArrangedRows} from './list-view.ts'
import {listNeighbouringPeriods, resolvePeriod} from './periods.ts'
import {buildRowsTable, buildSortLink} from './rows.page.ts'
import {findReportTitle, saveViewPath} from './saved-view.ts'
import {hasSecretRows} from './secrets.ts'
import {
  buildMeasureMenu,
  buildSummaryTable,
  formatMeasureLabel,
  listCutNotes,
  listRowTotals,
  listSummaryNotes,
} from './summary.page.ts'
import {summarise} from './summary.ts'
import {buildTickBar} from './ticks.ts'

const defaultPageSize = 50

/** A printout says so if the list has more rows than this. The workbook has them all. */
const maxPrintedRows = 2000

type ReadRows<Row> = RowsPage<Row> & {arranged: ArrangedRows<Row> | null}

async function readRows<Row>(view: ListView<Row>): Promise<ReadRows<Row>> {
  const {source, query, list} = view
  const isPrint = Boolean(query.print)
  const limit = isPrint ? maxPrintedRows : (list.pageSize ?? defaultPageSize)
  if (view.problems.length > 0) return {rows: [], next: null, total: 0, arranged: null}
  if (source.readPage && !needsAllRows(view)) {
    const position = Object.fromEntries(pagingParameters.flatMap((name) => (query[name] ? [[name, query[name]]] : [])))
    return {...(await source.readPage(position, limit)), arranged: null}
  }
  const arranged = await readArrangedRows(view)
  const total = arranged.rows.length
  if (view.arrangement.countBy.length > 0) return {rows: [], next: null, total, arranged}
  const skip = /^\d{1,9}$/.test(query.skip ?? '') ? Number(query.skip) : 0
  return {
    rows: arranged.rows.slice(skip, skip + limit),
    next: skip + limit < total ? {skip: skip + limit} : null,
    previous: skip > limit ? {skip: skip - limit} : null,
    total,
    arranged,
  }
}

/** Reads what the page shows, and logs the reading if the list asks for that. */
async function readContent<Row>(view: ListView<Row>) {
  const {source, arrangement, shown, request} = view
  const read = await readRows(view)
  const {arranged} = read
  const summary = arranged && summarise(source, arranged.rows, arrangement, request.today)
  const shownNames = summary ? [] : shown.map(({name}) => name)
  const rows = read.rows.length > 0 && source.withDetails ? await source.withDetails(read.rows, shownNames) : read.rows
  const columnNames = [...new Set([...shownNames, ...(arranged?.columnNames ?? [])])]
  if (view.problems.length === 0) await source.recordRead?.({rows: summary ? arranged.rows : rows, columnNames})
  return {...read, rows, summary}
}

/** The menu that groups the rows. It also sorts them by the columns without a heading, which on a phone are all. */
function buildArrangeMenu<Row>(view: ListView<Row>, isOpen: boolean) {
  const {list, source, arrangement, linkTo, request} = view
  if (!source.readAll) return null
  const isTable = arrangement.countBy.length > 0
  const others = arrangement.countBy.slice(0, maxDimensions - 1)
  const listGroups = () =>
    source.columns.flatMap((column) => {
      const links = listColumnDimensions(column, request)
        .filter(({name}) => !arrangement.countBy.some((other) => other.name === name))
        .map((it) => ({name: it.label, label: it.variant, href: linkTo({countBy: [...others, it]})}))
      const variants = links.map((link) => ({...link, label: link.label ?? request.t('list.step.value')}))
      return links.length > 1 && column.kind
        ? [{label: column.label, href: null as string | null, links: variants}]
        : links.map(({name, href}) => ({label: name, href, links: []}))
    })
  return {
    label: request.t(list.isGrouped ? (isTable ? 'list.thenBy' : 'list.countBy') : 'list.sortBy'),
    phoneLabel: request.t(list.isGrouped ? (isTable ? 'list.thenBy' : 'list.countOrSort') : 'list.sortBy'),
    href: withQuery(linkTo(), {panel: 'count'}),
    isOnlySorting: !list.isGrouped,
    panel: isOpen
      ? {
          groups: list.isGrouped ? listGroups() : [],
          sorts: isTable
            ? []
            : source.columns.map((it) => ({
                ...buildSortLink(view, it),
                hasHeading: view.shown.includes(it) && !it.under,
              })),
        }
      : null,
  }
}

function listArrangementChips<Row>({
  arrangement: {countBy, sort, measure, columns},
  linkTo,
  request: {t},
}: ListView<Row>) {
  const isTable = countBy.length > 0
  return withoutEmpty([
    ...countBy.map((dimension) => ({
      label: t('list.countedBy', {column: dimension.label}),
      href: linkTo({countBy: countBy.filter((other) => other !== dimension)}),
      isGroup: true,
    })),
    measure && !isTable && {label: formatMeasureLabel(measure, t), href: linkTo({measure: null})},
    columns && !isTable && {label: t('list.chosenColumns'), href: linkTo({columns: null})},
    sort &&
      !isTable && {
        label: t(sort.isDescending ? 'list.sortedDown' : 'list.sortedUp', {column: sort.column.label}),
        href: linkTo({sort: null}),
      },
  ])
}

/** Lists links to this view with its period replaced by another usual period. */
function listPeriodLinks<Row>({arrangement: {ranges}, linkTo, request: {t, today}}: ListView<Row>) {
  const range = ranges.find(({period}) => period)
  return (range?.period ? listNeighbouringPeriods(range.period) : []).map((period) => ({
    label: t(`list.period.${period}`),
    href: linkTo({ranges: ranges.map((it) => (it === range ? {...it, ...resolvePeriod(period, today), period} : it))}),
  }))
}

/** Adds the arrangement to the links that lead to the same list, such as its years and tabs. */
function keepArrangement<Row, Link extends {href: string}>(view: ListView<Row>, links?: readonly Link[] | null) {
  const parameters = toArrangementParameters(view.arrangement)
  if (!links || parameters.length === 0) return links ?? null
  return links.map((link) => {
    const [path = '', query = ''] = link.href.split('?')
    const own = [...new URLSearchParams(query)].filter(([name]) => !isArrangementParameter(name))
    return path === view.path ? {...link, href: withQuery(path, [...own, ...parameters])} : link
  })
}

const linkToUnfiltered = <Row>({path, ownParameters}: ListView<Row>, filters: readonly ListFilter[]) =>
  withQuery(
    path,
    ownParameters.filter(([name]) => name !== 'q' && !filters.some((filter) => filter.name === name)),
  )

function buildEmptyState<Row>(view: ListView<Row>, {empty}: ListPageParts, isFiltered: boolean) {
  const {t} = view.request

  return {todo: null, action: null, ...(isFiltered ? {why: t('list.noneMatch')} : (empty ?? {why: t('list.none')}))}
}

function buildSearch<Row>({source: {search}, path, query, ownParameters, arrangement, request: {t}}: ListView<Row>) {
  if (!search) return null
  const keep = [...ownParameters.filter(([name]) => name !== 'q'), ...toArrangementParameters(arrangement)]
  const label = t(search.hint ?? 'list.searchRows')
  return {action: path, label, placeholder: label, q: query.q ?? '', keep: keep.map(([name, value]) => ({name, value}))}
}

function buildPager<Row>({query, linkTo}: ListView<Row>, {next, previous = null}: RowsPage<Row>) {
  const isFirst = !pagingParameters.some((name) => query[name])
  return {
    more: !isFirst || next !== null,
    first: isFirst ? null : linkTo(),
    previous: previous && withQuery(linkTo(), previous),
    next: next && withQuery(linkTo(), next),
  }
}

/** The ways to take the list away: as a workbook, on paper, or as a saved report. */
function buildOutputs<Row>(view: ListView<Row>, hasContent: boolean, total: number | null) {
  const {list, path, linkTo, request, arrangement} = view
  const address = linkTo()
  const isTable = arrangement.countBy.length > 0
  const parameters = address.slice(path.length)
  return {
    export:
      hasContent && canExportList(list, request)
        ? {
            href: withQuery(`${path}/export.xlsx${parameters}`, {report: request.query.report}),
            count: isTable ? null : total,
          }
        : null,
    print: hasContent ? withQuery(address, {report: request.query.report, print: 'all'}) : null,
    save:
      isListReported(list, request) && parameters && view.problems.length === 0
        ? withQuery(saveViewPath, {path, query: parameters.slice(1)})
        : null,
  }
}

export async function buildListPage<Row>(view: ListView<Row>) {
  const {source, arrangement, query, problems} = view
  const {t} = view.request
  const {rows, total = null, arranged, summary, ...paging} = await readContent(view)
  const panel = problems.length > 0 ? 'filters' : query.panel
  const isNarrowed =
    arrangement.selections.length + arrangement.ranges.length > 0 ||
    view.searched !== '' ||
    arrangement.uncounted === 'without'
  // In these cases the list's own lead, which says what it covers, is not shown.
  const showsDefaults = isNarrowed || summary !== null || Boolean(query.print)
  const filters = await loadOwnFilters(view, showsDefaults || panel === 'filters')
  const active = listActiveFilters(view, filters)
  const chips = [...(showsDefaults ? listDefaultFilters(view, filters) : []), ...active, ...listArrangementChips(view)]
  const pager = buildPager(view, {rows, ...paging})
  const parts = (await source.page?.({rows, total, isPlain: chips.length === 0 && pager.first === null})) ?? {}
  const report = await findReportTitle(view)
  const above = [...(parts.above ?? []), ...(report ? [{label: view.title, href: view.path}] : [])]
  const table =
    summary && arranged && (total || summary.down.keys.length > 0) ? buildSummaryTable(view, summary, arranged) : null
  const usualLead = isNarrowed && total !== null ? t('list.selected', {count: total}) : (parts.lead ?? null)
  const lead = problems.length > 0 ? t('list.refusedFilter') : usualLead
  const totals = arranged && !summary ? listRowTotals(view, arranged) : []
  const links = withoutEmpty(parts.links)
  const hasContent = table !== null || rows.length > 0
  const hasTools = hasContent || chips.length > 0 || problems.length > 0 || Boolean(source.filters)
  const isPartial = !summary && pager.more
  const isSecret = hasContent && hasSecretRows(source, summary && arranged ? arranged.rows : rows)
  const ticks = await buildTickBar(view, rows, total)
  return {
    ...parts.slots,
    ...pageHead(report ?? view.title, ...above),
    secret: isSecret && {
      // On screen, a page of rows marks only each secret row.
      isOnScreen: summary !== null || Boolean(query.print),
      without: source.isSecretRow ? withQuery(view.linkTo(), {'is.secret': 'no'}) : null,
    },
    printedHead: [...(report ? [view.title] : []), t('chart.madeOn', {day: view.request.today})].join(' · '),
    periods: listPeriodLinks(view),
    hasLead: !summary && (lead !== null || totals.length > 0),
    lead: summary ? null : lead,
    totals,
    add: (!summary && parts.add) || null,
    links: links.length > 2 ? [] : links,
    menu: links.length > 2 ? links : [],
    tabs: keepArrangement(view, parts.tabs),
    years: keepArrangement(view, parts.years),
    quickFilters: parts.quickFilters ?? null,
    hasTools,
    search: summary ? null : buildSearch(view),
    filters:
      hasTools && hasFilterPanel(view)
        ? {
            href: withQuery(view.linkTo(), {panel: 'filters'}),
            count: active.length,
            form: panel === 'filters' ? await buildFilterForm(view, filters) : null,
          }
        : null,
    measures: summary ? buildMeasureMenu(view) : null,
    arrange: hasContent ? buildArrangeMenu(view, panel === 'count') : null,
    ...buildOutputs(view, hasContent, total),
    isPrint: Boolean(query.print),
    chips,
    clear: linkToUnfiltered(view, filters),
    notes: [
      ...(summary && arranged ? listSummaryNotes(view, summary, arranged) : []),
      ...(summary ? listCutNotes(summary, t) : []),
      ...(source.notes ?? []),
    ],
    includeUncounted: summary && arranged?.leftOut ? view.linkTo({uncounted: 'with'}) : null,
    summary: table,
    summaryChart:
      summary && table
        ? {
            ...buildSeriesChart(buildSummaryChart(view, summary)),
            download: withQuery(view.linkTo(), {report: query.report, chart: 'png'}),
          }
        : null,
    ...buildRowsTable(view, rows, ticks !== null),
    ticks,
    // A search that finds rows again does not load the page.
    loadsTickAssets: ticks !== null || (rows.length === 0 && !summary && Boolean(source.ticks)),
    total,
    pager,
    printedRows: isPartial
      ? t(total === null ? 'list.printedSome' : 'list.printedOf', {shown: rows.length, total: total ?? 0})
      : null,
    empty: hasContent || problems.length > 0 ? null : buildEmptyState(view, parts, active.length > 0),
  }
}
