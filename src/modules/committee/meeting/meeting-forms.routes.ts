// The forms that plan, call, postpone and cancel a meeting, and a member's reply.

import {canSome, type Deps} from '#core'
import {conflict, forbidden, notFound, readJson} from '#lib'
import {buildDraftLinksNotice, signedDocumentPart, signedOriginalFields} from '#services/documents'
import {buildTranslatedOptions, type Ctx, correctionForm, field, formGroup, type Routes} from '#web'
import {listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {buildEnclosureProblemsNotice} from '../agenda/enclosure-check.ts'
import {findItemFormToReview} from '../offer/offer.texts.ts'
import {deferUndecidedItems} from '../room/room.actions.ts'
import {invitationTemplate} from './invitation.paper.ts'
import {cancelMeeting, changeMeeting, planMeeting} from './meeting.actions.ts'
import {
  meetingFields,
  meetingNoticeFields,
  meetingReplyFields,
  newMeetingFields,
  noticeCorrectionFields,
  postponementFields,
} from './meeting.fields.ts'
import {listMeetingReplies, listPermittedCommittees, type MeetingRow, visibleMeeting} from './meeting.store.ts'
import {
  calculateMeetingNoticeDeadline,
  invitationPath,
  isMeetingOver,
  lastReconveningDate,
  meetingPath,
  meetingReplyAnswers,
  meetingSubject,
  meetingsPath,
} from './meeting.ts'
import {
  canEditMeeting,
  meetingCrumbs,
  meetingRequirements,
  parseOptionalId,
  requireEditableMeeting,
  requireVisibleMeeting,
} from './meeting-reading.ts'
import {
  meetingNoticeCorrection,
  postponeMeeting,
  recordMeetingAttendanceReply,
  sendMeetingNotice,
} from './notice.actions.ts'
import {listSeatsOnDate} from './seat.store.ts'

const meetingRoute = meetingPath(':id')

function requireDraft({state}: MeetingRow): void {
  if (state !== 'draft') throw conflict('meeting.problem.calledAlready')
}

/**
 * Loads the committees for which the user may plan a meeting, and the meeting to reconvene after it lacked a quorum, if
 * any.
 */
async function loadPlanningContext(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'edit', meetingSubject)) throw forbidden()
  const committees = (await listPermittedCommittees(db, ability, 'edit')).filter(({closedOn}) => closedOn === null)
  const recallId = parseOptionalId(ctx.query.recall ?? ctx.state.body.recallOf)
  const recall = recallId ? await visibleMeeting(db, ability, recallId) : undefined
  return {committees, recall, lastDay: recall && lastReconveningDate(recall.heldOn, meetingRequirements(recall))}
}

/**
 * Asks the user to confirm a date in the past. The date may be a typing error, or belong to a meeting that the
 * secretary enters afterwards.
 */
const pastDayQuestions = ({clock}: Deps, day: string) =>
  day < clock.today() ? [{key: 'meeting.problem.heldAlready', values: {day}}] : []

export function newMeetingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'meeting', keyOf: () => 'meeting.new'})('new', {
    path: `${meetingsPath}/new`,
    postTo: meetingsPath,
    load: (ctx) => loadPlanningContext(ctx, deps),
    fields: newMeetingFields,
    widgets: ({committees}) => ({committeeId: {options: committees.map(({id, name}) => ({value: id, label: name}))}}),
    values({committees, recall, lastDay}, ctx) {
      const only = committees.length === 1 ? committees[0]?.id : null
      const committeeId = recall?.committeeId ?? parseOptionalId(ctx.query.committee) ?? only
      // No meeting number is suggested, because the number depends on the year of a date that is not entered yet.
      return {committeeId, startsAt: '09:30', heldOn: lastDay, place: recall?.place, recallOf: recall?.id}
    },
    page: ({recall, lastDay}, t) => ({
      above: [{label: t('meeting.many'), href: meetingsPath}],
      back: recall ? meetingPath(recall.id) : meetingsPath,
      ...(lastDay && {title: t('meeting.recall.title'), lead: t('meeting.recall.lead', {last: lastDay})}),
    }),
    questions: (_, {heldOn}) => pastDayQuestions(deps, heldOn),
    run: (tx, _, input) => planMeeting(tx, input),
    redirect: meetingPath,
    flash: 'meeting.said.planned',
    created: true,
  })
}

export function meetingFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'meeting',
    keyOf: (name) => `meeting.${name}`,
    load: (ctx) => requireEditableMeeting(ctx, deps),
    above: meetingCrumbs,
  })
  form('edit', {
    path: `${meetingRoute}/edit`,
    requireOpen: requireDraft,
    fields: meetingFields,
    merges: true,
    values: (row) => ({...row, controls: readJson(row.electronicControls ?? '[]')}),
    version: (row) => row.version,
    questions: (row, {heldOn}) => (heldOn === row.heldOn ? [] : pastDayQuestions(deps, heldOn)),
    run: (tx, {id}, input, {version}) => changeMeeting(tx, id, {...input, version}),
    flash: 'meeting.said.changed',
  })
  const signedInvitation = signedDocumentPart<MeetingRow>(deps, invitationTemplate, {day: 'sentOn', number: 'letter'})
  form('notice', {
    path: `${meetingRoute}/notice`,
    requireOpen: requireDraft,
    async elsewhere({id, heldOn}, {state: {caller}}) {
      // The notice of a past meeting has already gone, and is only recorded.
      if (heldOn < deps.clock.today()) return null
      return findItemFormToReview(deps, caller.ability, await listVisibleAgendaItems(deps.db, caller.ability, id))
    },
    fields: {...meetingNoticeFields, ...signedOriginalFields},
    part: signedInvitation,
    widgets: (row) => (row.recallOf === null || meetingRequirements(row).decidesDisputes ? {recallStated: null} : {}),
    values: ({heldOn}) => (heldOn < deps.clock.today() ? {} : {sentOn: deps.clock.today()}),
    version: (row) => row.version,
    lead: (row) => ({
      days: meetingRequirements(row).noticeDays,
      last: calculateMeetingNoticeDeadline(row.heldOn, meetingRequirements(row)),
    }),
    async page({id}, t, {state}) {
      const draft = buildDraftLinksNotice(t, invitationTemplate.name, id, invitationPath(id))
      const enclosures = await buildEnclosureProblemsNotice(deps, state.caller.ability, id, t)
      return {callout: enclosures ? {...enclosures, items: [...enclosures.items, ...draft.items]} : draft}
    },
    run: (tx, {id}, input, {version}) => sendMeetingNotice(tx, deps, id, {...input, version}),
    flash: 'meeting.said.called',
  })
  form('reply', {
    path: `${meetingRoute}/members/:member/reply`,
    load: (ctx) => loadMeetingWithSeat(ctx, deps),
    requireOpen(row, {state}) {
      if (row.state !== 'called' && !(row.state === 'ended' && canEditMeeting(row, state.caller)))
        throw conflict('meeting.problem.notAnswered')
    },
    fields: meetingReplyFields,
    widgets(row, t) {
      const inPerson = meetingReplyAnswers.filter((answer) => answer !== 'substitute')
      return meetingRequirements(row).substitutes
        ? {substitute: {optional: false}}
        : {
            answer: {options: buildTranslatedOptions(inPerson, 'meeting.answer', t)},
            reason: {optional: false},
            substitute: null,
          }
    },
    suggest(_, {query}) {
      const answer = meetingReplyAnswers.find((each) => each === query.answer)
      return answer && {answer}
    },
    values: async ({id, seat}) => (await listMeetingReplies(deps.db, id)).find(({memberId}) => memberId === seat.id),
    lead: ({seat}) => ({name: seat.name}),
    page: (row, t) => (row.isOwn ? {lead: t('meeting.reply.own', {day: row.heldOn, hour: row.startsAt})} : {}),
    run: (tx, {id, seat}, input) => recordMeetingAttendanceReply(tx, id, seat.id, input),
    flash: 'meeting.said.answered',
  })
  form('postpone', {
    path: `${meetingRoute}/postponement`,
    requireOpen({state}) {
      if (state !== 'called') throw conflict(state === 'draft' ? 'meeting.problem.notCalled' : 'meeting.problem.over')
    },
    fields: {...postponementFields, ...signedOriginalFields},
    part: signedInvitation,
    values: ({startsAt, place}) => ({startsAt, place, sentOn: deps.clock.today()}),
    version: (row) => row.version,
    lead: (row) => ({days: meetingRequirements(row).noticeDays}),
    async run(tx, {id}, input, {version}) {
      await postponeMeeting(tx, deps, id, {...input, version})
      return input.letter === null ? invitationPath(id) : meetingPath(id)
    },
    redirect: (path) => path,
    flash: 'meeting.said.postponed',
  })
  form('correction', {
    path: `${meetingRoute}/correction`,
    ...correctionForm(deps, meetingNoticeCorrection),
    fields: noticeCorrectionFields,
    values: (row) => ({
      ...row,
      letter: row.noticeLetter,
      sentOn: row.noticeSentOn,
      manner: row.electronic === 1 ? 'electronic' : 'room',
      controls: readJson(row.electronicControls ?? '[]'),
    }),
    flash: (isMoved) => ({key: isMoved ? 'meeting.correction.said' : 'meeting.correction.letterOnly'}),
  })
  form('cancel', {
    path: `${meetingRoute}/cancellation`,
    requireOpen(row) {
      if (isMeetingOver(row)) throw conflict('meeting.problem.over')
    },
    fields: {reason: field.textarea(2000, {label: 'meeting.field.cancelReason'})},
    version: (row) => row.version,
    page: () => ({grave: true}),
    run: async (tx, {id}, {reason}, {version}) =>
      deferUndecidedItems(tx, await cancelMeeting(tx, id, {reason, version})),
    flash: 'meeting.said.cancelled',
  })
}

/**
 * Loads the meeting and the seat that a reply is for. A member may reply only for their own seat, and the secretariat
 * for any seat.
 */
async function loadMeetingWithSeat(ctx: Ctx, deps: Deps) {
  const {caller} = ctx.state
  const row = await requireVisibleMeeting(ctx, deps)
  const seat = (await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)).find(({id}) => id === ctx.params.member)
  if (!seat) throw notFound()
  const isOwn = seat.accountId !== null && seat.accountId === caller.actor.accountId
  if (!isOwn && !canEditMeeting(row, caller)) throw forbidden()
  return {...row, seat, isOwn}
}
