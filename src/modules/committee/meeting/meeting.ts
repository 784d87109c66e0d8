// The paths, statuses and legal deadlines of a committee's meeting.

import {z} from 'zod'
import {readJson} from '#lib'
import {addDays, bangkokDay, buddhistEraYearOffset, type Day, readClockTime, yearOf} from '#thai'
import type {CommitteeRequirements} from '../committee/committee-kind.ts'
import type {MeetingState, MeetingTable} from '../tables.ts'

export const meetingsPath = '/meetings'
export const meetingPath = (id: string): string => `${meetingsPath}/${id}`
export const pastMeetingPath = `${meetingsPath}/from-paper`
export const attendancePath = `${meetingsPath}/attendance`
export const invitationPath = (id: string): string => `${meetingPath(id)}/invitation`
export const meetingRoomPath = (id: string): string => `${meetingPath(id)}/room`

export const meetingSubject = 'Meeting'

/** Returns the reference to a meeting under which changes to its letters are logged in the audit trail. */
export const toMeetingRecordRef = ({id, unitId}: Pick<MeetingTable, 'id' | 'unitId'>) => ({
  subject: meetingSubject,
  subjectId: id,
  unitId,
})

/** Whether the meeting was postponed by a letter that still has to be signed and numbered. */
export const isPostponementLetterPending = (
  row: Pick<MeetingTable, 'state' | 'noticeLetter' | 'postponedFrom'>,
): boolean => row.state === 'called' && row.postponedFrom !== null && row.noticeLetter === null

export const meetingTones = {
  draft: 'neutral',
  called: 'info',
  open: 'attention',
  ended: 'good',
  failed: 'attention',
  cancelled: 'neutral',
} as const satisfies Record<MeetingState, string>

/**
 * The controls that the law requires of an electronic meeting (EM-02). Their labels are the messages
 * `meeting.control.<control>`.
 */
export const electronicMeetingSafeguards = ['identity', 'voting', 'minutes', 'recording', 'traffic'] as const

/** The values that stored meetings can hold. Earlier releases also asked whether procurement was discussed. */
export const storedMeetingSafeguards = [...electronicMeetingSafeguards, 'no-procurement'] as const

/**
 * Returns the controls that were stated to be in place, and those stated to be missing. Any other control is unknown.
 * Several forms can tick a control, and a tick replaces an earlier statement that it was missing.
 */
export function readMeetingSafeguards(row: Pick<MeetingTable, 'electronicControls' | 'missingControls'>) {
  const controls = readJson(row.electronicControls ?? '[]')
  const missingControls = readJson(row.missingControls ?? '[]').filter((each) => !controls.includes(each))
  return {controls, missingControls}
}

/** Parses a required time of day, in the formats that people usually type. */
export const clockTimeSchema = z
  .string('form.unreadable')
  .nullish()
  .transform((text, context) => {
    const read = readClockTime(text ?? '')
    if (read) return read
    context.addIssue({code: 'custom', message: text ? 'meeting.problem.hour' : 'form.required'})
    return z.NEVER
  })

export const optionalClockTimeSchema = z.union(
  [
    z
      .literal('')
      .nullish()
      .transform(() => null),
    clockTimeSchema,
  ],
  {error: 'meeting.problem.hour'},
)

export const meetingReplyAnswers = ['attends', 'cannot', 'substitute'] as const

/** Returns the Buddhist Era calendar year of a date. Meetings are numbered within that year. */
export const meetingYearOf = (day: Day): number => yearOf(day) + buddhistEraYearOffset

/** Returns the last date on which the written notice of a meeting may be sent (s.80). */
export const calculateMeetingNoticeDeadline = (
  heldOn: Day,
  {noticeDays}: Pick<CommitteeRequirements, 'noticeDays'>,
): Day => addDays(heldOn, -noticeDays)

/** Returns the last date on which a meeting that lacked a quorum can be reconvened with the reduced quorum (s.79). */
export const lastReconveningDate = (failedOn: Day, {recallDays}: Pick<CommitteeRequirements, 'recallDays'>): Day =>
  addDays(failedOn, recallDays)

type ReconvenedMeeting = Pick<MeetingTable, 'heldOn' | 'recallStated'> & {failedOn: Day | null}

/**
 * Whether a third of the members is a quorum. That is so if the meeting was reconvened in time after lacking a quorum,
 * the notice said so, and the committee does not decide disputes.
 */
export const qualifiesForReducedQuorum = (
  {heldOn, recallStated, failedOn}: ReconvenedMeeting,
  kind: Pick<CommitteeRequirements, 'recallDays' | 'decidesDisputes'>,
): boolean =>
  failedOn !== null &&
  recallStated === 1 &&
  !kind.decidesDisputes &&
  heldOn > failedOn &&
  heldOn <= lastReconveningDate(failedOn, kind)

export const isMeetingOver = ({state}: Pick<MeetingTable, 'state'>): boolean =>
  state === 'ended' || state === 'failed' || state === 'cancelled'

/**
 * Whether the meeting was recorded from paper minutes: it has ended, but has no notice and was never opened in Mukda.
 */
export const isMeetingFromPaper = (row: Pick<MeetingTable, 'state' | 'noticeSentOn' | 'openedAt'>): boolean =>
  row.state === 'ended' && row.noticeSentOn === null && row.openedAt === null

/**
 * Whether the committee is a fact-finding committee. Such a committee is often named after the accused, so emails and
 * calendars show only the time of its meetings.
 */
export const isInquiryCommittee = ({committeeKind}: {committeeKind: string}): boolean =>
  committeeKind === 'fact-finding'

/**
 * Whether a timestamp shows when something really happened at the meeting, so that the minutes may print it. It does
 * not if the secretary typed the entry on another day.
 */
export const wasRecordedLiveAtMeeting = (
  {hours, openedAt}: Pick<MeetingTable, 'hours' | 'openedAt'>,
  at: string | null,
): boolean => at !== null && hours !== 'typed-later' && bangkokDay(at) === bangkokDay(openedAt ?? at)
