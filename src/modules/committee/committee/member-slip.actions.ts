// Takes back a seat, or the end of a membership, that was entered by mistake.
import type {Reader, Translate, Tx} from '#core'
import {conflict, Refusal} from '#lib'
import {addDays} from '#thai'
import type {Consequence} from '#web'
import type {CommitteeMemberTable} from '../tables.ts'
import {editableCommittee} from './committee.actions.ts'
import {isSame, seatSeen} from './member.actions.ts'
import {seatsOf} from './member.store.ts'
import {settleAccess} from './member-access.actions.ts'
import {dropRepliesOf, firstAttended, members} from './member-record.store.ts'

type Slip = {reason: string; version: number}

/**
 * The row stays, so that a recusal still bars the person if he is seated anew, and a secret copy is still asked back.
 * @throws Refusal conflict: a quorum has counted him
 */
export async function withdrawMember(tx: Tx, id: string, seatId: string, {reason, version}: Slip): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const seat = await seatSeen(tx, id, seatId, version)
  const meeting = await firstAttended(tx.db, seatId)
  if (meeting) throw new Refusal('conflict', {key: 'committee.problem.attended', values: meeting})
  const seats = await seatsOf(tx.db, [id])
  const predecessor = seats.find((each) => each.id === seat.replacesId)
  const successor = seats.find(({replacesId}) => replacesId === seatId)
  // an end without a reason was set by the succession alone
  if (predecessor?.endedReason === null) await members.update(tx, predecessor, {endedOn: seat.endedOn})
  if (successor) await members.update(tx, successor, {replacesId: seat.replacesId})
  await dropRepliesOf(tx.db, seatId)
  const payload = {unitId: committee.unitId, before: {member: seat.name}, reason}
  await members.change(tx, seat, {endedOn: seat.fromDay, endedReason: reason, replacesId: null}, 'withdrawn', payload)
  await settleAccess(tx, committee)
}

/** @throws Refusal conflict: it has not ended, the seat was filled since, or he has another */
export async function resumeMember(tx: Tx, id: string, seatId: string, {reason, version}: Slip): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const seat = await seatSeen(tx, id, seatId, version)
  const {endedOn} = seat
  if (endedOn === null) throw conflict('committee.problem.notEnded')
  const later = (await seatsOf(tx.db, [id])).filter((other) => other.endedOn === null || other.endedOn > endedOn)
  const isInTheWay = (other: CommitteeMemberTable) =>
    other.replacesId === seatId || isSame(other, seat) || (seat.capacity === 'chair' && other.capacity === 'chair')
  if (later.some(isInTheWay)) throw conflict('committee.problem.filledSince')
  const payload = {unitId: committee.unitId, after: {member: seat.name}, reason}
  await members.change(tx, seat, {endedOn: null, endedReason: null}, 'resumed', payload)
  await settleAccess(tx, committee)
}

export async function predecessorsLastDay(
  db: Reader,
  seat: CommitteeMemberTable,
  t: Translate,
): Promise<Consequence[]> {
  const predecessors = (await seatsOf(db, [seat.committeeId])).filter(({id}) => id === seat.replacesId)
  return predecessors.map(({name, endedOn}) => ({
    label: `${name} · ${t('committee.lastDay')}`,
    value: endedOn && t('meeting.onDay', {day: addDays(endedOn, -1)}),
  }))
}
