import {type Ability, can, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {type EngagementRow, visibleEngagement} from '../engagement/engagement.store.ts'

/** Whether the reader may see the findings of an engagement. A peer sees only the work he reviews. */
export const inspects = (ability: Ability, {id, unitId}: {id: string; unitId: string}): boolean =>
  can(ability, 'inspect', 'Finding', {unitId, engagementId: id})

/** The engagement named by the address, for those who may see its findings. */
export async function inspectedEngagement(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  const {ability} = ctx.state.caller
  const row = await visibleEngagement(deps.db, ability, idParam(ctx))
  if (!row || !inspects(ability, row)) throw notFound()
  return row
}
