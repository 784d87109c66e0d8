import {type Action, can, type Work} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import type {Day} from '#thai'
import {agenciesById} from '../agencies.ts'
import {
  type AuditorRow,
  acknowledgements,
  auditUnits,
  confirmations,
  duties,
  trainings,
  visibleAuditor,
} from './auditor.store.ts'
import {type DutyKind, hoursOf, minutesOf} from './auditor.ts'

/** @throws Refusal not-found: no auditor this reader may see; forbidden */
async function auditorFor(work: Work, id: string, action: Action<'Auditor'>): Promise<AuditorRow> {
  const row = await visibleAuditor(work.db, work.ability, id)
  if (!row) throw notFound()
  work.require(action, 'Auditor', row)
  return row
}

type Duty = {kind: DutyKind; what: string; agencyId: string | null; fromDay: Day; toDay: Day | null}

/**
 * Records a duty that an auditor has besides auditing.
 * @throws Refusal invalid at `agencyId`: no agency the actor may see
 */
export async function recordDuty(work: Work, id: string, duty: Duty): Promise<void> {
  const {unitId} = await auditorFor(work, id, 'record')
  if (duty.agencyId !== null && !(await agenciesById(work.db, work.ability)).has(duty.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await duties.add(work, {officialId: id, ...duty}, 'duty-recorded', {unitId})
}

/** Sets or changes the last day of a duty. @throws Refusal invalid at `toDay`; conflict when changed meanwhile */
export async function finishDuty(work: Work, id: string, dutyId: string, end: {toDay: Day; version: number}) {
  const {unitId} = await auditorFor(work, id, 'record')
  const duty = await duties.locked(work, dutyId, null, {officialId: id})
  if (duty.version !== end.version) throw conflict('audit.problem.dutyChanged')
  if (end.toDay < duty.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  await duties.change(work, duty, {toDay: end.toDay}, 'duty-ended', {unitId})
}

/** @throws Refusal invalid at `heldOn`: in the future */
export async function recordTraining(
  work: Work,
  id: string,
  {topic, heldOn, hours}: {topic: string; heldOn: Day; hours: number},
): Promise<void> {
  const {unitId} = await auditorFor(work, id, 'train')
  if (heldOn > work.today) throw invalidField('heldOn', 'audit.problem.notYet')
  const row = {officialId: id, topic, heldOn, minutes: minutesOf(hours)}
  await trainings.add(work, row, 'training-recorded', {unitId, after: {hours}})
}

export async function removeTraining(work: Work, id: string, trainingId: string): Promise<void> {
  const {unitId} = await auditorFor(work, id, 'train')
  const row = await trainings.locked(work, trainingId, null, {officialId: id})
  await trainings.remove(work, row, 'training-removed', {unitId, before: {hours: hoursOf(row.minutes)}})
}

/** Records that an auditor knows and keeps the code of ethics. Nobody can declare this for him. */
export async function acknowledgeEthics(work: Work, id: string): Promise<void> {
  const {unitId} = await auditorFor(work, id, 'acknowledge')
  await acknowledgements.add(work, {officialId: id, acknowledgedOn: work.today}, 'ethics-acknowledged', {unitId})
}

/** Records the head's yearly confirmation that the unit is independent, with any limitations. */
export async function confirmIndependence(
  work: Work,
  unitId: string,
  {limits}: {limits: string | null},
): Promise<void> {
  const unit = (await auditUnits(work.db)).find(({id}) => id === unitId)
  if (!unit || !can(work.ability, 'read', 'AuditUnit', unit)) throw notFound()
  work.require('confirm', 'AuditUnit', unit)
  await confirmations.add(work, {unitId, confirmedOn: work.today, limits}, 'independence-confirmed')
}
