import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {type Ctx, correctionForm, formGroup, getPageViewerContext, idParam, type Routes, show} from '#web'
import {buildFieldError} from '#web/fields'
import {describeLatestChange, validateLatestChangeCorrection} from '../latest-change.ts'
import {personnelTypes} from '../official/official.ts'
import {loadExpectedHoldings} from '../order/expected-holdings.store.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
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
import {positionList} from './position.list.ts'
import {positionPage} from './position.page.ts'
import {
  listPositionHistoryRows,
  loadCurrentPositionHolders,
  loadLatestPositionState,
  loadPositionHoldings,
  loadVisibleOfficialNames,
  positions,
} from './position.store.ts'
import {positionPath, positionsPath} from './position.ts'
import type {PositionTable} from './tables.ts'

const positionRoutePath = `${positionsPath}/:id`

/** Registers the list, detail page and forms for staff positions. */
export function positionRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, positionList)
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
