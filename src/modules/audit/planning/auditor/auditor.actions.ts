import {type Action, can, type Deps, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {resolveDutyFiscalYear, validateYearlyDutyDate} from '../../yearly-act.ts'
import type {
  AuditorDutyInput,
  AuditorTrainingInput,
  EthicsAcknowledgementInput,
  IndependenceConfirmationInput,
} from './auditor.fields.ts'
import {
  type AuditorRow,
  auditorDuties,
  auditorTrainings,
  ethicsAcknowledgements,
  independenceConfirmations,
  listOpenAuditUnits,
  visibleAuditor,
} from './auditor.store.ts'
import {ethicsAcknowledgementRuleId, hoursToMinutes, independenceConfirmationRuleId, minutesToHours} from './auditor.ts'

/**
 * Loads an auditor and checks the permission for `action`.
 * @throws Refusal not-found: the auditor does not exist or is not visible to the user; forbidden
 */
async function requireAuditor(tx: Tx, id: string, action: Action<'Auditor'>): Promise<AuditorRow> {
  const row = orNotFound(await visibleAuditor(tx.db, tx.ability, id))
  tx.require(action, 'Auditor', row)
  return row
}

/**
 * Records a duty that an auditor has besides auditing.
 * @throws Refusal invalid at `agencyId`: unknown agency
 */
export async function recordAuditorDuty(tx: Tx, id: string, duty: AuditorDutyInput): Promise<void> {
  const {unitId} = await requireAuditor(tx, id, 'record')
  if (duty.agencyId !== null && !(await agenciesById(tx.db)).has(duty.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await auditorDuties.add(tx, {officialId: id, ...duty}, 'duty-recorded', {unitId})
}

/**
 * Sets or changes the end date of an auditor's other duty.
 * @throws Refusal invalid at `toDay`; conflict: the duty has changed meanwhile
 */
export async function endAuditorDuty(tx: Tx, id: string, dutyId: string, end: {toDay: Day; version: number}) {
  const {unitId} = await requireAuditor(tx, id, 'record')
  const duty = await auditorDuties.locked(tx, dutyId, null, {officialId: id})
  if (duty.version !== end.version) throw conflict('audit.problem.dutyChanged')
  if (end.toDay < duty.fromDay) throw invalidField('toDay', 'audit.problem.endsBeforeItBegins')
  await auditorDuties.change(tx, duty, {toDay: end.toDay}, 'duty-ended', {unitId})
}

/**
 * Deletes an auditor's non-audit duty that was entered by mistake. A duty that is ended still restricts what the
 * auditor may audit for one year, whereas a deleted duty does not.
 */
export const auditorDutyWithdrawal = auditorDuties.withdrawal({
  parent: (tx, id) => requireAuditor(tx, id, 'record'),
  version: 'none',
  apply: (tx, duty, {reason}: ReasonOnlyInput, {parent: {unitId}}) =>
    auditorDuties.remove(tx, duty, 'duty-withdrawn', {unitId, reason}),
})

/**
 * Records a training course that an auditor attended.
 * @throws Refusal invalid at `heldOn`: the date is in the future
 */
export async function recordAuditorTraining(tx: Tx, id: string, input: AuditorTrainingInput): Promise<void> {
  const {unitId} = await requireAuditor(tx, id, 'train')
  const {topic, heldOn, hours} = input
  const act = {dateField: 'heldOn', day: heldOn, fiscalYear: input.fiscalYear}
  validateYearlyDutyDate(tx, act)
  // Count the training towards the fiscal year in which it was held, unless the user chose another. Do not default to
  // an earlier year that is short of training hours: that could spend a whole course on a shortfall of a few hours.
  const fiscalYear = input.fiscalYear ?? fiscalYearOf(heldOn)
  const row = {officialId: id, topic, heldOn, fiscalYear, minutes: hoursToMinutes(hours)}
  await auditorTrainings.add(tx, row, 'training-recorded', {unitId, after: {hours}})
}

export const trainingWithdrawal = auditorTrainings.withdrawal({
  parent: (tx, id) => requireAuditor(tx, id, 'train'),
  version: 'none',
  apply: (tx, row, _, {parent: {unitId}}) =>
    auditorTrainings.remove(tx, row, 'training-removed', {unitId, before: {hours: minutesToHours(row.minutes)}}),
})

/**
 * The input for correcting the date on which a yearly duty, such as training, was performed. `fiscalYear` is the year
 * that the duty counts towards, and null leaves that year unchanged.
 */
type CorrectedAct<DateField extends string> = ReasonOnlyInput & Record<DateField, Day> & {fiscalYear: number | null}

export const trainingCorrection = auditorTrainings.correction({
  parent: (tx, id) => requireAuditor(tx, id, 'train'),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'heldOn'>, {parent: {unitId}}) {
    const {heldOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyDutyDate(tx, {dateField: 'heldOn', day: heldOn, fiscalYear})
    return auditorTrainings.change(tx, row, {heldOn, fiscalYear}, 'training-corrected', {unitId, reason})
  },
})

/** Records an auditor's acknowledgement of the code of ethics. Nobody can do this on the auditor's behalf. */
export async function acknowledgeEthics(
  tx: Tx,
  deps: Deps,
  id: string,
  input: EthicsAcknowledgementInput,
): Promise<void> {
  const {unitId} = await requireAuditor(tx, id, 'acknowledge')
  const act = {dateField: 'acknowledgedOn', day: input.acknowledgedOn ?? tx.today, fiscalYear: input.fiscalYear}
  const fiscalYear = await resolveDutyFiscalYear(tx, deps, {rule: ethicsAcknowledgementRuleId, ownerId: id}, act)
  await ethicsAcknowledgements.add(tx, {officialId: id, acknowledgedOn: act.day, fiscalYear}, 'ethics-acknowledged', {
    unitId,
  })
}

export const ethicsAcknowledgementCorrection = ethicsAcknowledgements.correction({
  parent: (tx, id) => requireAuditor(tx, id, 'acknowledge'),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'acknowledgedOn'>, {parent: {unitId}}) {
    const {acknowledgedOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyDutyDate(tx, {dateField: 'acknowledgedOn', day: acknowledgedOn, fiscalYear})
    return ethicsAcknowledgements.change(tx, row, {acknowledgedOn, fiscalYear}, 'acknowledgement-corrected', {
      unitId,
      reason,
    })
  },
})

export const ethicsAcknowledgementWithdrawal = ethicsAcknowledgements.withdrawal({
  parent: (tx, id) => requireAuditor(tx, id, 'acknowledge'),
  version: 'none',
  apply: (tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) =>
    ethicsAcknowledgements.remove(tx, row, 'acknowledgement-withdrawn', {unitId, reason}),
})

/**
 * Loads an audit unit and checks that the user may confirm its independence.
 * @throws Refusal not-found, forbidden
 */
async function requireConfirmableUnit(tx: Tx, unitId: string) {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('confirm', 'AuditUnit', unit)
  return unit
}

/** Records the head's yearly confirmation that the unit is independent, with any limitations. */
export async function confirmIndependence(
  tx: Tx,
  deps: Deps,
  unitId: string,
  input: IndependenceConfirmationInput,
): Promise<void> {
  await requireConfirmableUnit(tx, unitId)
  const act = {dateField: 'confirmedOn', day: input.confirmedOn ?? tx.today, fiscalYear: input.fiscalYear}
  const fiscalYear = await resolveDutyFiscalYear(tx, deps, {rule: independenceConfirmationRuleId, ownerId: unitId}, act)
  await independenceConfirmations.add(
    tx,
    {unitId, confirmedOn: act.day, fiscalYear, limits: input.limits},
    'independence-confirmed',
  )
}

export const independenceConfirmationCorrection = independenceConfirmations.correction({
  parent: (tx, id) => requireConfirmableUnit(tx, id),
  version: 'none',
  apply(tx, row, input: CorrectedAct<'confirmedOn'>, {parent: {unitId}}) {
    const {confirmedOn, reason} = input
    const fiscalYear = input.fiscalYear ?? row.fiscalYear
    validateYearlyDutyDate(tx, {dateField: 'confirmedOn', day: confirmedOn, fiscalYear})
    return independenceConfirmations.change(tx, row, {confirmedOn, fiscalYear}, 'confirmation-corrected', {
      unitId,
      reason,
    })
  },
})

export const independenceConfirmationWithdrawal = independenceConfirmations.withdrawal({
  parent: (tx, id) => requireConfirmableUnit(tx, id),
  version: 'none',
  apply: (tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) =>
    independenceConfirmations.remove(tx, row, 'confirmation-withdrawn', {unitId, reason}),
})
