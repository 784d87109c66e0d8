// Actions that save and remove the leave which is entered for an auditor on the audit schedule.
import type {Tx} from '#core'
import {conflict, invalid} from '#lib'
import type {Day} from '#thai'
import {leaves, removeLeave} from './leave.store.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {validateLeaveWithinService} from './person.ts'

type ScheduledLeave = {officialId: string; kind: 'vacation' | 'sick'; fromDay: Day; toDay: Day; reason: string | null}

async function lockPendingLeave(tx: Tx, id: string) {
  const row = await leaves.locked(tx, id, null)
  if (row.state !== 'waiting') throw conflict('leave.problem.onItsPage')
  return row
}

/**
 * Saves leave that was entered for an auditor on the audit schedule. Updates the leave `id` if `isThere` is true, and
 * otherwise creates it. The leave then awaits the governor's approval, and its own page shows the compliance results.
 * The caller must check the permission, the version and that the dates are free.
 * @throws Refusal `conflict` if the leave is already decided
 */
export async function saveScheduledLeave(
  tx: Tx,
  {id, unitId, isThere}: {id: string; unitId: string; isThere: boolean},
  leave: ScheduledLeave,
) {
  const whole = {...leave, startsAtNoon: 0, endsAtNoon: 0}
  const person = (await loadOfficialLeaveProfiles(tx.db, [leave.officialId])).get(leave.officialId)!
  const problems = validateLeaveWithinService(person, whole, 'toDay')
  if (problems.length > 0) throw invalid(problems)
  if (isThere) return leaves.change(tx, await lockPendingLeave(tx, id), whole, 'corrected', {unitId})
  const request = {state: 'waiting', approver: 'governor', askedOn: tx.today} as const
  await leaves.add(tx, {...whole, ...request, cancelFromNoon: 0}, 'asked', {unitId}, id)
}

/**
 * Removes an auditor's pending leave from the audit schedule. The caller must check the permission and the version.
 * @throws Refusal `conflict` if the leave is already decided
 */
export const removeScheduledLeave = async (tx: Tx, id: string, unitId: string): Promise<void> =>
  removeLeave(tx, await lockPendingLeave(tx, id), {unitId})
