// Reads one leave, or one official's leave, for the pages and for the API.
import {type Ability, type Caller, can, type Deps, type Reader, recordReadAccess} from '#core'
import {notFound, orNotFound} from '#lib'
import type {Ctx} from '#web'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {withCurrentApprovers} from './approver.ts'
import {findVisibleLeave, type LeaveRow, leaves, listUnreadLeaveRejections} from './leave.store.ts'
import {isMedicalLeaveKind} from './leave.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import type {OfficialLeaveProfile} from './person.ts'
import {canSeeLeaveReason, hasLeavePermission, isLeaveCancellationApprover} from './waiting.ts'

/**
 * Loads an official's leave records, by default for the route parameter `:official`.
 * @throws Refusal `not-found` if the user may not read them
 */
export async function requireOfficialLeaveProfile(
  ctx: Ctx,
  {db}: Deps,
  id = String(ctx.params.official),
): Promise<OfficialLeaveProfile> {
  const person = (await loadOfficialLeaveProfiles(db, [id])).get(id)
  if (!person || !can(ctx.state.caller.ability, 'read', 'OfficialLeave', person)) throw notFound()
  return person
}

/** @throws Refusal not-found */
export async function requireVisibleLeave(deps: Deps, ability: Ability, id: string): Promise<LeaveRow> {
  const stored = orNotFound(await findVisibleLeave(deps.db, ability, id))
  const [row = stored] = await withCurrentApprovers(deps, deps.db, [stored])
  return row
}

/** Records in the trail that the applicant has seen the rejection of this leave, if it was unread. */
export async function recordLeaveView(deps: Deps, caller: Caller, row: LeaveRow): Promise<void> {
  if (!hasLeavePermission(caller.ability, 'ask', row)) return
  const unread = await listUnreadLeaveRejections(deps.db, row.officialId, deps.clock.now())
  if (unread.some(({subjectId}) => subjectId === row.id))
    await recordReadAccess(deps, caller, async (tx) => leaves.tell(tx, row, 'viewed'))
}

/** Tells for each field of a leave that can reveal an illness whether the user may see it. */
export async function loadLeaveFieldVisibility(db: Reader, caller: Caller, row: LeaveRow, directory: UnitDirectory) {
  const reason = await canSeeLeaveReason(db, caller, row, directory)
  return {
    reason,
    hasCertificate: reason,
    // The contact address during sick leave may be a hospital ward, so it is hidden like the reason.
    contact: reason || !isMedicalLeaveKind(row.kind),
    remark: reason || isLeaveCancellationApprover(caller, row, directory),
  }
}
