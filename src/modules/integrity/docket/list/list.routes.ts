import type {Ability, Deps, Translate} from '#core'
import {notFound} from '#lib'
import {applyListSortAndGrouping, buildListExport, buildListExportLink, listRoutes} from '#services/lists'
import {type Day, fiscalYearOf} from '#thai'
import {
  buildPager,
  type Ctx,
  formModel,
  pageHead,
  parseQueryParams,
  type Routes,
  toFiscalYearOptions,
  translatorFor,
} from '#web'
import {docketStateBadge} from '../docket.page.ts'
import {complaintsPath, docketPath, docketSubject} from '../docket.ts'
import {canEnterComplaint, canListDockets, docketTabs} from '../tabs.ts'
import {docketListSource, formatAccusedNames, formatDocketCategory} from './list.source.ts'
import {type DocketListResult, listDocketsOnPage} from './list.store.ts'
import {
  type DocketListName,
  type DocketListQuery,
  defaultDocketStateFilter,
  docketListPath,
  docketListPaths,
  docketPageSize,
  docketStateFilters,
  parseDocketListQuery,
  serialiseDocketListQuery,
} from './list.ts'

const yearsOffered = 12

const hiddenFields = (params: DocketListQuery, ...names: string[]) =>
  serialiseDocketListQuery(params).flatMap(([name, value]) => (names.includes(name) ? {name, value} : []))

function buildFilters(params: DocketListQuery, today: Day, t: Translate) {
  const {list, state, year} = params
  const years = Array.from({length: yearsOffered}, (_, back) => String(fiscalYearOf(today) - back))
  const states = docketStateFilters.map((value) => ({value, label: t(`dockets.state.${value}`)}))
  const options = toFiscalYearOptions(years, t)
  const fields = [
    {name: 'state', kind: 'radios', label: 'docket.field.state', options: states},
    {name: 'year', kind: 'select', label: 'dockets.year', options, blank: 'dockets.anyYear'},
  ] as const
  const without = (changes: Partial<DocketListQuery>) => docketListPath({...params, after: null, ...changes})
  const usual = defaultDocketStateFilter(params)
  const chips = [
    ...(state === usual ? [] : [{label: t(`dockets.state.${state}`), href: without({state: usual})}]),
    ...(year === null ? [] : [{label: t('dockets.ofYear', {year}), href: without({year: null})}]),
  ]
  const form = formModel({fields, submission: null}, {state, year: String(year ?? '')}, [], t)
  return {
    filters: {action: docketListPaths[list], count: chips.length, keep: hiddenFields(params, 'q'), fields: form.list},
    chips,
    clear: docketListPaths[list],
  }
}

/** Builds the empty-list message, which is identical whether no dockets exist or the user may not see any. */
function buildEmptyState(params: DocketListQuery, t: Translate) {
  const other = params.list === 'cases' ? 'complaints' : 'cases'
  const elsewhere = {label: t(`dockets.searchIn.${other}`), href: docketListPath({...params, list: other, after: null})}
  return params.q === ''
    ? {why: t('dockets.none'), todo: t('dockets.onlyOwn'), action: null}
    : {why: t('dockets.notFound', {q: params.q}), todo: t('dockets.onlyOwn'), action: elsewhere}
}

function docketsPage(
  {rows, more}: DocketListResult,
  params: DocketListQuery,
  ability: Ability,
  today: Day,
  t: Translate,
) {
  const {list, q, state, after} = params
  const title = t(list === 'complaints' ? 'docket.listTitle' : 'docket.cases')
  const last = rows.at(-1)
  const next = more && last ? docketListPath({...params, after: {day: last.receivedOn, id: last.id}}) : null
  return {
    ...pageHead(title),
    lead: t(`dockets.lead.${state}`, {what: t(`dockets.what.${list}`)}),
    add: canEnterComplaint(ability)
      ? {complaint: `${complaintsPath}/new`, grievance: '/integrity/grievances/new'}
      : null,
    ...docketTabs(ability, docketListPaths[list], t),
    search: {
      action: docketListPaths[list],
      q,
      label: t('list.search'),
      placeholder: t('dockets.sought'),
      keep: hiddenFields(params, 'year', 'state'),
    },
    ...buildFilters(params, today, t),
    items: rows.map((row) => ({
      id: row.id,
      href: docketPath(row.id),
      reference: row.reference,
      title: row.title,
      accused: formatAccusedNames(row),
      sort: formatDocketCategory(row, t),
      receivedOn: row.receivedOn,
      state: row.state,
      badge: docketStateBadge(row.state, t),
    })),
    next,
    pager: buildPager(after && docketListPath({...params, after: null}), next),
    empty: buildEmptyState(params, t),
  }
}

export function docketListRoutes(router: Routes, deps: Deps): void {
  for (const list of ['complaints', 'cases'] as const)
    listRoutes(router, deps, {
      path: docketListPaths[list],
      view: 'integrity/docket/index',
      page: (ctx) => loadList(ctx, deps, list),
      sheet: (ctx) => loadSheet(ctx, deps, list),
    })
}

function readListRequest(ctx: Ctx, deps: Deps, list: DocketListName) {
  const {ability} = ctx.state.caller
  if (!canListDockets(ability)) throw notFound()
  const params = parseDocketListQuery(list, parseQueryParams(ctx))
  const t = translatorFor(ctx)
  return {ability, params, t, source: docketListSource(deps.db, ability, params, t)}
}

/** The export is recorded on each docket, because an event of the province would tell outsiders that dockets exist. */
const loadSheet = (ctx: Ctx, deps: Deps, list: DocketListName) =>
  buildListExport(ctx, deps, {
    title: `docket.${list}`,
    source: readListRequest(ctx, deps, list).source,
    event: ({id, unitId}) => ({type: 'integrity.docket.list-exported', subject: docketSubject, subjectId: id, unitId}),
  })

async function loadList(ctx: Ctx, deps: Deps, list: DocketListName) {
  const {ability, params, t, source} = readListRequest(ctx, deps, list)
  const arranged = await applyListSortAndGrouping(ctx, source, {pageSize: docketPageSize})
  const found = arranged.rows ? {rows: arranged.rows, more: false} : await listDocketsOnPage(deps.db, ability, params)
  const page = docketsPage(found, params, ability, deps.clock.today(), t)
  return arranged.complete({...page, export: buildListExportLink(ctx, found.rows)})
}
