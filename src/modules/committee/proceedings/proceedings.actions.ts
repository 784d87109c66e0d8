// Records the proceedings of a meeting in one transaction, and drafts its minutes.

import {type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, invalid, orNotFound, type Problem} from '#lib'
import {isSameNormalisedText} from '#thai'
import {agendaItems, listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {addUnconfirmedMinutesToAgendas} from '../agenda/confirmation-item.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {replaceAttendance} from '../correction/correction.store.ts'
import {correctAgendaItemTexts} from '../correction/item-correction.actions.ts'
import {buildElectronicMeetingColumns} from '../meeting/meeting.actions.ts'
import {meetingReplies, meetings, visibleMeeting} from '../meeting/meeting.store.ts'
import {wasRecordedLiveAtMeeting} from '../meeting/meeting.ts'
import {recordMeetingAttendanceReply} from '../meeting/notice.actions.ts'
import {answerPendingRemarks, finishAdoption} from '../minutes/adoption.actions.ts'
import {listPendingAdoptions} from '../minutes/adoption.store.ts'
import {proposeMinutesCompletionDate} from '../minutes/completion.actions.ts'
import {createDraftMinutes, editMinutes} from '../minutes/minutes.actions.ts'
import {findMinutesOfMeeting} from '../minutes/minutes.store.ts'
import {describeAdoptedCorrections} from '../minutes/minutes.ts'
import {buildConflictRefusal, deferUndecidedItems} from '../room/room.actions.ts'
import type {AttendanceTable} from '../tables.ts'
import {deleteProceedingsDrafts} from './draft.store.ts'
import {recordItemOutcome} from './item-outcome.actions.ts'
import type {ProceedingsAttendanceInput, ProceedingsInput, ProceedingsMeetingInput} from './proceedings.fields.ts'
import {type Proceedings, readProceedings} from './proceedings.store.ts'
import {canRecordProceedings} from './proceedings.ts'
import {calculateProceedingsVersion, numberItemsByDiscussionOrder, recordedItemAttendance} from './recorded-values.ts'
import {type InterpretedProceedingsForm, interpretProceedingsForm} from './stated-meeting.ts'
import {toItemFieldProblems} from './validation.ts'

/**
 * Checks that the meeting's proceedings can be recorded or corrected now.
 * @throws Refusal conflict: no notice was sent, the meeting was not held, or its minutes are confirmed
 */
export function assertProceedingsEditable({row, minutes, isSecretary}: Proceedings, today: string): void {
  if (row.state === 'draft') throw conflict('meeting.problem.notCalled')
  if (row.state === 'called' && row.heldOn > today)
    throw buildConflictRefusal('meeting.problem.notToday', {day: row.heldOn})
  if (!canRecordProceedings(row, today))
    throw conflict(row.state === 'ended' ? 'pastMeeting.problem.onPaper' : 'correction.problem.meetingFirst')
  if (minutes?.state === 'confirmed') throw conflict('minutes.problem.confirmed')
  if (!isSecretary && row.state !== 'ended') throw conflict('proceedings.problem.secretaryFirst')
}

/** Locks a meeting and reads its proceedings. @throws Refusal not-found; forbidden; conflict */
export async function lockProceedings(tx: Tx, meetingId: string): Promise<Proceedings> {
  await meetings.lockForUpdate(tx, meetingId, 'edit', null)
  const row = orNotFound(await visibleMeeting(tx.db, tx.ability, meetingId))
  const proceedings = await readProceedings(tx.db, row, tx.ability)
  assertProceedingsEditable(proceedings, tx.today)
  return proceedings
}

/**
 * Saves the proceedings form: times, attendance and the outcome of each item.
 * @returns whether the meeting failed for lack of a quorum, whether its minutes are now confirmed, and the ID of an
 * earlier meeting whose minutes it has just adopted and that must still be corrected
 * @throws Refusal conflict: the record has changed since `version`; invalid: another record depends on a changed
 * outcome
 */
export async function recordProceedings(
  tx: Tx,
  deps: Deps,
  meetingId: string,
  input: ProceedingsInput,
  version: number,
) {
  const before = await lockProceedings(tx, meetingId)
  if (version !== calculateProceedingsVersion(before)) throw conflict('refusal.changed')
  const stated = interpretProceedingsForm(before, input)
  const {meeting, hasFailed, hours} = stated
  const {adoption} = before
  if (input.confirmsMinutes && !adoption) throw conflict('minutes.problem.noLaterMeeting')
  const reason = input.reason ?? (adoption ? describeAdoptedCorrections(adoption.meeting) : undefined)
  if (meeting) {
    await freezeHiddenItemAttendance(tx, before, stated)
    await recordMeeting(tx, before, stated, meeting, reason)
  } else meetings.tell(tx, before.row, 'record-corrected', reason ? {reason} : {})

  const row = await meetings.locked(tx, meetingId, null)
  const order = numberItemsByDiscussionOrder(before)
  const problems: Problem[] = []
  for (const each of stated.items) {
    const orderTaken = each.statement.order ?? order.get(each.item.id) ?? null
    await recordItemOutcome(tx, deps, {...each, row, before, orderTaken, reason}).catch((error: unknown) => {
      problems.push(...toItemFieldProblems(each.item.id, error))
    })
  }
  if (problems.length > 0) throw invalid(problems)
  await correctItemTexts(tx, before, input, reason)

  if (before.row.state !== 'ended') {
    await deferUndecidedItems(tx, row, hours.endedAt)
    if (!hasFailed) await addUnconfirmedMinutesToAgendas(tx, row)
  }
  if (meeting && !hasFailed) {
    await recordAbsences(tx, before, input.members)
    await draftMinutes(tx, before, meeting, input.minutesTexts[0])
  }
  await deleteProceedingsDrafts(tx.db, {meetingId, accountId: tx.actor.accountId ?? ''})
  await continueAdoption(tx, deps, before, input)
  return {hasFailed, isConfirmed: input.confirmsMinutes, toCorrect: await findNewlyAdoptedMeetingId(tx, before)}
}

async function continueAdoption(tx: Tx, deps: Deps, before: Proceedings, {answers, confirmsMinutes}: ProceedingsInput) {
  const {row, adoption} = before
  if (!adoption) return
  await answerPendingRemarks(tx, row.id, adoption, answers)
  if (!confirmsMinutes) return
  const after = await lockProceedings(tx, row.id)
  await finishAdoption(tx, deps, adoption, calculateProceedingsVersion(after) !== calculateProceedingsVersion(before))
}

async function findNewlyAdoptedMeetingId(tx: Tx, {row, resolutions, awaitingConfirmation}: Proceedings) {
  if (awaitingConfirmation.length === 0) return undefined
  return (await listPendingAdoptions(tx.db, tx.ability)).find(
    ({laterId, itemId}) => laterId === row.id && !resolutions.some((each) => each.itemId === itemId),
  )?.meetingId
}

/**
 * Stores who attended each agenda item that the secretary may not see, before the proceedings form is saved. Until now,
 * that attendance may have been derived from the members' arrival and departure times. The form overwrites those times
 * but does not include the hidden items, so their attendance would otherwise change.
 */
async function freezeHiddenItemAttendance(
  tx: Tx,
  before: Proceedings,
  {hours}: InterpretedProceedingsForm,
): Promise<void> {
  const all = await listAllAgendaItems(tx.db, before.row.id)
  const order = numberItemsByDiscussionOrder({row: before.row, items: all})
  for (const item of all) {
    if (before.editable.some(({id}) => id === item.id) || (item.openedAt ?? item.closedAt) === null) continue
    const isCutOff = item.closedAt === null || (item.state === 'deferred' && item.closedAt === before.row.endedAt)
    const closedAt = isCutOff ? hours.endedAt : hours.openedAt
    if (item.openedAt === null) await agendaItems.update(tx, item, {closedAt: hours.endedAt})
    else {
      const {absentees, presiderId} = recordedItemAttendance(
        {...before, recusals: await listItemRecusals(tx.db, [item.id])},
        item,
      )
      const stated = {orderTaken: order.get(item.id) ?? null, absentees: JSON.stringify(absentees), presiderId}
      await agendaItems.update(tx, item, {...stated, openedAt: hours.openedAt, closedAt})
    }
  }
}

async function recordMeeting(
  tx: Tx,
  before: Proceedings,
  stated: InterpretedProceedingsForm,
  meeting: ProceedingsMeetingInput,
  reason?: string,
) {
  const {row, seats} = before
  const {hours, room, quorum, presiderId, hasFailed} = stated
  await replaceAttendance(tx.db, row.id, room.stays)
  const place = {place: meeting.place, ...buildElectronicMeetingColumns({...meeting, link: row.link ?? null})}
  const course = hasFailed
    ? ({state: 'failed', endedAt: hours.endedAt} as const)
    : ({state: 'ended', ...hours, hours: null, members: quorum.entitled, present: quorum.present, presiderId} as const)
  const namesIn = (stays: readonly AttendanceTable[]) =>
    seats.flatMap(({id, name}) => (stays.some(({memberId}) => memberId === id) ? name : [])).join(', ')
  const attendance = namesIn(before.stays) !== namesIn(room.stays) && {
    ...(before.stays.length > 0 && {before: {present: namesIn(before.stays)}}),
    after: {present: namesIn(room.stays)},
  }
  const verb = row.state === 'ended' ? 'record-corrected' : course.state
  await meetings.change(tx, row, {...place, ...course}, verb, {...attendance, ...(reason && {reason})})
  const presider = presiderId !== row.presiderId && seats.find(({id}) => id === presiderId)
  if (presider) meetings.tell(tx, row, 'presider-chosen', {after: {name: presider.name}})
}

/** Stores each absent member's reason in that member's reply to the invitation. */
async function recordAbsences(
  tx: Tx,
  before: Proceedings,
  members: readonly ProceedingsAttendanceInput[],
): Promise<void> {
  const {row, seats} = before
  for (const {key: memberId, attendance, absence} of members) {
    const reply = before.replies.find((each) => each.memberId === memberId)
    if (attendance !== 'absent' || !hasChangedFields({reason: reply?.reason ?? null}, {reason: absence})) continue
    if (absence !== null)
      await recordMeetingAttendanceReply(tx, row.id, memberId, {answer: 'cannot', reason: absence, substitute: null})
    else if (reply) {
      const after = {name: seats.find(({id}) => id === memberId)?.name ?? ''}
      await meetingReplies.change(tx, reply, {reason: null}, 'answered', {unitId: row.unitId, after})
    }
  }
}

async function correctItemTexts(tx: Tx, {editable}: Proceedings, {itemTexts}: ProceedingsInput, reason?: string) {
  for (const {key, ...texts} of itemTexts) {
    const shown = orNotFound(editable.find(({id}) => id === key))
    if ((['title', 'background', 'proposal'] as const).some((name) => !isSameNormalisedText(shown[name], texts[name])))
      await correctAgendaItemTexts(tx, await agendaItems.locked(tx, key, null), texts, reason ? {reason} : {})
  }
}

async function draftMinutes(
  tx: Tx,
  {row, minutes: earlier}: Proceedings,
  {guests, takenBy}: ProceedingsMeetingInput,
  typed: ProceedingsInput['minutesTexts'][number] | undefined,
) {
  if (!earlier) await createDraftMinutes(tx, row.id)
  else if (!wasRecordedLiveAtMeeting(row, row.endedAt)) await proposeMinutesCompletionDate(tx, row)
  const minutes = orNotFound(await findMinutesOfMeeting(tx.db, row.id))
  const {opening, closing, checkedBy} = typed ?? minutes
  const texts = {guests, takenBy, opening, closing, checkedBy}
  if (hasChangedFields(minutes, texts)) await editMinutes(tx, row.id, {...texts, version: minutes.version})
}
