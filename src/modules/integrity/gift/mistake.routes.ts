import type {Deps} from '#core'
import {conflict} from '#lib'
import {type Ctx, correctionReason, field, formGroup, loadById, optionsOf, type Routes} from '#web'
import {giftBadge, giftCrumbs} from './gift.page.ts'
import {gifts, standingGifts} from './gift.store.ts'
import {giftPath} from './gift.ts'
import {giftSteps, mistakableSteps, takeBackStep} from './mistake.actions.ts'

export function giftMistakeRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'gift', above: giftCrumbs})('mistake', {
    path: `${giftPath(':id')}/mistake`,
    async load(ctx: Ctx) {
      const gift = await loadById(deps, gifts, 'read')(ctx)
      return {...gift, steps: await mistakableSteps(deps.db, ctx.state.caller.ability, gift)}
    },
    requireOpen({steps}) {
      if (steps.length === 0) throw conflict('gift.problem.movedOn')
    },
    fields: {step: field.radios(giftSteps, 'gift.step'), reason: correctionReason},
    widgets: ({steps}, t) => ({step: {options: optionsOf(steps, 'gift.step', t)}}),
    version: ({version}) => version,
    async follows(db, {id}, t) {
      const gift = await standingGifts(db).where('id', '=', id).executeTakeFirst()
      return [{label: t('gift.standing'), value: gift ? giftBadge(gift, t).label : t('gift.stands.withdrawn')}]
    },
    run: (tx, {id}, input, {version}) => takeBackStep(tx, id, {...input, version}),
  })
}
