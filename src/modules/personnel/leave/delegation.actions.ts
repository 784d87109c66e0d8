// Applies a change in the table of approvers to leave that was signed under it, but entered before it.
import type {Deps, Tx} from '#core'
import type {Day} from '#thai'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {determineLeaveApprover, isApproverParameterOf} from './approver.ts'
import {loadLeaveLaw} from './law.ts'
import {leaves, listLeaveSignedSince} from './leave.store.ts'
import {isSignedTooLow} from './leave.ts'
import {loadOfficialLeaveProfiles, lockOfficialForLeave} from './person.store.ts'
import {findUnitAtLeaveDecision, omitLeaveFromProfile} from './person.ts'

/**
 * Determines again the approver of leave that was signed and began on or after `from`. Stores the approver only if the
 * signer gains or loses the power by it.
 */
export async function applyLeaveDelegation(tx: Tx, deps: Deps, {name, from}: {name: string; from: Day}): Promise<void> {
  const rows = (await listLeaveSignedSince(tx.db, from)).filter(({kind}) => isApproverParameterOf(name, kind))
  if (rows.length === 0) return
  const around = {...tx, directory: await loadUnitDirectoryOnDate(tx.db), law: await loadLeaveLaw(deps, tx.db)}
  const people = await loadOfficialLeaveProfiles(tx.db, [...new Set(rows.map(({officialId}) => officialId))])
  for (const row of rows) {
    const person = omitLeaveFromProfile(people.get(row.officialId)!, row.id)
    const unitId = findUnitAtLeaveDecision(person, row.decidedOn)
    const approver = await determineLeaveApprover({...person, unitId}, row, around)
    if (isSignedTooLow({...row, approver}) === isSignedTooLow(row)) continue
    await lockOfficialForLeave(tx, row.officialId)
    await leaves.change(tx, row, {approver}, 'approver-changed', {unitId: person.unitId})
  }
}
