// The committee seats and tasks that are handed over when an official leaves. An ex officio seat follows its position
// automatically. A member's questions and proposals are not handed over, and still wait for the secretary.
import {can, type Deps, type Translate, type Tx} from '#core'
import {conflict} from '#lib'
import type {Responsibility, ResponsibilityKind, ResponsibilityTransfer} from '#services/handover'
import {addDays} from '#thai'
import {listOfficialOpenTasks} from './assignment/assignment.store.ts'
import {assignedTaskPath, resolutionTaskSubject, truncateToOneLine} from './assignment/assignment.ts'
import {committeePath} from './committee/committee.ts'
import {
  appointCommitteeMember,
  endCommitteeMembership,
  membershipEndWithdrawal,
  memberWithdrawal,
} from './committee/member.actions.ts'
import {listCommitteeSeats} from './committee/member.store.ts'
import {committeeMembers, listSeatsToHandOver, selectSeatsByHolder} from './committee/member-record.store.ts'
import {reassignResolutionTask} from './register/register.actions.ts'

type Seat = Awaited<ReturnType<typeof listSeatsToHandOver>>[number]

const toResponsibility = ({seatId, capacity, ...committee}: Seat, t: Translate): Responsibility => ({
  id: seatId,
  label: `${committee.name} · ${t(`committee.capacity.${capacity}`)}`,
  href: committeePath(committee.id),
  mayRead: (ability) => can(ability, 'read', 'Committee', committee),
  mayPass: (ability) => can(ability, 'edit', 'Committee', committee),
  secret: committee.kind === 'fact-finding',
})

const seatsWhere =
  (matches: (capacity: string) => boolean): ResponsibilityKind['of'] =>
  async (db, holder, day, t) =>
    (await listSeatsToHandOver(db, holder, day))
      .filter(({capacity}) => matches(capacity))
      .map((row) => toResponsibility(row, t))

/**
 * Undoes the handover of a committee seat to a successor. If the successor has already served for some time, that
 * period stays on record, and the original member is appointed again to follow the successor.
 */
async function returnSeat(tx: Tx, {id, from, to, reason}: ResponsibilityTransfer, deps: Deps): Promise<unknown> {
  const {committeeId, endedOn} = await committeeMembers.locked(tx, id, null)
  if (endedOn === null) return
  const target = {id, parentId: committeeId, version: null}
  const next = (await listCommitteeSeats(tx.db, [committeeId])).find(({replacesId}) => replacesId === id)
  if (!next) return membershipEndWithdrawal.run(tx, deps, target, {reason})
  if (next.officialId !== to?.officialId || next.endedOn !== null) throw conflict('committee.problem.filledSince')
  if (next.fromDay >= tx.today) return memberWithdrawal.run(tx, deps, {...target, id: next.id}, {reason})
  return seat.pass?.(tx, {id: next.id, from: to!, to: from, day: tx.today, reason}, deps)
}

const seat: ResponsibilityKind = {
  label: 'committee.handover.seats',
  columns: ['committee_member.official_id', 'committee_member.account_id'],
  dated: true,
  needsNoRole: true,
  mayLapse: true,
  of: seatsWhere((capacity) => capacity !== 'elected'),
  back: {
    of: async (db, holder, t) =>
      (await selectSeatsByHolder(db, holder).execute()).map((row) => toResponsibility(row, t)),
    pass: returnSeat,
  },
  async pass(tx, {id, to, day, reason}) {
    const {committeeId, capacity, toDay, version} = await committeeMembers.locked(tx, id, null)
    if (!to) return endCommitteeMembership(tx, committeeId, id, {lastDay: addDays(day, -1), reason, version})
    const term = {fromDay: day, toDay: toDay !== null && toDay >= day ? toDay : null, letter: null}
    return appointCommitteeMember(
      tx,
      committeeId,
      {way: 'official', capacity},
      {...term, officialId: to.officialId, replacesId: id},
    )
  },
}

const electedSeat: ResponsibilityKind = {
  label: 'committee.handover.elected',
  columns: [],
  of: seatsWhere((capacity) => capacity === 'elected'),
}

const resolutionTask: ResponsibilityKind = {
  label: 'assignment.task',
  columns: ['resolution_task.owner_official_id'],
  of: async (db, {officialId}) =>
    (await listOfficialOpenTasks(db, officialId)).map((row) => ({
      id: row.id,
      label: `${truncateToOneLine(row.what)} · ${row.committeeName}`,
      href: assignedTaskPath(row.id),
      mayRead: (ability) =>
        can(ability, 'read', 'Resolution', row) || can(ability, 'answer', resolutionTaskSubject, row),
      mayPass: (ability) => can(ability, 'edit', 'Resolution', row),
      secret: row.secrecy !== 'open' || row.committeeKind === 'fact-finding' || row.sourceSubject === 'DocketStep',
    })),
  pass: (tx, {id, to, reason}) => reassignResolutionTask(tx, id, to!, reason),
}

export const responsibilities = {seat, electedSeat, resolutionTask}
