import {assertUnchanged, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import type {CommitteeTable} from '../tables.ts'
import {committees} from './committee.store.ts'
import type {CommitteeChange, CommitteeClosure, NewCommittee} from './committee.ts'
import {settleAccess} from './member-access.actions.ts'

/**
 * Locks the committee for a change by its secretary.
 * @throws Refusal not-found; forbidden; conflict when it is closed
 */
export async function committeeKept(work: Work, id: string): Promise<CommitteeTable> {
  const row = await committees.held(work, id, 'keep', null)
  if (row.closedOn !== null) throw conflict('committee.problem.isClosed')
  return row
}

/** @returns its id @throws Refusal invalid at `unitId`: the actor does not keep the committees of this office */
export const establishCommittee = (work: Work, given: NewCommittee): Promise<string> =>
  committees.add(work, 'keep', given, 'established')

export async function changeCommittee(work: Work, id: string, {version, ...changes}: CommitteeChange): Promise<void> {
  const row = await committeeKept(work, id)
  assertUnchanged(row, version)
  await committees.change(work, row, changes)
}

/**
 * Closes a committee from a day on and ends its members' access. Its records stay. @throws Refusal invalid at
 * `closedOn`
 */
export async function closeCommittee(
  work: Work,
  id: string,
  {closedOn, reason, version}: CommitteeClosure,
): Promise<void> {
  const row = await committeeKept(work, id)
  assertUnchanged(row, version)
  if (closedOn > work.today) throw invalidField('closedOn', 'committee.problem.notYet')
  if (row.establishedOn !== null && closedOn < row.establishedOn)
    throw invalidField('closedOn', 'committee.problem.endsBeforeItBegins')
  await committees.change(work, row, {closedOn, closedReason: reason}, 'closed', {reason})
  await settleAccess(work, {...row, closedOn})
}
