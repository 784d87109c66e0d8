// Joins the two seats of a person who was appointed once under each of two personnel files that are now merged.
import type {Listener, Tx} from '#core'
import type {Day} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import {listSeatsOfMergedFiles, moveSeatRecords} from './duplicate-seats.store.ts'
import {isSeatOccupiedOn} from './member.ts'
import {committeeMembers} from './member-record.store.ts'

/** The reason recorded in the audit trail. */
const reason = 'รายชื่อซ้ำจากการรวมแฟ้มประวัติ'

/** Returns the later of two end dates, where null means no end. */
const laterEnd = (one: Day | null, other: Day | null) => one && other && (one > other ? one : other)

/** The earlier seat covers both periods, and the duplicate is withdrawn like a seat entered by mistake. */
async function joinSeats(tx: Tx, seatId: string, duplicateId: string, unitId: string): Promise<CommitteeMemberTable> {
  const seat = await committeeMembers.locked(tx, seatId, null)
  const duplicate = await committeeMembers.locked(tx, duplicateId, null)
  const endedOn = laterEnd(seat.endedOn, duplicate.endedOn)
  const joined = {
    toDay: seat.toDay && duplicate.toDay ? laterEnd(seat.toDay, duplicate.toDay) : (seat.toDay ?? duplicate.toDay),
    endedOn,
    endedReason: (endedOn === seat.endedOn ? seat : duplicate).endedReason,
    replacesId: seat.replacesId ?? (duplicate.replacesId === seatId ? null : duplicate.replacesId),
  }
  await moveSeatRecords(tx.db, duplicateId, seatId)
  const withdrawn = {endedOn: duplicate.fromDay, endedReason: reason, replacesId: null}
  await committeeMembers.change(tx, duplicate, withdrawn, 'withdrawn', {
    unitId,
    before: {member: duplicate.name},
    reason,
  })
  await committeeMembers.change(tx, seat, joined, 'changed', {unitId, after: {member: seat.name}, reason})
  return {...seat, ...joined}
}

export const duplicateSeatListener: Listener = {
  hears: ['FormerFile'],
  async listen(tx, events) {
    const ids = events.map(({subjectId}) => subjectId)
    const seats = (await listSeatsOfMergedFiles(tx.db, ids)).filter(({fromDay, endedOn}) => endedOn !== fromDay)
    const earlier = new Map<string, CommitteeMemberTable>()
    for (const seat of seats) {
      const key = `${seat.committeeId} ${seat.officialId} ${seat.capacity}`
      const before = earlier.get(key)
      const overlaps = before && isSeatOccupiedOn(before, seat.fromDay)
      earlier.set(key, overlaps ? await joinSeats(tx, before.id, seat.id, seat.unitId) : seat)
    }
    await tx.flush()
  },
}
