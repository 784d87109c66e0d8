import type {Parts} from '#core'
import {notFound} from '#lib'
import type {Routes} from '#web'
import {comparisonRoutes} from './comparison.routes.ts'
import {keyingRoutes} from './keying.routes.ts'
import {letterRoutes} from './letter.routes.ts'
import {liaisonAddress, sectionsFor} from './liaison.ts'

export function liaisonRoutes(router: Routes, parts: Parts): void {
  router.get(liaisonAddress, (ctx) => {
    const [first] = sectionsFor(ctx.state.caller.ability)
    if (!first) throw notFound()
    ctx.status = 303
    ctx.redirect(first.href)
  })
  comparisonRoutes(router, parts)
  keyingRoutes(router, parts)
  letterRoutes(router, parts)
}
