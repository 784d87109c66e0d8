import {assertVersionUnchanged, can, type Tx} from '#core'
import {conflict, forbidden, invalidField, newId, notFound, orNotFound} from '#lib'
import {removeScheduledLeave, saveScheduledLeave} from '#modules/personnel'
import type {Day} from '#thai'
import {visibleAuditor} from '../auditor/auditor.store.ts'
import {type Absence, type AuditorAbsenceKind, canSeeAbsenceNote, isVacationOrSickLeave} from './leave.ts'
import {auditorAbsences, findAuditorAbsence, listAuditorAbsences} from './schedule.store.ts'
import {lockAuditor} from './slot.store.ts'

type Leave = {kind: AuditorAbsenceKind; fromDay: Day; toDay: Day; note: string | null}

/**
 * Records an auditor's absence. Auditors may record their own, and the chief audit executive anyone's.
 * @throws Refusal invalid: the period overlaps another absence
 */
export async function recordAuditorAbsence(
  tx: Tx,
  {officialId, ...leave}: Leave & {officialId: string},
): Promise<void> {
  const auditor = await visibleAuditor(tx.db, tx.ability, officialId)
  if (!auditor) throw invalidField('officialId', 'form.choiceUnknown')
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await assertNoOverlap(tx, officialId, leave, null)
  await insertAbsence(tx, {id: newId(), officialId, unitId: auditor.unitId}, leave)
}

async function insertAbsence(
  tx: Tx,
  {id, officialId, unitId}: {id: string; officialId: string; unitId: string},
  leave: Leave,
) {
  const {kind, fromDay, toDay, note} = leave
  if (isVacationOrSickLeave(kind))
    await saveScheduledLeave(tx, {id, unitId, isThere: false}, {officialId, kind, fromDay, toDay, reason: note})
  else await auditorAbsences.add(tx, {officialId, ...leave}, 'leave-recorded', {unitId}, id)
}

const deleteAbsence = (tx: Tx, row: Absence, unitId: string) =>
  isVacationOrSickLeave(row.kind)
    ? removeScheduledLeave(tx, row.id, unitId)
    : auditorAbsences.remove(tx, row, 'leave-removed', {unitId})

export async function changeAuditorAbsence(
  tx: Tx,
  id: string,
  {version, ...leave}: Leave & {version: number},
): Promise<void> {
  const {row, unitId} = await lockAbsence(tx, id, version)
  const {officialId} = row
  const {kind, fromDay, toDay} = leave
  await assertNoOverlap(tx, officialId, leave, id)
  if (isVacationOrSickLeave(kind) !== isVacationOrSickLeave(row.kind)) {
    await deleteAbsence(tx, row, unitId)
    return insertAbsence(tx, {id, officialId, unitId}, leave)
  }
  if (!isVacationOrSickLeave(kind)) return auditorAbsences.change(tx, row, leave, 'leave-changed', {unitId})
  // If the form hid the stored reason for the leave from this user, an empty field must not erase that reason. The
  // reason is erased when the leave type changes, because the new type may show its reason to everyone.
  const reason = leave.note ?? (kind === row.kind && !canSeeAbsenceNote(tx.ability, row) ? row.note : null)
  await saveScheduledLeave(tx, {id, unitId, isThere: true}, {officialId, kind, fromDay, toDay, reason})
}

export async function removeAuditorAbsence(tx: Tx, id: string, version: number): Promise<void> {
  const {row, unitId} = await lockAbsence(tx, id, version)
  await deleteAbsence(tx, row, unitId)
}

async function lockAbsence(tx: Tx, id: string, version: number) {
  const seen = await findAuditorAbsence(tx.db, id)
  const auditor = seen && (await visibleAuditor(tx.db, tx.ability, seen.officialId))
  if (!auditor) throw notFound()
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await lockAuditor(tx.db, auditor.id)
  const row = orNotFound(await findAuditorAbsence(tx.db, id))
  if (row.isFixed) throw conflict('leave.problem.onItsPage')
  assertVersionUnchanged({version: row.version}, version)
  return {row, unitId: auditor.unitId}
}

async function assertNoOverlap(tx: Tx, officialId: string, leave: Leave, except: string | null): Promise<void> {
  await lockAuditor(tx.db, officialId)
  const overlapping = (await listAuditorAbsences(tx.db, [officialId], leave)).find(({id}) => id !== except)
  if (overlapping)
    throw invalidField('fromDay', 'schedule.problem.leaveThere', {from: overlapping.fromDay, to: overlapping.toDay})
}
