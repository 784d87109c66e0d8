import type {Deps} from '#core'
import {
  type Ctx,
  type Done,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {matters} from '../matter/matter.store.ts'
import {mattersPath} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {placeAt} from '../telling/telling.form.ts'
import {correctConcern, isSettled} from './concern.actions.ts'
import {concernFields, concernValues} from './concern.form.ts'
import {barLines} from './concern.page.ts'
import {barsOf} from './concern.store.ts'
import {concernPath} from './concern.ts'

export function concernRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: concernPath(':id'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const done = await changeMatter(ctx, deps, 'concern.said', (tx, id) => correctConcern(tx, id, ctx.state.body))
      return unlessShutOut(ctx, deps, done)
    },
  })
}

/** Whoever has just shut himself out of the matter of the address is led to the list. */
export async function unlessShutOut(ctx: Ctx, deps: Deps, done: Done): Promise<Done> {
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  const isOpenToHim = await matters.one(deps.db, ability, String(ctx.params.id))
  return isOpenToHim ? done : {location: mattersPath, flash: {key: 'concern.shutOut'}}
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const field = fieldsIn('concern')
  const bars = await barsOf(deps.db, matter.id)
  const {named, ...others} = await concernFields({db: deps.db, provinceId: matter.unitId, day: deps.clock.today()}, t)
  const options = barLines(bars.filter(isSettled), t).map(({id, label}) => ({value: id, label}))
  const lifting = [
    field('lifted', 'checkboxes', {help: true, optional: true, options}),
    field('reason', 'text', {optional: true, max: 500}),
  ]
  const fields = [
    {...named, optional: options.length > 0},
    ...Object.values(others),
    ...(options.length > 0 ? lifting : []),
  ]
  const place = placeAt(matter, 'concern', concernPath(matter.id), t)
  show(ctx, deps, 'form', formPage(place, fields, formState, t, concernValues(bars)), formState.status)
}
