import {can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {isOver} from '../engagement/engagement.ts'
import {unopenedItems} from '../engagement/engagement-list.store.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {readerOf} from '../reader.ts'
import {placeablesOf} from './placeable.ts'
import {engagementsToPlace} from './schedule.store.ts'
import {moveSlot, placeSlot, removeSlot, splitSlot} from './slot.actions.ts'
import {slotPage} from './slot.page.ts'
import {type SlotRow, visibleSlot} from './slot.store.ts'
import {newSlot, schedulePath, slotChange, slotSplit} from './slot.ts'
import {moveForm, newSlotForm, splitForm} from './slot-form.page.ts'

const slots = `${schedulePath}/slots`
const one = `${slots}/:slot`

export function slotRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${slots}/new`,
    action: slots,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showSlot(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: async (ctx, formState) => {
      const slot = await slotToChange(ctx, deps, formState)
      const auditors = await auditorsOf(ctx, deps, slot.unitId)
      show(ctx, deps, 'form', moveForm(slot, auditors, formState, translatorFor(ctx)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'schedule.said.moved', (tx, id) => moveSlot(tx, id, readForm(slotChange, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/split`,
    show: async (ctx, formState) => {
      const slot = await slotToChange(ctx, deps, formState)
      show(ctx, deps, 'form', splitForm(slot, formState, translatorFor(ctx)), formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'schedule.said.split', (tx, id) => splitSlot(tx, id, readForm(slotSplit, ctx.state.body))),
  })
  actionRoute(router, `${one}/removal`, (ctx) =>
    change(ctx, deps, 'schedule.said.removed', (tx, id) => removeSlot(tx, id, Number(ctx.state.body.version))),
  )
}

async function slotOf(ctx: Ctx, {db}: Deps): Promise<SlotRow> {
  const {slot = ''} = ctx.params
  const row = idPattern.test(slot) ? await visibleSlot(db, ctx.state.caller.ability, slot) : undefined
  if (!row) throw notFound()
  return row
}

/** The form, for those who may submit it. A refused form is always shown again with what was typed. */
async function slotToChange(ctx: Ctx, deps: Deps, {values}: FormState): Promise<SlotRow> {
  const slot = await slotOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'lead', 'Engagement', slot)) throw forbidden()
  if (values === null && isOver(slot)) throw forbidden('engagement.problem.over')
  return slot
}

async function auditorsOf(ctx: Ctx, {db}: Deps, ofUnit: string) {
  const all = await visibleAuditors(db, ctx.state.caller.ability)
  return all.filter(({unitId}) => unitId === ofUnit)
}

async function showSlot(ctx: Ctx, deps: Deps): Promise<void> {
  const slot = await slotOf(ctx, deps)
  show(ctx, deps, 'audit/schedule/slot', slotPage(slot, await holidayCalendar(deps.db), readerOf(ctx, deps)))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'lead', 'Engagement')) throw forbidden()
  const unit = await ownAuditUnit(db, ability, 'lead', 'Engagement')
  const {year, engagement, item} = ctx.query as Record<string, string>
  const asked = Number.isInteger(Number(year)) && Number(year) > 2400 ? Number(year) : fiscalYearOf(clock.today())
  const years = [...new Set([asked, fiscalYearOf(clock.today()), fiscalYearOf(clock.today()) + 1])].slice(0, 3)
  const unopened = []
  for (const each of years)
    unopened.push(...(await unopenedItems(db, unit.id, each)).map((row) => ({...row, year: each})))
  const placeables = placeablesOf(await engagementsToPlace(db, ability, unit.id, null), unopened, translatorFor(ctx))
  const chosen = placeables.find(({value}) => value === `engagement.${engagement}` || value === `item.${item}`) ?? null
  const read = {placeables, chosen, auditors: await auditorsOf(ctx, deps, unit.id)}
  show(ctx, deps, 'form', newSlotForm(read, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'lead', 'Engagement')) throw forbidden()
  const location = await transact(deps, callerOf(ctx), (tx) => placeSlot(tx, readForm(newSlot, ctx.state.body)))
  return {location, flash: {key: 'schedule.said.placed'}, created: true}
}

async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, id: string) => Promise<string>,
): Promise<Done> {
  const {id} = await slotOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), (tx) => act(tx, id))
  return {location, flash: {key: flashKey}}
}
