import type {Deps} from '#core'
import {notFound} from '#lib'
import type {Routes} from '#web'
import {docketPath} from '../docket/docket.ts'
import {docketOfAccused} from './rule-subject.store.ts'
import {accusedPath} from './rule-subject.ts'

export function ruleSubjectRoutes(router: Routes, {db}: Deps): void {
  router.get(accusedPath(':accused'), async (ctx) => {
    const docket = await docketOfAccused(db, ctx.state.caller.ability, String(ctx.params.accused))
    if (!docket) throw notFound()
    ctx.redirect(docketPath(docket.id))
  })
}
