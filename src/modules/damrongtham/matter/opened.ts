import type {Action, Deps} from '#core'
import type {Ctx} from '#web'
import {matters} from './matter.store.ts'
import type {MatterTable} from './tables.ts'

/** The matter of the address. @throws Refusal not-found; forbidden */
export async function openMatter(ctx: Ctx, {db}: Deps, action: Action<'Matter'> = 'read'): Promise<MatterTable> {
  return matters.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
}
