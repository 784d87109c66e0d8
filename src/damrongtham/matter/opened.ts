import {type Action, can} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {changing} from '../../platform/http/form-route.ts'
import {forbidden, notFound} from '../../platform/refusal.ts'
import type {Parts} from '../../platform/slice.ts'
import {matters} from './matter.store.ts'
import {matterAddress, matterSubject} from './matter.ts'
import type {MatterTable} from './tables.ts'

/** The matter of the address. @throws Refusal not-found; forbidden */
export async function openMatter(ctx: Ctx, {db}: Parts, action: Action<'Matter'> = 'read'): Promise<MatterTable> {
  const {ability} = ctx.state.caller
  const matter = await matters.one(db, ability, String(ctx.params.id))
  if (!matter) throw notFound()
  if (!can(ability, action, matterSubject, matter)) throw forbidden()
  return matter
}

/** The `submit` of forms that change the matter of their address and lead back to it. */
export const changeMatter = changing(openMatter, matterAddress)
