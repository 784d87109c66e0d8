import type {Tx} from '#core'
import type {MeetingTable} from '../tables.ts'
import {
  findMinutesOfMeeting,
  listMinutesEvents,
  listPossibleMinutesConfirmationMeetings,
  minutesEntity,
} from './minutes.store.ts'

/**
 * Proposes today as the date on which the minutes were completed, after a missing part was added. The date stays if the
 * secretary has stated it, or a later meeting has adopted the minutes. The caller has locked the meeting.
 */
export async function proposeMinutesCompletionDate(tx: Tx, meeting: MeetingTable): Promise<void> {
  const minutes = await findMinutesOfMeeting(tx.db, meeting.id)
  if (!minutes || minutes.state === 'confirmed' || minutes.completedOn === tx.today) return
  if ((await listMinutesEvents(tx.db, minutes.id, ['completion-stated'])).length > 0) return
  if ((await listPossibleMinutesConfirmationMeetings(tx.db, meeting)).some(({isResolved}) => isResolved)) return
  await minutesEntity.change(tx, minutes, {completedOn: tx.today}, 'edited')
}
