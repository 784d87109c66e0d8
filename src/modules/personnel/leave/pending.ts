import {type Caller, canSome, type Deps} from '#core'
import {pluckIds} from '#lib'
import {unitDirectory} from '../unit/unit-directory.ts'
import {withCurrentApprovers} from './approver.ts'
import {type LeaveRow, listUndecidedLeave} from './leave.store.ts'
import {hasLeavePermission, isDesignatedApprover} from './waiting.ts'

/** Lists the pending leave requests that the user must decide, or record once they are signed on paper. */
export async function listLeaveAwaitingUser(
  deps: Deps,
  {actor, ability}: Pick<Caller, 'actor' | 'ability'>,
): Promise<LeaveRow[]> {
  const {db} = deps
  if (!canSome(ability, 'decide', 'OfficialLeave') && !canSome(ability, 'record', 'OfficialLeave')) return []
  const rows = await listUndecidedLeave(db, ability)
  if (rows.length === 0) return []
  const directory = await unitDirectory(db)
  // A clerk gets a request whoever approves it, so only the other requests need their approver.
  const others = rows.filter((row) => !hasLeavePermission(ability, 'record', row))
  const elsewhere = (await withCurrentApprovers(deps, db, others)).filter(
    (row) => !isDesignatedApprover({actor, ability}, row, directory),
  )
  const elsewhereIds = new Set(pluckIds(elsewhere))
  return rows.filter(({id}) => !elsewhereIds.has(id))
}
