import type {z} from 'zod'
import {can, canSome, type Deps, type Tx, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {timelineFor} from '#services/history'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  isFetched,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {directoryFor} from '../unit/unit-directory.ts'
import {abolishPosition, changePosition, createPosition, freezePosition, releasePosition} from './position.actions.ts'
import {positionPage} from './position.page.ts'
import {holdersOf, holdingsOfPositions, officialsNamed, positions, statesOf} from './position.store.ts'
import {
  newPosition,
  positionAbolition,
  positionChange,
  positionFreeze,
  positionPath,
  positionsPath,
} from './position.ts'
import {changePositionPage, dayPage, type FormContext, newPositionPage} from './position-form.page.ts'
import {positionFiltersPage, positionsPage} from './position-list.page.ts'
import {countPositions, ministriesOf} from './position-list.store.ts'
import {pageSize, readPlace} from './position-list.ts'
import {positionsSheet} from './position-workbook.ts'
import {readPositions, requestedPositions} from './read-positions.ts'
import type {PositionTable} from './tables.ts'

const one = `${positionsPath}/:id`

/** The pages of numbered posts. */
export function positionRoutes(router: Routes, deps: Deps): void {
  router.get(positionsPath, (ctx) => showPositions(ctx as Ctx, deps))
  router.get(`${positionsPath}/filters`, (ctx) => showFilters(ctx as Ctx, deps))
  router.get(`${positionsPath}/export.xlsx`, (ctx) => sendWorkbook(ctx as Ctx, deps))
  formRoute(router, {
    path: `${positionsPath}/new`,
    action: positionsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showPosition(ctx as Ctx, deps))
  changeRoute(router, deps, {verb: 'change', schema: positionChange, act: changePosition, page: changePositionPage})
  const day = (verb: 'freeze' | 'release' | 'abolition') => (context: FormContext, row: PositionTable) =>
    dayPage(context, row, verb)
  changeRoute(router, deps, {verb: 'freeze', schema: positionFreeze, act: freezePosition, page: day('freeze')})
  changeRoute(router, deps, {verb: 'release', schema: positionFreeze, act: releasePosition, page: day('release')})
  changeRoute(router, deps, {
    verb: 'abolition',
    schema: positionAbolition,
    act: abolishPosition,
    page: day('abolition'),
  })
}

async function showPositions(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const query = queryOf(ctx)
  const {filter, directory, asks} = await requestedPositions(deps, ability, query)
  const from = readPlace(query.after)
  const shown = await readPositions(deps, ability, asks, {from, limit: pageSize + 1})
  const total = await countPositions(deps.db, ability, asks)
  const keeps = canSome(ability, 'edit', 'Position')
  const model = positionsPage(
    {shown, filter, directory, total, onFirst: from === null, keeps},
    lang,
    translatorFor(ctx),
  )
  show(ctx, deps, 'personnel/position/index', model)
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const {filter, directory} = await requestedPositions(deps, ability, queryOf(ctx))
  const ministries = await ministriesOf(deps.db, ability)
  const model = positionFiltersPage(filter, {directory, ministries, fetched: isFetched(ctx)}, translatorFor(ctx))
  show(ctx, deps, 'filters', model)
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller} = ctx.state
  if (!canSome(caller.ability, 'read', 'Position')) throw notFound()
  const params = await requestedPositions(deps, caller.ability, queryOf(ctx))
  const sheet = positionsSheet(deps, caller, params, translatorFor(ctx))
  const taken = await takeSheet(deps, caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}

async function positionOf(ctx: Ctx, deps: Deps): Promise<PositionTable> {
  const id = String(ctx.params.id)
  const row = idPattern.test(id) ? await positions.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showPosition(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {ability} = caller
  const row = await positionOf(ctx, deps)
  const holdings = (await holdingsOfPositions(deps.db, [row.id])).get(row.id) ?? []
  const ids = [...new Set(holdings.map(({officialId}) => officialId))]
  const read = {
    row,
    holders: (await holdersOf(deps.db, ability, [row.id])).get(row.id) ?? [],
    holdings,
    officials: await officialsNamed(deps.db, ability, ids),
    states: await statesOf(deps.db, row.id),
    directory: await directoryFor(deps.db, ability),
    history: await timelineFor(deps, caller, 'Position', row.id, lang),
  }
  const model = positionPage(read, {ability, lang, today: deps.clock.today(), t: translatorFor(ctx)})
  show(ctx, deps, 'personnel/position/show', model)
}

async function contextOf(ctx: Ctx, deps: Deps, formState: FormState): Promise<FormContext> {
  const {caller, lang} = ctx.state
  const directory = await directoryFor(deps.db, caller.ability)
  const mayKeep = (unitId: string) => can(caller.ability, 'edit', 'Position', {unitId})
  return {formState, directory, mayKeep, today: deps.clock.today(), lang, t: translatorFor(ctx)}
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
  show(ctx, deps, 'form', newPositionPage(await contextOf(ctx, deps, formState)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Position')) throw forbidden()
  const input = readForm(newPosition, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => positionPath(await createPosition(tx, input)))
  return {location, flash: {key: 'position.said.created'}, created: true}
}

type Change<S extends z.ZodType> = {
  verb: 'change' | 'freeze' | 'release' | 'abolition'
  schema: S
  act(tx: Tx, id: string, input: z.output<S>): Promise<void>
  page(context: FormContext, row: PositionTable): Parameters<typeof show>[3]
}

function changeRoute<S extends z.ZodType>(router: Routes, deps: Deps, {verb, schema, act, page}: Change<S>): void {
  formRoute(router, {
    path: `${one}/${verb}`,
    show: async (ctx, formState) => {
      const row = await positionOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', 'Position', row)) throw forbidden()
      if (row.abolishedOn !== null) throw conflict('position.problem.isAbolished')
      show(ctx, deps, 'form', page(await contextOf(ctx, deps, formState), row), formState.status)
    },
    submit: async (ctx) => {
      const {id} = await positionOf(ctx, deps)
      const input = readForm(schema, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await act(tx, id, input)
        return positionPath(id)
      })
      return {location, flash: {key: `position.said.${verb}`}}
    },
  })
}
