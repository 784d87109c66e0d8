// Grants and revokes members' access to their committee. Access goes to each seat's holder, which for an ex officio
// seat is the current holder of the position.

import {type RecordedEvent, type Tx, transact} from '#core'
import {endRecordScopedGrants, grantRecordScopedRole} from '#services/accounts'
import {type JobRunner, scheduleJob} from '#services/jobs'
import type {CommitteeTable} from '../tables.ts'
import {listOpenCommittees} from './committee.store.ts'
import {isCommitteeOpenOn, memberAccessSyncJobName} from './committee.ts'
import {listCommitteeMembersOn, listCommitteeSeats} from './member.store.ts'
import {deriveSeatAppointmentType} from './member.ts'
import {
  committeeMembers,
  filterActiveAccountIds,
  listOfficialsWithSeatAccess,
  setSeatAccountAndGrant,
} from './member-record.store.ts'

const role = 'committee-member'

/**
 * Gives today's members access to their committee's records, and revokes the access of former members.
 * @returns the names of the members, or of the ex officio positions, whose access changed
 */
export async function syncCommitteeAccess(tx: Tx, committee: CommitteeTable): Promise<string[]> {
  const {id, unitId, name} = committee
  const over = {role, scopeKind: 'committee', scopeId: id} as const
  const wanted = await loadMemberAccounts(tx, committee)
  const seats = await listCommitteeSeats(tx.db, [id])
  const grants = new Map(seats.flatMap(({accountId, grantId}) => (accountId && grantId ? [[accountId, grantId]] : [])))
  const readers = new Set(wanted.values())
  const moved: string[] = []
  for (const accountId of grants.keys())
    if (!readers.has(accountId)) {
      await endRecordScopedGrants(tx, accountId, over, {unitId, reason: name})
      grants.delete(accountId)
    }
  for (const accountId of readers)
    if (!grants.has(accountId)) {
      const grant = {...over, fromDay: tx.today, toDay: null, reason: name}
      grants.set(accountId, await grantRecordScopedRole(tx, accountId, grant, unitId))
    }
  for (const seat of seats) {
    const accountId = wanted.get(seat.id) ?? null
    const grantId = grants.get(accountId ?? '') ?? null
    // For a member from outside the personnel register, the account was entered by hand, so it is never overwritten
    // here.
    const isNamed = deriveSeatAppointmentType(seat).way === 'person'
    if (grantId === seat.grantId) continue
    await setSeatAccountAndGrant(tx.db, seat.id, {accountId: isNamed ? seat.accountId : accountId, grantId})
    moved.push(seat.name)
  }
  return moved
}

/**
 * Maps each seat to the account that should have access. The current user is excluded, because nobody may grant access
 * to themselves.
 */
async function loadMemberAccounts(tx: Tx, committee: CommitteeTable): Promise<Map<string, string>> {
  if (!isCommitteeOpenOn(committee, tx.today)) return new Map()
  const seated = (await listCommitteeMembersOn(tx.db, [committee.id], tx.today)).filter(({counted}) => counted)
  const open = await filterActiveAccountIds(
    tx.db,
    seated.flatMap(({accountId}) => accountId ?? []),
  )
  return new Map(
    seated.flatMap(({id, accountId}) =>
      accountId !== null && open.has(accountId) && accountId !== tx.actor.accountId ? [[id, accountId]] : [],
    ),
  )
}

export const syncAllSeatAccess: JobRunner = async (deps, {caller, signal}) => {
  const committees = await listOpenCommittees(deps.db)
  let changed = 0
  for (const committee of committees) {
    if (signal.aborted) return null
    changed += await transact(deps, caller, async (tx) => {
      const moved = await syncCommitteeAccess(tx, committee)
      const {id: committeeId, unitId} = committee
      if (moved.length > 0)
        committeeMembers.tell(tx, {committeeId, unitId}, 'access-settled', {after: {member: moved.join(', ')}})
      return moved.length
    })
  }
  return {changed}
}

/**
 * Schedules an immediate update of access when a member's personnel record changes, so that a departed member does not
 * keep access until the nightly run. A job is needed, because HR users may not change committee access.
 */
export async function scheduleSeatAccessSync(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const seated = new Set((await listOfficialsWithSeatAccess(tx.db)).map(({officialId}) => officialId))
  if (events.some(({subjectId}) => seated.has(subjectId)))
    await scheduleJob(tx.db, {kind: memberAccessSyncJobName, slot: memberAccessSyncJobName})
}
