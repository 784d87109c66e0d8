import type {z} from 'zod'
import {type Action, can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {closeUnit, moveUnit, openInside, openUnit, renameUnit} from './unit.actions.ts'
import {allUnits, visibleUnit} from './unit.store.ts'
import {newUnit, type Unit, unitClosure, unitMerger, unitNaming, unitPlacing, unitsPath} from './unit.ts'
import {directoryOf} from './unit-directory.ts'
import {closurePage, mergerPage, namingPage, newUnitPage, placingPage, type UnitFormContext} from './unit-form.page.ts'
import {unitImportRoutes} from './unit-import.routes.ts'
import {mergeUnit} from './unit-merger.actions.ts'

/** The forms that change units, each at its own address. */
export function unitFormRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${unitsPath}/new`,
    action: unitsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  unitImportRoutes(router, deps)
  changeRoute(router, deps, {
    resource: 'naming',
    action: 'rename',
    schema: unitNaming,
    act: renameUnit,
    page: namingPage,
  })
  changeRoute(router, deps, {
    resource: 'placing',
    action: 'move',
    schema: unitPlacing,
    act: moveUnit,
    page: placingPage,
  })
  changeRoute(router, deps, {
    resource: 'merger',
    action: 'merge',
    schema: unitMerger,
    act: mergeUnit,
    page: async (context, unit, units) => mergerPage(context, unit, await openInside(deps.db, unit, units)),
  })
  changeRoute(router, deps, {
    resource: 'closure',
    action: 'close',
    schema: unitClosure,
    act: closeUnit,
    page: async (context, unit, units) => closurePage(context, unit, await openInside(deps.db, unit, units)),
  })
}

async function contextOf(ctx: Ctx, deps: Deps, formState: FormState) {
  const units = await allUnits(deps.db)
  const context: UnitFormContext = {
    formState,
    directory: directoryOf(units),
    today: deps.clock.today(),
    lang: ctx.state.lang,
    t: translatorFor(ctx),
  }
  return {context, units}
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'open', 'Unit')) throw forbidden()
  const {context, units} = await contextOf(ctx, deps, formState)
  const mine = units.filter((unit) => unit.closedOn === null && can(ability, 'open', 'Unit', unit))
  const [first] = mine
  if (!first) throw forbidden()
  const parent = mine.find(({id}) => id === ctx.query.parent || id === formState.values?.parentId) ?? null
  const provinceId = (parent ?? first).provinceId
  show(ctx, deps, 'personnel/unit/form', newUnitPage(context, parent, provinceId), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const input = readForm(newUnit, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => `${unitsPath}/${await openUnit(tx, input)}`)
  return {location, flash: {key: 'personnel.unit.said.opened', values: {name: input.name}}, created: true}
}

type UnitChange<S extends z.ZodType> = {
  resource: string
  action: Action<'Unit'>
  schema: S
  act(tx: Tx, id: string, input: z.output<S>): Promise<void>
  page(context: UnitFormContext, unit: Unit, units: readonly Unit[]): object | Promise<object>
}

function changeRoute<S extends z.ZodType>(router: Routes, deps: Deps, change: UnitChange<S>): void {
  formRoute(router, {
    path: `${unitsPath}/:id/${change.resource}`,
    show: async (ctx, formState) => {
      const unit = await unitFor(ctx, deps, change.action)
      const {context, units} = await contextOf(ctx, deps, formState)
      const model = await change.page(context, unit, units)
      show(ctx, deps, 'personnel/unit/form', model as Parameters<typeof show>[3], formState.status)
    },
    submit: async (ctx) => {
      const id = idOf(ctx)
      const input = readForm(change.schema, ctx.state.body)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await change.act(tx, id, input)
        return `${unitsPath}/${id}`
      })
      return {location, flash: {key: `personnel.unit.said.${change.resource}`}}
    },
  })
}

function idOf(ctx: Ctx): string {
  const id = String(ctx.params.id)
  if (!idPattern.test(id)) throw notFound()
  return id
}

async function unitFor(ctx: Ctx, deps: Deps, action: Action<'Unit'>): Promise<Unit> {
  const {ability} = ctx.state.caller
  const unit = await visibleUnit(deps.db, ability, idOf(ctx))
  if (!unit) throw notFound()
  if (!can(ability, action, 'Unit', unit) || unit.closedOn !== null) throw forbidden()
  return unit
}
