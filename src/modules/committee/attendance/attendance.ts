// Whether a member came to a meeting that was held.
import type {AttendanceTable} from '../tables.ts'

export const presenceTones = {present: 'good', proxy: 'info', excused: 'neutral', absent: 'attention'} as const
export type Presence = keyof typeof presenceTones

/**
 * As in the minutes, a member who came late or left early was present. Returns null if the meeting has no attendance at
 * all, as one from paper minutes has not.
 * @param hasDeclined whether the member, or the secretary on his behalf, replied that he could not come
 */
export function classifyPresence(
  seatId: string,
  stays: readonly Pick<AttendanceTable, 'memberId' | 'substitute'>[],
  hasDeclined: boolean,
): Presence | null {
  if (stays.length === 0) return null
  const own = stays.filter(({memberId}) => memberId === seatId)
  if (own.length > 0) return own.some(({substitute}) => substitute === null) ? 'present' : 'proxy'
  return hasDeclined ? 'excused' : 'absent'
}
