import {can, type Tx} from '#core'
import {conflict, invalid, invalidField, type Problem} from '#lib'
import {listDeferredAgendaItems} from '../agenda/agenda-item.store.ts'
import {carryOverAgendaItems} from '../agenda/carry-over.ts'
import {addMinutesConfirmations} from '../agenda/confirmation-item.ts'
import type {MeetingTable} from '../tables.ts'
import type {MeetingInput, NewMeetingInput} from './meeting.fields.ts'
import {listMeetingDateProblems, listNewMeetingDateProblems} from './meeting.invariants.ts'
import {findLastMeetingNumber, findMeetingByNumber, lockCommitteeRow, meetings} from './meeting.store.ts'
import {isMeetingOver, meetingYearOf} from './meeting.ts'

/** The columns that say whether and how a meeting is held through electronic media. */
export const buildElectronicMeetingColumns = ({
  electronic,
  controls,
  link,
}: Pick<MeetingInput, 'electronic' | 'controls' | 'link'>) => ({
  electronic: electronic ? 1 : 0,
  electronicControls: electronic ? JSON.stringify(controls) : null,
  link: electronic ? (link ?? null) : null,
})

/**
 * Rejects a video conference URL for a meeting that is not marked as electronic. Without this check, the URL would be
 * discarded silently.
 */
export const validateOnlineMeetingUrl = ({electronic, link}: Pick<MeetingInput, 'electronic' | 'link'>): Problem[] =>
  link && !electronic ? [{field: 'link', message: {key: 'meeting.problem.linkNotElectronic'}}] : []

const timeAndPlaceColumns = (input: MeetingInput) => ({
  heldOn: input.heldOn,
  startsAt: input.startsAt,
  place: input.place,
  ...buildElectronicMeetingColumns(input),
})

export const validateMeetingPlace = ({place, electronic}: Pick<MeetingInput, 'place' | 'electronic'>): Problem[] =>
  place === null && !electronic ? [{field: 'place', message: {key: 'meeting.problem.noPlace'}}] : []

/**
 * Plans a meeting, with the next number of its year unless a number is given. The agenda starts with the minutes to
 * confirm and the items left undecided. The date may be in the past, for a meeting that is entered afterwards.
 * @returns the ID of the meeting
 */
export async function planMeeting(tx: Tx, input: NewMeetingInput): Promise<string> {
  const committee = input.committeeId === null ? undefined : await lockCommitteeRow(tx.db, input.committeeId)
  if (!committee || !can(tx.ability, 'edit', 'Committee', committee))
    throw invalidField('committeeId', 'form.choiceRequired')
  const failed = input.recallOf === null ? null : await requireFailedMeeting(tx, input.recallOf, committee.id)
  const problems = [...validateMeetingPlace(input), ...validateOnlineMeetingUrl(input)]
  const dates = {state: 'draft', heldOn: input.heldOn, failedOn: failed?.heldOn ?? null} as const
  problems.push(...listNewMeetingDateProblems(tx.today, committee, dates))
  const year = meetingYearOf(input.heldOn)
  const number = input.number ?? (await findLastMeetingNumber(tx.db, committee.id, year)) + 1
  if (await findMeetingByNumber(tx.db, committee.id, year, number))
    problems.push({field: 'number', message: {key: 'meeting.problem.numberTaken', values: {number, year}}})
  if (problems.length > 0) throw invalid(problems)
  const {id: committeeId, unitId} = committee
  const planned = {
    committeeId,
    unitId,
    number,
    year,
    ...timeAndPlaceColumns(input),
    state: 'draft',
    recallOf: failed?.id,
  } as const
  const id = await meetings.add(tx, null, {...planned, announcedBefore: 0, recallStated: 0}, 'planned')
  await addInitialAgendaItems(tx, await meetings.locked(tx, id, null))
  return id
}

async function requireFailedMeeting(tx: Tx, id: string, committeeId: string): Promise<MeetingTable> {
  const row = await meetings.one(tx.db, tx.ability, id)
  if (row?.committeeId !== committeeId || row.state !== 'failed')
    throw invalidField('recallOf', 'meeting.problem.notFailed')
  return row
}

/**
 * Starts a new meeting's agenda with business left from earlier meetings: minutes still to be confirmed, and deferred
 * items.
 */
async function addInitialAgendaItems(tx: Tx, row: MeetingTable): Promise<void> {
  await addMinutesConfirmations(tx, row)
  await carryOverAgendaItems(tx, row, await listDeferredAgendaItems(tx.db, row.committeeId, row.heldOn))
}

/**
 * Changes a draft meeting's number, date or place. Once the notice is sent, the meeting must be postponed or cancelled
 * instead, and the members are notified.
 */
export async function changeMeeting(tx: Tx, id: string, input: MeetingInput & {version: number}): Promise<void> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', input.version)
  if (row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
  const problems = [...validateMeetingPlace(input), ...validateOnlineMeetingUrl(input)]
  problems.push(...(await listMeetingDateProblems(tx, id, {heldOn: input.heldOn})))
  const year = meetingYearOf(input.heldOn)
  const typed = input.number ?? row.number
  // A meeting that moves to another year gets that year's next number, unless the user entered a new number.
  const number =
    year !== row.year && typed === row.number ? (await findLastMeetingNumber(tx.db, row.committeeId, year)) + 1 : typed
  const other = await findMeetingByNumber(tx.db, row.committeeId, year, number)
  if (other && other.id !== id)
    problems.push({field: 'number', message: {key: 'meeting.problem.numberTaken', values: {number, year}}})
  if (problems.length > 0) throw invalid(problems)
  await meetings.change(tx, row, {...timeAndPlaceColumns(input), number, year})
}

type CancellationInput = {reason: string; version: number}

/** Cancels a meeting that has not begun. Its agenda items wait for the next meeting. */
export async function cancelMeeting(tx: Tx, id: string, {reason, version}: CancellationInput): Promise<MeetingTable> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', version)
  if (isMeetingOver(row)) throw conflict('meeting.problem.over')
  if (row.state === 'open') throw conflict('meeting.problem.goingOn')
  await meetings.change(tx, row, {state: 'cancelled', endedReason: reason}, 'cancelled', {reason})
  return row
}
