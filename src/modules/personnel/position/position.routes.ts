import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {loadTimeline} from '#services/history'
import {applyListSortAndGrouping, buildSortedOrGroupedExport, listRoutes, type SpreadsheetExport} from '#services/lists'
import {fullName} from '#thai'
import {
  type Ctx,
  correctionForm,
  formGroup,
  getPageViewerContext,
  idParam,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {buildFieldError} from '#web/fields'
import {describeLatestChange, validateLatestChangeCorrection} from '../latest-change.ts'
import {personnelTypes} from '../official/official.ts'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {
  createUnitExportEventBuilder,
  resolveExportUnitId,
  type UnitDirectory,
  unitDirectory,
} from '../unit/unit-directory.ts'
import {findPromisedDate} from './occupancy.ts'
import {
  abolishPosition,
  changePosition,
  createPosition,
  freezePosition,
  positionChangeCorrection,
  unfreezePosition,
} from './position.actions.ts'
import {
  newPositionFields,
  positionChangeFields,
  positionMistakeFields,
  positionStatusChangeFields,
  validatePositionLevels,
} from './position.fields.ts'
import {displayedPositionFields, positionPage} from './position.page.ts'
import {
  listPositionHistoryRows,
  loadCurrentPositionHolders,
  loadLatestPositionState,
  loadPositionHoldings,
  loadVisibleOfficialNames,
  positions,
} from './position.store.ts'
import {positionPath, positionsPath} from './position.ts'
import {positionFilters, positionsPage, resolvePositionOccupancy} from './position-list.page.ts'
import {positionsSource} from './position-list.source.ts'
import {countPositions, listPositionMinistries} from './position-list.store.ts'
import {decodeKeysetCursor, type KeysetCursor, positionListPageSize, toPositionCursor} from './position-list.ts'
import {
  type PositionWithHolders,
  parsePositionListRequest,
  readPositions,
  withPositionHolders,
} from './read-positions.ts'
import type {PositionTable} from './tables.ts'

const batchSize = 500

const columns = ['kind', ...displayedPositionFields] as const

/** The list of posts as a workbook, with the same rows in the same order as on the page. */
async function sheetOf(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const {caller} = ctx.state
  if (!canSome(caller.ability, 'read', 'Position')) throw notFound()
  const query = parseQueryParams(ctx)
  const params = await parsePositionListRequest(deps, query)
  const {filter, directory, asks} = params
  const t = translatorFor(ctx)
  async function* rows(): AsyncGenerator<ExportCellValue[], undefined> {
    for (let from: KeysetCursor | null = null; ;) {
      const some: PositionWithHolders[] = await readPositions(deps, caller.ability, asks, {from, limit: batchSize})
      for (const each of some) yield cellsOf(each, directory, t)
      const last = some.at(-1)?.row
      if (!last || some.length < batchSize) return
      from = toPositionCursor(last, filter)
    }
  }
  async function* arrangedRows(arranged: PositionWithHolders[]) {
    const shown = await withPositionHolders(
      deps,
      caller.ability,
      arranged.map(({row}) => row),
    )
    for (const each of shown) yield cellsOf(each, directory, t)
  }
  const unitId = resolveExportUnitId(directory, filter.unit)
  const source = positionsSource(deps, caller.ability, params, t)
  return buildSortedOrGroupedExport(source, {query, lang: ctx.state.lang}, (arranged) => ({
    name: t('position.exportName'),
    sheet: t('position.exportName'),
    keepsStoredValues: true,
    headings: [
      ...columns.map((column) => t(`position.field.${column}`)),
      t('position.stateLabel'),
      t('position.holder'),
      t('position.vacantSinceLabel'),
    ],
    rows: arranged ? arrangedRows(arranged) : rows(),
    count: null,
    eventOf: createUnitExportEventBuilder('personnel.position.exported', unitId),
  }))
}

function cellsOf(each: PositionWithHolders, directory: UnitDirectory, t: Translate): ExportCellValue[] {
  const {row, holders, since} = each
  const cells = columns.map((column) => {
    if (column === 'unitId') return directory.get(row.unitId)?.label ?? ''
    if (column === 'administration') return t(`position.administration.${row.administration ?? 'unknown'}`)
    return row[column]
  })
  const names = holders.map(({official}) => (official ? fullName(official) : t('position.holderUnseen')))
  const state = t(`position.state.${resolvePositionOccupancy(each)}`)
  return [...cells, state, names.join(', ') || null, since === null ? null : {date: since}]
}

const positionRoutePath = `${positionsPath}/:id`

/** Registers the list, detail page and forms for staff positions. */
export function positionRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: positionsPath,
    view: 'personnel/position/index',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
  positionFormRoutes(router, deps)
  router.get(positionRoutePath, (ctx) => showPosition(ctx, deps))
}

function positionFormRoutes(router: Routes, deps: Deps): void {
  const listCrumb = (t: Translate) => ({label: t('position.many'), href: positionsPath})
  const texts = (name: string, t: Translate) => ({
    title: t(`position.verb.${name}`),
    verb: t(`position.verb.${name}Submit`),
  })
  /**
   * Builds the unit options of the position form: the active units whose positions the user may edit, plus the
   * position's current unit.
   */
  async function unitWidget({state: {caller}}: Ctx, present: string | null) {
    const units = [...(await unitDirectory(deps.db)).values()].filter(
      ({id, closedOn}) =>
        id === present || (closedOn === null && can(caller.ability, 'edit', 'Position', {unitId: id})),
    )
    return {unitId: {options: units.map(({id, label}) => ({value: id, label}))}}
  }
  formGroup(router, deps, {messages: 'position', above: (_, t) => [listCrumb(t)]})('new', {
    path: `${positionsPath}/new`,
    postTo: positionsPath,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
    },
    fields: newPositionFields,
    widgets: (_, __, ctx) => unitWidget(ctx, null),
    values: () => ({kind: personnelTypes[0]}),
    page: (_, t) => ({...texts('new', t), lead: t('position.newLead')}),
    check: validatePositionLevels,
    run: (tx, _, input) => createPosition(tx, input),
    redirect: positionPath,
    flash: 'position.said.created',
    created: true,
  })

  const nameOf = ({number, title}: PositionTable) => `${number} ${title}`
  const form = formGroup<PositionTable>(router, deps, {
    messages: 'position',
    // Only the correction form uses this message key prefix. The other position forms get their labels from `texts`.
    flashOf: (name) => `position.said.${name}`,
    async load(ctx) {
      const row = await requirePosition(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', 'Position', row)) throw forbidden()
      return row
    },
    above: (row, t) => [listCrumb(t), {label: nameOf(row), href: positionPath(row.id)}],
  })
  const change = (name: string) => ({
    path: `${positionRoutePath}/${name}`,
    requireOpen({abolishedOn}: PositionTable) {
      if (abolishedOn !== null) throw conflict('position.problem.isAbolished')
    },
    version: ({version}: PositionTable) => version,
    requireVersion: true as const,
    page: (row: PositionTable, t: Translate) => ({
      ...texts(name, t),
      lead: nameOf(row),
      ...(name === 'abolition' && {grave: true as const}),
    }),
  })
  form('change', {
    ...change('change'),
    fields: positionChangeFields,
    widgets: (row, _, ctx) => unitWidget(ctx, row.unitId),
    merges: true,
    values: (row) => row,
    check: (input) => [
      ...validatePositionLevels(input),
      ...(input.manner === 'change' && input.since === null ? [buildFieldError('since', 'form.required')] : []),
    ],
    run: (tx, {id}, input, {version}) => changePosition(tx, id, {...input, version}),
  })
  form('mistake', {
    path: `${positionRoutePath}/mistake`,
    wording: 'personnel.mistake',
    ...correctionForm(deps, positionChangeCorrection),
    fields: positionMistakeFields,
    check: validateLatestChangeCorrection,
    async follows(db, {id}, t) {
      const state = await loadLatestPositionState(db, id)
      return [
        describeLatestChange(state, t),
        {label: t('position.record'), value: `${state.number} ${state.title}`},
        {label: t('position.abolished'), value: t(state.abolished ? 'layout.yes' : 'layout.no')},
      ]
    },
    flash: 'personnel.mistake.said',
  })
  for (const [name, act] of [
    ['freeze', freezePosition],
    ['release', unfreezePosition],
    ['abolition', abolishPosition],
  ] as const)
    form(name, {
      ...change(name),
      fields: positionStatusChangeFields,
      values: () => ({since: deps.clock.today()}),
      run: (tx, {id}, input, {version}) => act(tx, id, {...input, version}),
    })
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const query = parseQueryParams(ctx)
  const t = translatorFor(ctx)
  const params = await parsePositionListRequest(deps, query)
  const {filter, directory, asks} = params
  const from = decodeKeysetCursor(query.after)
  const list = await applyListSortAndGrouping(ctx, positionsSource(deps, ability, params, t), {
    pageSize: positionListPageSize,
  })
  const shown = list.rows
    ? await withPositionHolders(
        deps,
        ability,
        list.rows.map(({row}) => row),
      )
    : await readPositions(deps, ability, asks, {from, limit: positionListPageSize + 1})
  const total = list.total ?? (await countPositions(deps.db, ability, asks))
  const keeps = canSome(ability, 'edit', 'Position')
  return list.complete(positionsPage({shown, filter, directory, total, onFirst: from === null, keeps}, lang, t))
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const {filter, directory} = await parsePositionListRequest(deps, parseQueryParams(ctx))
  const ministries = await listPositionMinistries(deps.db, ability)
  return positionFilters(filter, directory, ministries, translatorFor(ctx))
}

async function requirePosition(ctx: Ctx, deps: Deps): Promise<PositionTable> {
  return orNotFound(await positions.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showPosition(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  const row = await requirePosition(ctx, deps)
  const holdings = (await loadPositionHoldings(deps.db, [row.id])).get(row.id) ?? []
  const ids = [...new Set(holdings.map(({officialId}) => officialId))]
  const details = {
    row,
    holders: (await loadCurrentPositionHolders(deps.db, ability, [row.id], deps.clock.today())).get(row.id) ?? [],
    holdings,
    promisedFrom: findPromisedDate((await loadExpectedHoldings(deps.db, [row.id])).get(row.id)),
    officials: await loadVisibleOfficialNames(deps.db, ability, ids),
    states: await listPositionHistoryRows(deps.db, row.id),
    directory: await unitDirectory(deps.db),
    history: await loadTimeline(deps, caller, 'Position', row.id, lang),
  }
  show(ctx, deps, 'personnel/position/show', positionPage(details, getPageViewerContext(ctx, deps)))
}
