import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {type Ctx, panelsOf, type Routes, readerOf, show} from '#web'
import {changesNotice} from '../agenda/agenda-change.page.ts'
import {visibleItems} from '../agenda/agenda-item.store.ts'
import {copiesOut} from '../agenda/item-copy.store.ts'
import {minutesToConfirm, visibleMinutes} from '../minutes/minutes.store.ts'
import {agenda, agendaReading} from './agenda.paper.ts'
import {attendanceSheet} from './attendance.paper.ts'
import {invitation} from './invitation.paper.ts'
import {meetingPage} from './meeting.page.ts'
import {committeesFor, meetingsAtOnce, meetingYears, nextMeetings, repliesOf, visibleMeetings} from './meeting.store.ts'
import {isOver, meetingPath, meetingSubject, meetingsPath} from './meeting.ts'
import {readMeeting, readSitting} from './meeting-file.ts'
import {meetingFormRoutes, newMeetingRoutes} from './meeting-form.routes.ts'
import {editableMeetingOf, idIn, mayEdit, meetingOf} from './meeting-reading.ts'
import {meetingsPage} from './meetings.page.ts'
import {nowPage} from './now.page.ts'
import {seatsOn} from './seat.store.ts'

const one = meetingPath(':id')

export function meetingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: meetingsPath,
    view: 'committee/meeting/index',
    page: (ctx) => loadMeetings(ctx, deps),
  })
  newMeetingRoutes(router, deps)
  router.get(one, (ctx) => showMeeting(ctx, deps))
  router.get(`${one}/now`, (ctx) => showNow(ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${one}/invitation`, (ctx) => showInvitation(ctx, deps))
  router.get(`${one}/attendance`, (ctx) => showAttendance(ctx, deps))
  meetingFormRoutes(router, deps)
}

async function loadMeetings(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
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
  return meetingsPage(read, reader)
}

async function showMeeting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await meetingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const file = await readMeeting(deps, row, reader)
  const read = {
    file,
    unconfirmed: await minutesToConfirm(deps.db, reader.ability, file.items),
    minutes: row.state === 'ended' ? ((await visibleMinutes(deps.db, reader.ability, row.id)) ?? null) : null,
    out: isOver(row) && mayEdit(row, reader) ? await copiesOut(deps.db, reader.ability, row.id) : [],
    unseen: await changesNotice(deps, row, reader),
    panels: await panelsOf(deps, caller, {subject: meetingSubject, id: row.id}, lang),
    history: await timelineFor(deps, caller, meetingSubject, row.id, lang, 5),
  }
  show(ctx, deps, 'committee/meeting/show', meetingPage(read, reader))
}

async function showNow(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await meetingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  show(ctx, deps, 'committee/meeting/now', nowPage(await readSitting(deps, row, reader), reader))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await meetingOf(ctx, deps)
  const seen = new Set((await visibleItems(deps.db, ctx.state.caller.ability, row.id)).map(({id}) => id))
  await showIssued(ctx, deps, agenda, row.id, await agendaReading(deps.db, seen))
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
