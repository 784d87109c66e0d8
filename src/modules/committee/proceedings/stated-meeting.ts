// Derives the meeting's attendance, quorum and votes from the submitted proceedings form, before anything is stored.
// Validation, warnings and saving all use this one interpretation.

import {newId, pluckIds} from '#lib'
import {bangkokDateTime, bangkokInstant} from '#thai'
import {isRecusalActive} from '../agenda/recusal.ts'
import {mentionCorrections} from '../minutes/minutes.ts'
import type {VoteInput} from '../resolution/resolution.fields.ts'
import {acknowledgementResolutionText, isAcknowledgementOnlyResolution} from '../resolution/resolution-wording.ts'
import {
  attendanceDuringItem,
  calculateRoomQuorum,
  findPresider,
  getAttendanceAtTime,
  listParticipants,
  type RoomAttendance,
  summarizeMemberAttendance,
} from '../room/sitting.ts'
import type {AgendaItemTable, AttendanceTable} from '../tables.ts'
import {listChallengesWhereMemberStayed} from './challenges.ts'
import {addMissedItems} from './missed-items.ts'
import {
  itemAbsenceKey,
  type ProceedingsAttendanceInput,
  type ProceedingsInput,
  type ProceedingsItemInput,
} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {wasItemConsidered} from './proceedings.ts'

type Hours = {openedAt: string; endedAt: string}

/**
 * Converts a time on the form to a timestamp. The form has no seconds, so an unchanged time keeps its recorded
 * timestamp, and with it its order among other events.
 */
function toTimestamp({row}: Proceedings, hour: string, recorded: string | null): string {
  const typed = bangkokInstant(row.heldOn, hour)
  return recorded !== null && bangkokDateTime(recorded) === bangkokDateTime(typed) ? recorded : typed
}

function buildAttendanceRows(
  proceedings: Proceedings,
  member: ProceedingsAttendanceInput,
  {openedAt, endedAt}: Hours,
): AttendanceTable[] {
  const {row, stays} = proceedings
  if (member.attendance === 'absent') return []
  const recorded = summarizeMemberAttendance(stays, member.key, row)
  const left = member.left ? toTimestamp(proceedings, member.left, recorded.leftEarlyAt) : endedAt
  const arrived = member.arrived ? toTimestamp(proceedings, member.arrived, recorded.cameLateAt) : openedAt
  const leftAt = left < endedAt ? left : endedAt
  const stay = {meetingId: row.id, memberId: member.key, arrivedAt: arrived < leftAt ? arrived : leftAt, leftAt}
  const substitute = proceedings.allowsSubstitutes ? member.substitute : recorded.substitute
  // Attendance recorded live can show two people in one seat: first a substitute, then the member. The form shows only
  // the substitute's name. Keep both attendance records unless the user changed that name.
  const recordedSitters = new Set(stays.filter(({memberId}) => memberId === member.key).map((each) => each.substitute))
  const sitters = recordedSitters.size > 1 && substitute === recorded.substitute ? [...recordedSitters] : [substitute]
  const online = member.attendance === 'online' ? 1 : null
  return sitters.map((sitter) => ({...stay, id: newId(), substitute: sitter, online, version: 1}))
}

export type InterpretedProceedingsForm = ReturnType<typeof interpretProceedingsForm>

/**
 * Derives the meeting's times, attendance, quorum and items from the form. For a chair who records only individual
 * items, the times and attendance are those that the secretary recorded.
 */
export function interpretProceedingsForm(proceedings: Proceedings, input: ProceedingsInput) {
  const {row, seats, recalled} = proceedings
  const [meeting] = input.meeting
  const hours: Hours = meeting
    ? {
        openedAt: toTimestamp(proceedings, meeting.opened, row.openedAt),
        endedAt: toTimestamp(proceedings, meeting.ended, row.endedAt),
      }
    : {openedAt: row.openedAt ?? '', endedAt: row.endedAt ?? ''}
  const stays = meeting
    ? input.members.flatMap((member) => buildAttendanceRows(proceedings, member, hours))
    : proceedings.stays
  const room: RoomAttendance = {seats, stays, recalled}
  const presiderId = meeting ? meeting.presider : row.presiderId
  const quorum = calculateRoomQuorum(getAttendanceAtTime(room, hours.openedAt))
  const away = addMissedItems(proceedings, input)
  const items = proceedings.editable.flatMap((item) => {
    const statement = input.items.find(({key}) => key === item.id)
    return statement
      ? [
          interpretItem(
            proceedings,
            {room, presiderId, away, challenges: input.challenges},
            item,
            preserveNotingResolution(proceedings, {
              ...statement,
              text: mentionCorrections(statement.text, statement.corrected),
            }),
          ),
        ]
      : []
  })
  // The meeting has failed if it lacked a quorum and considered no item.
  const hasFailed =
    row.state === 'called' && !quorum.holds && !items.some(({statement}) => wasItemConsidered(statement.outcome))
  return {meeting, hours, room, presiderId, quorum, items, hasFailed}
}

/**
 * Keeps an agenda item's placeholder resolution ('the meeting took note') when the form is saved with the outcome
 * 'noted'. A noted item normally has no resolution. It gets the placeholder when tasks are assigned, because every task
 * must belong to a resolution.
 */
function preserveNotingResolution({resolutions}: Proceedings, statement: ProceedingsItemInput): ProceedingsItemInput {
  const hasNoting = resolutions.some((each) => each.itemId === statement.key && isAcknowledgementOnlyResolution(each))
  return hasNoting && statement.outcome === 'noted'
    ? {...statement, outcome: 'resolved', text: acknowledgementResolutionText}
    : statement
}

type MeetingContext = {room: RoomAttendance; presiderId: string | null} & Pick<ProceedingsInput, 'away' | 'challenges'>

export type InterpretedProceedingsItem = ReturnType<typeof interpretItem>

function interpretItem(
  proceedings: Proceedings,
  setting: MeetingContext,
  item: AgendaItemTable,
  statement: ProceedingsItemInput,
) {
  const {room} = setting
  const members = room.seats.filter(({counts}) => counts)
  const came = (id: string) => room.stays.some(({memberId}) => memberId === id)
  const reasonAway = (id: string) => setting.away.find(({key}) => key === itemAbsenceKey(item.id, id))?.away ?? null
  const recorded = proceedings.recusals.filter((each) => each.itemId === item.id && isRecusalActive(each))
  // An existing recusal is removed only if the form says that the member took part in the item. Mere absence is not
  // enough, because removing the recusal would let the member read the item.
  const recused = members.flatMap((seat) => {
    const reason = reasonAway(seat.id)
    const recusal = recorded.find(({memberId}) => memberId === seat.id)
    const tookPart = reason === null && came(seat.id)
    const ground = reason !== null && reason !== 'out' ? reason : tookPart ? undefined : recusal?.ground
    return ground ? [{seat, ground}] : []
  })
  const absentees = pluckIds(members).filter((id) => came(id) && reasonAway(id) === 'out')
  const during = attendanceDuringItem(room, {id: item.id, closedAt: null, absentees: JSON.stringify(absentees)})
  const recusals = recused.map(({seat}) => ({memberId: seat.id, kept: 0, liftedAt: null}))
  const participants = listParticipants(during, recusals)
  const presiderId = statement.presider ?? setting.presiderId
  const challenges = setting.challenges
    .filter(
      (row) => row.key.startsWith(item.id) && (row.challenged ?? row.challengeGround ?? row.keepVotesFor) !== null,
    )
    .map((row) => ({
      ...row,
      seat: members.find(({id}) => id === row.challenged),
      unchallenged: members.length - recused.length - 1,
      /**
       * The saved ballot with the same member, ground and vote count as this form row. Undefined if the row is new or
       * was edited.
       */
      recorded: listChallengesWhereMemberStayed(proceedings, item.id).find(
        ({memberId, ground, keepVotesFor}) =>
          memberId === row.challenged && ground === row.challengeGround && keepVotesFor === row.keepVotesFor,
      ),
    }))
  return {
    item,
    challenges,
    statement,
    absentees,
    recused,
    room: during,
    participants,
    quorum: calculateRoomQuorum(during, recusals),
    presiderId,
    presider: findPresider(participants, {presiderId}),
    vote: toVoteInput(statement, pluckIds(participants)),
  }
}

/**
 * Converts an agenda item's result, as entered in the proceedings form, to the input that the live voting form would
 * submit. In a roll-call vote, every participant who is not marked as opposing or abstaining counts as in favour.
 */
function toVoteInput(statement: ProceedingsItemInput, participantIds: readonly string[]): VoteInput {
  const {outcome, opponents, abstainers, text, penalty} = statement
  const way = outcome === 'voted' ? (statement.way ?? 'show') : 'assent'
  const choiceOf = (id: string) => (opponents.includes(id) ? 'against' : abstainers.includes(id) ? 'abstain' : 'for')
  return {
    way,
    choices: way === 'by-name' ? participantIds.map((key) => ({key, choice: choiceOf(key)})) : [],
    for: statement.for,
    against: statement.against,
    abstained: statement.abstained,
    casting: way === 'assent' ? null : statement.casting,
    text,
    instead: way === 'assent' ? null : statement.instead,
    penalty,
  }
}
