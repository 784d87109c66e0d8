import type {Action, ReasonOnlyInput, Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import type {Day} from '#thai'
import {listAuditableAgencies} from '../../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {auditorKin} from './auditor-kin.store.ts'
import type {NewAuditorRelative} from './team.fields.ts'

/**
 * Loads an auditor and checks that the actor may perform `action` on the auditor's relatives.
 * @throws Refusal not-found: the auditor does not exist or is hidden from the actor; forbidden
 */
async function requireAuditor(tx: Tx, officialId: string, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const row = orNotFound(await visibleAuditor(tx.db, tx.ability, officialId))
  tx.require(action, 'AuditorKin', {officialId, unitId: row.unitId})
  return row
}

/** Records a relative of an auditor who works at an agency. @throws Refusal invalid at `agencyId` */
export async function recordAuditorRelative(tx: Tx, officialId: string, input: NewAuditorRelative): Promise<void> {
  const {unitId} = await requireAuditor(tx, officialId, 'edit')
  if (!(await listAuditableAgencies(tx.db)).some(({id}) => id === input.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await auditorKin.add(tx, {officialId, ...input}, 'recorded', {unitId})
}

/**
 * Records the last date on which an auditor's relative worked at the agency.
 * @throws Refusal conflict: the record has changed meanwhile
 */
export async function endRelativeEmployment(
  tx: Tx,
  officialId: string,
  kinId: string,
  {endedOn, version}: {endedOn: Day; version: number},
): Promise<void> {
  const {unitId} = await requireAuditor(tx, officialId, 'edit')
  await auditorKin.change(tx, await auditorKin.locked(tx, kinId, version, {officialId}), {endedOn}, 'ended', {unitId})
}

/**
 * Records in an auditor's history that another user viewed the auditor's relatives. Auditors viewing their own
 * relatives are not recorded.
 */
export async function logAuditorRelativesViewed(tx: Tx, officialId: string): Promise<void> {
  const row = await requireAuditor(tx, officialId, 'read')
  tx.record({type: 'audit.auditor-kin.viewed', subject: 'Auditor', subjectId: officialId, unitId: row.unitId})
}

export const auditorRelativeWithdrawal = auditorKin.withdrawal({
  parent: (tx, id) => requireAuditor(tx, id, 'edit'),
  of: 'officialId',
  version: 'none',
  apply: (tx, row, {reason}: ReasonOnlyInput, {parent: {unitId}}) =>
    auditorKin.change(tx, row, {withdrawnReason: reason}, 'withdrawn', {unitId, reason}),
})
