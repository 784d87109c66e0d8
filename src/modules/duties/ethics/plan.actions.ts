// Changes to the planned activities of a year.

import type {Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input} from '#web'
import {assertDraft} from './document-state.ts'
import {activityFields, lockEthicsYear} from './ethics.actions.ts'
import {activities, activitiesOf, plannedActivities, readPlannedActivities} from './ethics.store.ts'
import {freezePlan, readSignedPlan} from './plan.ts'

export const plannedFields = {
  kind: activityFields.kind,
  title: activityFields.title,
  // A plain date field suffices: the form accepts only dates in the fiscal year, so a distant date needs no
  // confirmation.
  plannedOn: field.date(),
  target: field.textarea(2000, {optional: true, help: 'ethics.forAllHelp'}),
}
type Planned = Input<typeof plannedFields>
type Target = {dutyId: string; id: string; version: number}

export async function planActivity(tx: Tx, dutyId: string, input: Planned): Promise<string> {
  const {unitId} = await lockEthicsYear(tx, dutyId)
  await assertDraft(tx.db, dutyId, 'plan')
  return plannedActivities.add(tx, {...input, dutyId, unitId}, 'planned')
}

/**
 * Changes a planned activity, or removes it if `input` is null. A recorded activity that carried it out remains, as an
 * unplanned activity.
 */
export async function changePlannedActivity(tx: Tx, {dutyId, id, version}: Target, input: Planned | null) {
  await lockEthicsYear(tx, dutyId)
  await assertDraft(tx.db, dutyId, 'plan')
  const row = await plannedActivities.locked(tx, id, version, {dutyId})
  if (input) return plannedActivities.change(tx, row, input, 'corrected')
  // Keep the references to an activity of the signed plan, because it is restored if the amendment is abandoned.
  if (!(await readSignedPlan(tx.db, dutyId))?.some((each) => each.id === id)) await detachActivities(tx, row)
  await plannedActivities.remove(tx, row, 'struck')
}

async function detachActivities(tx: Tx, {dutyId, id}: Target) {
  for (const activity of await activitiesOf(tx.db, dutyId))
    if (activity.plannedId === id) await activities.change(tx, activity, {plannedId: null}, 'corrected')
}

/** Resets the planned activities to those of the signed plan. The caller must have locked the year. */
export async function restoreSignedPlan(tx: Tx, dutyId: string, unitId: string): Promise<void> {
  const signed = new Map((await readSignedPlan(tx.db, dutyId))?.map((row) => [row.id, row]))
  for (const row of await readPlannedActivities(tx.db, dutyId)) {
    const original = signed.get(row.id)
    signed.delete(row.id)
    if (!original) {
      await detachActivities(tx, row)
      await plannedActivities.remove(tx, row, 'struck')
    } else if (freezePlan([original]) !== freezePlan([row]))
      await plannedActivities.change(tx, row, original, 'corrected')
  }
  for (const {id, ...row} of signed.values())
    await plannedActivities.add(tx, {...row, dutyId, unitId}, 'planned', {}, id)
}

/**
 * Records why a planned activity was not held, or clears that if the reason is null. Outcomes are not part of the
 * signed plan, so no amendment is needed.
 */
export async function recordNotHeld(tx: Tx, {dutyId, id, version}: Target, notHeldReason: string | null) {
  await lockEthicsYear(tx, dutyId)
  const row = await plannedActivities.locked(tx, id, version, {dutyId})
  if (notHeldReason && (await activitiesOf(tx.db, dutyId)).some(({plannedId}) => plannedId === id))
    throw conflict('ethics.problem.wasHeld')
  await plannedActivities.change(tx, row, {notHeldReason}, 'corrected')
}
