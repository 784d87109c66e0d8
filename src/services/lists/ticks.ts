// The bar that offers bulk actions for a list's ticked rows, and the records behind its choice of all rows.
import {type Deps, listEnabledModules} from '#core'
import {invalid} from '#lib'
import {type Ctx, parseQueryParams} from '#web'
import {listBulkActions} from './bulk-action.ts'
import type {OpenedList} from './list.ts'
import {
  buildListRequest,
  type ListView,
  openListView,
  readArrangedRows,
  readPages,
  requireListAllowed,
} from './list-view.ts'

export const getTickedId = <Row>({ticks}: OpenedList<Row>, row: Row): string | null =>
  ticks?.idOf ? ticks.idOf(row) : (row as {id: string}).id

/** Builds the model of `lists/_ticks`. Returns null if the reader can do nothing with the rows. */
export async function buildTickBar<Row>(view: ListView<Row>, rows: readonly Row[], total: number | null) {
  const {source, request, query, path} = view
  const {ticks} = source
  if (!ticks || query.print || rows.length === 0) return null
  const actions = (await listBulkActions(request)).filter(({kind}) => kind === ticks.kind)
  if (actions.length === 0) return null
  const {t} = request
  return {
    key: `${ticks.kind} ${path}`,
    actions: actions.map((action) => ({href: action.path, label: t(`${action.messages}.title`)})),
    hidden: Object.entries({list: view.linkTo(), ...ticks.suggested}).map(([name, value]) => ({name, value})),
    all: total === rows.length ? null : t(total === null ? 'bulk.allMatching' : 'bulk.all', {count: total ?? 0}),
  }
}

/** Finds the list that is served at an address of this installation. */
export async function findListAt(deps: Deps, ctx: Ctx, address: string) {
  const [path = '', querystring = ''] = address.split('?')
  const segments = path.split('/')
  for (const {pages, lists} of listEnabledModules(deps, ctx.state.caller)) {
    if (!pages?.under.includes(segments[1] ?? '')) continue
    for (const list of (await lists?.()) ?? []) {
      const pattern = list.path.split('/')
      const matches = pattern.every((part, at) => part === segments[at] || /^:\w+ \w+$/.test(`${part} ${segments[at]}`))
      if (!matches || pattern.length !== segments.length) continue
      const params = Object.fromEntries(pattern.map((part, at) => [part.slice(1), segments[at]]))
      return {list, path, params, query: parseQueryParams({querystring})}
    }
  }
  return null
}

export type ListAddress = NonNullable<Awaited<ReturnType<typeof findListAt>>>

/**
 * Reads the IDs of all records of one kind that the reader gets at a list's address.
 * @throws Refusal not-found; invalid if a filter cannot be read
 */
export async function readListedIds(deps: Deps, ctx: Ctx, {list, path, params, query}: ListAddress, kind: string) {
  const {caller, lang} = ctx.state
  requireListAllowed(list, caller)
  const parent = await list.load?.(Object.create(ctx, {params: {value: params}}), deps)
  const view = await openListView(list, buildListRequest(deps, caller, {query, lang, purpose: 'page'}), path, parent)
  if (view.problems.length > 0) throw invalid(view.problems)
  const {source} = view
  if (source.ticks?.kind !== kind) return []
  const {rows, columnNames} =
    source.readPage && !source.readAll
      ? {rows: (await Array.fromAsync(readPages(source.readPage))).flat(), columnNames: []}
      : await readArrangedRows(view, [])
  await source.recordRead?.({rows, columnNames})
  return rows.flatMap((row) => getTickedId(source, row) ?? [])
}
