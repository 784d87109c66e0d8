import type {Deps} from '#core'
import {notFound} from '#lib'
import type {Ctx, Routes} from '#web'
import {docketAddress} from '../docket/docket.ts'
import {docketOfAccused} from './judged.store.ts'
import {accusedAddress} from './judged.ts'

export function judgedRoutes(router: Routes, {db}: Deps): void {
  router.get(accusedAddress(':accused'), async (ctx) => {
    const docket = await docketOfAccused(db, (ctx as Ctx).state.caller.ability, String(ctx.params.accused))
    if (!docket) throw notFound()
    ctx.redirect(docketAddress(docket.id))
  })
}
