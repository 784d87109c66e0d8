import type {Tx} from '#core'
import {findMinutesOfMeeting, minutesEntity} from './minutes.store.ts'

/**
 * Proposes today as the date on which the minutes were completed, after a missing part was added. The secretary can
 * state another date. The caller has locked the meeting.
 */
export async function proposeMinutesCompletionDate(tx: Tx, meetingId: string): Promise<void> {
  const minutes = await findMinutesOfMeeting(tx.db, meetingId)
  if (minutes && minutes.state !== 'confirmed' && minutes.completedOn !== tx.today)
    await minutesEntity.change(tx, minutes, {completedOn: tx.today}, 'edited')
}
