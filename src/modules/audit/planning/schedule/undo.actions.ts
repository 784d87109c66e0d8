// Undoes a change of slots that was made on the chart.
import {type Tx, translator} from '#core'
import {conflict} from '#lib'
import {engagementFor} from '../../fieldwork/engagement/engagement.actions.ts'
import {joinTeam} from '../../fieldwork/team/join-team.ts'
import {auditorOfSlot, checkPlacings, refuseImpaired, requireInService} from './slot.actions.ts'
import {slots, slotsOf} from './slot.store.ts'
import {warningKinds} from './slot.ts'
import {isSamePlacing, type Undo, undoOf} from './undo.ts'

const thai = translator('th')

/**
 * Locks the engagement and runs a change to its slots.
 * @returns the data needed to undo the change
 */
export async function trackSlots(tx: Tx, engagementId: string, change: () => Promise<unknown>): Promise<Undo> {
  await engagementFor(tx, engagementId, 'lead', null)
  const before = await slotsOf(tx.db, engagementId)
  await change()
  return undoOf(engagementId, before, await slotsOf(tx.db, engagementId))
}

/**
 * Restores the slots as they were before a change. Warnings are accepted automatically, because the slots were
 * scheduled before, but errors are checked as in the forms. Auditors who joined the team remain members.
 * @throws Refusal conflict: one of the slots has changed since; invalid: a previous slot is no longer allowed
 */
export async function undoSlotChange(tx: Tx, {engagementId, changes}: Undo): Promise<void> {
  const engagement = await engagementFor(tx, engagementId, 'lead', null)
  // Slots are found by their values, so that several changes can be undone in turn although versions and ids change.
  const unmatched = await slotsOf(tx.db, engagementId)
  const steps = changes.map(({saved, previous}) => {
    if (!saved) return {row: undefined, previous}
    const at = unmatched.findIndex((row) => isSamePlacing(row, saved))
    if (at < 0) throw conflict('timeline.problem.changedSince')
    return {row: unmatched.splice(at, 1)[0], previous}
  })
  const restored = steps.flatMap(({row, previous}) => (previous ? [{row, previous}] : []))
  for (const {previous} of restored) await requireInService(tx, engagement, [previous.officialId], previous.toDay)
  const reason = thai('timeline.undoReason')
  const checked = await checkPlacings(
    tx,
    engagement,
    restored.map(({previous}) => previous),
    {accept: warningKinds, reason},
    steps.flatMap(({row}) => row?.id ?? []),
  )
  const event = {unitId: engagement.unitId, reason}
  for (const {row, previous} of steps)
    if (row && !previous) await slots.remove(tx, row, 'slot-removed', {...event, before: await auditorOfSlot(tx, row)})
  for (const [at, {row, previous}] of restored.entries()) {
    const slot = {...checked[at]!, reason: previous.reason ?? checked[at]!.reason}
    const after = await auditorOfSlot(tx, slot)
    if (row) await slots.change(tx, row, slot, 'slot-moved', {...event, before: await auditorOfSlot(tx, row), after})
    else await slots.add(tx, {engagementId, ...slot}, 'slot-placed', {...event, after})
  }
  for (const {previous} of restored) {
    await refuseImpaired(tx, engagement, [previous.officialId], previous.fromDay)
    await joinTeam(tx, engagement, previous.officialId, previous)
  }
}

/** Whether an auditor to whom the undone change gave a slot has none now. That auditor still stays on the team. */
export async function leavesMemberWithoutSlot(tx: Tx, {engagementId, changes}: Undo): Promise<boolean> {
  const scheduled = new Set((await slotsOf(tx.db, engagementId)).map(({officialId}) => officialId))
  return changes.some(({saved}) => saved !== null && !scheduled.has(saved.officialId))
}
