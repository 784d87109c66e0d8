// The pack: a meeting's agenda with all its enclosures as one PDF.
import {meetingPath} from '../meeting/meeting.ts'

/** The page that shows how far the reader's pack is. */
export const packPath = (meetingId: string): string => `${meetingPath(meetingId)}/pack`
export const packFilePath = (meetingId: string): string => `${packPath(meetingId)}.pdf`

/** A pack is made in memory. Enclosures that would take it past this size are only listed. */
export const packMegabytes = 100
