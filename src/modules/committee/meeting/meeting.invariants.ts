import {defineInvariant, type Tx, type Violation} from '#core'
import {orNotFound, type Problem} from '#lib'
import type {Day} from '#thai'
import {minutesSubject} from '../minutes/minutes.ts'
import type {CommitteeTable} from '../tables.ts'
import {isMeetingOver, meetingSubject} from './meeting.ts'
import {listMeetingsWithDependentDates, loadMeetingDates, type MeetingDates} from './meeting-dates.store.ts'

type State = Pick<MeetingDates, 'state' | 'heldOn' | 'establishedOn' | 'closedOn'> & Partial<MeetingDates>

/** The form of a meeting from paper calls the meeting's date `doneOn`. */
const dateFields = ['heldOn', 'doneOn']

function checkMeetingDate({state, heldOn, establishedOn, closedOn, failedOn}: State, today: Day): Violation[] {
  const at = (field: string[], key: string, day: Day) => [
    {field: [...dateFields, ...field], message: {key, values: {day, heldOn}}},
  ]
  if (state === 'ended' && heldOn > today) return at([], 'pastMeeting.problem.notYet', today)
  if (establishedOn && heldOn < establishedOn)
    return at(['establishedOn'], 'pastMeeting.problem.beforeCommittee', establishedOn)
  if (closedOn && closedOn <= heldOn) return at(['closedOn'], 'meeting.problem.committeeClosed', closedOn)
  return failedOn && heldOn <= failedOn ? at([], 'meeting.problem.beforeFailed', failedOn) : []
}

const checkNotice = ({heldOn, noticeSentOn}: State): Violation[] =>
  noticeSentOn && noticeSentOn > heldOn
    ? [{field: ['sentOn', 'signedOn', 'heldOn'], message: {key: 'meeting.problem.sentAfter'}}]
    : []

function checkMinutes({heldOn, completedOn, confirmedOn}: State, today: Day): Violation[] {
  const at = (key: string, day: Day) => [{field: 'completedOn', message: {key, values: {day}}}]
  if (!completedOn) return []
  if (completedOn < heldOn || completedOn > today) return at('minutes.problem.completedOn', heldOn)
  return confirmedOn && completedOn > confirmedOn ? at('minutes.problem.completedAfterConfirmation', confirmedOn) : []
}

const checkAdoptions = (meeting: State): Violation[] =>
  (meeting.adopts ?? [])
    .filter(({state, heldOn}) => heldOn > meeting.heldOn && (state !== 'waiting' || !isMeetingOver(meeting)))
    .map(({id, number, year, heldOn: day}) => ({
      field: dateFields,
      key: id,
      message: {key: 'meeting.problem.adoptsLaterMinutes', values: {number, year, day, heldOn: meeting.heldOn}},
    }))

/** A meeting falls within its committee's lifetime, and its notice, minutes and their adoption follow in order. */
export const meetingDateOrder = defineInvariant({
  name: 'committee.meeting',
  record: meetingSubject,
  table: 'meeting',
  correctedBy: 'edit',
  touchedBy: {hears: ['Committee', minutesSubject, meetingSubject], ids: listMeetingsWithDependentDates},
  load: loadMeetingDates,
  check: (meeting: State, today) =>
    meeting.state === 'cancelled'
      ? []
      : [
          ...checkMeetingDate(meeting, today),
          ...checkNotice(meeting),
          ...checkMinutes(meeting, today),
          ...checkAdoptions(meeting),
        ],
})

/** Lists the errors in the date of a new meeting, for an action that reports them together with its other errors. */
export const listNewMeetingDateProblems = (
  today: Day,
  {establishedOn, closedOn}: CommitteeTable,
  meeting: Omit<State, 'establishedOn' | 'closedOn'>,
): Problem[] => meetingDateOrder.listProblems(today, {...meeting, establishedOn, closedOn})

/** Lists the errors that new dates of a stored meeting would cause. */
export async function listMeetingDateProblems(
  {db, today}: Tx,
  id: string,
  changes: Partial<Pick<State, 'heldOn' | 'noticeSentOn'>>,
): Promise<Problem[]> {
  const before = orNotFound((await loadMeetingDates(db, [id]))[0])
  return meetingDateOrder.listProblems(today, {...before, ...changes}, before)
}
