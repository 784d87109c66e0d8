// Sends and corrects the notice of a meeting, postpones the meeting, and records the members' replies.

import {can, type Deps, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalid, notFound, orNotFound, type Problem} from '#lib'
import {archiveIssuedDocument, archiveSignedDocument, type SignedOriginalScanInput} from '#services/documents'
import {listAllAgendaItems, markItemsVisibleToMembers} from '../agenda/agenda-item.store.ts'
import {syncItemRecusals} from '../agenda/recusal-detection.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {proposeMinutesCompletionDate} from '../minutes/completion.actions.ts'
import {checkItemTextsForNotice} from '../offer/text-sync.ts'
import {deleteMeetingAttendance, listMeetingAttendance} from '../room/attendance.store.ts'
import type {MeetingTable} from '../tables.ts'
import {agendaTemplate} from './agenda.paper.ts'
import {invitationTemplate} from './invitation.paper.ts'
import {buildElectronicMeetingColumns, validateMeetingPlace, validateOnlineMeetingUrl} from './meeting.actions.ts'
import {
  type MeetingNoticeInput,
  type MeetingReplyInput,
  type NoticeCorrection,
  noReasonGiven,
  type PostponementInput,
} from './meeting.fields.ts'
import {listMeetingDateProblems} from './meeting.invariants.ts'
import {
  deleteMeetingReplies,
  findLastMeetingNumber,
  listMeetingReplies,
  loadCommitteeRef,
  meetingReplies,
  meetings,
  visibleMeeting,
} from './meeting.store.ts'
import {
  calculateMeetingNoticeDeadline,
  isMeetingOver,
  meetingSubject,
  meetingYearOf,
  toMeetingRecordRef,
} from './meeting.ts'
import {listSeatsOnDate} from './seat.store.ts'

/**
 * Records that the written notice was sent to every member, which also lets the members see the agenda.
 * @throws Refusal invalid: the notice is dated in the future, or later than the law allows with no reason for urgency;
 * conflict: the record of a reworded item has changed
 */
export async function sendMeetingNotice(
  tx: Tx,
  deps: Deps,
  id: string,
  input: MeetingNoticeInput & SignedOriginalScanInput,
): Promise<void> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', input.version)
  if (row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
  const problems = await validateMeetingNotice(tx, row, input)
  if (problems.length > 0) throw invalid(problems)
  await checkItemTextsForNotice(tx, deps, id, input.sentOn < tx.today || Boolean(input.scan))
  const sent = {
    state: 'called',
    noticeSentOn: input.sentOn,
    noticeLetter: input.letter,
    urgentReason: input.urgentReason,
    announcedBefore: input.announcedBefore ? 1 : 0,
    recallStated: row.recallOf !== null && input.recallStated ? 1 : 0,
  } as const
  await meetings.change(tx, row, sent, 'called', {after: {day: row.heldOn}})
  await markItemsVisibleToMembers(tx.db, id, tx.today)
  const issued = {subjectId: id, record: toMeetingRecordRef(row), on: input.sentOn}
  await archiveSignedDocument(tx, deps, invitationTemplate, issued, input)
  await archiveIssuedDocument(tx, deps, agendaTemplate, id, {on: input.sentOn})
}

type Notice = Pick<MeetingNoticeInput, 'sentOn' | 'announcedBefore' | 'urgentReason'>

/** Validates the date of a meeting notice, and checks that the committee has members on the meeting's date. */
async function validateMeetingNotice(
  tx: Tx,
  {id, committeeId, heldOn}: Pick<MeetingTable, 'id' | 'committeeId' | 'heldOn'>,
  {sentOn, announcedBefore, urgentReason}: Notice,
): Promise<Problem[]> {
  const problems = await listMeetingDateProblems(tx, id, {heldOn, ...(sentOn <= tx.today && {noticeSentOn: sentOn})})
  if (sentOn > tx.today) problems.push({field: 'sentOn', message: {key: 'meeting.problem.sentAhead'}})
  const {kind} = await loadCommitteeRef(tx.db, committeeId)
  const law = committeeRequirementsOn(kind, heldOn)
  const last = calculateMeetingNoticeDeadline(heldOn, law)
  if (sentOn > last && !announcedBefore && urgentReason === null)
    problems.push({
      field: 'urgentReason',
      message: {key: 'meeting.problem.noticeLate', values: {days: law.noticeDays, last}},
    })
  const seats = await listSeatsOnDate(tx.db, committeeId, heldOn)
  if (!seats.some(({counts}) => counts)) problems.push({field: '', message: {key: 'meeting.problem.noMembers'}})
  return problems
}

/**
 * Moves a meeting whose notice was sent to another date or time, with a new notice. The agenda, its documents and the
 * recusals remain. The members' replies are deleted, because they were for the old date.
 * @throws Refusal conflict: no notice was sent yet, or the meeting is under way or over; invalid: the notice is later
 * than the law allows with no reason for urgency
 */
export async function postponeMeeting(
  tx: Tx,
  deps: Deps,
  id: string,
  input: PostponementInput & SignedOriginalScanInput,
): Promise<void> {
  const row = await meetings.lockForUpdate(tx, id, 'edit', input.version)
  if (row.state === 'draft') throw conflict('meeting.problem.notCalled')
  if (row.state !== 'called') throw conflict(isMeetingOver(row) ? 'meeting.problem.over' : 'meeting.problem.goingOn')
  const {heldOn, startsAt, place, letter, sentOn, urgentReason, reason} = input
  const problems = [
    ...validateMeetingPlace({place, electronic: row.electronic === 1}),
    ...(await validateMeetingNotice(tx, {...row, heldOn}, {sentOn, urgentReason, announcedBefore: false})),
  ]
  if (heldOn === row.heldOn && startsAt === row.startsAt)
    problems.push({field: 'heldOn', message: {key: 'meeting.problem.sameTime'}})
  if (problems.length > 0) throw invalid(problems)
  const year = meetingYearOf(heldOn)
  const number = year === row.year ? row.number : (await findLastMeetingNumber(tx.db, row.committeeId, year)) + 1
  const notice = {noticeLetter: letter, noticeSentOn: sentOn, urgentReason, announcedBefore: 0}
  const before = {postponedFrom: row.heldOn, postponeReason: reason}
  const moved = {heldOn, startsAt, place, number, year, ...notice, ...before}
  await meetings.change(tx, row, moved, 'postponed', {reason})
  await reissueMeetingNotice(tx, deps, {...row, heldOn}, {on: sentOn, reason}, input)
}

/** Deletes the members' replies, and issues the invitation and the agenda again. */
export async function reissueMeetingNotice(
  tx: Tx,
  deps: Deps,
  row: MeetingTable,
  issued: {on: string; reason: string},
  signed: SignedOriginalScanInput = {},
) {
  const {id, committeeId, heldOn} = row
  await deleteMeetingReplies(tx.db, id)
  // Attendance that was recorded on the old date does not count for the new date.
  if (heldOn > tx.today) await deleteMeetingAttendance(tx.db, id)
  // Recusals are checked again, because the committee may have other members on the new date.
  const seats = await listSeatsOnDate(tx.db, committeeId, heldOn)
  for (const item of await listAllAgendaItems(tx.db, id))
    if (item.state === 'waiting') await syncItemRecusals(tx, item, seats)
  await archiveSignedDocument(
    tx,
    deps,
    invitationTemplate,
    {...issued, subjectId: id, record: toMeetingRecordRef(row)},
    signed,
  )
  await archiveIssuedDocument(tx, deps, agendaTemplate, id, issued)
}

/**
 * Corrects a meeting after its notice was sent: the date, time, place, whether it is online, its URL, or the notice's
 * number or date. The corrected dates must still meet the legal notice period.
 * @returns whether the meeting has moved. If so, the members are asked again whether they will attend.
 * @throws Refusal conflict: the meeting's status is not `called`, or nothing changed; invalid
 */
export const meetingNoticeCorrection = meetings.correction({
  action: 'edit',
  guard(_, {state, noticeSentOn}) {
    if (state !== 'called' || noticeSentOn === null) throw conflict('meeting.problem.notCorrectable')
  },
  async apply(tx, row, input: NoticeCorrection, {deps}) {
    const {heldOn, startsAt, place, urgentReason, reason} = input
    const letter = {noticeLetter: input.letter, noticeSentOn: input.sentOn}
    const electronic = input.manner === 'electronic'
    const online = buildElectronicMeetingColumns({...input, electronic})
    const aboutLink = input.link === row.link ? [] : validateOnlineMeetingUrl({link: input.link, electronic})
    const isMoved = hasChangedFields(row, {heldOn, startsAt, place, electronic: electronic ? 1 : 0})
    if (
      !isMoved &&
      aboutLink.length === 0 &&
      !hasChangedFields(row, {...letter, ...online, urgentReason: urgentReason ?? row.urgentReason})
    )
      throw conflict('meeting.problem.unchanged')
    const notice = {sentOn: letter.noticeSentOn, urgentReason, announcedBefore: row.announcedBefore === 1}
    const problems = [
      ...validateMeetingPlace({place, electronic}),
      ...aboutLink,
      ...(await validateMeetingNotice(tx, {...row, heldOn}, notice)),
    ]
    if (heldOn !== row.heldOn && heldOn < tx.today)
      problems.push({field: 'heldOn', message: {key: 'meeting.problem.past'}})
    if (problems.length > 0) throw invalid(problems)
    const year = meetingYearOf(heldOn)
    const number = year === row.year ? row.number : (await findLastMeetingNumber(tx.db, row.committeeId, year)) + 1
    await meetings.change(
      tx,
      row,
      {heldOn, startsAt, place, urgentReason, number, year, ...letter, ...online},
      'changed',
      {
        reason,
      },
    )
    if (isMoved) await reissueMeetingNotice(tx, deps, {...row, heldOn}, {on: tx.today, reason})
    else if (hasChangedFields(row, letter))
      await archiveIssuedDocument(tx, deps, invitationTemplate, row.id, {on: tx.today, reason, isSamePaper: true})
    return isMoved
  },
})

/**
 * Records whether a member will attend. Members reply for themselves, or the secretary enters a reply on their behalf.
 */
export async function recordMeetingAttendanceReply(
  tx: Tx,
  id: string,
  memberId: string,
  input: MeetingReplyInput,
): Promise<void> {
  const seen = orNotFound(await visibleMeeting(tx.db, tx.ability, id))
  const row = await meetings.locked(tx, id, null)
  const seat = (await listSeatsOnDate(tx.db, row.committeeId, row.heldOn)).find((each) => each.id === memberId)
  if (!seat) throw notFound()
  const own = seat.accountId !== null && seat.accountId === tx.actor.accountId
  const canEdit = can(tx.ability, 'edit', meetingSubject, row)
  if (!canEdit && !(own && can(tx.ability, 'answer', meetingSubject, row))) throw forbidden()
  // The secretary may still record a reply after the meeting, because the reason for an absence is often known only
  // then.
  if (row.state !== 'called' && !(canEdit && row.state === 'ended')) throw conflict('meeting.problem.notAnswered')
  const {substitutes} = committeeRequirementsOn(seen.committeeKind, row.heldOn)
  const problems: Problem[] = []
  const reason = input.reason ?? (input.noReason ? noReasonGiven : null)
  if (input.answer === 'cannot' && reason === null)
    problems.push({field: 'reason', message: {key: 'meeting.problem.whyNot'}})
  if (input.answer === 'substitute' && !substitutes)
    problems.push({field: 'answer', message: {key: 'meeting.problem.noSubstitutes'}})
  else if (input.answer === 'substitute' && input.substitute === null)
    problems.push({field: 'substitute', message: {key: 'form.required'}})
  if (problems.length > 0) throw invalid(problems)
  const reply = {
    answer: input.answer,
    reason: input.answer === 'attends' ? null : reason,
    substitute: input.answer === 'substitute' ? input.substitute : null,
  }
  const payload = {unitId: row.unitId, after: {name: seat.name}}
  const before = (await listMeetingReplies(tx.db, id)).find((each) => each.memberId === memberId)
  const isFirstReason = row.state === 'ended' && seat.counts && reply.reason !== null && !before?.reason
  if (isFirstReason && !(await listMeetingAttendance(tx.db, id)).some((stay) => stay.memberId === memberId))
    await proposeMinutesCompletionDate(tx, row)
  if (!before) await meetingReplies.add(tx, {...reply, meetingId: id, memberId}, 'answered', payload)
  else {
    const recorded = {recordedAt: tx.now, recordedByName: tx.actor.name}
    await meetingReplies.change(tx, before, {...reply, ...recorded}, 'answered', payload)
  }
}
