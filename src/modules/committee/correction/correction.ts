// What was recorded in the room can be corrected until the minutes are confirmed.
import {itemPath} from '../agenda/agenda-item.ts'
import {isFromPaper, isOver, meetingPath} from '../meeting/meeting.ts'
import type {AgendaItemTable, MeetingTable} from '../tables.ts'

export const recordPath = (meetingId: string): string => `${meetingPath(meetingId)}/record`
export const votePath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>): string => `${itemPath(item)}/vote`

/** It was opened and closed in the room. */
export const wasDealtWith = ({openedAt, closedAt}: AgendaItemTable): boolean => openedAt !== null && closedAt !== null

export const wasClosedWithoutVote = ({state}: AgendaItemTable): boolean => state === 'noted' || state === 'deferred'

export const isReopenable = (row: MeetingTable): boolean => isOver(row) && !isFromPaper(row)

type Span = {from: string; to: string}

export const isWithin = (at: string | null, {from, to}: Span): boolean => at !== null && at > from && at < to

/**
 * Moves a moment of the meeting as it was recorded into the meeting as it really was, so that everything keeps its order.
 */
export function movedInto(at: string, was: Span, is: Span): string {
  const from = Date.parse(was.from)
  const to = Date.parse(was.to)
  const begin = Date.parse(is.from)
  const end = Date.parse(is.to)
  const share = to === from ? 0 : (Date.parse(at) - from) / (to - from)
  return new Date(Math.round(begin + Math.min(1, Math.max(0, share)) * (end - begin))).toISOString()
}
