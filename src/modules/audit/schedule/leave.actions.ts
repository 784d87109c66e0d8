import {assertUnchanged, can, type Tx} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import type {Day} from '#thai'
import {visibleAuditor} from '../auditor/auditor.store.ts'
import {leaves, leavesOf} from './leave.store.ts'
import type {LeaveKind} from './leave.ts'
import {lockAuditor} from './slot.store.ts'

type Leave = {kind: LeaveKind; fromDay: Day; toDay: Day; note: string | null}

/**
 * Records leave: auditors their own, the head of the unit anybody's.
 * @throws Refusal invalid: he is absent then already
 */
export async function recordLeave(tx: Tx, {officialId, ...leave}: Leave & {officialId: string}): Promise<void> {
  const auditor = await visibleAuditor(tx.db, tx.ability, officialId)
  if (!auditor) throw invalidField('officialId', 'form.choiceUnknown')
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await refuseTwice(tx, officialId, leave, null)
  await leaves.add(tx, {officialId, ...leave}, 'leave-recorded', {unitId: auditor.unitId})
}

export async function changeLeave(tx: Tx, id: string, {version, ...leave}: Leave & {version: number}): Promise<void> {
  const {row, unitId} = await leaveFor(tx, id, version)
  await refuseTwice(tx, row.officialId, leave, id)
  await leaves.change(tx, row, leave, 'leave-changed', {unitId})
}

export async function removeLeave(tx: Tx, id: string, version: number): Promise<void> {
  const {row, unitId} = await leaveFor(tx, id, version)
  await leaves.remove(tx, row, 'leave-removed', {unitId})
}

async function leaveFor(tx: Tx, id: string, version: number) {
  const row = await leaves.locked(tx, id, null)
  const auditor = await visibleAuditor(tx.db, tx.ability, row.officialId)
  if (!auditor) throw notFound()
  if (!can(tx.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  assertUnchanged(row, version)
  return {row, unitId: auditor.unitId}
}

async function refuseTwice(tx: Tx, officialId: string, leave: Leave, except: string | null): Promise<void> {
  await lockAuditor(tx.db, officialId)
  const there = (await leavesOf(tx.db, [officialId], leave)).find(({id}) => id !== except)
  if (there) throw invalidField('fromDay', 'schedule.problem.leaveThere', {from: there.fromDay, to: there.toDay})
}
