// A seat by post follows its post by itself. What a member asked or proposed stays his, and waits for the secretary.
import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {addDays} from '#thai'
import {openTasksOf} from './assignment/assignment.store.ts'
import {assignedTaskPath, shortened, taskSubject} from './assignment/assignment.ts'
import {committeePath} from './committee/committee.ts'
import {endMember, nameMember} from './committee/member.actions.ts'
import {members, seatsToPass} from './committee/member-record.store.ts'
import {passTask} from './register/register.actions.ts'

const seatsWhere =
  (matches: (capacity: string) => boolean): ResponsibilityKind['of'] =>
  async (db, holder, day, t) =>
    (await seatsToPass(db, holder, day))
      .filter(({capacity}) => matches(capacity))
      .map(({seatId, capacity, ...committee}) => ({
        id: seatId,
        label: `${committee.name} · ${t(`committee.capacity.${capacity}`)}`,
        href: committeePath(committee.id),
        mayRead: (ability) => can(ability, 'read', 'Committee', committee),
        mayPass: (ability) => can(ability, 'edit', 'Committee', committee),
        secret: committee.kind === 'fact-finding',
      }))

const seat: ResponsibilityKind = {
  label: 'committee.handover.seats',
  columns: ['committee_member.official_id', 'committee_member.account_id'],
  dated: true,
  mayLapse: true,
  of: seatsWhere((capacity) => capacity !== 'elected'),
  async pass(tx, {id, to, day, reason}) {
    const {committeeId, capacity, toDay, version} = await members.locked(tx, id, null)
    if (!to) return endMember(tx, committeeId, id, {lastDay: addDays(day, -1), reason, version})
    const term = {fromDay: day, toDay: toDay !== null && toDay >= day ? toDay : null, letter: null}
    return nameMember(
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
    (await openTasksOf(db, officialId)).map((row) => ({
      id: row.id,
      label: `${shortened(row.what)} · ${row.committeeName}`,
      href: assignedTaskPath(row.id),
      mayRead: (ability) => can(ability, 'read', 'Resolution', row) || can(ability, 'answer', taskSubject, row),
      mayPass: (ability) => can(ability, 'edit', 'Resolution', row),
      secret: row.secrecy !== 'open' || row.committeeKind === 'fact-finding' || row.sourceSubject === 'DocketStep',
    })),
  pass: (tx, {id, to, reason}) => passTask(tx, id, to!, reason),
}

export const responsibilities = {seat, electedSeat, resolutionTask}
