import type {Ability, Actor, Deps, Translate} from '#core'
import type {Day, Lang} from '#thai'
import {type Ctx, translatorFor} from '#web'

/** The person a page is made for. */
export type PageReader = {actor: Actor; ability: Ability; lang: Lang; today: Day; t: Translate}

export const readerOf = (ctx: Ctx, deps: Deps): PageReader => ({
  actor: ctx.state.caller.actor,
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: deps.clock.today(),
  t: translatorFor(ctx),
})
