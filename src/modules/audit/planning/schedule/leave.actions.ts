import {assertUnchanged, can, type Tx} from '#core'
import {conflict, forbidden, invalidField, newId, notFound, orNotFound} from '#lib'
import {noteLeave, removeNotedLeave} from '#modules/personnel'
import type {Day} from '#thai'
import {visibleAuditor} from '../auditor/auditor.store.ts'
import {type Absence, isLeave, type LeaveKind, seesNote} from './leave.ts'
import {leaveById, leaves, leavesOf} from './schedule.store.ts'
import {lockAuditor} from './slot.store.ts'

type Leave = {kind: LeaveKind; fromDay: Day; toDay: Day; note: string | null}

/**
 * Records an auditor's absence. Auditors may record their own, and the chief audit executive anyone's.
 * @throws Refusal invalid: the period overlaps another absence
 */
export async function recordLeave(tx: Tx, {officialId, ...leave}: Leave & {officialId: string}): Promise<void> {
  const auditor = await visibleAuditor(tx.db, tx.ability, officialId)
  if (!auditor) throw invalidField('officialId', 'form.choiceUnknown')
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await refuseTwice(tx, officialId, leave, null)
  await add(tx, {id: newId(), officialId, unitId: auditor.unitId}, leave)
}

async function add(tx: Tx, {id, officialId, unitId}: {id: string; officialId: string; unitId: string}, leave: Leave) {
  const {kind, fromDay, toDay, note} = leave
  if (isLeave(kind)) await noteLeave(tx, {id, unitId, isThere: false}, {officialId, kind, fromDay, toDay, reason: note})
  else await leaves.add(tx, {officialId, ...leave}, 'leave-recorded', {unitId}, id)
}

const remove = (tx: Tx, row: Absence, unitId: string) =>
  isLeave(row.kind) ? removeNotedLeave(tx, row.id, unitId) : leaves.remove(tx, row, 'leave-removed', {unitId})

export async function changeLeave(tx: Tx, id: string, {version, ...leave}: Leave & {version: number}): Promise<void> {
  const {row, unitId} = await leaveFor(tx, id, version)
  const {officialId} = row
  const {kind, fromDay, toDay} = leave
  await refuseTwice(tx, officialId, leave, id)
  if (isLeave(kind) !== isLeave(row.kind)) {
    await remove(tx, row, unitId)
    return add(tx, {id, officialId, unitId}, leave)
  }
  if (!isLeave(kind)) return leaves.change(tx, row, leave, 'leave-changed', {unitId})
  // Keeps a private reason that the form hid from this user. A change of leave type drops the reason, because it could
  // become visible to everyone.
  const reason = leave.note ?? (kind === row.kind && !seesNote(tx.ability, row) ? row.note : null)
  await noteLeave(tx, {id, unitId, isThere: true}, {officialId, kind, fromDay, toDay, reason})
}

export async function removeLeave(tx: Tx, id: string, version: number): Promise<void> {
  const {row, unitId} = await leaveFor(tx, id, version)
  await remove(tx, row, unitId)
}

async function leaveFor(tx: Tx, id: string, version: number) {
  const seen = await leaveById(tx.db, id)
  const auditor = seen && (await visibleAuditor(tx.db, tx.ability, seen.officialId))
  if (!auditor) throw notFound()
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await lockAuditor(tx.db, auditor.id)
  const row = orNotFound(await leaveById(tx.db, id))
  if (row.isFixed) throw conflict('leave.problem.onItsPage')
  assertUnchanged({version: row.version}, version)
  return {row, unitId: auditor.unitId}
}

async function refuseTwice(tx: Tx, officialId: string, leave: Leave, except: string | null): Promise<void> {
  await lockAuditor(tx.db, officialId)
  const there = (await leavesOf(tx.db, [officialId], leave)).find(({id}) => id !== except)
  if (there) throw invalidField('fromDay', 'schedule.problem.leaveThere', {from: there.fromDay, to: there.toDay})
}
