import {assertUnchanged, can, type Work} from '#core'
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
export async function recordLeave(work: Work, {officialId, ...leave}: Leave & {officialId: string}): Promise<void> {
  const auditor = await visibleAuditor(work.db, work.ability, officialId)
  if (!auditor) throw invalidField('officialId', 'form.choiceUnknown')
  if (!can(work.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  await refuseTwice(work, officialId, leave, null)
  await leaves.add(work, {officialId, ...leave}, 'leave-recorded', {unitId: auditor.unitId})
}

export async function changeLeave(
  work: Work,
  id: string,
  {version, ...leave}: Leave & {version: number},
): Promise<void> {
  const {row, unitId} = await leaveFor(work, id, version)
  await refuseTwice(work, row.officialId, leave, id)
  await leaves.change(work, row, leave, 'leave-changed', {unitId})
}

export async function removeLeave(work: Work, id: string, version: number): Promise<void> {
  const {row, unitId} = await leaveFor(work, id, version)
  await leaves.remove(work, row, 'leave-removed', {unitId})
}

async function leaveFor(work: Work, id: string, version: number) {
  const row = await leaves.locked(work, id, null)
  const auditor = await visibleAuditor(work.db, work.ability, row.officialId)
  if (!auditor) throw notFound()
  if (!can(work.ability, 'leave', 'Auditor', auditor)) throw forbidden('schedule.problem.notOwnLeave')
  assertUnchanged(row, version)
  return {row, unitId: auditor.unitId}
}

async function refuseTwice(work: Work, officialId: string, leave: Leave, except: string | null): Promise<void> {
  await lockAuditor(work.db, officialId)
  const there = (await leavesOf(work.db, [officialId], leave)).find(({id}) => id !== except)
  if (there) throw invalidField('fromDay', 'schedule.problem.leaveThere', {from: there.fromDay, to: there.toDay})
}
