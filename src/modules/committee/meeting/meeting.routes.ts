// The pages and printed papers of meetings.

import {type Deps, translator} from '#core'
import {showDocument, showIssuedDocument, signerNote} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {listChangedSourceNotes} from '#services/proposed-texts'
import {
  type Ctx,
  getPageViewerContext,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  redirectAfterChange,
  show,
} from '#web'
import {buildAgendaChangesNotice} from '../agenda/agenda-change.page.ts'
import {listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {listUnsentMinutesLinks} from '../agenda/enclosure-check.ts'
import {listUnreturnedCopies} from '../agenda/item-copy.store.ts'
import {attendanceList} from '../attendance/attendance.list.ts'
import {listItemIdsReceivedAfterEdition} from '../drafts.store.ts'
import {listMinutesToConfirm, visibleMinutes} from '../minutes/minutes.store.ts'
import {findItemFormToReview, findItemPathToReview} from '../offer/offer.texts.ts'
import type {AgendaItemTable} from '../tables.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import {agendaTemplate, loadAgendaViewOptions} from './agenda.paper.ts'
import {buildAttendanceSheet} from './attendance.paper.ts'
import {invitationTemplate} from './invitation.paper.ts'
import {meetingList} from './meeting.list.ts'
import {meetingPage} from './meeting.page.ts'
import {listMeetingReplies, type MeetingRow} from './meeting.store.ts'
import {calculateMeetingNoticeDeadline, isMeetingOver, meetingPath, meetingSubject} from './meeting.ts'
import {loadFullMeetingData, loadLiveMeeting} from './meeting-file.ts'
import {meetingFormRoutes, newMeetingRoutes} from './meeting-forms.routes.ts'
import {canEditMeeting, meetingRequirements, requireEditableMeeting, requireVisibleMeeting} from './meeting-reading.ts'
import {liveMeetingPage} from './now.page.ts'
import {listSeatsOnDate} from './seat.store.ts'

const meetingRoute = meetingPath(':id')

export function meetingRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, meetingList)
  serveList(router, deps, attendanceList)
  newMeetingRoutes(router, deps)
  router.get(meetingRoute, (ctx) => showMeeting(ctx, deps))
  router.get(`${meetingRoute}/now`, (ctx) => showLiveMeeting(ctx, deps))
  router.get(`${meetingRoute}/print`, (ctx) => showPrintableAgenda(ctx, deps))
  router.get(`${meetingRoute}/invitation`, (ctx) => showInvitation(ctx, deps))
  router.get(`${meetingRoute}/attendance`, (ctx) => showAttendance(ctx, deps))
  meetingFormRoutes(router, deps)
}

async function showMeeting(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await requireVisibleMeeting(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const file = await loadFullMeetingData(deps, row, reader)
  const read = {
    file,
    unconfirmed: await listMinutesToConfirm(deps.db, reader.ability, file.items),
    minutes: row.state === 'ended' ? ((await visibleMinutes(deps.db, reader.ability, row.id)) ?? null) : null,
    out:
      isMeetingOver(row) && canEditMeeting(row, reader)
        ? await listUnreturnedCopies(deps.db, reader.ability, row.id)
        : [],
    unsent:
      !isMeetingOver(row) && canEditMeeting(row, reader)
        ? await listUnsentMinutesLinks(deps, file.items, reader.t)
        : [],
    unseen: await buildAgendaChangesNotice(deps, row, reader),
    panels: await loadRecordPanels(deps, caller, {subject: meetingSubject, id: row.id}, lang),
    history: await loadTimeline(deps, caller, meetingSubject, row.id, lang, 5),
  }
  const changedSource = await findItemPathToReview(deps, reader.ability, file.items)
  show(ctx, deps, 'committee/meeting/show', {...meetingPage(read, reader), changedSource})
}

async function showLiveMeeting(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireVisibleMeeting(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const page = liveMeetingPage(await loadLiveMeeting(deps, row, reader), reader)
  if (ctx.query.to === 'item' && page.now.current) await redirectAfterChange(ctx, page.now.current.href)
  else show(ctx, deps, 'committee/meeting/now', page)
}

/**
 * Shows the printable agenda. A member's copy has the items that the member may read. The secretary's copy is handed to
 * everyone, so it omits restricted items.
 */
async function showPrintableAgenda(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireVisibleMeeting(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const items = await listVisibleAgendaItems(deps.db, reader.ability, row.id)
  const leftOut = canEditMeeting(row, reader) ? await findRestrictedItemIds(deps.db, row) : new Set<string>()
  const edition = Number(parseQueryParams(ctx).edition)
  const unreceived = edition ? await listItemIdsReceivedAfterEdition(deps.db, reader, row.id, edition) : []
  const seen = new Set(items.map(({id}) => id)).difference(leftOut).difference(new Set(unreceived))
  const since = [
    ...(leftOut.size > 0 ? ['room.agendaForAll'] : []),
    ...(unreceived.length > 0 ? ['room.agendaBeforeAccess'] : []),
  ].map((key) => ({text: reader.t(key), href: null}))
  await showIssuedDocument(ctx, deps, agendaTemplate, row.id, {
    ...(await loadAgendaViewOptions(deps.db, seen)),
    since: [...since, ...(await listOutdatedItemNotes(ctx, deps, items))],
  })
}

function listOutdatedItemNotes(ctx: Ctx, deps: Deps, items: readonly AgendaItemTable[]) {
  const findFormToReview = () => findItemFormToReview(deps, ctx.state.caller.ability, items)
  return listChangedSourceNotes(ctx, deps, {findFormToReview}, [items])
}

async function showInvitation(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireEditableMeeting(ctx, deps)
  const since = row.state === 'draft' ? await invitationWarnings(ctx, deps, row) : []
  await showIssuedDocument(ctx, deps, invitationTemplate, row.id, {since})
}

/** Warns the signer that the invitation is late, or that its enclosures lack minutes which are to be confirmed. */
async function invitationWarnings(ctx: Ctx, deps: Deps, row: MeetingRow) {
  const {ability, today, t} = getPageViewerContext(ctx, deps)
  const values = {
    last: calculateMeetingNoticeDeadline(row.heldOn, meetingRequirements(row)),
    days: meetingRequirements(row).noticeDays,
  }
  const items = (await listVisibleAgendaItems(deps.db, ability, row.id)).filter(({state}) => state !== 'withdrawn')
  const unsent = await listUnsentMinutesLinks(deps, items, translator('th'))
  return [
    ...(today > values.last ? [signerNote(t, {key: 'meeting.noticeOver', values})] : []),
    ...unsent.map((link) => ({...link, forSigner: link.text})),
    ...(await listOutdatedItemNotes(ctx, deps, items)),
  ]
}

async function showAttendance(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireEditableMeeting(ctx, deps)
  const seats = await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)
  const replies = await listMeetingReplies(deps.db, row.id)
  await showDocument(ctx, deps, 'committee/meeting/attendance', buildAttendanceSheet({row, seats, replies}))
}
