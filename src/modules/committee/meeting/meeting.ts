// A committee's meeting: its states and the days set by law.
import {z} from 'zod'
import {addDays, bangkokDay, buddhistOffset, type Day, readClockTime, yearOf} from '#thai'
import type {KindVersion} from '../committee/committee-kind.ts'
import type {MeetingState, MeetingTable} from '../tables.ts'

export const meetingsPath = '/meetings'
export const meetingPath = (id: string): string => `${meetingsPath}/${id}`
export const pastMeetingPath = `${meetingsPath}/from-paper`
export const invitationPath = (id: string): string => `${meetingPath(id)}/invitation`
export const roomPath = (id: string): string => `${meetingPath(id)}/room`

export const meetingSubject = 'Meeting'

/** The record whose history shows changes to a meeting's letters. */
export const meetingRecord = ({id, unitId}: Pick<MeetingTable, 'id' | 'unitId'>) => ({
  subject: meetingSubject,
  subjectId: id,
  unitId,
})

/** Whether the meeting was postponed by a letter that still has to be signed and numbered. */
export const awaitsLetterNumber = (row: Pick<MeetingTable, 'state' | 'noticeLetter' | 'postponedFrom'>): boolean =>
  row.state === 'called' && row.postponedFrom !== null && row.noticeLetter === null

export const meetingTones = {
  draft: 'neutral',
  called: 'info',
  open: 'attention',
  ended: 'good',
  failed: 'attention',
  cancelled: 'neutral',
} as const satisfies Record<MeetingState, string>

/**
 * What the law requires of a meeting held through electronic media (EM-01, EM-02). Messages
 * `meeting.control.<control>`.
 */
export const electronicControls = ['identity', 'voting', 'minutes', 'recording', 'traffic', 'no-procurement'] as const

/** A time of day as people write it. */
export const hour = z
  .string('form.unreadable')
  .nullish()
  .transform((text, context) => {
    const read = readClockTime(text ?? '')
    if (read) return read
    context.addIssue({code: 'custom', message: text ? 'meeting.problem.hour' : 'form.required'})
    return z.NEVER
  })

export const optionalHour = z.union(
  [
    z
      .literal('')
      .nullish()
      .transform(() => null),
    hour,
  ],
  {error: 'meeting.problem.hour'},
)

export const answers = ['attends', 'cannot', 'substitute'] as const

/** Meetings are numbered within the calendar year, here in the Buddhist Era. */
export const meetingYearOf = (day: Day): number => yearOf(day) + buddhistOffset

/** The last day on which a written notice is in time (s.80). */
export const lastNoticeDay = (heldOn: Day, {noticeDays}: Pick<KindVersion, 'noticeDays'>): Day =>
  addDays(heldOn, -noticeDays)

/** The last day on which a meeting that failed can be repeated with the smaller quorum (s.79). */
export const lastRecallDay = (failedOn: Day, {recallDays}: Pick<KindVersion, 'recallDays'>): Day =>
  addDays(failedOn, recallDays)

type Recall = Pick<MeetingTable, 'heldOn' | 'recallStated'> & {failedOn: Day | null}

/**
 * Whether a third of the members is a quorum: the meeting repeats a failed one in time, the notice said so, and the
 * committee does not decide disputes.
 */
export const isRecalled = (
  {heldOn, recallStated, failedOn}: Recall,
  kind: Pick<KindVersion, 'recallDays' | 'decidesDisputes'>,
): boolean =>
  failedOn !== null &&
  recallStated === 1 &&
  !kind.decidesDisputes &&
  heldOn > failedOn &&
  heldOn <= lastRecallDay(failedOn, kind)

export const isOver = ({state}: Pick<MeetingTable, 'state'>): boolean =>
  state === 'ended' || state === 'failed' || state === 'cancelled'

/** A meeting that was recorded from its minutes: no notice of it was recorded, and its room was never opened. */
export const isFromPaper = (row: Pick<MeetingTable, 'state' | 'noticeSentOn' | 'openedAt'>): boolean =>
  row.state === 'ended' && row.noticeSentOn === null && row.openedAt === null

/** Such a committee is often named after the accused, so only the time of its meeting leaves the program. */
export const isInquiry = ({committeeKind}: {committeeKind: string}): boolean => committeeKind === 'fact-finding'

/** Whether the minutes can print an instant. What was typed on another day is not the time at which it happened. */
export const isRealTime = ({hours, openedAt}: Pick<MeetingTable, 'hours' | 'openedAt'>, at: string | null): boolean =>
  at !== null && hours !== 'typed-later' && bangkokDay(at) === bangkokDay(openedAt ?? at)
