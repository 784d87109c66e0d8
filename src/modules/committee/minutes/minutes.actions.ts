// The form fields and actions of minutes, from drafting to confirmation.
import {assertVersionUnchanged, type Deps, insertOrRejectDuplicate, systemActor, type Tx, translator} from '#core'
import {conflict, forbidden, invalidField, notFound, orNotFound, pluckIds} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {correctionReason, field, type Input, type VersionedInput} from '#web'
import {findVisibleAgendaItem} from '../agenda/agenda-item.store.ts'
import {agendaItemSubject, parseNameLines} from '../agenda/agenda-item.ts'
import {withdrawMinutesConfirmations} from '../agenda/confirmation-item.ts'
import {findMismatchedVotes} from '../correction/mismatched-votes.ts'
import {meetings, visibleMeeting} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper} from '../meeting/meeting.ts'
import {loadFullMeetingData} from '../meeting/meeting-file.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {deleteProceedingsDrafts} from '../proceedings/draft.store.ts'
import {findAgendaItemResolution} from '../resolution/resolution.store.ts'
import {buildConflictRefusal} from '../room/room.actions.ts'
import type {MeetingTable, MinutesTable} from '../tables.ts'
import {
  findMinutesOfMeeting,
  listBallotsOfResolutions,
  listMinutesToConfirm,
  listPossibleMinutesConfirmationMeetings,
  listTasksOfResolutions,
  listUnansweredMinutesRemarks,
  type MinutesComment,
  minutesEntity,
  minutesRemarks,
  visibleMinutes,
} from './minutes.store.ts'
import {describeAdoptedCorrections, minutesSubject} from './minutes.ts'
import {
  buildMinutesDocument,
  hashOfMinutes,
  pickMinutesOpeningAndClosing,
  readMinutesDocument,
} from './minutes-document.ts'

export const minutesFields = {
  guests: field.textarea(8000, {help: 'minutes.field.guestsHelp', optional: true}),
  opening: field.textarea(20_000, {optional: true, rows: 6}),
  closing: field.textarea(20_000, {optional: true}),
  takenBy: field.text(240),
  checkedBy: field.text(240, {optional: true}),
}
type MinutesInput = VersionedInput<typeof minutesFields>

export const minutesCommentFields = {
  itemId: field.reference({label: 'minutes.field.item', optional: true, blank: 'minutes.field.whole'}),
  text: field.textarea(8000, {rows: 6}),
}
type CommentInput = Input<typeof minutesCommentFields>

export const remarkAnswerFields = {answer: field.textarea(8000)}
type AnswerInput = VersionedInput<typeof remarkAnswerFields>

export const minutesConfirmationFields = {
  meetingId: field.reference({label: 'minutes.field.meeting', help: 'minutes.field.meetingHelp'}),
  corrections: field.textarea(20_000, {help: 'minutes.field.correctionsHelp', optional: true, rows: 6}),
}
type ConfirmationInput = VersionedInput<typeof minutesConfirmationFields>

/**
 * Checks that minutes can be written for the meeting.
 * @throws Refusal conflict: the meeting has not ended, or its minutes are on paper
 */
export function assertMeetingNeedsMinutes(meeting: MeetingTable): void {
  if (meeting.state !== 'ended') throw conflict('minutes.problem.notEnded')
  if (isMeetingFromPaper(meeting)) throw conflict('pastMeeting.problem.onPaper')
}

/**
 * Creates the draft minutes of a meeting.
 * @throws Refusal conflict: the meeting has not ended, or its minutes already exist
 */
export async function createDraftMinutes(tx: Tx, meetingId: string, completedOn = tx.today): Promise<void> {
  const meeting = await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  assertMeetingNeedsMinutes(meeting)
  const {committeeId, unitId} = meeting
  const begun = {meetingId, committeeId, unitId, state: 'draft', takenBy: tx.actor.name, completedOn} as const
  await insertOrRejectDuplicate({execute: () => minutesEntity.add(tx, null, begun, 'begun')}, () =>
    conflict('minutes.problem.there'),
  )
}

export const minutesCompletionFields = {
  completedOn: field.actDay(),
  reason: field.textarea(2000, {...correctionReason.widget, optional: true}),
}

/**
 * Records the date on which a meeting's minutes were completed, creating the minutes if none exist. The date is not
 * part of their text, so it can still be corrected after they are confirmed.
 * @throws Refusal forbidden; conflict; invalid at `completedOn`
 */
export async function recordMinutesCompletion(
  tx: Tx,
  meetingId: string,
  {completedOn, reason, version}: VersionedInput<typeof minutesCompletionFields>,
): Promise<void> {
  const meeting = await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  tx.require('edit', minutesSubject, {unitId: meeting.unitId})
  assertMeetingNeedsMinutes(meeting)
  const minutes = await visibleMinutes(tx.db, tx.ability, meetingId)
  if (minutes) assertVersionUnchanged(minutes, version)
  else await createDraftMinutes(tx, meetingId, completedOn)
  const row = minutes ?? orNotFound(await findMinutesOfMeeting(tx.db, meetingId))
  await minutesEntity.change(tx, row, {completedOn}, 'completion-stated', reason ? {reason} : {})
}

type EditableMinutes = {meeting: MeetingTable; row: MinutesTable}

/**
 * Locks minutes for a change by the secretary.
 * @throws Refusal not-found, forbidden; conflict: somebody has changed them since this `version`, or they are confirmed
 */
async function lockEditableMinutes(tx: Tx, meetingId: string, version: number | null): Promise<EditableMinutes> {
  const meeting = await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  const seen = orNotFound(await visibleMinutes(tx.db, tx.ability, meetingId))
  const row = await minutesEntity.lockForUpdate(tx, seen.id, 'edit', null)
  if (row.state === 'confirmed') throw conflict('minutes.problem.confirmed')
  if (version !== null) assertVersionUnchanged(row, version)
  return {meeting, row}
}

export async function editMinutes(tx: Tx, meetingId: string, {version, ...input}: MinutesInput): Promise<void> {
  const {row} = await lockEditableMinutes(tx, meetingId, version)
  const sent = row.document === null ? null : readMinutesDocument(row.document)
  const staff = sent?.attending.filter((line) => !parseNameLines(row.guests).includes(line)) ?? []
  const document =
    sent &&
    JSON.stringify({
      ...sent,
      ...pickMinutesOpeningAndClosing(input),
      attending: [...staff, ...parseNameLines(input.guests)],
    })
  await minutesEntity.change(tx, row, {...input, document}, 'edited')
}

async function assertVotesMatchAttendance({db}: Tx, deps: Deps, meetingId: string): Promise<void> {
  const {numbers} = await findMismatchedVotes(deps, db, meetingId)
  if (numbers) throw buildConflictRefusal('minutes.problem.mismatched', {numbers})
}

/** Lets the members read and comment on the minutes, and stores the text as it was sent. */
export async function sendMinutes(tx: Tx, deps: Deps, meetingId: string): Promise<void> {
  const {meeting, row} = await lockEditableMinutes(tx, meetingId, null)
  if (meeting.state !== 'ended') throw conflict('minutes.problem.notEnded')
  if (row.state !== 'draft') throw conflict('minutes.problem.sent')
  await assertVotesMatchAttendance(tx, deps, meetingId)
  const document = JSON.stringify(await buildFullMinutes(tx, deps, row))
  await minutesEntity.change(tx, row, {state: 'sent', sentOn: tx.today, document}, 'sent')
}

/** Records that the secretary has seen that the sent minutes were updated from the meeting's records. */
export async function noteMinutesUpdate(tx: Tx, meetingId: string): Promise<void> {
  minutesEntity.tell(tx, (await lockEditableMinutes(tx, meetingId, null)).row, 'update-noted', {})
}

/**
 * Adds a member's remark on the minutes or on one of their items.
 * @throws Refusal forbidden: the user is not a member; conflict: the user was not a member on the meeting's date, or
 * the minutes are not open for remarks
 */
export async function commentOnMinutes(tx: Tx, meetingId: string, {itemId, text}: CommentInput): Promise<void> {
  const seen = await visibleMinutes(tx.db, tx.ability, meetingId)
  const meeting = await visibleMeeting(tx.db, tx.ability, meetingId)
  if (!seen || !meeting) throw notFound()
  const row = await minutesEntity.locked(tx, seen.id, null)
  if (row.state !== 'sent') throw conflict('minutes.problem.notOpenForRemarks')
  tx.require('comment', minutesSubject, row)
  const seats = await listSeatsOnDate(tx.db, row.committeeId, meeting.heldOn)
  const member = seats.find(({accountId}) => accountId !== null && accountId === tx.actor.accountId)
  if (!member) throw conflict('minutes.problem.notThatDay')
  if (itemId !== null && !(await findVisibleAgendaItem(tx.db, tx.ability, meetingId, itemId)))
    throw invalidField('itemId', 'form.choiceUnknown')
  await minutesRemarks.add(tx, {minutesId: row.id, memberId: member.id, itemId, text}, 'remarked', {unitId: row.unitId})
}

/**
 * Withdraws the user's own remark on the minutes, together with its answer.
 * @throws Refusal forbidden; conflict: the minutes are confirmed
 */
export async function withdrawMinutesRemark(
  tx: Tx,
  {id, minutesId, accountId}: MinutesComment,
  reason: string,
): Promise<void> {
  if (accountId !== tx.actor.accountId) throw forbidden()
  const row = await minutesEntity.locked(tx, minutesId, null)
  if (row.state !== 'sent') throw conflict('minutes.problem.notOpenForRemarks')
  tx.require('comment', minutesSubject, row)
  const remark = await minutesRemarks.locked(tx, id, null)
  const before = {remark: remark.text, ...(remark.answer && {remarkAnswer: remark.answer})}
  await minutesRemarks.remove(tx, remark, 'remark-withdrawn', {
    ...remarkEventSubject(remark),
    unitId: row.unitId,
    before,
    reason,
  })
}

/**
 * Chooses whether the text of a member's remark is logged in the history of the minutes or of an agenda item. A remark
 * about one item goes into that item's history, so that members who are recused from the item cannot read it.
 */
const remarkEventSubject = ({itemId}: Pick<MinutesComment, 'itemId'>) =>
  itemId === null ? {} : {subject: agendaItemSubject, subjectId: itemId}

export async function answerMinutesRemark(
  tx: Tx,
  meetingId: string,
  commentId: string,
  {answer, version}: AnswerInput,
): Promise<void> {
  const {row} = await lockEditableMinutes(tx, meetingId, null)
  const remark = await minutesRemarks.locked(tx, commentId, null)
  if (remark.minutesId !== row.id) throw notFound()
  if (remark.itemId && !(await findVisibleAgendaItem(tx.db, tx.ability, meetingId, remark.itemId))) throw notFound()
  assertVersionUnchanged(remark, version)
  const correction = remark.answer && {
    ...remarkEventSubject(remark),
    before: {remarkAnswer: remark.answer},
    after: {remarkAnswer: answer},
  }
  await minutesRemarks.change(tx, remark, {answer}, 'answered', {unitId: row.unitId, ...correction})
}

/**
 * Records that a later meeting confirmed the minutes. Their text is stored as it stands, so that later changes to other
 * records no longer affect it.
 * @throws Refusal conflict: a remark has no answer yet; invalid at `meetingId`: not a later meeting of the committee
 */
export async function confirmMinutes(
  tx: Tx,
  deps: Deps,
  meetingId: string,
  {version, ...input}: ConfirmationInput,
): Promise<void> {
  const {meeting, row} = await lockEditableMinutes(tx, meetingId, version)
  if (row.state !== 'sent') throw conflict('minutes.problem.notSent')
  if ((await listUnansweredMinutesRemarks(tx.db, row.id)).length > 0) throw conflict('minutes.problem.unanswered')
  await assertVotesMatchAttendance(tx, deps, meetingId)
  const at = (await listPossibleMinutesConfirmationMeetings(tx.db, meeting)).find(({id}) => id === input.meetingId)
  if (!at) throw invalidField('meetingId', 'form.choiceUnknown')
  const document = row.document ?? JSON.stringify(await buildFullMinutes(tx, deps, row))
  const documentHash = hashOfMinutes(document)
  const corrections = input.corrections ?? (at.isResolved ? row.corrections : null)
  const confirmed = {state: 'confirmed', confirmedOn: at.heldOn, corrections, document, documentHash} as const
  // Minutes that were entered after the confirming meeting bear a later date, but were complete by that meeting.
  const laterDate = row.completedOn !== null && row.completedOn > at.heldOn ? row.completedOn : null
  if (laterDate)
    tx.ask?.({key: 'minutes.confirmation.completedLater', values: {completedOn: laterDate, day: at.heldOn}})
  await minutesEntity.change(tx, row, {...confirmed, ...(laterDate && {completedOn: at.heldOn})}, 'confirmed')
  await withdrawMinutesConfirmations(tx, meeting)
  await deleteProceedingsDrafts(tx.db, {meetingId})
  // A chair may edit agenda items from which the secretary is recused, until the minutes are confirmed. Cached
  // permissions are cleared so that this right ends now.
  await invalidateAllAbilities(tx)
}

/** A meeting's resolution on earlier minutes. `answers` holds the answers to members' remarks, keyed by remark ID. */
type MinutesResolution = {meetingId: string; itemId: string; corrected: boolean; answers: ReadonlyMap<string, string>}

/**
 * Marks earlier minutes as confirmed after a meeting has resolved to confirm them, and stores the meeting's answers to
 * members' remarks. Confirmed minutes cannot be changed. The minutes therefore stay unconfirmed if the meeting asked
 * for corrections, or if they were never sent to the members.
 * @returns the status of the minutes, or null if the resolution confirms no minutes
 */
export async function confirmMinutesByResolution(
  tx: Tx,
  deps: Deps,
  {meetingId, itemId, corrected, answers}: MinutesResolution,
): Promise<'confirmed' | 'open' | null> {
  const item = await findVisibleAgendaItem(tx.db, tx.ability, meetingId, itemId)
  const [minutes] = item ? await listMinutesToConfirm(tx.db, tx.ability, [item]) : []
  for (const {id, version} of minutes ? await listUnansweredMinutesRemarks(tx.db, minutes.id) : []) {
    const answer = answers.get(id)
    if (minutes && answer) await answerMinutesRemark(tx, minutes.meetingId, id, {answer, version})
  }
  if (!minutes || (await findAgendaItemResolution(tx.db, tx.ability, itemId))?.carried !== 1) return null
  const corrections = corrected ? describeAdoptedCorrections(await meetings.locked(tx, meetingId, null)) : null
  if (corrections !== minutes.corrections) await minutesEntity.change(tx, minutes, {corrections}, 'edited')
  if (corrected || minutes.state !== 'sent' || (await listUnansweredMinutesRemarks(tx.db, minutes.id)).length > 0)
    return 'open'
  if ((await findMismatchedVotes(deps, tx.db, minutes.meetingId)).numbers) return 'open'
  const {version} = await minutesEntity.locked(tx, minutes.id, null)
  await confirmMinutes(tx, deps, minutes.meetingId, {meetingId, corrections: null, version})
  return 'confirmed'
}

/** Builds the minutes with all items, including those hidden from the current user. */
export async function buildFullMinutes({db, today}: Pick<Tx, 'db' | 'today'>, deps: Deps, minutes: MinutesTable) {
  const ability = await deps.abilityOf(systemActor, db)
  const meeting = orNotFound(await visibleMeeting(db, ability, minutes.meetingId))
  const reader = {actor: systemActor, ability, lang: 'th' as const, today, t: translator('th')}
  const file = await loadFullMeetingData({db, keys: deps.keys}, meeting, reader)
  const ids = pluckIds(file.resolutions)
  return buildMinutesDocument({
    file,
    minutes,
    ballots: await listBallotsOfResolutions(db, ids),
    tasks: await listTasksOfResolutions(db, ids),
  })
}
