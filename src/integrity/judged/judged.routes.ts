import type {Ctx} from '../../platform/http/context.ts'
import {notFound} from '../../platform/refusal.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {docketAddress} from '../docket/docket.ts'
import {docketOfAccused} from './judged.store.ts'
import {accusedAddress} from './judged.ts'

export function judgedRoutes(router: Routes, {db}: Parts): void {
  router.get(accusedAddress(':accused'), async (ctx) => {
    const docket = await docketOfAccused(db, (ctx as Ctx).state.caller.ability, String(ctx.params.accused))
    if (!docket) throw notFound()
    ctx.redirect(docketAddress(docket.id))
  })
}
