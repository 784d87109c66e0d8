// Changes to the planned activities of a year.
import type {Tx} from '#core'
import {conflict} from '#lib'
import {field, type Input} from '#web'
import {assertDraft} from './document-state.ts'
import {activityFields, lockEthicsYear} from './ethics.actions.ts'
import {activities, activitiesOf, plannedActivities} from './ethics.store.ts'

export const plannedFields = {
  kind: activityFields.kind,
  title: activityFields.title,
  // The form accepts only days of the fiscal year, so a distant day needs no question.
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

/** A null `input` removes the planned activity. An activity that carried it out stays, outside the plan. */
export async function changePlannedActivity(tx: Tx, {dutyId, id, version}: Target, input: Planned | null) {
  await lockEthicsYear(tx, dutyId)
  await assertDraft(tx.db, dutyId, 'plan')
  const row = await plannedActivities.locked(tx, id, version, {dutyId})
  if (input) return plannedActivities.change(tx, row, input, 'corrected')
  for (const activity of await activitiesOf(tx.db, dutyId))
    if (activity.plannedId === id) await activities.change(tx, activity, {plannedId: null}, 'corrected')
  await plannedActivities.remove(tx, row, 'struck')
}

/** The outcome is no part of the signed plan, so it needs no amendment. A null reason withdraws the statement. */
export async function recordNotHeld(tx: Tx, {dutyId, id, version}: Target, notHeldReason: string | null) {
  await lockEthicsYear(tx, dutyId)
  const row = await plannedActivities.locked(tx, id, version, {dutyId})
  if (notHeldReason && (await activitiesOf(tx.db, dutyId)).some(({plannedId}) => plannedId === id))
    throw conflict('ethics.problem.wasHeld')
  await plannedActivities.change(tx, row, {notHeldReason}, 'corrected')
}
