// The pages of meetings, the forms that plan, call, postpone and cancel one, and a member's reply.

import {canSome, type Deps, translator} from '#core'
import {conflict, forbidden, notFound, readJson} from '#lib'
import {
  buildDraftLinksNotice,
  showDocument,
  showIssuedDocument,
  signedDocumentPart,
  signedOriginalFields,
  signerNote,
} from '#services/documents'
import {loadTimeline} from '#services/history'
import {applyListSortAndGrouping, buildListExport, buildListExportLink, listRoutes} from '#services/lists'
import {
  buildTranslatedOptions,
  type Ctx,
  correctionForm,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  redirectAfterChange,
  show,
} from '#web'
import {idFilter, readFilters, yearFilter} from '#web/fields'
import {buildAgendaChangesNotice} from '../agenda/agenda-change.page.ts'
import {listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {buildEnclosureProblemsNotice, listUnsentMinutesLinks} from '../agenda/enclosure-check.ts'
import {listUnreturnedCopies} from '../agenda/item-copy.store.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import {listItemIdsReceivedAfterEdition} from '../drafts.store.ts'
import {listMinutesToConfirm, visibleMinutes} from '../minutes/minutes.store.ts'
import {deferUndecidedItems} from '../room/room.actions.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import {agendaTemplate, loadAgendaViewOptions} from './agenda.paper.ts'
import {buildAttendanceSheet} from './attendance.paper.ts'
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
import {meetingPage} from './meeting.page.ts'
import {
  listMeetingReplies,
  listPermittedCommittees,
  listUpcomingMeetings,
  listYearsWithMeetings,
  type MeetingRow,
  meetingsPageSize,
  visibleMeeting,
  visibleMeetings,
} from './meeting.store.ts'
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
import {loadFullMeetingData, loadLiveMeeting} from './meeting-file.ts'
import {
  canEditMeeting,
  meetingCrumbs,
  parseOptionalId,
  requireEditableMeeting,
  requireVisibleMeeting,
} from './meeting-reading.ts'
import {meetingsPage} from './meetings.page.ts'
import {buildMeetingListSource} from './meetings.source.ts'
import {
  meetingNoticeCorrection,
  postponeMeeting,
  recordMeetingAttendanceReply,
  sendMeetingNotice,
} from './notice.actions.ts'
import {liveMeetingPage} from './now.page.ts'
import {listSeatsOnDate} from './seat.store.ts'

const meetingRoute = meetingPath(':id')
const committeeRulesFor = (row: MeetingRow) => committeeRequirementsOn(row.committeeKind, row.heldOn)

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
  return {committees, recall, lastDay: recall && lastReconveningDate(recall.heldOn, committeeRulesFor(recall))}
}

/**
 * Asks the user to confirm a date in the past. The date may be a typing error, or belong to a meeting that the
 * secretary enters afterwards.
 */
const pastDayQuestions = ({clock}: Deps, day: string) =>
  day < clock.today() ? [{key: 'meeting.problem.heldAlready', values: {day}}] : []

function newMeetingRoutes(router: Routes, deps: Deps): void {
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

function meetingFormRoutes(router: Routes, deps: Deps): void {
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
    fields: {...meetingNoticeFields, ...signedOriginalFields},
    part: signedInvitation,
    widgets: (row) => (row.recallOf === null || committeeRulesFor(row).decidesDisputes ? {recallStated: null} : {}),
    values: ({heldOn}) => (heldOn < deps.clock.today() ? {} : {sentOn: deps.clock.today()}),
    version: (row) => row.version,
    lead: (row) => ({
      days: committeeRulesFor(row).noticeDays,
      last: calculateMeetingNoticeDeadline(row.heldOn, committeeRulesFor(row)),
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
      return committeeRulesFor(row).substitutes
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
    lead: (row) => ({days: committeeRulesFor(row).noticeDays}),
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
    // The page requires these fields. Only API clients may omit them.
    widgets: () => ({letter: {optional: false}, sentOn: {optional: false}, manner: {optional: false}}),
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

export function meetingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: meetingsPath,
    view: 'committee/meeting/index',
    page: (ctx) => loadMeetings(ctx, deps),
    sheet(ctx) {
      const {source} = readListRequest(ctx, deps)
      return buildListExport(ctx, deps, {title: 'meeting.exportName', source, event: 'committee.meetings.exported'})
    },
  })
  newMeetingRoutes(router, deps)
  router.get(meetingRoute, (ctx) => showMeeting(ctx, deps))
  router.get(`${meetingRoute}/now`, (ctx) => showLiveMeeting(ctx, deps))
  router.get(`${meetingRoute}/print`, (ctx) => showPrintableAgenda(ctx, deps))
  router.get(`${meetingRoute}/invitation`, (ctx) => showInvitation(ctx, deps))
  router.get(`${meetingRoute}/attendance`, (ctx) => showAttendance(ctx, deps))
  meetingFormRoutes(router, deps)
}

function readListRequest(ctx: Ctx, deps: Deps) {
  const reader = getPageViewerContext(ctx, deps)
  if (!canSome(reader.ability, 'read', meetingSubject)) throw notFound()
  const before = typeof ctx.query.before === 'string' ? ctx.query.before : ''
  const {committee = null, year = null} = readFilters(ctx.query, {committee: idFilter, year: yearFilter})
  const params = {
    committeeId: committee,
    year,
    before: /^\d{4}-\d\d-\d\d [0-9A-Z]{26}$/.test(before) ? before : null,
  }
  const filter = {
    ...(params.committeeId ? {committeeId: params.committeeId} : {}),
    ...(params.year ? {year: params.year} : {}),
  }
  return {reader, params, filter, source: buildMeetingListSource(deps.db, reader, filter)}
}

async function loadMeetings(ctx: Ctx, deps: Deps) {
  const {reader, params, filter, source} = readListRequest(ctx, deps)
  const {ability, today} = reader
  const [day, id] = params.before?.split(' ') ?? []
  const list = await applyListSortAndGrouping(ctx, source, {pageSize: meetingsPageSize})
  const rows = list.rows ?? (await visibleMeetings(deps.db, ability, {...filter, ...(day && id ? {day, id} : {})}))
  const read = {
    asked: params,
    rows: rows.slice(0, meetingsPageSize),
    more: rows.length > meetingsPageSize,
    // Only the first page of the list shows the upcoming meetings.
    next: params.before || list.rows ? [] : await listUpcomingMeetings(deps.db, ability, today, 3),
    committees: await listPermittedCommittees(deps.db, ability, 'read'),
    years: await listYearsWithMeetings(deps.db, ability),
  }
  const page = {...meetingsPage(read, reader), export: buildListExportLink(ctx, rows)}
  return list.complete({...page, committees: list.keptIn(page.committees), years: list.keptIn(page.years)})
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
  show(ctx, deps, 'committee/meeting/show', meetingPage(read, reader))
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
  await showIssuedDocument(ctx, deps, agendaTemplate, row.id, {...(await loadAgendaViewOptions(deps.db, seen)), since})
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
    last: calculateMeetingNoticeDeadline(row.heldOn, committeeRulesFor(row)),
    days: committeeRulesFor(row).noticeDays,
  }
  const items = (await listVisibleAgendaItems(deps.db, ability, row.id)).filter(({state}) => state !== 'withdrawn')
  const unsent = await listUnsentMinutesLinks(deps, items, translator('th'))
  return [
    ...(today > values.last ? [signerNote(t, {key: 'meeting.noticeOver', values})] : []),
    ...unsent.map((link) => ({...link, forSigner: link.text})),
  ]
}

async function showAttendance(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireEditableMeeting(ctx, deps)
  const seats = await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)
  const replies = await listMeetingReplies(deps.db, row.id)
  await showDocument(ctx, deps, 'committee/meeting/attendance', buildAttendanceSheet({row, seats, replies}))
}
