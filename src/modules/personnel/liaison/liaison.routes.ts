import type {Deps} from '#core'
import {notFound} from '#lib'
import type {Routes} from '#web'
import {comparisonRoutes} from './comparison.routes.ts'
import {keyingRoutes} from './keying.routes.ts'
import {letterRoutes} from './letter.routes.ts'
import {liaisonPath, sectionsFor} from './liaison.ts'

export function liaisonRoutes(router: Routes, deps: Deps): void {
  router.get(liaisonPath, (ctx) => {
    const [first] = sectionsFor(ctx.state.caller.ability)
    if (!first) throw notFound()
    ctx.status = 303
    ctx.redirect(first.href)
  })
  comparisonRoutes(router, deps)
  keyingRoutes(router, deps)
  letterRoutes(router, deps)
}
