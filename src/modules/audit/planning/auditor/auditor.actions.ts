import {type Action, can, type Deps, type Reasoned, type Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {resolveCountedYear, validateYearlyAct} from '../../yearly-act.ts'
import type {Acknowledgement, Confirmation, Duty, Training} from './auditor.fields.ts'
import {
  type AuditorRow,
  acknowledgements,
  auditUnits,
  confirmations,
  duties,
  trainings,
  visibleAuditor,
} from './auditor.store.ts'
import {ethicsRule, hoursOf, independenceRule, minutesOf} from './auditor.ts'

/**
 * Loads an auditor and checks the permission for `action`.
 * @throws Refusal not-found: the auditor does not exist or is not visible to the user; forbidden
 */
async function auditorFor(tx: Tx, id: string, action: Action<'Auditor'>): Promise<AuditorRow> {
  const row = orNotFound(await visibleAuditor(tx.db, tx.ability, id))
  tx.require(action, 'Auditor', row)
  return row
}

/**
 * Records a duty that an auditor has besides auditing.
 * @throws Refusal invalid at `agencyId`: unknown agency
 */
export async function recordDuty(tx: Tx, id: string, duty: Duty): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'record')
  if (duty.agencyId !== null && !(await agenciesById(tx.db)).has(duty.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await duties.add(tx, {officialId: id, ...duty}, 'duty-recorded', {unitId})
}

/**
 * Sets or changes the end date of an auditor's other duty.
 * @throws Refusal invalid at `toDay`; conflict: the duty has changed meanwhile
 */
export async function finishDuty(tx: Tx, id: string, dutyId: string, end: {toDay: Day; version: number}) {
  const {unitId} = await auditorFor(tx, id, 'record')
  const duty = await duties.locked(tx, dutyId, null, {officialId: id})
  if (duty.version !== end.version) throw conflict('audit.problem.dutyChanged')
  if (end.toDay < duty.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  await duties.change(tx, duty, {toDay: end.toDay}, 'duty-ended', {unitId})
}

/** Deletes a duty that was entered by mistake. Unlike ending a duty, this leaves no one-year cooling-off period. */
export const dutyWithdrawal = duties.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'record'),
  version: 'none',
  apply: (tx, duty, {reason}: Reasoned, {parent: {unitId}}) =>
    duties.remove(tx, duty, 'duty-withdrawn', {unitId, reason}),
})

/**
 * Records a training course that an auditor attended.
 * @throws Refusal invalid at `heldOn`: the date is in the future
 */
export async function recordTraining(tx: Tx, id: string, input: Training): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'train')
  const {topic, heldOn, hours} = input
  const act = {dateField: 'heldOn', day: heldOn, fiscalYear: input.fiscalYear}
  validateYearlyAct(tx, act)
  // By default a course counts for the year in which it was held. Otherwise a whole course could be allocated to an
  // earlier year that lacks only a few hours.
  const fiscalYear = input.fiscalYear ?? fiscalYearOf(heldOn)
  const row = {officialId: id, topic, heldOn, fiscalYear, minutes: minutesOf(hours)}
  await trainings.add(tx, row, 'training-recorded', {unitId, after: {hours}})
}

export const trainingWithdrawal = trainings.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'train'),
  version: 'none',
  apply: (tx, row, _, {parent: {unitId}}) =>
    trainings.remove(tx, row, 'training-removed', {unitId, before: {hours: hoursOf(row.minutes)}}),
})

/** The input for correcting the date of a yearly act. A null `fiscalYear` keeps the stored year. */
type CorrectedAct<DateField extends string> = Reasoned & Record<DateField, Day> & {fiscalYear: number | null}

export const trainingCorrection = trainings.correction({
  parent: (tx, id) => auditorFor(tx, id, 'train'),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'heldOn'>, {parent: {unitId}}) {
    const {heldOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyAct(tx, {dateField: 'heldOn', day: heldOn, fiscalYear})
    return trainings.change(tx, row, {heldOn, fiscalYear}, 'training-corrected', {unitId, reason})
  },
})

/** Records an auditor's acknowledgement of the code of ethics. Nobody can do this on the auditor's behalf. */
export async function acknowledgeEthics(tx: Tx, deps: Deps, id: string, input: Acknowledgement): Promise<void> {
  const {unitId} = await auditorFor(tx, id, 'acknowledge')
  const act = {dateField: 'acknowledgedOn', day: input.acknowledgedOn ?? tx.today, fiscalYear: input.fiscalYear}
  const fiscalYear = await resolveCountedYear(tx, deps, {rule: ethicsRule, ownerId: id}, act)
  await acknowledgements.add(tx, {officialId: id, acknowledgedOn: act.day, fiscalYear}, 'ethics-acknowledged', {unitId})
}

export const acknowledgementCorrection = acknowledgements.correction({
  parent: (tx, id) => auditorFor(tx, id, 'acknowledge'),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'acknowledgedOn'>, {parent: {unitId}}) {
    const {acknowledgedOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyAct(tx, {dateField: 'acknowledgedOn', day: acknowledgedOn, fiscalYear})
    return acknowledgements.change(tx, row, {acknowledgedOn, fiscalYear}, 'acknowledgement-corrected', {unitId, reason})
  },
})

export const acknowledgementWithdrawal = acknowledgements.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'acknowledge'),
  version: 'none',
  apply: (tx, row, {reason}: Reasoned, {parent: {unitId}}) =>
    acknowledgements.remove(tx, row, 'acknowledgement-withdrawn', {unitId, reason}),
})

/**
 * Loads an audit unit and checks that the user may confirm its independence.
 * @throws Refusal not-found, forbidden
 */
async function unitToConfirm(tx: Tx, unitId: string) {
  const unit = (await auditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('confirm', 'AuditUnit', unit)
  return unit
}

/** Records the head's yearly confirmation that the unit is independent, with any limitations. */
export async function confirmIndependence(tx: Tx, deps: Deps, unitId: string, input: Confirmation): Promise<void> {
  await unitToConfirm(tx, unitId)
  const act = {dateField: 'confirmedOn', day: input.confirmedOn ?? tx.today, fiscalYear: input.fiscalYear}
  const fiscalYear = await resolveCountedYear(tx, deps, {rule: independenceRule, ownerId: unitId}, act)
  await confirmations.add(
    tx,
    {unitId, confirmedOn: act.day, fiscalYear, limits: input.limits},
    'independence-confirmed',
  )
}

export const confirmationCorrection = confirmations.correction({
  parent: (tx, id) => unitToConfirm(tx, id),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'confirmedOn'>, {parent: {unitId}}) {
    const {confirmedOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyAct(tx, {dateField: 'confirmedOn', day: confirmedOn, fiscalYear})
    return confirmations.change(tx, row, {confirmedOn, fiscalYear}, 'confirmation-corrected', {unitId, reason})
  },
})

export const confirmationWithdrawal = confirmations.withdrawal({
  parent: (tx, id) => unitToConfirm(tx, id),
  version: 'none',
  apply: (tx, row, {reason}: Reasoned, {parent: {unitId}}) =>
    confirmations.remove(tx, row, 'confirmation-withdrawn', {unitId, reason}),
})
