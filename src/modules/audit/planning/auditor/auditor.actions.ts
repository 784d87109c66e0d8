import {type Action, can, type Reasoned, type Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import type {Day} from '#thai'
import {agenciesById} from '../../agencies.ts'
import type {Duty, Training} from './auditor.fields.ts'
import {
  type AuditorRow,
  acknowledgements,
  auditUnits,
  confirmations,
  duties,
  trainings,
  visibleAuditor,
} from './auditor.store.ts'
import {hoursOf, minutesOf} from './auditor.ts'

/** @throws Refusal not-found: no auditor this reader may see; forbidden */
async function auditorFor(tx: Tx, id: string, action: Action<'Auditor'>): Promise<AuditorRow> {
  const row = orNotFound(await visibleAuditor(tx.db, tx.ability, id))
  tx.require(action, 'Auditor', row)
  return row
}

/**
 * Records a duty that an auditor has besides auditing.
 * @throws Refusal invalid at `agencyId`: no agency the actor may see
 */
export async function recordDuty(tx: Tx, id: string, duty: Duty): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'record')
  if (duty.agencyId !== null && !(await agenciesById(tx.db)).has(duty.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await duties.add(tx, {officialId: id, ...duty}, 'duty-recorded', {unitId})
}

/** Sets or changes the last day of a duty. @throws Refusal invalid at `toDay`; conflict when changed meanwhile */
export async function finishDuty(tx: Tx, id: string, dutyId: string, end: {toDay: Day; version: number}) {
  const {unitId} = await auditorFor(tx, id, 'record')
  const duty = await duties.locked(tx, dutyId, null, {officialId: id})
  if (duty.version !== end.version) throw conflict('audit.problem.dutyChanged')
  if (end.toDay < duty.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  await duties.change(tx, duty, {toDay: end.toDay}, 'duty-ended', {unitId})
}

/** Unlike a duty that has ended, one that was entered by mistake bars nobody for a year. */
export const dutyWithdrawal = duties.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'record'),
  version: 'none',
  apply: (tx, duty, {reason}: Reasoned, {parent: {unitId}}) =>
    duties.remove(tx, duty, 'duty-withdrawn', {unitId, reason}),
})

/** @throws Refusal invalid at `heldOn`: in the future */
export async function recordTraining(tx: Tx, id: string, {topic, heldOn, hours}: Training): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'train')
  if (heldOn > tx.today) throw invalidField('heldOn', 'audit.problem.notYet')
  const row = {officialId: id, topic, heldOn, minutes: minutesOf(hours)}
  await trainings.add(tx, row, 'training-recorded', {unitId, after: {hours}})
}

export const trainingWithdrawal = trainings.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'train'),
  version: 'none',
  apply: (tx, row, _, {parent: {unitId}}) =>
    trainings.remove(tx, row, 'training-removed', {unitId, before: {hours: hoursOf(row.minutes)}}),
})

/** Records that an auditor knows and keeps the code of ethics. Nobody can declare this for him. */
export async function acknowledgeEthics(tx: Tx, id: string): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'acknowledge')
  await acknowledgements.add(tx, {officialId: id, acknowledgedOn: tx.today}, 'ethics-acknowledged', {unitId})
}

/** Records the head's yearly confirmation that the unit is independent, with any limitations. */
export async function confirmIndependence(tx: Tx, unitId: string, {limits}: {limits: string | null}): Promise<void> {
  const unit = (await auditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('confirm', 'AuditUnit', unit)
  await confirmations.add(tx, {unitId, confirmedOn: tx.today, limits}, 'independence-confirmed')
}
