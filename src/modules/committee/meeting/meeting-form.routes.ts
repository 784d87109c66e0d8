// The forms that plan, call, postpone and cancel a meeting, and a member's reply.
import {canSome, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {type Ctx, correctionForm, field, formGroup, optionsOf, type Routes} from '#web'
import {kindOn} from '../committee/committee-kind.ts'
import {putOffRest} from '../room/room.actions.ts'
import {cancelMeeting, changeMeeting, planMeeting} from './meeting.actions.ts'
import {
  meetingFields,
  newMeetingFields,
  noticeCorrectionFields,
  noticeFields,
  postponementFields,
  replyFields,
} from './meeting.fields.ts'
import {committeesFor, type MeetingRow, repliesOf, visibleMeeting} from './meeting.store.ts'
import {answers, isOver, lastNoticeDay, lastRecallDay, meetingPath, meetingSubject, meetingsPath} from './meeting.ts'
import {editableMeetingOf, idIn, mayEdit, meetingCrumbs, meetingOf} from './meeting-reading.ts'
import {noticeCorrection, postponeMeeting, replyToNotice, sendNotice} from './notice.actions.ts'
import {seatsOn} from './seat.store.ts'

const one = meetingPath(':id')
const lawOf = (row: MeetingRow) => kindOn(row.committeeKind, row.heldOn)

function requireDraft({state}: MeetingRow): void {
  if (state !== 'draft') throw conflict('meeting.problem.calledAlready')
}

/** The committees whose meetings this reader plans, and the failed meeting that is to be repeated, if any. */
async function planning(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'edit', meetingSubject)) throw forbidden()
  const committees = (await committeesFor(db, ability, 'edit')).filter(({closedOn}) => closedOn === null)
  const recallId = idIn(ctx.query.recall ?? ctx.state.body.recallOf)
  const recall = recallId ? await visibleMeeting(db, ability, recallId) : undefined
  return {committees, recall, lastDay: recall && lastRecallDay(recall.heldOn, lawOf(recall))}
}

export function newMeetingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'meeting', keyOf: () => 'meeting.new'})('new', {
    path: `${meetingsPath}/new`,
    postTo: meetingsPath,
    load: (ctx) => planning(ctx, deps),
    fields: newMeetingFields,
    widgets: ({committees}) => ({committeeId: {options: committees.map(({id, name}) => ({value: id, label: name}))}}),
    values({committees, recall, lastDay}, ctx) {
      const only = committees.length === 1 ? committees[0]?.id : null
      const committeeId = recall?.committeeId ?? idIn(ctx.query.committee) ?? only
      // no number is offered, because it depends on the year of a day that is not typed yet
      return {committeeId, startsAt: '09:30', heldOn: lastDay, place: recall?.place, recallOf: recall?.id}
    },
    page: ({recall, lastDay}, t) => ({
      above: [{label: t('meeting.many'), href: meetingsPath}],
      back: recall ? meetingPath(recall.id) : meetingsPath,
      ...(lastDay && {title: t('meeting.recall.title'), lead: t('meeting.recall.lead', {last: lastDay})}),
    }),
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
    load: (ctx) => editableMeetingOf(ctx, deps),
    above: meetingCrumbs,
  })
  form('edit', {
    path: `${one}/edit`,
    requireOpen: requireDraft,
    fields: meetingFields,
    values: (row) => ({...row, controls: JSON.parse(row.electronicControls ?? '[]')}),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => changeMeeting(tx, id, {...input, version}),
    flash: 'meeting.said.changed',
  })
  form('notice', {
    path: `${one}/notice`,
    requireOpen: requireDraft,
    fields: noticeFields,
    widgets: (row) => (row.recallOf === null || lawOf(row).decidesDisputes ? {recallStated: null} : {}),
    values: () => ({sentOn: deps.clock.today()}),
    version: (row) => row.version,
    lead: (row) => ({days: lawOf(row).noticeDays, last: lastNoticeDay(row.heldOn, lawOf(row))}),
    run: (tx, {id}, input, {version}) => sendNotice(tx, deps, id, {...input, version}),
    flash: 'meeting.said.called',
  })
  form('reply', {
    path: `${one}/members/:member/reply`,
    load: (ctx) => meetingWithSeat(ctx, deps),
    requireOpen(row, {state}) {
      if (row.state !== 'called' && !(row.state === 'ended' && mayEdit(row, state.caller)))
        throw conflict('meeting.problem.notAnswered')
    },
    fields: replyFields,
    widgets(row, t) {
      const inPerson = answers.filter((answer) => answer !== 'substitute')
      return lawOf(row).substitutes
        ? {}
        : {answer: {options: optionsOf(inPerson, 'meeting.answer', t)}, substitute: null}
    },
    values: async ({id, seat}) => (await repliesOf(deps.db, id)).find(({memberId}) => memberId === seat.id),
    lead: ({seat}) => ({name: seat.name}),
    page: (row, t) => (row.isOwn ? {lead: t('meeting.reply.own', {day: row.heldOn, hour: row.startsAt})} : {}),
    run: (tx, {id, seat}, input) => replyToNotice(tx, id, seat.id, input),
    flash: 'meeting.said.answered',
  })
  form('postpone', {
    path: `${one}/postponement`,
    requireOpen({state}) {
      if (state !== 'called') throw conflict(state === 'draft' ? 'meeting.problem.notCalled' : 'meeting.problem.over')
    },
    fields: postponementFields,
    values: ({startsAt, place}) => ({startsAt, place, sentOn: deps.clock.today()}),
    version: (row) => row.version,
    lead: (row) => ({days: lawOf(row).noticeDays}),
    run: (tx, {id}, input, {version}) => postponeMeeting(tx, deps, id, {...input, version}),
    flash: 'meeting.said.postponed',
  })
  form('correction', {
    path: `${one}/correction`,
    ...correctionForm(deps, noticeCorrection),
    fields: noticeCorrectionFields,
    // only programs leave these two out
    widgets: () => ({letter: {optional: false}, sentOn: {optional: false}}),
    values: (row) => ({...row, letter: row.noticeLetter, sentOn: row.noticeSentOn}),
    flash: (isMoved) => ({key: isMoved ? 'meeting.correction.said' : 'meeting.correction.letterOnly'}),
  })
  form('cancel', {
    path: `${one}/cancellation`,
    requireOpen(row) {
      if (isOver(row)) throw conflict('meeting.problem.over')
    },
    fields: {reason: field.textarea(2000, {label: 'meeting.field.cancelReason'})},
    version: (row) => row.version,
    page: () => ({grave: true}),
    run: async (tx, {id}, {reason}, {version}) => putOffRest(tx, await cancelMeeting(tx, id, {reason, version})),
    flash: 'meeting.said.cancelled',
  })
}

/** A member replies for himself, the secretariat for anybody. */
async function meetingWithSeat(ctx: Ctx, deps: Deps) {
  const {caller} = ctx.state
  const row = await meetingOf(ctx, deps)
  const seat = (await seatsOn(deps.db, row.committeeId, row.heldOn)).find(({id}) => id === ctx.params.member)
  if (!seat) throw notFound()
  const isOwn = seat.accountId !== null && seat.accountId === caller.actor.accountId
  if (!isOwn && !mayEdit(row, caller)) throw forbidden()
  return {...row, seat, isOwn}
}
