import type {Ability, Actor, Deps, Translate} from '#core'
import type {Day, Lang} from '#thai'
import type {Ctx} from '../http/context.ts'
import {translatorFor} from './page.ts'

/** What a page needs to know of whoever reads it. */
export type PageReader = {ability: Ability; lang: Lang; today: Day; t: Translate}

/** The same with the person, for a page that differs for his own records. */
export type PersonalReader = PageReader & {actor: Actor}

export const readerOf = (ctx: Ctx, {clock}: Pick<Deps, 'clock'>): PersonalReader => ({
  actor: ctx.state.caller.actor,
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: clock.today(),
  t: translatorFor(ctx),
})
