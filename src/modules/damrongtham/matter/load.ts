import type {Action, Deps} from '#core'
import type {Ctx} from '#web'
import {matters} from './matter.store.ts'
import type {MatterTable} from './tables.ts'

/**
 * Loads the matter whose ID is in the URL, and checks the user's permission for `action`.
 * @throws Refusal not-found; forbidden
 */
export async function requireMatter(ctx: Ctx, {db}: Deps, action: Action<'Matter'> = 'read'): Promise<MatterTable> {
  return matters.require(db, ctx.state.caller.ability, String(ctx.params.id), action)
}
