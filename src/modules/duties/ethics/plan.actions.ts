// Adds, edits and removes the activities in a year's ethics plan.

import type {Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input} from '#web'
import {assertEthicsDraft} from './document-state.ts'
import {ethicsActivityFields, lockEthicsYear} from './ethics.actions.ts'
import {ethicsActivities, listEthicsActivities, plannedEthicsActivities, readPlannedActivities} from './ethics.store.ts'
import {readSignedEthicsPlan, serialiseEthicsPlan} from './plan.ts'

export const plannedEthicsActivityFields = {
  kind: ethicsActivityFields.kind,
  title: ethicsActivityFields.title,
  // This date field does not ask the user to confirm a date far from today. That is unnecessary, because the form
  // accepts only dates in the fiscal year.
  plannedOn: field.date(),
  target: field.textarea(2000, {optional: true, help: 'ethics.forAllHelp'}),
}
type PlannedActivityInput = Input<typeof plannedEthicsActivityFields>
type Target = {dutyId: string; id: string; version: number}

export async function planEthicsActivity(tx: Tx, dutyId: string, input: PlannedActivityInput): Promise<string> {
  const {unitId} = await lockEthicsYear(tx, dutyId)
  await assertEthicsDraft(tx.db, dutyId, 'plan')
  return plannedEthicsActivities.add(tx, {...input, dutyId, unitId}, 'planned')
}

/**
 * Changes an entry in the year's ethics plan, or removes the entry if `input` is null. An activity that was held under
 * a removed entry is not deleted, and becomes an unplanned activity.
 */
export async function changePlannedActivity(tx: Tx, {dutyId, id, version}: Target, input: PlannedActivityInput | null) {
  await lockEthicsYear(tx, dutyId)
  await assertEthicsDraft(tx.db, dutyId, 'plan')
  const row = await plannedEthicsActivities.locked(tx, id, version, {dutyId})
  if (input) return plannedEthicsActivities.change(tx, row, input, 'corrected')
  // Unlink the held activities from the removed plan entry, unless the signed plan contains that entry. In that case
  // the removal is part of a draft amendment, and abandoning the amendment brings the entry back.
  if (!(await readSignedEthicsPlan(tx.db, dutyId))?.some((each) => each.id === id)) await detachActivities(tx, row)
  await plannedEthicsActivities.remove(tx, row, 'struck')
}

async function detachActivities(tx: Tx, {dutyId, id}: Target) {
  for (const activity of await listEthicsActivities(tx.db, dutyId))
    if (activity.plannedId === id) await ethicsActivities.change(tx, activity, {plannedId: null}, 'corrected')
}

/** Resets the planned activities to those of the signed plan. The caller must have locked the year. */
export async function restoreSignedEthicsPlan(tx: Tx, dutyId: string, unitId: string): Promise<void> {
  const signed = new Map((await readSignedEthicsPlan(tx.db, dutyId))?.map((row) => [row.id, row]))
  for (const row of await readPlannedActivities(tx.db, dutyId)) {
    const original = signed.get(row.id)
    signed.delete(row.id)
    if (!original) {
      await detachActivities(tx, row)
      await plannedEthicsActivities.remove(tx, row, 'struck')
    } else if (serialiseEthicsPlan([original]) !== serialiseEthicsPlan([row]))
      await plannedEthicsActivities.change(tx, row, original, 'corrected')
  }
  for (const {id, ...row} of signed.values())
    await plannedEthicsActivities.add(tx, {...row, dutyId, unitId}, 'planned', {}, id)
}

/**
 * Records why a planned activity was not held, or clears that if the reason is null. Outcomes are not part of the
 * signed plan, so no amendment is needed.
 */
export async function recordActivityNotHeld(tx: Tx, {dutyId, id, version}: Target, notHeldReason: string | null) {
  await lockEthicsYear(tx, dutyId)
  const row = await plannedEthicsActivities.locked(tx, id, version, {dutyId})
  if (notHeldReason && (await listEthicsActivities(tx.db, dutyId)).some(({plannedId}) => plannedId === id))
    throw conflict('ethics.problem.wasHeld')
  await plannedEthicsActivities.change(tx, row, {notHeldReason}, 'corrected')
}
