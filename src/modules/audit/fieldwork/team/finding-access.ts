import {type Ability, can, type Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {type EngagementRow, findVisibleEngagement} from '../engagement/engagement.store.ts'

/** Whether the user may see an engagement's findings. A peer reviewer may not, and sees only the work under review. */
export const canInspectFindings = (ability: Ability, {id, unitId}: {id: string; unitId: string}): boolean =>
  can(ability, 'inspect', 'Finding', {unitId, engagementId: id})

/** Loads the engagement named in the URL. Throws not-found unless the user may see its findings. */
export async function loadInspectableEngagement(ctx: Ctx, deps: Deps): Promise<EngagementRow> {
  const {ability} = ctx.state.caller
  const row = await findVisibleEngagement(deps.db, ability, idParam(ctx))
  if (!row || !canInspectFindings(ability, row)) throw notFound()
  return row
}
