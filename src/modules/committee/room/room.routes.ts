import {z} from 'zod'
import type {Deps} from '#core'
import {type Ctx, field, formGroup, type Routes, readerOf, show, withdrawalButton} from '#web'
import {choice, optionalText, ticked} from '#web/fields'
import {itemPath} from '../agenda/agenda-item.ts'
import {earlierNotesOf} from '../agenda/deferral.ts'
import {tiedMembers} from '../agenda/item-members.ts'
import {itemForms, itemRoute, type MeetingItem} from '../agenda/item-reading.ts'
import {isOut} from '../agenda/recusal.ts'
import {type MeetingRow, repliesOf} from '../meeting/meeting.store.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingCrumbs, meetingOf, seatOptions} from '../meeting/meeting-reading.ts'
import {minutesToConfirm} from '../minutes/minutes.store.ts'
import {restrictedItems} from '../ties.store.ts'
import {closeItem, liftRecusal, noteDiscussion, openItem, openingWithdrawal, recuse} from './item-in-room.actions.ts'
import {projectorPage} from './projector.page.ts'
import {
  arrive,
  arriveAll,
  assertHeld,
  choosePresider,
  depart,
  endMeeting,
  failMeeting,
  openMeeting,
  recusalFields,
} from './room.actions.ts'
import {itemAtHand, roomPage} from './room.page.ts'
import {absentFrom} from './sitting.ts'

const one = meetingPath(':id')

const roomUnlessOver = (row: MeetingRow) => (isOver(row) ? meetingPath(row.id) : roomPath(row.id))
const roomIfOpen = ({row, item}: MeetingItem) => (row.state === 'open' ? roomPath(row.id) : itemPath(item))

export function roomRoutes(router: Routes, deps: Deps): void {
  router.get(`${one}/room`, (ctx) => showRoom(ctx, deps))
  router.get(`${one}/projector`, async (ctx) => {
    const row = await meetingOf(ctx, deps)
    show(ctx, deps, 'committee/room/projector', await projectorPage(deps, row, readerOf(ctx, deps)))
  })
  const form = formGroup(router, deps, {
    messages: 'room',
    keyOf: (name) => `room.${name}`,
    flashOf: (name) => `room.said.${name}`,
    load: (ctx) => editableMeetingOf(ctx, deps),
    above: meetingCrumbs,
    back: roomUnlessOver,
  })
  form('arrivals', {
    postTo: `${one}/arrivals`,
    fields: {memberId: field.reference(), online: field.checkbox()},
    run: (tx, {id}, {memberId, online}) => arrive(tx, id, memberId, {online}),
    flash: null,
  })
  for (const [name, act] of [
    ['departures', depart],
    ['presider', choosePresider],
  ] as const)
    form(name, {
      postTo: `${one}/${name}`,
      fields: {memberId: field.reference()},
      run: (tx, {id}, {memberId}) => act(tx, id, memberId),
      flash: null,
    })
  form('rollCall', {
    path: `${one}/roll-call`,
    requireOpen: (row) => assertHeld(row, deps.clock.today()),
    fields: {memberIds: field.custom({kind: 'checkboxes', label: 'room.people'}, ticked())},
    async widgets(row, _, {state}) {
      return {memberIds: {options: seatOptions(absentFrom(await readSitting(deps, row, state.caller)))}}
    },
    run: (tx, {id}, {memberIds}) => arriveAll(tx, id, memberIds),
    flash: null,
  })
  form('substitute', {
    path: `${one}/substitutes`,
    fields: {
      memberId: field.reference({label: 'room.substitute.member'}),
      substitute: field.text(240, {label: 'room.substitute.name'}),
    },
    async widgets(row, _, {state}) {
      const {seats} = await readSitting(deps, row, state.caller)
      return {memberId: {options: seatOptions(seats.filter(({counts}) => counts))}}
    },
    values: (_, {query}) => ({memberId: String(query.member ?? '')}),
    page: ({id}) => ({back: roomPath(id)}),
    run: (tx, {id}, {memberId, substitute}) => arrive(tx, id, memberId, {substitute}),
    flash: null,
  })
  form('opened', {postTo: `${one}/opening`, run: (tx, {id}) => openMeeting(tx, id)})
  form('failed', {
    postTo: `${one}/failure`,
    run: (tx, {id}) => failMeeting(tx, id),
    redirect: (_, {id}) => meetingPath(id),
  })
  form('ended', {
    postTo: `${one}/ending`,
    run: (tx, {id}) => endMeeting(tx, id),
    redirect: (_, {id}) => meetingPath(id),
    flash: (count) => (count > 0 ? {key: 'room.said.endedLeaving', values: {count}} : 'room.said.ended'),
  })
  form('itemOpened', {
    postTo: `${itemRoute}/opening`,
    run: (tx, {id}, _, {param}) => openItem(tx, id, param('item')),
    flash: null,
  })
  form('itemPutBack', {
    postTo: `${itemRoute}/opening/removal`,
    ...withdrawalButton(deps, openingWithdrawal, 'item'),
    flash: null,
  })
  form('itemClosed', {
    postTo: `${itemRoute}/closing`,
    fields: {as: field.hidden(choice(['noted', 'deferred']))},
    run: (tx, {id}, {as}, {param}) => closeItem(tx, id, param('item'), as).then(() => as),
    flash: (as) => `room.said.${as}`,
  })
  form('lifted', {
    postTo: `${itemRoute}/recusals/:recusal/lifting`,
    run: (tx, {id}, _, {param}) => liftRecusal(tx, id, param('item'), param('recusal')),
  })

  const itemForm = itemForms(router, deps, 'room')
  itemForm('notes', {
    path: `${itemRoute}/discussion`,
    fields: {
      discussion: field.custom({kind: 'textarea', label: 'room.notes', optional: true, rows: 14}, optionalText(60_000)),
      was: field.hidden(z.undefined().or(optionalText(60_000))),
    },
    // Only the live meeting page sends the `was` field.
    widgets: () => ({was: null}),
    values: ({item}) => item,
    version: ({item}) => item.version,
    page: ({row, item}, t) => ({
      title: t('room.notes'),
      lead: item.title,
      verb: t('room.keepNotes'),
      back: isOver(row) ? itemPath(item) : roomPath(row.id),
    }),
    run: (tx, {row, item}, input, {version}) => noteDiscussion(tx, row.id, item.id, {...input, version}),
    redirect: (_, {row}) => roomUnlessOver(row),
    flash: null,
  })
  itemForm('recuse', {
    path: `${itemRoute}/recusals`,
    fields: recusalFields,
    async widgets({row, item}, _, {state}) {
      const {seats, recusals} = await readSitting(deps, row, state.caller)
      const out = new Set(
        recusals.filter((each) => each.itemId === item.id && isOut(each)).map((each) => each.memberId),
      )
      return {memberId: {options: seatOptions(seats.filter(({id, counts}) => counts && !out.has(id)))}}
    },
    values: () => ({way: 'declared'}),
    lead: ({item}) => ({title: item.title}),
    page: (record) => ({back: roomIfOpen(record)}),
    run: (tx, {row, item}, input) => recuse(tx, row.id, item.id, input),
    redirect: (_, record) => roomIfOpen(record),
    flash: (stays) => (stays ? 'room.said.kept' : 'room.said.out'),
  })
}

async function showRoom(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await editableMeetingOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const sitting = await readSitting(deps, row, reader)
  const room = {
    sitting,
    replies: await repliesOf(deps.db, row.id),
    unconfirmed: await minutesToConfirm(deps.db, reader.ability, sitting.items),
    restricted: await restrictedItems(deps.db, row),
  }
  const current = itemAtHand(sitting, room.restricted)
  const tied = current ? await tiedMembers(deps, sitting, current, reader) : null
  const earlierNotes = current ? await earlierNotesOf(deps.db, current, reader) : []
  show(ctx, deps, 'committee/room/show', {...roomPage(room, reader), tied, earlierNotes})
}
