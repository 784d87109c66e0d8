import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import type {WrittenCell} from '#lib/sheets'
import {timelineFor} from '#services/history'
import {arrangeList, arrangeSheet, listRoutes, type Sheet} from '#services/lists'
import {fullName} from '#thai'
import {type Ctx, correctionForm, formGroup, idParam, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {problemAt} from '#web/fields'
import {checkLatestChange, latestChange, latestChangeFields} from '../latest-change.ts'
import {personnelTypes} from '../official/official.ts'
import {type Directory, exportEvent, unitDirectory, unitTaken} from '../unit/unit-directory.ts'
import {
  abolishPosition,
  changePosition,
  createPosition,
  freezePosition,
  latestChangeCorrection,
  releasePosition,
} from './position.actions.ts'
import {changeFields, checkLevels, dayFields, newPositionFields} from './position.fields.ts'
import {positionPage, shownFields} from './position.page.ts'
import {holdersOf, holdingsOfPositions, latestState, officialsNamed, positions, statesOf} from './position.store.ts'
import {positionPath, positionsPath} from './position.ts'
import {occupancyOf, positionFilters, positionsPage} from './position-list.page.ts'
import {positionsSource} from './position-list.source.ts'
import {countPositions, ministriesOf} from './position-list.store.ts'
import {type Place, pageSize, readPlace} from './position-list.ts'
import {readPositions, requestedPositions, type ShownPosition, withHolders} from './read-positions.ts'
import type {PositionTable} from './tables.ts'

const stretch = 500

const columns = ['kind', ...shownFields] as const

/** The list of posts as a workbook, with the same rows in the same order as on the page. */
async function sheetOf(ctx: Ctx, deps: Deps): Promise<Sheet> {
  const {caller} = ctx.state
  if (!canSome(caller.ability, 'read', 'Position')) throw notFound()
  const query = queryOf(ctx)
  const params = await requestedPositions(deps, query)
  const {filter, directory, asks} = params
  const t = translatorFor(ctx)
  async function* rows(): AsyncGenerator<WrittenCell[], undefined> {
    for (let from: Place | null = null; ; ) {
      const some: ShownPosition[] = await readPositions(deps, caller.ability, asks, {from, limit: stretch})
      for (const each of some) yield cellsOf(each, directory, t)
      const last = some.at(-1)?.row
      if (!last || some.length < stretch) return
      from = {id: last.id, key: filter.order === 'title' ? last.sortKey : last.numberKey}
    }
  }
  async function* arrangedRows(arranged: ShownPosition[]) {
    const shown = await withHolders(
      deps,
      caller.ability,
      arranged.map(({row}) => row),
    )
    for (const each of shown) yield cellsOf(each, directory, t)
  }
  const unitId = unitTaken(directory, filter.unit)
  const source = positionsSource(deps, caller.ability, params, t)
  return arrangeSheet(source, {query, lang: ctx.state.lang}, (arranged) => ({
    name: t('position.many'),
    sheet: t('position.many'),
    headings: [
      ...columns.map((column) => t(`position.field.${column}`)),
      t('position.stateLabel'),
      t('position.holder'),
      t('position.vacantSinceLabel'),
    ],
    rows: arranged ? arrangedRows(arranged) : rows(),
    count: null,
    eventOf: exportEvent('personnel.position.exported', unitId),
  }))
}

function cellsOf(each: ShownPosition, directory: Directory, t: Translate): WrittenCell[] {
  const {row, holders, since} = each
  const cells = columns.map((column) => {
    if (column === 'unitId') return directory.get(row.unitId)?.label ?? ''
    if (column === 'administration') return t(`position.administration.${row.administration ?? 'unknown'}`)
    return row[column]
  })
  const names = holders.map(({official}) => (official ? fullName(official) : t('position.holderUnseen')))
  const state = t(`position.state.${occupancyOf(each)}`)
  return [...cells, state, names.join(', ') || null, since === null ? null : {date: since}]
}

const one = `${positionsPath}/:id`

/** The pages of numbered posts. */
export function positionRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: positionsPath,
    view: 'personnel/position/index',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
  positionFormRoutes(router, deps)
  router.get(one, (ctx) => showPosition(ctx, deps))
}

function positionFormRoutes(router: Routes, deps: Deps): void {
  const listCrumb = (t: Translate) => ({label: t('position.many'), href: positionsPath})
  const texts = (name: string, t: Translate) => ({
    title: t(`position.verb.${name}`),
    verb: t(`position.verb.${name}Submit`),
  })
  /** The open units in which the reader may keep posts, and the post's present one. */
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
    check: checkLevels,
    run: (tx, _, input) => createPosition(tx, input),
    redirect: positionPath,
    flash: 'position.said.created',
    created: true,
  })

  const nameOf = ({number, title}: PositionTable) => `${number} ${title}`
  const form = formGroup<PositionTable>(router, deps, {
    messages: 'position',
    // These messages apply only to the correction form; the other forms get their labels from `texts`.
    keyOf: () => 'personnel.mistake',
    flashOf: (name) => `position.said.${name}`,
    async load(ctx) {
      const row = await positionOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', 'Position', row)) throw forbidden()
      return row
    },
    above: (row, t) => [listCrumb(t), {label: nameOf(row), href: positionPath(row.id)}],
  })
  const change = (name: string) => ({
    path: `${one}/${name}`,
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
    fields: changeFields,
    widgets: (row, _, ctx) => unitWidget(ctx, row.unitId),
    merges: true,
    values: (row) => row,
    check: (input) => [
      ...checkLevels(input),
      ...(input.manner === 'change' && input.since === null ? [problemAt('since', 'form.required')] : []),
    ],
    run: (tx, {id}, input, {version}) => changePosition(tx, id, {...input, version}),
  })
  form('mistake', {
    path: `${one}/mistake`,
    ...correctionForm(deps, latestChangeCorrection),
    fields: latestChangeFields,
    check: checkLatestChange,
    async follows(db, {id}, t) {
      const state = await latestState(db, id)
      return [
        latestChange(state, t),
        {label: t('position.record'), value: `${state.number} ${state.title}`},
        {label: t('position.abolished'), value: t(state.abolished ? 'layout.yes' : 'layout.no')},
      ]
    },
    flash: 'personnel.mistake.said',
  })
  for (const [name, act] of [
    ['freeze', freezePosition],
    ['release', releasePosition],
    ['abolition', abolishPosition],
  ] as const)
    form(name, {
      ...change(name),
      fields: dayFields,
      values: () => ({since: deps.clock.today()}),
      run: (tx, {id}, input, {version}) => act(tx, id, {...input, version}),
    })
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const query = queryOf(ctx)
  const t = translatorFor(ctx)
  const params = await requestedPositions(deps, query)
  const {filter, directory, asks} = params
  const from = readPlace(query.after)
  const list = await arrangeList(ctx, positionsSource(deps, ability, params, t), {pageSize})
  const shown = list.rows
    ? await withHolders(
        deps,
        ability,
        list.rows.map(({row}) => row),
      )
    : await readPositions(deps, ability, asks, {from, limit: pageSize + 1})
  const total = list.total ?? (await countPositions(deps.db, ability, asks))
  const keeps = canSome(ability, 'edit', 'Position')
  return list.complete(positionsPage({shown, filter, directory, total, onFirst: from === null, keeps}, lang, t))
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const {filter, directory} = await requestedPositions(deps, queryOf(ctx))
  const ministries = await ministriesOf(deps.db, ability)
  return positionFilters(filter, directory, ministries, translatorFor(ctx))
}

async function positionOf(ctx: Ctx, deps: Deps): Promise<PositionTable> {
  return orNotFound(await positions.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

async function showPosition(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  const row = await positionOf(ctx, deps)
  const holdings = (await holdingsOfPositions(deps.db, [row.id])).get(row.id) ?? []
  const ids = [...new Set(holdings.map(({officialId}) => officialId))]
  const details = {
    row,
    holders: (await holdersOf(deps.db, ability, [row.id])).get(row.id) ?? [],
    holdings,
    officials: await officialsNamed(deps.db, ability, ids),
    states: await statesOf(deps.db, row.id),
    directory: await unitDirectory(deps.db),
    history: await timelineFor(deps, caller, 'Position', row.id, lang),
  }
  show(ctx, deps, 'personnel/position/show', positionPage(details, readerOf(ctx, deps)))
}
