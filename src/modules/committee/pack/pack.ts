// The pack: a meeting's agenda with all its enclosures as one PDF.
import {withQuery} from '#web'
import {meetingPath, meetingSubject} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'

/** The path of the page that shows the progress of building the user's pack. */
export const packPath = (meetingId: string): string => `${meetingPath(meetingId)}/pack`
export const packFilePath = (meetingId: string): string => `${packPath(meetingId)}.pdf`

/**
 * The path of the page from which the secretary downloads these members' packs for printing. Several members are named
 * by one digit for each of the meeting's seats, because their IDs would exceed the stored length of a form's result.
 */
export const memberPacksPath = (meetingId: string, seatIds: readonly string[], memberIds: readonly string[]): string =>
  withQuery(
    packPath(meetingId),
    memberIds.length > 1
      ? {seats: seatIds.map((id) => Number(memberIds.includes(id))).join('')}
      : {member: memberIds[0]},
  )

export const packPageNumberingJobName = 'committee.number-pack'

/** The id of the meeting whose minutes this item is to confirm. */
export const findMeetingIdOfMinutesToConfirm = ({sourceSubject, sourceId, state}: AgendaItemTable): string | null =>
  sourceSubject === meetingSubject && state !== 'withdrawn' ? sourceId : null

/**
 * An agenda item that confirms an earlier meeting's minutes includes them in the meeting pack, possibly as several
 * sections. Returns the ID of one of those sections.
 */
export const minutesSectionId = (itemId: string, part: string): string => `minutes-${itemId}/${part}`

/** The size limit of a pack, which is built in memory. Enclosures that would exceed the limit are only listed. */
export const maxPackMegabytes = 100

/** Formats page labels as a range, such as "42" or "42–44ก". Returns null while the pages have no numbers. */
export function formatPageRange(labels: readonly string[] = []): string | null {
  return labels.length > 1 ? `${labels[0]}–${labels.at(-1)}` : (labels[0] ?? null)
}
