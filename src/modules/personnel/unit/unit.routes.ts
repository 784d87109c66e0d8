import {type Ability, canSome, type Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {readThaiDate} from '#thai'
import {type Ctx, panelsOf, type Routes, show, translatorFor} from '#web'
import {scopeOf} from '../official/list/list.ts'
import {leftService} from '../official/official-status.ts'
import {countsOf} from '../official/search/index.ts'
import {actingPanel} from '../order/acting/acting.panel.ts'
import {unitPage} from './unit.page.ts'
import {allUnits, statesOf, unitsOn, visibleUnit} from './unit.store.ts'
import {trees, type Unit, unitsPath} from './unit.ts'
import {unitFormRoutes} from './unit-form.routes.ts'
import {type UnitsParams, unitsPage} from './unit-tree.page.ts'

export function unitRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: unitsPath, view: 'personnel/unit/index', page: (ctx) => loadUnits(ctx, deps)})
  unitFormRoutes(router, deps)
  router.get(`${unitsPath}/:id`, (ctx) => showUnit(ctx, deps))
}

async function loadUnits(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Unit')) throw notFound()
  const today = deps.clock.today()
  const typedDay = single(ctx.query.on)
  const read = typedDay === '' ? null : readThaiDate(typedDay)
  const t = translatorFor(ctx)
  const on = read?.ok && read.day !== today ? read.day : null
  const params: UnitsParams = {
    tree: trees.find((tree) => tree === single(ctx.query.tree)) ?? 'belongs-to',
    on,
    text: single(ctx.query.q).trim().slice(0, 255),
  }
  const units =
    on === null ? (await allUnits(deps.db)).filter(({closedOn}) => closedOn === null) : await unitsOn(deps.db, on)
  const people = on === null ? await peopleSeen(deps, ability) : null
  const dayProblem = read && !read.ok ? t(read.problem.key, read.problem.values) : null
  const may = {open: canSome(ability, 'open', 'Unit') && units.length > 0, import: canSome(ability, 'import', 'Unit')}
  return unitsPage({units, people, asked: params, today, dayProblem, typedDay}, may, t)
}

const single = (value: string | string[] | undefined): string => (Array.isArray(value) ? value[0] : value) ?? ''

/** The number of people in service in each unit whose people the reader may see; null if he sees nobody. */
async function peopleSeen({db}: Pick<Deps, 'db'>, ability: Ability): Promise<Map<string, number> | null> {
  const {units} = scopeOf(ability, 'read')
  if (units?.length === 0) return null
  const {byUnit} = await countsOf(db)
  const seen = units ?? (await allUnits(db)).map(({id}) => id)
  return new Map(
    seen.map((id) => {
      const inService = (byUnit.get(id) ?? []).filter(({status}) => status !== leftService)
      return [id, inService.reduce((sum, {officials}) => sum + officials, 0)]
    }),
  )
}

async function showUnit(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const unit = await unitOf(ctx, deps)
  const units = await allUnits(deps.db)
  const unitName = (id: string) => units.find((each) => each.id === id)?.name ?? ''
  const read = {
    unit,
    units,
    panels: [
      ...(await panelsOf(deps, caller, {subject: 'Unit', id: unit.id}, lang)),
      ...(await actingPanel(deps, caller, {unitId: unit.id}, unitName, lang)),
    ],
    states: await statesOf(deps.db, unit.id),
    history: await timelineFor(deps, caller, 'Unit', unit.id, lang),
    people: await peopleSeen(deps, caller.ability),
  }
  show(ctx, deps, 'personnel/unit/show', unitPage(read, caller.ability, lang, translatorFor(ctx)))
}

async function unitOf(ctx: Ctx, deps: Pick<Deps, 'db'>): Promise<Unit> {
  const id = String(ctx.params.id)
  const unit = idPattern.test(id) ? await visibleUnit(deps.db, ctx.state.caller.ability, id) : undefined
  if (!unit) throw notFound()
  return unit
}
