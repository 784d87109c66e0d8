import type {Reader, Writer} from '#core'
import type {Day} from '#thai'
import {meetingSubject} from '../meeting/meeting.ts'

/** Lists all resolutions of a meeting without a permission check. */
export const listAllMeetingResolutions = (db: Reader, meetingId: string) =>
  db.selectFrom('resolution').selectAll().where('meetingId', '=', meetingId).orderBy('id').execute()

/** Maps each of these meetings' IDs to the date on which a later meeting confirmed its minutes. */
export async function loadMinutesConfirmationDates(
  db: Reader,
  meetingIds: readonly string[],
): Promise<Map<string | null, Day>> {
  if (meetingIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('agendaItem')
    .innerJoin('resolution', 'resolution.itemId', 'agendaItem.id')
    .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
    .select(['agendaItem.sourceId', 'meeting.heldOn'])
    .where('agendaItem.sourceSubject', '=', meetingSubject)
    .where('agendaItem.sourceId', 'in', meetingIds)
    .where('resolution.carried', '=', 1)
    .orderBy('meeting.heldOn', 'desc')
    .execute()
  return new Map(rows.map(({sourceId, heldOn}) => [sourceId, heldOn]))
}

/**
 * Whether a committee's opinion on a round of performance appraisals cites this meeting as the one at which it was
 * given.
 */
export const isMeetingCitedInAppraisal = async (db: Reader, meetingId: string): Promise<boolean> =>
  (await db.selectFrom('appraisalOpinion').select('id').where('meetingId', '=', meetingId).executeTakeFirst()) !==
  undefined

export const deleteItemNotes = (db: Writer, itemId: string) =>
  db.deleteFrom('itemNote').where('itemId', '=', itemId).execute()
