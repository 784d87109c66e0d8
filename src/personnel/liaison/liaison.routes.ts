import {notFound} from '../../platform/refusal.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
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
