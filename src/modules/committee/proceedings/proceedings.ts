// The proceedings are what the secretary records on one form after a meeting: times, attendance, and the discussion and
// outcome of each item. The same form corrects a meeting that was recorded live.
import type {Day} from '#thai'
import {isMeetingFromPaper, meetingPath} from '../meeting/meeting.ts'
import {isAcknowledgementOnlyResolution} from '../resolution/resolution-wording.ts'
import {isDeferredAtMeetingEnd} from '../room/sitting.ts'
import type {AgendaItemTable, MeetingTable, ResolutionTable} from '../tables.ts'

export const proceedingsPath = (meetingId: string): string => `${meetingPath(meetingId)}/proceedings`

export const proceedingsItemPath = ({id, meetingId}: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${proceedingsPath(meetingId)}#item-${id}`

export const attendanceKinds = ['room', 'online', 'absent'] as const

/**
 * The possible outcomes of an agenda item. `resolved` means decided without objection, `voted` decided by a counted
 * vote, and `unfinished` discussed but not decided.
 */
export const itemOutcomes = ['noted', 'resolved', 'voted', 'deferred', 'unfinished', 'skipped', 'withdrawn'] as const
export type ItemOutcome = (typeof itemOutcomes)[number]

export const hasResolution = (outcome: ItemOutcome | null): boolean => outcome === 'resolved' || outcome === 'voted'

export const wasItemConsidered = (outcome: ItemOutcome): boolean => outcome !== 'skipped' && outcome !== 'withdrawn'

/** An item's recorded outcome. Null while the meeting has still to deal with the item. */
export function getRecordedAgendaItemOutcome(
  item: AgendaItemTable,
  resolution: ResolutionTable | undefined,
  meeting: Pick<MeetingTable, 'state' | 'endedAt'>,
): ItemOutcome | null {
  if (resolution && isAcknowledgementOnlyResolution(resolution)) return 'noted'
  if (resolution) return resolution.way === 'assent' ? 'resolved' : 'voted'
  if (item.state === 'noted') return 'noted'
  if (item.state === 'deferred' && item.openedAt !== null)
    return item.closedAt === meeting.endedAt ? 'unfinished' : 'deferred'
  const isLeftOut = item.state === 'deferred' || (item.state === 'waiting' && !isDeferredAtMeetingEnd(item))
  return meeting.state === 'ended' && isLeftOut ? 'skipped' : null
}

type MeetingStage = Pick<MeetingTable, 'state' | 'heldOn' | 'noticeSentOn' | 'openedAt'>

/** Whether the day of a meeting has passed although its end was not recorded. */
export const isPastMeetingUnrecorded = ({state, heldOn}: MeetingStage, today: Day): boolean =>
  (state === 'called' || state === 'open') && heldOn < today

/** Whether a meeting has reached the stage at which its proceedings can be recorded. */
export const canRecordProceedings = (row: MeetingStage, today: Day): boolean =>
  row.state === 'ended'
    ? !isMeetingFromPaper(row)
    : (row.state === 'called' || row.state === 'open') && row.heldOn <= today
