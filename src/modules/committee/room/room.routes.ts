import {z} from 'zod'
import type {Deps} from '#core'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show, withdrawalButton} from '#web'
import {optionalText, requiredCheckboxIdsSchema, requiredChoice} from '#web/fields'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {listEarlierDiscussionNotes} from '../agenda/deferral.ts'
import {buildConflictOfInterestNotice} from '../agenda/item-members.ts'
import {agendaItemRoute, createAgendaItemFormGroup, type RequestedAgendaItem} from '../agenda/item-reading.ts'
import {isRecusalActive} from '../agenda/recusal.ts'
import {listMeetingReplies, type MeetingRow} from '../meeting/meeting.store.ts'
import {isMeetingOver, meetingPath, meetingRoomPath} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {
  buildMemberSelectOptions,
  meetingCrumbs,
  requireEditableMeeting,
  requireVisibleMeeting,
} from '../meeting/meeting-reading.ts'
import {listMinutesToConfirm} from '../minutes/minutes.store.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import {
  closeAgendaItem,
  discussionStartWithdrawal,
  liftRecusal,
  openAgendaItem,
  recuseMember,
  saveDiscussionNotes,
} from './item-in-room.actions.ts'
import {projectorPage} from './projector.page.ts'
import {
  abandonMeetingWithoutQuorum,
  assertMeetingCanBeHeld,
  endMeeting,
  openMeeting,
  recordElectedPresider,
  recordMemberArrival,
  recordMemberArrivals,
  recordMemberDeparture,
  recusalFields,
} from './room.actions.ts'
import {findDisplayedItem, roomPage} from './room.page.ts'
import {listAbsentSeats} from './sitting.ts'

const meetingRoute = meetingPath(':id')

const roomOrMeetingPath = (row: MeetingRow) => (isMeetingOver(row) ? meetingPath(row.id) : meetingRoomPath(row.id))
const roomOrItemPath = ({row, item}: RequestedAgendaItem) =>
  row.state === 'open' ? meetingRoomPath(row.id) : agendaItemPath(item)

export function roomRoutes(router: Routes, deps: Deps): void {
  router.get(`${meetingRoute}/room`, (ctx) => showRoom(ctx, deps))
  router.get(`${meetingRoute}/projector`, async (ctx) => {
    const row = await requireVisibleMeeting(ctx, deps)
    show(ctx, deps, 'committee/room/projector', await projectorPage(deps, row, getPageViewerContext(ctx, deps)))
  })
  const form = formGroup(router, deps, {
    messages: 'room',
    keyOf: (name) => `room.${name}`,
    flashOf: (name) => `room.said.${name}`,
    load: (ctx) => requireEditableMeeting(ctx, deps),
    above: meetingCrumbs,
    back: roomOrMeetingPath,
  })
  form('arrivals', {
    postTo: `${meetingRoute}/arrivals`,
    fields: {memberId: field.reference(), online: field.checkbox()},
    run: (tx, {id}, {memberId, online}) => recordMemberArrival(tx, id, memberId, {online}),
    flash: null,
  })
  for (const [name, act] of [
    ['departures', recordMemberDeparture],
    ['presider', recordElectedPresider],
  ] as const)
    form(name, {
      postTo: `${meetingRoute}/${name}`,
      fields: {memberId: field.reference()},
      run: (tx, {id}, {memberId}) => act(tx, id, memberId),
      flash: null,
    })
  form('rollCall', {
    path: `${meetingRoute}/roll-call`,
    requireOpen: (row) => assertMeetingCanBeHeld(row, deps.clock.today()),
    fields: {memberIds: field.custom({kind: 'checkboxes', label: 'room.people'}, requiredCheckboxIdsSchema())},
    async widgets(row, _, {state}) {
      return {
        memberIds: {options: buildMemberSelectOptions(listAbsentSeats(await loadLiveMeeting(deps, row, state.caller)))},
      }
    },
    run: (tx, {id}, {memberIds}) => recordMemberArrivals(tx, id, memberIds),
    flash: null,
  })
  form('substitute', {
    path: `${meetingRoute}/substitutes`,
    fields: {
      memberId: field.reference({label: 'room.substitute.member'}),
      substitute: field.text(240, {label: 'room.substitute.name'}),
    },
    async widgets(row, _, {state}) {
      const {seats} = await loadLiveMeeting(deps, row, state.caller)
      return {memberId: {options: buildMemberSelectOptions(seats.filter(({counts}) => counts))}}
    },
    values: (_, {query}) => ({memberId: String(query.member ?? '')}),
    page: ({id}) => ({back: meetingRoomPath(id)}),
    run: (tx, {id}, {memberId, substitute}) => recordMemberArrival(tx, id, memberId, {substitute}),
    flash: null,
  })
  form('opened', {postTo: `${meetingRoute}/opening`, run: (tx, {id}) => openMeeting(tx, id)})
  form('failed', {
    postTo: `${meetingRoute}/failure`,
    run: (tx, {id}) => abandonMeetingWithoutQuorum(tx, id),
    redirect: (_, {id}) => meetingPath(id),
  })
  form('ended', {
    postTo: `${meetingRoute}/ending`,
    run: (tx, {id}) => endMeeting(tx, id),
    redirect: (_, {id}) => meetingPath(id),
    flash: (count) => (count > 0 ? {key: 'room.said.endedLeaving', values: {count}} : 'room.said.ended'),
  })
  form('itemOpened', {
    postTo: `${agendaItemRoute}/opening`,
    run: (tx, {id}, _, {param}) => openAgendaItem(tx, id, param('item')),
    flash: null,
  })
  form('itemPutBack', {
    postTo: `${agendaItemRoute}/opening/removal`,
    ...withdrawalButton(deps, discussionStartWithdrawal, 'item'),
    flash: null,
  })
  form('itemClosed', {
    postTo: `${agendaItemRoute}/closing`,
    fields: {as: field.hidden(requiredChoice(['noted', 'deferred']))},
    run: (tx, {id}, {as}, {param}) => closeAgendaItem(tx, id, param('item'), as).then(() => as),
    flash: (as) => `room.said.${as}`,
  })
  form('lifted', {
    postTo: `${agendaItemRoute}/recusals/:recusal/lifting`,
    run: (tx, {id}, _, {param}) => liftRecusal(tx, id, param('item'), param('recusal')),
  })

  const itemForm = createAgendaItemFormGroup(router, deps, 'room')
  itemForm('notes', {
    path: `${agendaItemRoute}/discussion`,
    fields: {
      discussion: field.custom({kind: 'textarea', label: 'room.notes', optional: true, rows: 14}, optionalText(60_000)),
      was: field.hidden(z.undefined().or(optionalText(60_000))),
    },
    // Hides the `was` field, which holds the previously saved notes for detecting concurrent edits. Only the autosave
    // of the live meeting page sends it.
    widgets: () => ({was: null}),
    values: ({item}) => item,
    version: ({item}) => item.version,
    page: ({row, item}, t) => ({
      title: t('room.notes'),
      lead: item.title,
      verb: t('room.keepNotes'),
      back: isMeetingOver(row) ? agendaItemPath(item) : meetingRoomPath(row.id),
    }),
    run: (tx, {row, item}, input, {version}) => saveDiscussionNotes(tx, row.id, item.id, {...input, version}),
    redirect: (_, {row}) => roomOrMeetingPath(row),
    flash: null,
  })
  itemForm('recuse', {
    path: `${agendaItemRoute}/recusals`,
    fields: recusalFields,
    async widgets({row, item}, _, {state}) {
      const {seats, recusals} = await loadLiveMeeting(deps, row, state.caller)
      const out = new Set(
        recusals.filter((each) => each.itemId === item.id && isRecusalActive(each)).map((each) => each.memberId),
      )
      return {memberId: {options: buildMemberSelectOptions(seats.filter(({id, counts}) => counts && !out.has(id)))}}
    },
    values: () => ({way: 'declared'}),
    lead: ({item}) => ({title: item.title}),
    page: (record) => ({back: roomOrItemPath(record)}),
    run: (tx, {row, item}, input) => recuseMember(tx, row.id, item.id, input),
    redirect: (_, record) => roomOrItemPath(record),
    flash: (stays) => (stays ? 'room.said.kept' : 'room.said.out'),
  })
}

async function showRoom(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await requireEditableMeeting(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const sitting = await loadLiveMeeting(deps, row, reader)
  const room = {
    sitting,
    replies: await listMeetingReplies(deps.db, row.id),
    unconfirmed: await listMinutesToConfirm(deps.db, reader.ability, sitting.items),
    restricted: await findRestrictedItemIds(deps.db, row),
  }
  const current = findDisplayedItem(sitting, room.restricted)
  const tied = current ? await buildConflictOfInterestNotice(deps, sitting, current, reader) : null
  const earlierNotes = current ? await listEarlierDiscussionNotes(deps.db, current, reader) : []
  show(ctx, deps, 'committee/room/show', {...roomPage(room, reader), tied, earlierNotes})
}
