// Lets a user undo a change that they made to auditors' time slots on the schedule chart.
import {type Tx, translator} from '#core'
import {conflict} from '#lib'
import {lockOpenEngagement} from '../../fieldwork/engagement/engagement.actions.ts'
import {addWorkingAuditorToTeam} from '../../fieldwork/team/join-team.ts'
import {engagementSlots, listStoredSlots} from './slot.store.ts'
import {slotWarningKinds} from './slot.ts'
import {
  assertAuditorsInService,
  assertAuditorsNotBarred,
  loadSlotAuditorName,
  validateSlotPlacements,
} from './slot-validation.ts'
import {buildSlotUndoData, isSameSlotPlacement, type SlotUndoData} from './undo.ts'

const thai = translator('th')

/**
 * Locks the engagement and runs a change to its slots.
 * @returns the data needed to undo the change
 */
export async function changeSlotsWithUndo(
  tx: Tx,
  engagementId: string,
  change: () => Promise<unknown>,
): Promise<SlotUndoData> {
  await lockOpenEngagement(tx, engagementId, 'lead', null)
  const before = await listStoredSlots(tx.db, engagementId)
  await change()
  return buildSlotUndoData(engagementId, before, await listStoredSlots(tx.db, engagementId))
}

/**
 * Restores the slots as they were before a change. Warnings are accepted automatically, because the slots were
 * scheduled before, but errors are checked as in the forms. Auditors who joined the team remain members.
 * @throws Refusal conflict: one of the slots has changed since; invalid: a previous slot is no longer allowed
 */
export async function undoSlotChange(tx: Tx, {engagementId, changes}: SlotUndoData): Promise<void> {
  const engagement = await lockOpenEngagement(tx, engagementId, 'lead', null)
  // Matches slots by auditor, dates and person-days instead of by ID. An undo can give a slot a new ID or version,
  // which would otherwise prevent undoing several changes in a row.
  const unmatched = await listStoredSlots(tx.db, engagementId)
  const steps = changes.map(({saved, previous}) => {
    if (!saved) return {row: undefined, previous}
    const at = unmatched.findIndex((row) => isSameSlotPlacement(row, saved))
    if (at < 0) throw conflict('timeline.problem.changedSince')
    return {row: unmatched.splice(at, 1)[0], previous}
  })
  const restored = steps.flatMap(({row, previous}) => (previous ? [{row, previous}] : []))
  for (const {previous} of restored)
    await assertAuditorsInService(tx, engagement, [previous.officialId], previous.toDay)
  const reason = thai('timeline.undoReason')
  const checked = await validateSlotPlacements(
    tx,
    engagement,
    restored.map(({previous}) => previous),
    {accept: slotWarningKinds, reason},
    steps.flatMap(({row}) => row?.id ?? []),
  )
  const event = {unitId: engagement.unitId, reason}
  for (const {row, previous} of steps)
    if (row && !previous)
      await engagementSlots.remove(tx, row, 'slot-removed', {...event, before: await loadSlotAuditorName(tx, row)})
  for (const [at, {row, previous}] of restored.entries()) {
    const slot = {...checked[at]!, reason: previous.reason ?? checked[at]!.reason}
    const after = await loadSlotAuditorName(tx, slot)
    if (row)
      await engagementSlots.change(tx, row, slot, 'slot-moved', {
        ...event,
        before: await loadSlotAuditorName(tx, row),
        after,
      })
    else await engagementSlots.add(tx, {engagementId, ...slot}, 'slot-placed', {...event, after})
  }
  for (const {previous} of restored) {
    await assertAuditorsNotBarred(tx, engagement, [previous.officialId], previous.fromDay)
    await addWorkingAuditorToTeam(tx, engagement, previous.officialId, previous)
  }
}

/**
 * Whether an undo has left an auditor on the engagement's team without any scheduled days. This happens when the undone
 * change gave that auditor their only slot, because an undo does not remove team members.
 */
export async function didUndoLeaveAuditorUnscheduled(tx: Tx, {engagementId, changes}: SlotUndoData): Promise<boolean> {
  const scheduled = new Set((await listStoredSlots(tx.db, engagementId)).map(({officialId}) => officialId))
  return changes.some(({saved}) => saved !== null && !scheduled.has(saved.officialId))
}
