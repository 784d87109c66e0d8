import {type Action, can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import type {Ctx} from '#web'
import {matters} from './matter.store.ts'
import {matterSubject} from './matter.ts'
import type {MatterTable} from './tables.ts'

/** The matter of the address. @throws Refusal not-found; forbidden */
export async function openMatter(ctx: Ctx, {db}: Deps, action: Action<'Matter'> = 'read'): Promise<MatterTable> {
  const {ability} = ctx.state.caller
  const matter = await matters.one(db, ability, String(ctx.params.id))
  if (!matter) throw notFound()
  if (!can(ability, action, matterSubject, matter)) throw forbidden()
  return matter
}
