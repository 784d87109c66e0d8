import {canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {type Ctx, callerOf, type Done, type FormState, formRoute, panelsOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {visibleItems} from '../agenda/agenda-item.store.ts'
import {copiesOut} from '../agenda/item-copy.store.ts'
import {minutesToConfirm, visibleMinutes} from '../minutes/minutes.store.ts'
import {putOffRest} from '../room/room.actions.ts'
import {agenda} from './agenda.paper.ts'
import {attendanceSheet} from './attendance.paper.ts'
import {invitation} from './invitation.paper.ts'
import {cancelMeeting, changeMeeting, planMeeting} from './meeting.actions.ts'
import {meetingPage} from './meeting.page.ts'
import {
  committeesFor,
  lastNumber,
  meetingsAtOnce,
  meetingYears,
  nextMeetings,
  repliesOf,
  visibleMeeting,
  visibleMeetings,
} from './meeting.store.ts'
import {
  isOver,
  meetingForm,
  meetingPath,
  meetingSubject,
  meetingsPath,
  meetingYearOf,
  noticeForm,
  postponementForm,
  reasonForm,
  replyForm,
} from './meeting.ts'
import {readMeeting, readSitting} from './meeting-file.ts'
import {
  cancelFormPage,
  editMeetingForm,
  newMeetingForm,
  noticeFormPage,
  postponementFormPage,
  replyFormPage,
} from './meeting-form.page.ts'
import {changeOfMeeting, editableMeetingOf, isFirstShown, mayKeep, meetingOf, meetingReader} from './meeting-reading.ts'
import {meetingsPage} from './meetings.page.ts'
import {postponeMeeting, replyToNotice, sendNotice} from './notice.actions.ts'
import {nowPage} from './now.page.ts'
import {seatsOn} from './seat.store.ts'

const one = meetingPath(':id')

export function meetingRoutes(router: Routes, deps: Deps): void {
  router.get(meetingsPath, (ctx) => showMeetings(ctx as Ctx, deps))
  formRoute(router, {
    path: `${meetingsPath}/new`,
    action: meetingsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showMeeting(ctx as Ctx, deps))
  router.get(`${one}/now`, (ctx) => showNow(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  router.get(`${one}/invitation`, (ctx) => showInvitation(ctx as Ctx, deps))
  router.get(`${one}/attendance`, (ctx) => showAttendance(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, formState) => {
      const row = await editableMeetingOf(ctx, deps)
      if (isFirstShown(formState) && row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
      show(ctx, deps, 'form', editMeetingForm(row, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'changed', (tx, id) => changeMeeting(tx, id, readForm(meetingForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/notice`,
    show: async (ctx, formState) => {
      const row = await editableMeetingOf(ctx, deps)
      if (isFirstShown(formState) && row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
      const page = noticeFormPage(row, deps.clock.today(), formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'called', (tx, id) => sendNotice(tx, deps, id, readForm(noticeForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/members/:member/reply`,
    show: (ctx, formState) => showReply(ctx, deps, formState),
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'answered', (tx, id) =>
        replyToNotice(tx, id, String(ctx.params.member), readForm(replyForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/postponement`,
    show: async (ctx, formState) => {
      const row = await editableMeetingOf(ctx, deps)
      if (isFirstShown(formState) && row.state !== 'called')
        throw conflict(row.state === 'draft' ? 'meeting.problem.notCalled' : 'meeting.problem.over')
      const page = postponementFormPage(row, deps.clock.today(), formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'postponed', (tx, id) =>
        postponeMeeting(tx, deps, id, readForm(postponementForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/cancellation`,
    show: async (ctx, formState) => {
      const row = await editableMeetingOf(ctx, deps)
      if (isFirstShown(formState) && isOver(row)) throw conflict('meeting.problem.over')
      show(ctx, deps, 'form', cancelFormPage(row, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, deps, 'cancelled', async (tx, id) => {
        await putOffRest(tx, await cancelMeeting(tx, id, readForm(reasonForm, ctx.state.body)))
      }),
  })
}

const idIn = (value: unknown): string | null => (typeof value === 'string' && idPattern.test(value) ? value : null)

async function showMeetings(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = meetingReader(ctx, deps)
  const {ability, today} = reader
  if (!canSome(ability, 'read', meetingSubject)) throw notFound()
  const before = typeof ctx.query.before === 'string' ? ctx.query.before : ''
  const params = {
    committeeId: idIn(ctx.query.committee),
    year: /^\d{4}$/.test(String(ctx.query.year)) ? Number(ctx.query.year) : null,
    before: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(before) ? before : null,
  }
  const [day, id] = params.before?.split(' ') ?? []
  const rows = await visibleMeetings(deps.db, ability, {
    ...(params.committeeId ? {committeeId: params.committeeId} : {}),
    ...(params.year ? {year: params.year} : {}),
    ...(day && id ? {day, id} : {}),
  })
  const read = {
    asked: params,
    rows: rows.slice(0, meetingsAtOnce),
    more: rows.length > meetingsAtOnce,
    // only the first page of the list shows the coming meetings
    next: params.before ? [] : await nextMeetings(deps.db, ability, today, 3),
    committees: await committeesFor(deps.db, ability, 'read'),
    years: await meetingYears(deps.db, ability),
  }
  show(ctx, deps, 'committee/meeting/index', meetingsPage(read, reader))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reader = meetingReader(ctx, deps)
  const {ability, today} = reader
  const committees = (await committeesFor(deps.db, ability, 'edit')).filter(({closedOn}) => closedOn === null)
  if (!canSome(ability, 'edit', meetingSubject)) throw forbidden()
  const recallId = idIn(ctx.query.recall ?? formState.values?.recallOf)
  const recall = recallId ? ((await visibleMeeting(deps.db, ability, recallId)) ?? null) : null
  const [only] = committees
  const chosen = recall?.committeeId ?? idIn(ctx.query.committee) ?? (committees.length === 1 && only ? only.id : null)
  const number = chosen ? (await lastNumber(deps.db, chosen, meetingYearOf(today))) + 1 : null
  show(ctx, deps, 'form', newMeetingForm({committees, chosen, number, recall}, formState, reader), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    if (!canSome(tx.ability, 'edit', meetingSubject)) throw forbidden()
    return meetingPath(await planMeeting(tx, readForm(meetingForm, ctx.state.body)))
  })
  return {location, flash: {key: 'meeting.said.planned'}, created: true}
}

async function showMeeting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await meetingOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const file = await readMeeting(deps, row, reader)
  const read = {
    file,
    unconfirmed: await minutesToConfirm(deps.db, reader.ability, file.items),
    minutes: row.state === 'ended' ? ((await visibleMinutes(deps.db, reader.ability, row.id)) ?? null) : null,
    out: isOver(row) && mayKeep(row, reader) ? await copiesOut(deps.db, reader.ability, row.id) : [],
    panels: await panelsOf(deps, caller, {subject: meetingSubject, id: row.id}, lang),
    history: await timelineFor(deps, caller, meetingSubject, row.id, lang, 5),
  }
  show(ctx, deps, 'committee/meeting/show', meetingPage(read, reader))
}

async function showNow(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await meetingOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  show(ctx, deps, 'committee/meeting/now', nowPage(await readSitting(deps, row, reader), reader))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await meetingOf(ctx, deps)
  const seen = new Set((await visibleItems(deps.db, ctx.state.caller.ability, row.id)).map(({id}) => id))
  await showIssued(ctx, deps, agenda, row.id, {may: (id) => seen.has(id)})
}

async function showInvitation(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await editableMeetingOf(ctx, deps)
  await showIssued(ctx, deps, invitation, id)
}

async function showAttendance(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await editableMeetingOf(ctx, deps)
  const seats = await seatsOn(deps.db, row.committeeId, row.heldOn)
  const replies = await repliesOf(deps.db, row.id)
  await showDocument(ctx, deps, 'committee/meeting/attendance', attendanceSheet({row, seats, replies}))
}

async function showReply(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await meetingOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const seat = (await seatsOn(deps.db, row.committeeId, row.heldOn)).find(({id}) => id === ctx.params.member)
  if (!seat) throw notFound()
  const own = seat.accountId !== null && seat.accountId === reader.accountId
  if (!own && !mayKeep(row, reader)) throw forbidden()
  const answered = row.state === 'called' || (row.state === 'ended' && mayKeep(row, reader))
  if (isFirstShown(formState) && !answered) throw conflict('meeting.problem.notAnswered')
  const reply = (await repliesOf(deps.db, row.id)).find(({memberId}) => memberId === seat.id) ?? null
  show(ctx, deps, 'form', replyFormPage({row, seat, reply, own}, formState, reader), formState.status)
}
