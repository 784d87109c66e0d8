import type {Reader, Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {bangkokInstant, bangkokMinute} from '#thai'
import {editableItem} from '../agenda/agenda-item.actions.ts'
import {allItems, items} from '../agenda/agenda-item.store.ts'
import {renumberConfirmations} from '../agenda/confirmation-item.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {removeWithTasks} from '../from-paper/past-resolution.actions.ts'
import {agenda} from '../meeting/agenda.paper.ts'
import {invitation} from '../meeting/invitation.paper.ts'
import {type MeetingRow, meetingNumbered, meetings} from '../meeting/meeting.store.ts'
import {isFromPaper, isRealTime} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {noteAddedPart} from '../minutes/completion.actions.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {shelveResolution} from '../register/search.store.ts'
import {checkedWording} from '../resolution/decided.ts'
import {letStay} from '../resolution/resolution.actions.ts'
import {ballotsOf, resolutionOfItem, resolutions} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {choicesIn, tallyOf} from '../resolution/vote.ts'
import {assertUnconfirmed} from '../room/item-in-room.actions.ts'
import {refused, roomOf} from '../room/room.actions.ts'
import {quorumIn, statedAbsentees, tookPart} from '../room/sitting.ts'
import type {AgendaItemTable, AttendanceTable, MeetingTable, ResolutionTable} from '../tables.ts'
import type {ControlsInput, NumberInput, RecordInput, VoteCorrection} from './correction.fields.ts'
import {confirmedMinutesOf, isCitedInOrder, replaceBallots, replaceStays} from './correction.store.ts'
import {isWithin, movedInto} from './correction.ts'
import {recountConflicts} from './item-correction.actions.ts'

/**
 * Locks an ended meeting for correction, and returns it with its recorded start and end times.
 * @throws Refusal conflict: the meeting has not ended, or its minutes are confirmed
 */
async function endedMeeting(tx: Tx, id: string) {
  const read = await roomOf(tx, id)
  const {openedAt, endedAt, state} = read.row
  if (state !== 'ended' || openedAt === null || endedAt === null) throw conflict('minutes.problem.notEnded')
  await assertUnconfirmed(tx, id)
  return {...read, was: {from: openedAt, to: endedAt}}
}

/**
 * Corrects a meeting's start and end times, attendance and presiding member.
 * @throws Refusal conflict; invalid at `ended`, or at `came` if the attendees do not form a quorum
 */
export const recordCorrection = meetings.correction({
  action: 'edit',
  async apply(tx, {id}, input: RecordInput) {
    const {opened, ended, came, stayed, reason} = input
    const {row, room, was} = await endedMeeting(tx, id)
    if (ended <= opened) throw invalidField('ended', 'correction.problem.endsBefore')
    // The form has no seconds, so an unchanged time keeps its stored seconds.
    const typed = (hour: string, at: string) =>
      bangkokMinute(at) === bangkokMinute(bangkokInstant(row.heldOn, hour)) ? at : bangkokInstant(row.heldOn, hour)
    const is = {from: typed(opened, was.from), to: typed(ended, was.to)}
    const seats = await seatsOn(
      tx.db,
      row.committeeId,
      row.heldOn,
      room.stays.map(({memberId}) => memberId),
    )
    const presiderId = input.presiderId ?? row.presiderId
    const isOtherPresider = presiderId !== row.presiderId
    if (isOtherPresider && !seats.some((seat) => seat.id === presiderId && seat.counts && came.includes(seat.id)))
      throw invalidField('presiderId', 'room.problem.chooseThere')
    const all = await allItems(tx.db, id)
    const attendance = room.stays
      .filter(({memberId}) => came.includes(memberId))
      .map((stay) => (stayed.includes(stay.memberId) ? {...stay, arrivedAt: was.from, leftAt: was.to} : stay))
    const moments = [
      ...attendance.flatMap((it) => [it.arrivedAt, it.leftAt]),
      ...all.flatMap((it) => [it.openedAt, it.closedAt]),
    ]
    // The minutes show when people left, so recorded times are kept if they all fit within the corrected start and end.
    const fits = moments.every((at) => !isWithin(at, was) || isWithin(at, is))
    const moved = (at: string) => (fits && isWithin(at, was) ? at : movedInto(at, was, is))
    const stays = attendance.map((stay) => ({
      ...stay,
      arrivedAt: moved(stay.arrivedAt),
      leftAt: moved(stay.leftAt ?? was.to),
    }))
    const added = seats
      .filter((seat) => came.includes(seat.id) && !stays.some(({memberId}) => memberId === seat.id))
      .map(({id: memberId}) => stayOf(row, memberId, is))
    const there = [...stays, ...added].map((stay) => ({...stay, leftAt: null}))
    const {holds, present, needed, entitled: members} = quorumIn({...room, seats, stays: there})
    if (!holds) throw invalidField('came', 'room.problem.noQuorum', {present, needed})

    await replaceStays(tx.db, id, [...stays, ...added])
    for (const item of all) {
      const {openedAt, closedAt} = item
      const chosen = item.presiderId === row.presiderId && {presiderId}
      const absentees = statedAbsentees(item)?.filter((memberId) => !stayed.includes(memberId))
      if (openedAt ?? closedAt)
        await items.update(tx, item, {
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
    if (!isRealTime(row, row.endedAt)) await noteAddedPart(tx, id)
    // Only decisions by assent get the new attendance automatically. The secretary corrects counted votes, because only
    // the secretary knows how the members voted.
    const sitting = await readSitting(tx, row, tx)
    for (const item of sitting.items) {
      const vote = sitting.resolutions.find(({itemId, way}) => itemId === item.id && way === 'assent')
      const present = tookPart(sitting, item, sitting.recusals).length
      if (vote && present > 0 && present !== vote.present)
        await resolutions.change(tx, vote, {present}, 'corrected', {reason})
      await recountConflicts(tx, sitting, item, reason)
    }
  },
})

const stayOf = ({id}: MeetingRow, memberId: string, {from, to}: {from: string; to: string}): AttendanceTable => ({
  id: newId(),
  meetingId: id,
  memberId,
  arrivedAt: from,
  leftAt: to,
  substitute: null,
  version: 1,
})

type CorrectedVote = Omit<VoteCorrection, 'reason'> & {reason: string | undefined}

/**
 * Corrects the vote and the resolution's text for an agenda item.
 * @throws Refusal conflict; invalid: the votes do not add up
 */
export async function correctVote(tx: Tx, id: string, itemId: string, input: CorrectedVote): Promise<void> {
  const room = await readSitting(tx, (await roomOf(tx, id)).row, tx)
  await assertUnconfirmed(tx, id)
  const item = await editableItem(tx, id, itemId, input.version)
  const resolution = orNotFound(await resolutionOfItem(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  const recusals = await recusalsOf(tx.db, [itemId])
  const present = tookPart(room, item, recusals).map((seat) => seat.id)
  if (present.length === 0) throw refused('room.problem.noQuorum', {present: 0, needed: 1})
  const counted = tallyOf({...input, choices: choicesIn(input)}, present)
  if ('problems' in counted)
    throw invalid(counted.problems.map(({field, key, values = {}}) => ({field, message: {key, values}})))
  const {tally} = counted
  const vote = {
    way: input.way,
    // Recounted, because attendance or recusals may have been corrected since the vote.
    present: present.length,
    entitled: quorumIn(room, recusals).entitled,
    votesFor: tally.for,
    votesAgainst: tally.against,
    abstained: tally.abstained,
    casting: tally.casting,
    ...letStay(recusals, present),
    ...checkedWording({text: input.text, instead: input.instead, carried: tally.carried ? 1 : 0}, item),
  }
  await resolutions.change(tx, resolution, vote, 'corrected', input.reason ? {reason: input.reason} : {})
  // Only a vote by name records how members voted. After another kind of vote, only dissenters are named.
  const named = (await ballotsOf(tx.db, resolution.id)).filter(
    ({memberId, reason}) => present.includes(memberId) && reason !== null && input.way !== 'assent',
  )
  const choices = input.way === 'by-name' ? choicesIn(input) : new Map(named.map((it) => [it.memberId, it.choice]))
  await replaceBallots(tx.db, resolution.id, choices)
  await items.update(tx, item, {resolution: input.text})
  await shelveResolution(tx.db, resolution.resolvedOn, [input.text, input.instead ?? ''])
}

/**
 * Corrects a meeting's number. Letters that were already issued keep the old number.
 * @throws Refusal conflict; invalid at `number`
 */
export const numberCorrection = meetings.correction({
  action: 'edit',
  async apply(tx, row, {number, reason}: NumberInput, {deps}) {
    if (isFromPaper(row)) throw conflict('pastMeeting.problem.onPaper')
    await assertUnconfirmed(tx, row.id)
    if (number === row.number) throw invalidField('number', 'correction.problem.sameNumber')
    if (await meetingNumbered(tx.db, row.committeeId, row.year, number))
      throw invalidField('number', 'meeting.problem.numberTaken', {number, year: row.year})
    await meetings.change(tx, row, {number}, 'changed', {reason})
    await renumberConfirmations(tx, row, number)
    if (row.state === 'called')
      for (const paper of [invitation, agenda])
        await archiveIssued(tx, deps, paper, row.id, {on: tx.today, reason, isSamePaper: true})
  },
})

/**
 * Corrects the controls recorded for an electronic meeting. This is allowed after the minutes are confirmed, because
 * they do not list the controls.
 */
export const controlsCorrection = meetings.correction({
  action: 'edit',
  guard(_, {electronic}) {
    if (electronic !== 1) throw conflict('correction.problem.notElectronic')
  },
  apply: (tx, row, {controls, reason}: ControlsInput) =>
    meetings.change(tx, row, {electronicControls: JSON.stringify(controls)}, 'changed', {reason}),
})


type Decided = {row: MeetingTable; item: AgendaItemTable; resolution: ResolutionTable}

/**
 * Asserts that a resolution can be withdrawn.
 * @throws Refusal conflict: another record depends on the resolution, or the meeting is not open, so the item could not
 * be decided again
 */
export async function requireWithdrawable(db: Reader, decided: Decided): Promise<void> {
  await requireUnused(db, decided)
  const {row} = decided
  const remedy = {label: 'proceedings.correct', href: proceedingsPath(row.id)}
  if (row.state !== 'open') throw conflict('correction.problem.meetingFirst', {remedy})
}

/**
 * Asserts that a resolution has not taken effect or been cited elsewhere.
 * @throws Refusal conflict: the resolution is from paper, or another record depends on it
 */
export async function requireUnused(db: Reader, {item, resolution}: Omit<Decided, 'row'>): Promise<void> {
  if (resolution.way === 'minutes') throw conflict('pastMeeting.problem.onPaper')
  // A complaint case copies the resolution into one of its steps, and that copy follows corrections but not a
  // withdrawal.
  if (item.sourceSubject === 'DocketStep' || (item.sourceId && (await confirmedMinutesOf(db, item.sourceId))))
    throw conflict('correction.problem.tookEffect')
  if (await isCitedInOrder(db, resolution.id)) throw conflict('correction.problem.cited')
}

/**
 * Withdraws a resolution that was entered on the wrong item. The item returns to `waiting`, so that the correct item
 * can be opened.
 * @throws Refusal not-found; conflict
 */
export async function withdrawVote(tx: Tx, meetingId: string, itemId: string, reason: string, version: number) {
  const {row} = await roomOf(tx, meetingId)
  const item = await editableItem(tx, meetingId, itemId, version)
  const resolution = orNotFound(await resolutionOfItem(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  await assertUnconfirmed(tx, meetingId)
  await requireWithdrawable(tx.db, {row, item, resolution})
  await replaceBallots(tx.db, resolution.id, new Map())
  await removeWithTasks(tx, resolution, reason)
  const waiting = {state: 'waiting', openedAt: null, closedAt: null, resolution: null} as const
  await items.change(tx, item, waiting, 'vote-withdrawn', {reason})
}
