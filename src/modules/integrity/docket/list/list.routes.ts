import type {Ability, Deps, Translate} from '#core'
import {notFound} from '#lib'
import {arrangeList, listRoutes} from '#services/lists'
import {type Day, fiscalYearOf} from '#thai'
import {type Ctx, formModel, pageHead, pagerOf, queryOf, type Routes, translatorFor} from '#web'
import {stateBadge} from '../docket.page.ts'
import {complaintsPath, docketPath} from '../docket.ts'
import {docketTabs, hasLists, mayEnter} from '../tabs.ts'
import {accusedText, categoryText, docketsSource} from './list.source.ts'
import {type Listed, listed} from './list.store.ts'
import {
  atOnce,
  fieldsOf,
  type ListName,
  type ListQuery,
  listPath,
  listStates,
  lists,
  parseQuery,
  usualState,
} from './list.ts'

const yearsOffered = 12

const hiddenFields = (params: ListQuery, ...names: string[]) =>
  fieldsOf(params).flatMap(([name, value]) => (names.includes(name) ? {name, value} : []))

function filtersOf(params: ListQuery, today: Day, t: Translate) {
  const {list, state, year} = params
  const years = Array.from({length: yearsOffered}, (_, back) => String(fiscalYearOf(today) - back))
  const states = listStates.map((value) => ({value, label: t(`dockets.state.${value}`)}))
  const options = years.map((value) => ({value, label: value}))
  const fields = [
    {name: 'state', kind: 'radios', label: 'docket.field.state', options: states},
    {name: 'year', kind: 'select', label: 'dockets.year', options, blank: 'dockets.anyYear'},
  ] as const
  const without = (changes: Partial<ListQuery>) => listPath({...params, after: null, ...changes})
  const usual = usualState(params)
  const chips = [
    ...(state === usual ? [] : [{label: t(`dockets.state.${state}`), href: without({state: usual})}]),
    ...(year === null ? [] : [{label: t('dockets.ofYear', {year}), href: without({year: null})}]),
  ]
  const form = formModel({fields, submission: null}, {state, year: String(year ?? '')}, [], t)
  return {
    filters: {action: lists[list], count: chips.length, keep: hiddenFields(params, 'q'), fields: form.list},
    chips,
    clear: lists[list],
  }
}

/** Builds the empty-list message, which is identical whether no dockets exist or the user may not see any. */
function emptyOf(params: ListQuery, t: Translate) {
  const other = params.list === 'cases' ? 'complaints' : 'cases'
  const elsewhere = {label: t(`dockets.searchIn.${other}`), href: listPath({...params, list: other, after: null})}
  return params.q === ''
    ? {why: t('dockets.none'), todo: t('dockets.onlyOwn'), action: null}
    : {why: t('dockets.notFound', {q: params.q}), todo: t('dockets.onlyOwn'), action: elsewhere}
}

function docketsPage({rows, more}: Listed, params: ListQuery, ability: Ability, today: Day, t: Translate) {
  const {list, q, state, after} = params
  const title = t(`docket.${list}`)
  const last = rows.at(-1)
  const next = more && last ? listPath({...params, after: {day: last.receivedOn, id: last.id}}) : null
  return {
    ...pageHead(title),
    lead: t(`dockets.lead.${state}`, {what: t(`dockets.what.${list}`)}),
    add: mayEnter(ability) ? {complaint: `${complaintsPath}/new`, grievance: '/integrity/grievances/new'} : null,
    ...docketTabs(ability, lists[list], t),
    search: {
      action: lists[list],
      q,
      label: t('list.search'),
      placeholder: t('dockets.sought'),
      keep: hiddenFields(params, 'year', 'state'),
    },
    ...filtersOf(params, today, t),
    items: rows.map((row) => ({
      id: row.id,
      href: docketPath(row.id),
      reference: row.reference,
      title: row.title,
      accused: accusedText(row),
      sort: categoryText(row, t),
      receivedOn: row.receivedOn,
      state: row.state,
      badge: stateBadge(row.state, t),
    })),
    next,
    pager: pagerOf(after && listPath({...params, after: null}), next),
    empty: emptyOf(params, t),
  }
}

export function docketListRoutes(router: Routes, deps: Deps): void {
  for (const list of ['complaints', 'cases'] as const)
    listRoutes(router, deps, {
      path: lists[list],
      view: 'integrity/docket/index',
      page: (ctx) => loadList(ctx, deps, list),
    })
}

async function loadList(ctx: Ctx, deps: Deps, list: ListName) {
  const {ability} = ctx.state.caller
  if (!hasLists(ability)) throw notFound()
  const params = parseQuery(list, queryOf(ctx))
  const t = translatorFor(ctx)
  const arranged = await arrangeList(ctx, docketsSource(deps.db, ability, params, t), {pageSize: atOnce})
  const found = arranged.rows ? {rows: arranged.rows, more: false} : await listed(deps.db, ability, params)
  return arranged.complete(docketsPage(found, params, ability, deps.clock.today(), t))
}
