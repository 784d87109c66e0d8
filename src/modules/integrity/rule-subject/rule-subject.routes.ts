import type {Deps} from '#core'
import {orNotFound} from '#lib'
import type {Routes} from '#web'
import {docketPath} from '../docket/docket.ts'
import {docketOfAccused} from './rule-subject.store.ts'
import {accusedPath} from './rule-subject.ts'

export function ruleSubjectRoutes(router: Routes, {db}: Deps): void {
  router.get(accusedPath(':accused'), async (ctx) => {
    const docket = orNotFound(await docketOfAccused(db, ctx.state.caller.ability, String(ctx.params.accused)))
    ctx.redirect(docketPath(docket.id))
  })
}
