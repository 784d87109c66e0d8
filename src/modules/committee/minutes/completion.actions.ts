import type {Tx} from '#core'
import {allMinutes, minutesOfMeeting} from './minutes.store.ts'

/**
 * Proposes today as the date on which the minutes were completed, after a missing part was added. The secretary can
 * state another date. The caller has locked the meeting.
 */
export async function noteAddedPart(tx: Tx, meetingId: string): Promise<void> {
  const minutes = await minutesOfMeeting(tx.db, meetingId)
  if (minutes && minutes.completedOn !== tx.today)
    await allMinutes.change(tx, minutes, {completedOn: tx.today}, 'edited')
}
