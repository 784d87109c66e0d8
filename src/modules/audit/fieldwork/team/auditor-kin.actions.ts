import type {Action, Reasoned, Tx} from '#core'
import {invalidField, orNotFound} from '#lib'
import type {Day} from '#thai'
import {agencies} from '../../agencies.ts'
import {type AuditorRow, visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {kin} from './auditor-kin.store.ts'
import type {NewKin} from './team.fields.ts'

/**
 * Loads an auditor and checks that the actor may perform `action` on the auditor's relatives.
 * @throws Refusal not-found: the auditor does not exist or is hidden from the actor; forbidden
 */
async function auditorFor(tx: Tx, officialId: string, action: Action<'AuditorKin'>): Promise<AuditorRow> {
  const row = orNotFound(await visibleAuditor(tx.db, tx.ability, officialId))
  tx.require(action, 'AuditorKin', {officialId, unitId: row.unitId})
  return row
}

/** Records a relative of an auditor who works at an agency. @throws Refusal invalid at `agencyId` */
export async function recordKin(tx: Tx, officialId: string, input: NewKin): Promise<void> {
  const {unitId} = await auditorFor(tx, officialId, 'edit')
  if (!(await agencies(tx.db)).some(({id}) => id === input.agencyId))
    throw invalidField('agencyId', 'form.choiceUnknown')
  await kin.add(tx, {officialId, ...input}, 'recorded', {unitId})
}

/**
 * Records the last date on which an auditor's relative worked at the agency.
 * @throws Refusal conflict: the record has changed meanwhile
 */
export async function endKin(
  tx: Tx,
  officialId: string,
  kinId: string,
  {endedOn, version}: {endedOn: Day; version: number},
): Promise<void> {
  const {unitId} = await auditorFor(tx, officialId, 'edit')
  await kin.change(tx, await kin.locked(tx, kinId, version, {officialId}), {endedOn}, 'ended', {unitId})
}

/**
 * Records in an auditor's history that another user viewed the auditor's relatives. Auditors viewing their own
 * relatives are not recorded.
 */
export async function noteKinViewed(tx: Tx, officialId: string): Promise<void> {
  const row = await auditorFor(tx, officialId, 'read')
  tx.record({type: 'audit.auditor-kin.viewed', subject: 'Auditor', subjectId: officialId, unitId: row.unitId})
}

export const kinWithdrawal = kin.withdrawal({
  parent: (tx, id) => auditorFor(tx, id, 'edit'),
  of: 'officialId',
  version: 'none',
  apply: (tx, row, {reason}: Reasoned, {parent: {unitId}}) =>
    kin.change(tx, row, {withdrawnReason: reason}, 'withdrawn', {unitId, reason}),
})
