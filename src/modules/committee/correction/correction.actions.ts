import type {Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound} from '#lib'
import {bangkokInstant} from '#thai'
import {editableItem} from '../agenda/agenda-item.actions.ts'
import {allItems, items} from '../agenda/agenda-item.store.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {type MeetingRow, meetings} from '../meeting/meeting.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {resolutionOfItem, resolutions} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {choicesIn, tallyOf} from '../resolution/vote.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {refused, roomOf} from '../room/room.actions.ts'
import {quorumIn, tookPart} from '../room/sitting.ts'
import type {AttendanceTable} from '../tables.ts'
import type {RecordInput, VoteCorrection} from './correction.fields.ts'
import {replaceBallots, replaceStays} from './correction.store.ts'
import {movedInto} from './correction.ts'

/** @throws Refusal conflict: the meeting is not over, or its minutes are confirmed */
async function endedMeeting(tx: Tx, id: string) {
  const read = await roomOf(tx, id)
  const {openedAt, endedAt, state} = read.row
  if (state !== 'ended' || openedAt === null || endedAt === null) throw conflict('minutes.problem.notEnded')
  await assertUnconfirmed(tx, id)
  return {...read, was: {from: openedAt, to: endedAt}}
}

/**
 * Corrects when the meeting began and ended, and who came. @throws Refusal conflict; invalid at `ended`, or at `came`:
 * without them there was no quorum
 */
export async function correctRecord(tx: Tx, id: string, input: RecordInput): Promise<void> {
  const {opened, ended, came, reason, version} = input
  await meetings.lockForUpdate(tx, id, 'edit', version)
  const {row, room, was} = await endedMeeting(tx, id)
  if (ended <= opened) throw invalidField('ended', 'correction.problem.endsBefore')
  const is = {from: bangkokInstant(row.heldOn, opened), to: bangkokInstant(row.heldOn, ended)}
  const seats = await seatsOn(
    tx.db,
    row.committeeId,
    row.heldOn,
    room.stays.map(({memberId}) => memberId),
  )
  const stays = room.stays
    .filter(({memberId}) => came.includes(memberId))
    .map((stay) => ({
      ...stay,
      arrivedAt: movedInto(stay.arrivedAt, was, is),
      leftAt: movedInto(stay.leftAt ?? was.to, was, is),
    }))
  const added = seats
    .filter((seat) => came.includes(seat.id) && !stays.some(({memberId}) => memberId === seat.id))
    .map(({id: memberId}) => stayOf(row, memberId, is))
  const there = [...stays, ...added].map((stay) => ({...stay, leftAt: null}))
  const {holds, present, needed, entitled: members} = quorumIn({...room, seats, stays: there})
  if (!holds) throw invalidField('came', 'room.problem.noQuorum', {present, needed})

  await replaceStays(tx.db, id, [...stays, ...added])
  for (const item of await allItems(tx.db, id)) {
    const {openedAt, closedAt} = item
    const moved = (at: string | null) => at && movedInto(at, was, is)
    if (openedAt ?? closedAt) await items.update(tx, item, {openedAt: moved(openedAt), closedAt: moved(closedAt)})
  }
  const names = (ids: readonly string[]) =>
    seats
      .filter(({id: seat}) => ids.includes(seat))
      .map(({name}) => name)
      .join(', ')
  const corrected = {openedAt: is.from, endedAt: is.to, members, present}
  await meetings.change(tx, row, corrected, 'record-corrected', {
    before: {present: names(room.stays.map(({memberId}) => memberId))},
    after: {present: names(came)},
    reason,
  })
}

const stayOf = ({id}: MeetingRow, memberId: string, {from, to}: {from: string; to: string}): AttendanceTable => ({
  id: newId(),
  meetingId: id,
  memberId,
  arrivedAt: from,
  leftAt: to,
  substitute: null,
  version: 1,
})

/** Corrects how an item was decided. @throws Refusal conflict; invalid: the votes do not add up */
export async function correctVote(tx: Tx, id: string, itemId: string, input: VoteCorrection): Promise<void> {
  const {room} = await roomOf(tx, id)
  await assertUnconfirmed(tx, id)
  const item = await editableItem(tx, id, itemId, input.version)
  const resolution = await resolutionOfItem(tx.db, tx.ability, itemId)
  if (!resolution) throw notFound()
  tx.require('edit', resolutionSubject, resolution)
  const recusals = await recusalsOf(tx.db, [itemId])
  const present = tookPart(room, item, recusals).map((seat) => seat.id)
  if (present.length === 0) throw refused('room.problem.noQuorum', {present: 0, needed: 1})
  const counted = tallyOf({...input, choices: choicesIn(input)}, present)
  if ('problems' in counted)
    throw invalid(counted.problems.map(({field, key, values = {}}) => ({field, message: {key, values}})))
  const {tally} = counted
  const vote = {
    way: input.way,
    // attendance or recusals may have been corrected since
    present: present.length,
    entitled: quorumIn(room, recusals).entitled,
    votesFor: tally.for,
    votesAgainst: tally.against,
    abstained: tally.abstained,
    casting: tally.casting,
    carried: tally.carried ? 1 : 0,
    text: input.text,
  }
  await resolutions.change(tx, resolution, vote, 'corrected', {reason: input.reason})
  if (input.way === 'by-name') await replaceBallots(tx.db, resolution.id, choicesIn(input))
  await items.update(tx, item, {resolution: input.text})
}
