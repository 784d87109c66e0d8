import type {Ability, Actor, Deps, Translate} from '#core'
import type {Day, Lang} from '#thai'
import type {Ctx} from '../http/context.ts'
import {translatorFor} from './page.ts'

/** The context for building a page: the user's permissions and language, and today's date. */
export type PageViewerContext = {ability: Ability; lang: Lang; today: Day; t: Translate}

/** A `PageViewerContext` with the actor, for pages that treat the user's own records differently. */
export type PageViewerContextWithActor = PageViewerContext & {actor: Actor}

export const getPageViewerContext = (ctx: Ctx, {clock}: Pick<Deps, 'clock'>): PageViewerContextWithActor => ({
  actor: ctx.state.caller.actor,
  ability: ctx.state.caller.ability,
  lang: ctx.state.lang,
  today: clock.today(),
  t: translatorFor(ctx),
})
