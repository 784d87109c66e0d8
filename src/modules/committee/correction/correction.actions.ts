import type {Reader, Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {bangkokDateTime, bangkokInstant} from '#thai'
import {lockEditableAgendaItem} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {renumberMinutesConfirmations} from '../agenda/confirmation-item.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {removeResolutionWithTasks} from '../from-paper/past-resolution.actions.ts'
import {agendaTemplate} from '../meeting/agenda.paper.ts'
import {invitationTemplate} from '../meeting/invitation.paper.ts'
import {findMeetingByNumber, type MeetingRow, meetings} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, wasRecordedLiveAtMeeting} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {proposeMinutesCompletionDate} from '../minutes/completion.actions.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {indexResolutionTexts} from '../register/search.store.ts'
import {summarizeChallengeBallots} from '../resolution/resolution.actions.ts'
import type {VoteInput} from '../resolution/resolution.fields.ts'
import {findAgendaItemResolution, listResolutionBallots, resolutions} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {validateResolutionWording} from '../resolution/resolution-wording.ts'
import {tallyVote, toVotesByMember} from '../resolution/vote.ts'
import {assertMinutesUnconfirmed} from '../room/item-in-room.actions.ts'
import {buildConflictRefusal, lockMeetingWithAttendance} from '../room/room.actions.ts'
import {calculateRoomQuorum, listClosedItemParticipants, parseItemAbsenteeIds} from '../room/sitting.ts'
import type {AgendaItemTable, AttendanceTable, MeetingTable, ResolutionTable} from '../tables.ts'
import type {MeetingNumberInput, MeetingRecordInput, MeetingSafeguardsCorrectionInput} from './correction.fields.ts'
import {findConfirmedMinutes, isResolutionCitedInOrder, replaceAttendance, replaceBallots} from './correction.store.ts'
import {isInsideTimeRange, rescaleMeetingTime} from './correction.ts'
import {recountVotersWithInterestConflict} from './item-correction.actions.ts'

/**
 * Locks an ended meeting for correction, and returns it with its recorded start and end times.
 * @throws Refusal conflict: the meeting has not ended, or its minutes are confirmed
 */
async function lockEndedMeeting(tx: Tx, id: string) {
  const read = await lockMeetingWithAttendance(tx, id)
  const {openedAt, endedAt, state} = read.row
  if (state !== 'ended' || openedAt === null || endedAt === null) throw conflict('minutes.problem.notEnded')
  await assertMinutesUnconfirmed(tx, id)
  return {...read, was: {from: openedAt, to: endedAt}}
}

/**
 * Corrects a meeting's start and end times, attendance and presiding member.
 * @throws Refusal conflict; invalid at `ended`, or at `came` if the attendees do not form a quorum
 */
export const meetingRecordCorrection = meetings.correction({
  action: 'edit',
  async apply(tx, {id}, input: MeetingRecordInput) {
    const {opened, ended, came, stayed, reason} = input
    const {row, room, was} = await lockEndedMeeting(tx, id)
    if (ended <= opened) throw invalidField('ended', 'correction.problem.endsBefore')
    // The form has no seconds, so an unchanged time keeps its stored seconds.
    const typed = (hour: string, at: string) =>
      bangkokDateTime(at) === bangkokDateTime(bangkokInstant(row.heldOn, hour)) ? at : bangkokInstant(row.heldOn, hour)
    const is = {from: typed(opened, was.from), to: typed(ended, was.to)}
    const {seats} = room
    const presiderId = input.presiderId ?? row.presiderId
    const isOtherPresider = presiderId !== row.presiderId
    if (isOtherPresider && !seats.some((seat) => seat.id === presiderId && seat.counts && came.includes(seat.id)))
      throw invalidField('presiderId', 'room.problem.chooseThere')
    const all = await listAllAgendaItems(tx.db, id)
    const attendance = room.stays
      .filter(({memberId}) => came.includes(memberId))
      .map((stay) => (stayed.includes(stay.memberId) ? {...stay, arrivedAt: was.from, leftAt: was.to} : stay))
    const moments = [
      ...attendance.flatMap((it) => [it.arrivedAt, it.leftAt]),
      ...all.flatMap((it) => [it.openedAt, it.closedAt]),
    ]
    // The minutes print the times at which people left. The times recorded during the meeting therefore stay unchanged
    // if they all lie between the corrected start and end. Otherwise they are rescaled to fit.
    const fits = moments.every((at) => !isInsideTimeRange(at, was) || isInsideTimeRange(at, is))
    const moved = (at: string) => (fits && isInsideTimeRange(at, was) ? at : rescaleMeetingTime(at, was, is))
    const stays = attendance.map((stay) => ({
      ...stay,
      arrivedAt: moved(stay.arrivedAt),
      leftAt: moved(stay.leftAt ?? was.to),
    }))
    const added = seats
      .filter((seat) => came.includes(seat.id) && !stays.some(({memberId}) => memberId === seat.id))
      .map(({id: memberId}) => buildAttendanceRow(row, memberId, is))
    const there = [...stays, ...added].map((stay) => ({...stay, leftAt: null}))
    const {holds, present, needed, entitled: members} = calculateRoomQuorum({...room, seats, stays: there})
    if (!holds) throw invalidField('came', 'room.problem.noQuorum', {present, needed})

    await replaceAttendance(tx.db, id, [...stays, ...added])
    for (const item of all) {
      const {openedAt, closedAt} = item
      const chosen = item.presiderId === row.presiderId && {presiderId}
      const absentees = parseItemAbsenteeIds(item)?.filter((memberId) => !stayed.includes(memberId))
      if (openedAt ?? closedAt)
        await agendaItems.update(tx, item, {
          openedAt: openedAt && moved(openedAt),
          closedAt: closedAt && moved(closedAt),
          ...chosen,
          ...(absentees && {absentees: JSON.stringify(absentees)}),
        })
    }
    const names = (ids: readonly string[]) =>
      seats
        .filter(({id: seat}) => ids.includes(seat))
        .map(({name}) => name)
        .join(', ')
    if (isOtherPresider) meetings.tell(tx, row, 'presider-chosen', {after: {name: names([presiderId ?? ''])}, reason})
    const hours = fits && row.hours === null ? null : 'moved'
    const corrected = {openedAt: is.from, endedAt: is.to, members, present, presiderId, hours} as const
    await meetings.change(tx, row, corrected, 'record-corrected', {
      before: {present: names(room.stays.map(({memberId}) => memberId))},
      after: {present: names(came), ...(stayed.length > 0 && {stayed: names(stayed)})},
      reason,
    })
    if (!wasRecordedLiveAtMeeting(row, row.endedAt)) await proposeMinutesCompletionDate(tx, row)
    // After attendance is corrected, the number of members present is updated automatically only for resolutions passed
    // without a vote count. Where votes were counted, the secretary must correct the figures, because only the
    // secretary knows how the members voted.
    const sitting = await loadLiveMeeting(tx, row, tx)
    for (const item of sitting.items) {
      const vote = sitting.resolutions.find(({itemId, way}) => itemId === item.id && way === 'assent')
      const present = listClosedItemParticipants(sitting, item, sitting.recusals).length
      if (vote && present > 0 && present !== vote.present)
        await resolutions.change(tx, vote, {present}, 'corrected', {reason})
      await recountVotersWithInterestConflict(tx, sitting, item, reason)
    }
  },
})

const buildAttendanceRow = (
  {id}: MeetingRow,
  memberId: string,
  {from, to}: {from: string; to: string},
): AttendanceTable => ({
  id: newId(),
  meetingId: id,
  memberId,
  arrivedAt: from,
  leftAt: to,
  substitute: null,
  version: 1,
})

type CorrectedVote = Omit<VoteInput, 'text' | 'penalty'> & {text: string; reason: string | undefined; version: number}

/**
 * Corrects the vote and the resolution's text for an agenda item.
 * @throws Refusal conflict; invalid: the votes do not add up
 */
export async function correctVote(tx: Tx, id: string, itemId: string, input: CorrectedVote): Promise<void> {
  const room = await loadLiveMeeting(tx, (await lockMeetingWithAttendance(tx, id)).row, tx)
  await assertMinutesUnconfirmed(tx, id)
  const item = await lockEditableAgendaItem(tx, id, itemId, input.version)
  const resolution = orNotFound(await findAgendaItemResolution(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  const recusals = await listItemRecusals(tx.db, [itemId])
  const present = listClosedItemParticipants(room, item, recusals).map((seat) => seat.id)
  if (present.length === 0) throw buildConflictRefusal('room.problem.noQuorum', {present: 0, needed: 1})
  const counted = tallyVote({...input, choices: toVotesByMember(input)}, present)
  if ('problems' in counted)
    throw invalid(counted.problems.map(({field, key, values = {}}) => ({field, message: {key, values}})))
  const {tally} = counted
  const vote = {
    way: input.way,
    // Recounted, because attendance or recusals may have been corrected since the vote.
    present: present.length,
    entitled: calculateRoomQuorum(room, recusals).entitled,
    votesFor: tally.for,
    votesAgainst: tally.against,
    abstained: tally.abstained,
    casting: tally.casting,
    ...summarizeChallengeBallots(recusals, present),
    ...validateResolutionWording({text: input.text, instead: input.instead, carried: tally.carried ? 1 : 0}, item),
  }
  await resolutions.change(tx, resolution, vote, 'corrected', input.reason ? {reason: input.reason} : {})
  // Only a vote by name records how members voted. After another kind of vote, only dissenters are named.
  const named = (await listResolutionBallots(tx.db, resolution.id)).filter(
    ({memberId, reason}) => present.includes(memberId) && reason !== null && input.way !== 'assent',
  )
  const choices =
    input.way === 'by-name' ? toVotesByMember(input) : new Map(named.map((it) => [it.memberId, it.choice]))
  await replaceBallots(tx.db, resolution.id, choices)
  await agendaItems.update(tx, item, {resolution: input.text})
  await indexResolutionTexts(tx.db, resolution.resolvedOn, [input.text, input.instead ?? ''])
}

/**
 * Corrects a meeting's number. Letters that were already issued keep the old number.
 * @throws Refusal conflict; invalid at `number`
 */
export const meetingNumberCorrection = meetings.correction({
  action: 'edit',
  async apply(tx, row, {number, reason}: MeetingNumberInput, {deps}) {
    if (isMeetingFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
    await assertMinutesUnconfirmed(tx, row.id)
    if (number === row.number) throw invalidField('number', 'correction.problem.sameNumber')
    if (await findMeetingByNumber(tx.db, row.committeeId, row.year, number))
      throw invalidField('number', 'meeting.problem.numberTaken', {number, year: row.year})
    await meetings.change(tx, row, {number}, 'changed', {reason})
    await renumberMinutesConfirmations(tx, row, number)
    if (row.state === 'called')
      for (const paper of [invitationTemplate, agendaTemplate])
        await archiveIssuedDocument(tx, deps, paper, row.id, {on: tx.today, reason, isSamePaper: true})
  },
})

/**
 * Corrects the controls recorded for an electronic meeting. This is allowed after the minutes are confirmed, because
 * they do not list the controls.
 */
export const onlineMeetingSafeguardsCorrection = meetings.correction({
  action: 'edit',
  guard(_, {electronic}) {
    if (electronic !== 1) throw conflict('correction.problem.notElectronic')
  },
  apply: (tx, row, {controls, missingControls, reason}: MeetingSafeguardsCorrectionInput) =>
    meetings.change(
      tx,
      row,
      {
        electronicControls: JSON.stringify(controls),
        missingControls: missingControls.length > 0 ? JSON.stringify(missingControls) : null,
      },
      'changed',
      {reason},
    ),
})

type Decided = {row: MeetingTable; item: AgendaItemTable; resolution: ResolutionTable}

/**
 * Asserts that a resolution can be withdrawn.
 * @throws Refusal conflict: another record depends on the resolution, or the meeting is not open, so the item could not
 * be decided again
 */
export async function assertResolutionWithdrawable(db: Reader, decided: Decided): Promise<void> {
  await assertResolutionUnused(db, decided)
  const {row} = decided
  const remedy = {label: 'proceedings.correct', href: proceedingsPath(row.id)}
  if (row.state !== 'open') throw conflict('correction.problem.meetingFirst', {remedy})
}

/**
 * Asserts that a resolution has not taken effect or been cited elsewhere.
 * @throws Refusal conflict: the resolution is from paper, or another record depends on it
 */
export async function assertResolutionUnused(db: Reader, {item, resolution}: Omit<Decided, 'row'>): Promise<void> {
  if (resolution.way === 'minutes') throw conflict('pastMeeting.problem.onPaper')
  // A complaint case stores its own copy of the committee's resolution. That copy is updated when the resolution is
  // corrected, but would remain if the resolution were withdrawn, so withdrawal is refused.
  if (item.sourceSubject === 'DocketStep' || (item.sourceId && (await findConfirmedMinutes(db, item.sourceId))))
    throw conflict('correction.problem.tookEffect')
  if (await isResolutionCitedInOrder(db, resolution.id)) throw conflict('correction.problem.cited')
}

/**
 * Withdraws a resolution that was entered on the wrong item. The item returns to `waiting`, so that the correct item
 * can be opened.
 * @throws Refusal not-found; conflict
 */
export async function withdrawVote(tx: Tx, meetingId: string, itemId: string, reason: string, version: number) {
  const {row} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, itemId, version)
  const resolution = orNotFound(await findAgendaItemResolution(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  await assertMinutesUnconfirmed(tx, meetingId)
  await assertResolutionWithdrawable(tx.db, {row, item, resolution})
  await replaceBallots(tx.db, resolution.id, new Map())
  await removeResolutionWithTasks(tx, resolution, reason)
  const waiting = {state: 'waiting', openedAt: null, closedAt: null, resolution: null} as const
  await agendaItems.change(tx, item, waiting, 'vote-withdrawn', {reason})
}
