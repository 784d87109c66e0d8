// Grants and revokes members' access to their committee. Access goes to each seat's holder, which for an ex officio
// seat is the current holder of the position.

import {type Listener, type RecordedEvent, type Tx, transact} from '#core'
import {pluckIds} from '#lib'
import {invalidateAbility, reconcileRecordGrants} from '#services/accounts'
import {type JobRunner, scheduleJob} from '#services/jobs'
import type {CommitteeTable} from '../tables.ts'
import {committees, listOpenCommittees} from './committee.store.ts'
import {isCommitteeOpenOn, memberAccessSyncJobName} from './committee.ts'
import {listCommitteeMembersOn, listCommitteeSeats} from './member.store.ts'
import {deriveSeatAppointmentType} from './member.ts'
import {
  committeeMembers,
  filterActiveAccountIds,
  listSeatGrants,
  setSeatAccountAndGrant,
} from './member-record.store.ts'

/**
 * Gives today's members access to their committee's records, and revokes the access of everybody else.
 * @returns the names of the members, or of the ex officio positions, whose access changed
 */
export async function syncCommitteeAccess(tx: Tx, committee: CommitteeTable): Promise<string[]> {
  const {id, unitId, name} = committee
  const holders = await loadMemberAccounts(tx, [committee])
  const seats = await listCommitteeSeats(tx.db, [id])
  const linked = await listSeatGrants(tx.db, [id])
  const readers = new Set(holders.values())
  // A role that the administrator revoked by hand stays revoked for as long as the seat has the same account.
  const revoked = linked.filter((grant) => grant.revokedAt !== null && holders.get(grant.seatId) === grant.accountId)
  for (const {accountId} of revoked) readers.delete(accountId)
  // Nobody may grant access to themselves, so a secretary who takes a seat gets it from the job.
  const {accountId: own} = tx.actor
  if (own !== null && !linked.some(({accountId}) => accountId === own) && readers.delete(own)) await scheduleSync(tx)
  const grants = await reconcileRecordGrants(
    tx,
    {role: 'committee-member', scopeKind: 'committee', scopeId: id},
    [...readers].map((accountId) => ({accountId, fromDay: tx.today, toDay: null})),
    {unitId, reason: name},
  )
  const moved: string[] = []
  for (const seat of seats) {
    const accountId = holders.get(seat.id) ?? null
    const grantId = grants.get(accountId ?? '') ?? null
    if (grantId === seat.grantId || revoked.some(({seatId}) => seatId === seat.id)) continue
    // For a member from outside the personnel register, the account was entered by hand, so it is never overwritten
    // here.
    const isNamed = deriveSeatAppointmentType(seat).way === 'person'
    await setSeatAccountAndGrant(tx.db, seat.id, {accountId: isNamed ? seat.accountId : accountId, grantId})
    // The role may be unchanged while its seat is another one, for example the chair's.
    if (accountId !== null) await invalidateAbility(tx.db, accountId)
    moved.push(seat.name)
  }
  return moved
}

/** Maps each seat of these committees to the account that should have access today. */
async function loadMemberAccounts(tx: Tx, rows: readonly CommitteeTable[]): Promise<Map<string, string>> {
  const ids = pluckIds(rows.filter((committee) => isCommitteeOpenOn(committee, tx.today)))
  const seated = (await listCommitteeMembersOn(tx.db, ids, tx.today)).filter(({counted}) => counted)
  const open = await filterActiveAccountIds(
    tx.db,
    seated.flatMap(({accountId}) => accountId ?? []),
  )
  return new Map(
    seated.flatMap(({id, accountId}) => (accountId !== null && open.has(accountId) ? [[id, accountId]] : [])),
  )
}

export const syncAllSeatAccess: JobRunner = async (deps, {caller, signal}) => {
  let changed = 0
  for (const {id: committeeId, unitId} of await listOpenCommittees(deps.db)) {
    if (signal.aborted) return null
    changed += await transact(deps, caller, async (tx) => {
      const moved = await syncCommitteeAccess(tx, await committees.locked(tx, committeeId, null))
      if (moved.length > 0)
        committeeMembers.tell(tx, {committeeId, unitId}, 'access-settled', {after: {member: moved.join(', ')}})
      return moved.length
    })
  }
  return {changed}
}

const scheduleSync = (tx: Tx) => scheduleJob(tx.db, {kind: memberAccessSyncJobName, slot: memberAccessSyncJobName})

/** The records outside a committee that decide who holds its seats, and with which account. */
export const seatHolderSubjects = ['Official', 'Position', 'Order', 'Mandate', 'RoleGrant', 'Account']

/** Excludes the frequent events of an account, such as a sign-in, that cannot change whose account it is. */
export const mayChangeSeatHolder = ({subject, type}: RecordedEvent): boolean =>
  subject !== 'Account' || /^identity\.account\.(created|tied|renamed|closed|reopened)$/.test(type)

/**
 * Schedules an immediate update of access when a change outside the committee gives a seat another holder or account.
 * A job is needed, because HR users and administrators may not change a committee.
 */
export const seatAccessListener: Listener = {
  hears: seatHolderSubjects,
  async listen(tx, events) {
    const open = events.some(mayChangeSeatHolder) ? await listOpenCommittees(tx.db) : []
    if (open.length === 0) return
    const holders = await loadMemberAccounts(tx, open)
    const linked = await listSeatGrants(tx.db, pluckIds(open))
    if (linked.length !== holders.size || linked.some(({seatId, accountId}) => holders.get(seatId) !== accountId))
      await scheduleSync(tx)
  },
}
