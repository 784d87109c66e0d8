// What every page of the audit unit reads from a request.
import type {Ability, Parts, Translate} from '#core'
import type {Day, Lang} from '#thai'
import {type Ctx, wordsFor} from '#web'

export type PageReader = {ability: Ability; lang: Lang; today: Day; t: Translate}

export const readerOf = (ctx: Ctx, parts: Parts): PageReader => ({
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: parts.clock.today(),
  t: wordsFor(ctx),
})
