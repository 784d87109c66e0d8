// What every page of the audit unit reads from a request.
import type {Ability, Deps, Translate} from '#core'
import type {Day, Lang} from '#thai'
import {type Ctx, translatorFor} from '#web'

export type PageReader = {ability: Ability; lang: Lang; today: Day; t: Translate}

export const readerOf = (ctx: Ctx, deps: Deps): PageReader => ({
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: deps.clock.today(),
  t: translatorFor(ctx),
})
