// The people of an audit unit, who can be made responsible for its tasks.

import type {Reader, Tx} from '#core'
import {invalidField} from '#lib'
import {listAuditUnitSigners, loadAuditorBatch} from '#modules/audit'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import type {Day} from '#thai'
import {fullName} from '#thai'

/** The maximum number of auditors to load, which is far more than a province's audit unit has. */
const maxAuditors = 500

type Colleague = {id: string; name: string}

/** The officials who are posted to the unit. */
export async function listAuditUnitStaff(db: Reader, unitId: string): Promise<Colleague[]> {
  const rows = await loadAuditorBatch(db, {after: null, limit: maxAuditors})
  return rows.filter((row) => row.unitId === unitId).map((row) => ({id: row.id, name: fullName(row)}))
}

/**
 * Validates that an official can own a task, and returns the official's name. `dueOn` is null for a completed task.
 * @throws Refusal invalid at `ownerId`: the official is not in the unit, or leaves before the due date
 */
export async function requireTaskOwnerName(
  tx: Tx,
  unitId: string,
  officialId: string,
  dueOn: Day | null,
): Promise<string> {
  const owner = (await listAuditUnitStaff(tx.db, unitId)).find(({id}) => id === officialId)
  if (!owner) throw invalidField('ownerId', 'schedule.problem.notInService')
  if (dueOn)
    await assertOfficialRemainsInUnit(tx.db, 'ownerId', {officialId, unitId, name: owner.name}, tx.today, dueOn)
  return owner.name
}

export const loadAuditUnitStaffOptions = async (db: Reader, unitId: string) =>
  (await listAuditUnitStaff(db, unitId)).map(({id, name}) => ({value: id, label: name}))

/**
 * Whether an official is barred from verifying a task because they own it. Owners may verify their own task only if no
 * other auditor can sign in.
 */
export const isSelfVerificationBarred = async (
  db: Reader,
  {ownerId, unitId}: {ownerId: string | null; unitId: string},
  officialId: string | null,
  today: Day,
): Promise<boolean> =>
  ownerId !== null &&
  ownerId === officialId &&
  (await listAuditUnitSigners(db, unitId, today)).signers.some((each) => each.officialId !== officialId)
