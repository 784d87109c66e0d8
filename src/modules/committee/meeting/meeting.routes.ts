import {canSome, inWork, type Parts} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {type Ctx, callerOf, type Done, formRoute, type Given, panelsOf, type Routes, show} from '#web'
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
  meetingAddress,
  meetingForm,
  meetingSubject,
  meetingsAddress,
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
import {changeOfMeeting, isFirstShown, keptMeetingOf, mayKeep, meetingOf, meetingReader} from './meeting-reading.ts'
import {meetingsPage} from './meetings.page.ts'
import {postponeMeeting, replyToNotice, sendNotice} from './notice.actions.ts'
import {nowPage} from './now.page.ts'
import {seatsOn} from './seat.store.ts'

const one = meetingAddress(':id')

export function meetingRoutes(router: Routes, parts: Parts): void {
  router.get(meetingsAddress, (ctx) => showMeetings(ctx as Ctx, parts))
  formRoute(router, {
    path: `${meetingsAddress}/new`,
    action: meetingsAddress,
    show: (ctx, given) => showNew(ctx, parts, given),
    submit: (ctx) => submitNew(ctx, parts),
  })
  router.get(one, (ctx) => showMeeting(ctx as Ctx, parts))
  router.get(`${one}/now`, (ctx) => showNow(ctx as Ctx, parts))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, parts))
  router.get(`${one}/invitation`, (ctx) => showInvitation(ctx as Ctx, parts))
  router.get(`${one}/attendance`, (ctx) => showAttendance(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, given) => {
      const row = await keptMeetingOf(ctx, parts)
      if (isFirstShown(given) && row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
      show(ctx, parts, 'form', editMeetingForm(row, given, meetingReader(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'changed', (work, id) =>
        changeMeeting(work, id, readForm(meetingForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/notice`,
    show: async (ctx, given) => {
      const row = await keptMeetingOf(ctx, parts)
      if (isFirstShown(given) && row.state !== 'draft') throw conflict('meeting.problem.calledAlready')
      const page = noticeFormPage(row, parts.clock.today(), given, meetingReader(ctx, parts))
      show(ctx, parts, 'form', page, given.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'called', (work, id) =>
        sendNotice(work, parts, id, readForm(noticeForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/members/:member/reply`,
    show: (ctx, given) => showReply(ctx, parts, given),
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'answered', (work, id) =>
        replyToNotice(work, id, String(ctx.params.member), readForm(replyForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/postponement`,
    show: async (ctx, given) => {
      const row = await keptMeetingOf(ctx, parts)
      if (isFirstShown(given) && row.state !== 'called')
        throw conflict(row.state === 'draft' ? 'meeting.problem.notCalled' : 'meeting.problem.over')
      const page = postponementFormPage(row, parts.clock.today(), given, meetingReader(ctx, parts))
      show(ctx, parts, 'form', page, given.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'postponed', (work, id) =>
        postponeMeeting(work, parts, id, readForm(postponementForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/cancellation`,
    show: async (ctx, given) => {
      const row = await keptMeetingOf(ctx, parts)
      if (isFirstShown(given) && isOver(row)) throw conflict('meeting.problem.over')
      show(ctx, parts, 'form', cancelFormPage(row, given, meetingReader(ctx, parts)), given.status)
    },
    submit: (ctx) =>
      changeOfMeeting(ctx, parts, 'cancelled', async (work, id) => {
        await putOffRest(work, await cancelMeeting(work, id, readForm(reasonForm, ctx.state.body)))
      }),
  })
}

const idIn = (value: unknown): string | null => (typeof value === 'string' && idPattern.test(value) ? value : null)

async function showMeetings(ctx: Ctx, parts: Parts): Promise<void> {
  const reader = meetingReader(ctx, parts)
  const {ability, today} = reader
  if (!canSome(ability, 'read', meetingSubject)) throw notFound()
  const before = typeof ctx.query.before === 'string' ? ctx.query.before : ''
  const asked = {
    committeeId: idIn(ctx.query.committee),
    year: /^\d{4}$/.test(String(ctx.query.year)) ? Number(ctx.query.year) : null,
    before: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(before) ? before : null,
  }
  const [day, id] = asked.before?.split(' ') ?? []
  const rows = await visibleMeetings(parts.db, ability, {
    ...(asked.committeeId ? {committeeId: asked.committeeId} : {}),
    ...(asked.year ? {year: asked.year} : {}),
    ...(day && id ? {day, id} : {}),
  })
  const read = {
    asked,
    rows: rows.slice(0, meetingsAtOnce),
    more: rows.length > meetingsAtOnce,
    // only the first page of the list shows the coming meetings
    next: asked.before ? [] : await nextMeetings(parts.db, ability, today, 3),
    committees: await committeesFor(parts.db, ability, 'read'),
    years: await meetingYears(parts.db, ability),
  }
  show(ctx, parts, 'committee/meeting/index', meetingsPage(read, reader))
}

async function showNew(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const reader = meetingReader(ctx, parts)
  const {ability, today} = reader
  const committees = (await committeesFor(parts.db, ability, 'keep')).filter(({closedOn}) => closedOn === null)
  if (!canSome(ability, 'keep', meetingSubject)) throw forbidden()
  const recallId = idIn(ctx.query.recall ?? given.values?.recallOf)
  const recall = recallId ? ((await visibleMeeting(parts.db, ability, recallId)) ?? null) : null
  const [only] = committees
  const chosen = recall?.committeeId ?? idIn(ctx.query.committee) ?? (committees.length === 1 && only ? only.id : null)
  const number = chosen ? (await lastNumber(parts.db, chosen, meetingYearOf(today))) + 1 : null
  show(ctx, parts, 'form', newMeetingForm({committees, chosen, number, recall}, given, reader), given.status)
}

async function submitNew(ctx: Ctx, parts: Parts): Promise<Done> {
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    if (!canSome(work.ability, 'keep', meetingSubject)) throw forbidden()
    return meetingAddress(await planMeeting(work, readForm(meetingForm, ctx.state.body)))
  })
  return {location, said: {key: 'meeting.said.planned'}, created: true}
}

async function showMeeting(ctx: Ctx, parts: Parts): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await meetingOf(ctx, parts)
  const reader = meetingReader(ctx, parts)
  const file = await readMeeting(parts, row, reader)
  const read = {
    file,
    unconfirmed: await minutesToConfirm(parts.db, reader.ability, file.items),
    minutes: row.state === 'ended' ? ((await visibleMinutes(parts.db, reader.ability, row.id)) ?? null) : null,
    out: isOver(row) && mayKeep(row, reader) ? await copiesOut(parts.db, reader.ability, row.id) : [],
    panels: await panelsOf(parts, caller, {subject: meetingSubject, id: row.id}, lang),
    history: await timelineFor(parts, caller, meetingSubject, row.id, lang, 5),
  }
  show(ctx, parts, 'committee/meeting/show', meetingPage(read, reader))
}

async function showNow(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await meetingOf(ctx, parts)
  const reader = meetingReader(ctx, parts)
  show(ctx, parts, 'committee/meeting/now', nowPage(await readSitting(parts, row, reader), reader))
}

async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await meetingOf(ctx, parts)
  const seen = new Set((await visibleItems(parts.db, ctx.state.caller.ability, row.id)).map(({id}) => id))
  await showIssued(ctx, parts, agenda, row.id, {may: (id) => seen.has(id)})
}

async function showInvitation(ctx: Ctx, parts: Parts): Promise<void> {
  const {id} = await keptMeetingOf(ctx, parts)
  await showIssued(ctx, parts, invitation, id)
}

async function showAttendance(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await keptMeetingOf(ctx, parts)
  const seats = await seatsOn(parts.db, row.committeeId, row.heldOn)
  const replies = await repliesOf(parts.db, row.id)
  await showDocument(ctx, parts, 'committee/meeting/attendance', attendanceSheet({row, seats, replies}))
}

async function showReply(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const row = await meetingOf(ctx, parts)
  const reader = meetingReader(ctx, parts)
  const seat = (await seatsOn(parts.db, row.committeeId, row.heldOn)).find(({id}) => id === ctx.params.member)
  if (!seat) throw notFound()
  const own = seat.accountId !== null && seat.accountId === reader.accountId
  if (!own && !mayKeep(row, reader)) throw forbidden()
  const answered = row.state === 'called' || (row.state === 'ended' && mayKeep(row, reader))
  if (isFirstShown(given) && !answered) throw conflict('meeting.problem.notAnswered')
  const reply = (await repliesOf(parts.db, row.id)).find(({memberId}) => memberId === seat.id) ?? null
  show(ctx, parts, 'form', replyFormPage({row, seat, reply, own}, given, reader), given.status)
}
