import type {Deps} from '#core'
import {type Ctx, done, type Routes} from '#web'
import {hasWrongField, leadAbout, matterForms} from '../desk/matter-form.ts'
import {matters} from '../matter/matter.store.ts'
import {matterPath, mattersPath} from '../matter/matter.ts'
import {correctConcern, isSettled, readCorrection} from './concern.actions.ts'
import {concernChoices, concernCorrectionFields, concernValues} from './concern.form.ts'
import {barItems} from './concern.page.ts'
import {barsOf} from './concern.store.ts'
import {concernPath} from './concern.ts'

export function concernRoutes(router: Routes, deps: Deps): void {
  matterForms(
    router,
    deps,
    'concern',
  )('concern', {
    path: concernPath(':id'),
    fields: concernCorrectionFields,
    adapt: ({unitId}) => concernChoices(deps, unitId),
    async widgets({id}, t) {
      const items = barItems((await barsOf(deps.db, id)).filter(isSettled), t)
      const options = items.map(({id, label}) => ({value: id, label}))
      return options.length > 0
        ? {named: {optional: true}, lifted: {help: true, options}}
        : {lifted: null, reason: null}
    },
    values: async ({id}) => concernValues(await barsOf(deps.db, id)),
    version: ({version}) => version,
    page: leadAbout('concern'),
    check: async (input, matter) =>
      hasWrongField(input) ? (await readCorrection(deps.db, deps.clock.today(), matter, input)).problems : [],
    run: (tx, {id}, input, {version}) => correctConcern(tx, id, input, version),
    respond: (_, {id}, ctx) => leadUnlessShutOut(ctx, deps, matterPath(id), 'concern.said'),
  })
}

/** Whoever has just shut himself out of the matter of the address is led to the list. */
export async function leadUnlessShutOut(ctx: Ctx, deps: Deps, location: string, key: string): Promise<void> {
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  const isOpenToHim = await matters.one(deps.db, ability, String(ctx.params.id))
  await (isOpenToHim ? done(ctx, location, {key}) : done(ctx, mattersPath, {key: 'concern.shutOut'}))
}
