import type {Deps} from '#core'
import {notFound} from '#lib'
import type {Routes} from '#web'
import {comparisonRoutes} from './comparison.routes.ts'
import {externalEntryRoutes} from './keying.routes.ts'
import {commissionLetterRoutes} from './letter.routes.ts'
import {liaisonPath, listLiaisonSections} from './liaison.ts'

export function liaisonRoutes(router: Routes, deps: Deps): void {
  router.get(liaisonPath, (ctx) => {
    const [first] = listLiaisonSections(ctx.state.caller.ability)
    if (!first) throw notFound()
    ctx.status = 303
    ctx.redirect(first.href)
  })
  comparisonRoutes(router, deps)
  externalEntryRoutes(router, deps)
  commissionLetterRoutes(router, deps)
}
