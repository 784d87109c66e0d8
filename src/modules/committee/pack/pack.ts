// The pack: a meeting's agenda with all its enclosures as one PDF.
import {meetingPath, meetingSubject} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'

/** The page that shows how far the reader's pack is. */
export const packPath = (meetingId: string): string => `${meetingPath(meetingId)}/pack`
export const packFilePath = (meetingId: string): string => `${packPath(meetingId)}.pdf`

export const numberPackJob = 'committee.number-pack'

/** The id of the meeting whose minutes this item is to confirm. */
export const confirmedBy = ({sourceSubject, sourceId, state}: AgendaItemTable): string | null =>
  sourceSubject === meetingSubject && state !== 'withdrawn' ? sourceId : null

/** The minutes that an item confirms can be several sections. */
export const minutesSectionId = (itemId: string, part: string): string => `minutes-${itemId}/${part}`

/** A pack is made in memory. Enclosures that would take it past this size are only listed. */
export const packMegabytes = 100

/** "42" or "42–44ก"; null while the pages have no numbers. */
export function pageRange(labels: readonly string[] = []): string | null {
  return labels.length > 1 ? `${labels[0]}–${labels.at(-1)}` : (labels[0] ?? null)
}
