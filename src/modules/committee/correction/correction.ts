// What was recorded during a meeting can be corrected until its minutes are confirmed.
import {isMeetingFromPaper, isMeetingOver, meetingPath} from '../meeting/meeting.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'

export const meetingRecordCorrectionPath = (meetingId: string): string => `${meetingPath(meetingId)}/record`

/** Whether an agenda item was opened and closed during the meeting. */
export const wasAgendaItemOpenedAndClosed = ({openedAt, closedAt}: AgendaItemTable): boolean =>
  openedAt !== null && closedAt !== null

export const wasClosedWithoutVote = ({state}: AgendaItemTable): boolean => state === 'noted' || state === 'deferred'

export const isMeetingReopenable = (row: MeetingTable): boolean => isMeetingOver(row) && !isMeetingFromPaper(row)

type Span = {from: string; to: string}

export const isInsideTimeRange = (at: string | null, {from, to}: Span): boolean => at !== null && at > from && at < to

/**
 * Maps a time proportionally from the meeting's recorded period (`was`) to its corrected period (`is`), so that events
 * keep their order.
 */
export function rescaleMeetingTime(at: string, was: Span, is: Span): string {
  const from = Date.parse(was.from)
  const to = Date.parse(was.to)
  const begin = Date.parse(is.from)
  const end = Date.parse(is.to)
  const share = to === from ? 0 : (Date.parse(at) - from) / (to - from)
  return new Date(Math.round(begin + Math.min(1, Math.max(0, share)) * (end - begin))).toISOString()
}
