import {type Ability, canSome, type Parts} from '#core'
import {idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {readThaiDate} from '#thai'
import {type Ctx, panelsOf, type Routes, show, wordsFor} from '#web'
import {scopeOf} from '../official/list/list.ts'
import {leftService} from '../official/official-status.ts'
import {countsOf} from '../official/search/index.ts'
import {actingPanel} from '../order/acting/acting.panel.ts'
import {unitPage} from './unit.page.ts'
import {allUnits, statesOf, unitsOn, visibleUnit} from './unit.store.ts'
import {trees, type Unit, unitsAddress} from './unit.ts'
import {unitFormRoutes} from './unit-form.routes.ts'
import {type UnitsAsked, unitsPage} from './unit-tree.page.ts'

export function unitRoutes(router: Routes, parts: Parts): void {
  router.get(unitsAddress, (ctx) => showUnits(ctx as Ctx, parts))
  unitFormRoutes(router, parts)
  router.get(`${unitsAddress}/:id`, (ctx) => showUnit(ctx as Ctx, parts))
}

async function showUnits(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Unit')) throw notFound()
  const today = parts.clock.today()
  const typedDay = single(ctx.query.on)
  const read = typedDay === '' ? null : readThaiDate(typedDay)
  const t = wordsFor(ctx)
  const on = read?.ok && read.day !== today ? read.day : null
  const asked: UnitsAsked = {
    tree: trees.find((tree) => tree === single(ctx.query.tree)) ?? 'belongs-to',
    on,
    text: single(ctx.query.q).trim().slice(0, 255),
  }
  const units =
    on === null ? (await allUnits(parts.db)).filter(({closedOn}) => closedOn === null) : await unitsOn(parts.db, on)
  const people = on === null ? await peopleSeen(parts, ability) : null
  const dayProblem = read && !read.ok ? t(read.problem.key, read.problem.values) : null
  const may = {open: canSome(ability, 'open', 'Unit') && units.length > 0, import: canSome(ability, 'import', 'Unit')}
  const model = unitsPage({units, people, asked, today, dayProblem, typedDay}, may, t)
  show(ctx, parts, 'personnel/unit/index', model)
}

const single = (value: string | string[] | undefined): string => (Array.isArray(value) ? value[0] : value) ?? ''

/** The number of people in service in each unit whose people the reader may see; null if he sees nobody. */
export async function peopleSeen({db}: Pick<Parts, 'db'>, ability: Ability): Promise<Map<string, number> | null> {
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

async function showUnit(ctx: Ctx, parts: Parts): Promise<void> {
  const {caller, lang} = ctx.state
  const unit = await unitOf(ctx, parts)
  const units = await allUnits(parts.db)
  const unitName = (id: string) => units.find((each) => each.id === id)?.name ?? ''
  const read = {
    unit,
    units,
    panels: [
      ...(await panelsOf(parts, caller, {subject: 'Unit', id: unit.id}, lang)),
      ...(await actingPanel(parts, caller, {unitId: unit.id}, unitName, lang)),
    ],
    states: await statesOf(parts.db, unit.id),
    history: await timelineFor(parts, caller, 'Unit', unit.id, lang),
    people: await peopleSeen(parts, caller.ability),
  }
  show(ctx, parts, 'personnel/unit/show', unitPage(read, caller.ability, lang, wordsFor(ctx)))
}

async function unitOf(ctx: Ctx, parts: Pick<Parts, 'db'>): Promise<Unit> {
  const id = String(ctx.params.id)
  const unit = idPattern.test(id) ? await visibleUnit(parts.db, ctx.state.caller.ability, id) : undefined
  if (!unit) throw notFound()
  return unit
}
