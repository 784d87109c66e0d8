import {z} from 'zod'
import {inWork, type Parts, type Work} from '#core'
import type {Message} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, type FormRoute, formRoute, type Routes, show} from '#web'
import {readForm, requiredText} from '#web/fields'
import {itemOf} from '../agenda/agenda-item.routes.ts'
import {itemAddress} from '../agenda/agenda-item.ts'
import {recusalForm} from '../agenda/recusal.ts'
import {tiedMembers} from '../agenda/tied-members.ts'
import {repliesOf} from '../meeting/meeting.store.ts'
import {isOver, meetingAddress, roomAddress} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {keptMeetingOf, meetingReader} from '../meeting/meeting-reading.ts'
import {minutesToConfirm} from '../minutes/minutes.store.ts'
import {
  closeItem,
  closingForm,
  discussionForm,
  liftRecusal,
  noteDiscussion,
  openItem,
  recuse,
} from './item-in-room.actions.ts'
import {arrive, choosePresider, depart, endMeeting, failMeeting, openMeeting} from './room.actions.ts'
import {roomPage} from './room.page.ts'
import {notesFormPage, recusalFormPage, substituteFormPage} from './room-form.page.ts'

const one = meetingAddress(':id')
const item = `${one}/items/:item`

const substitution = z.object({memberId: requiredText(26), substitute: requiredText(240)})
const member = z.object({memberId: requiredText(26)})

export function roomRoutes(router: Routes, parts: Parts): void {
  router.get(`${one}/room`, (ctx) => showRoom(ctx as Ctx, parts))
  const pressed = (path: string, act: (ctx: Ctx, work: Work, id: string) => Promise<Message | undefined>) =>
    actionRoute(router, path, (ctx) => inRoom(ctx, parts, act))
  pressed(`${one}/arrivals`, async (ctx, work, id) => {
    await arrive(work, id, readForm(member, ctx.state.body).memberId, null)
    return undefined
  })
  formRoute(router, substituteRoute(parts))
  pressed(`${one}/departures`, async (ctx, work, id) => {
    await depart(work, id, readForm(member, ctx.state.body).memberId)
    return undefined
  })
  pressed(`${one}/presider`, async (ctx, work, id) => {
    await choosePresider(work, id, readForm(member, ctx.state.body).memberId)
    return undefined
  })
  pressed(`${one}/opening`, async (_ctx, work, id) => {
    await openMeeting(work, id)
    return {key: 'room.said.opened'}
  })
  pressed(`${one}/failure`, async (_ctx, work, id) => {
    await failMeeting(work, id)
    return {key: 'room.said.failed'}
  })
  pressed(`${one}/ending`, async (_ctx, work, id) => {
    const count = await endMeeting(work, id)
    return count > 0 ? {key: 'room.said.endedLeaving', values: {count}} : {key: 'room.said.ended'}
  })
  pressed(`${item}/opening`, async (ctx, work, id) => {
    await openItem(work, id, String(ctx.params.item))
    return undefined
  })
  pressed(`${item}/closing`, async (ctx, work, id) => {
    const {as} = readForm(closingForm, ctx.state.body)
    await closeItem(work, id, String(ctx.params.item), as)
    return {key: `room.said.${as}`}
  })
  formRoute(router, notesRoute(parts))
  formRoute(router, recusalRoute(parts))
  pressed(`${item}/recusals/:recusal/lifting`, async (ctx, work, id) => {
    await liftRecusal(work, id, String(ctx.params.item), String(ctx.params.recusal))
    return {key: 'room.said.lifted'}
  })
}

/** Records something that happened and leads back to the room, or to the meeting's page once it is over. */
async function inRoom(
  ctx: Ctx,
  parts: Parts,
  act: (ctx: Ctx, work: Work, id: string) => Promise<Message | undefined>,
): Promise<Done> {
  const {id} = await keptMeetingOf(ctx, parts)
  let said: Message | undefined
  await inWork(parts, callerOf(ctx), async (work) => {
    said = await act(ctx, work, id)
    return roomAddress(id)
  })
  const over = isOver(await keptMeetingOf(ctx, parts))
  return {location: over ? meetingAddress(id) : roomAddress(id), ...(said ? {said} : {})}
}

async function showRoom(ctx: Ctx, parts: Parts): Promise<void> {
  const row = await keptMeetingOf(ctx, parts)
  const reader = meetingReader(ctx, parts)
  const sitting = await readSitting(parts, row, reader)
  const read = {
    sitting,
    replies: await repliesOf(parts.db, row.id),
    unconfirmed: await minutesToConfirm(parts.db, reader.ability, sitting.items),
  }
  const open = sitting.items.find(({state}) => state === 'open')
  const tied = open ? await tiedMembers(parts, sitting, open, reader) : null
  show(ctx, parts, 'committee/room/show', {...roomPage(read, reader), tied})
}

export async function itemInRoom(ctx: Ctx, parts: Parts) {
  await keptMeetingOf(ctx, parts)
  const {row, item} = await itemOf(ctx, parts)
  return {sitting: await readSitting(parts, row, meetingReader(ctx, parts)), item}
}

const substituteRoute = (parts: Parts): FormRoute => ({
  path: `${one}/substitutes`,
  show: async (ctx, given) => {
    const reader = meetingReader(ctx, parts)
    const sitting = await readSitting(parts, await keptMeetingOf(ctx, parts), reader)
    const page = substituteFormPage(sitting, String(ctx.query.member ?? ''), given, reader)
    show(ctx, parts, 'form', page, given.status)
  },
  submit: (ctx) =>
    inRoom(ctx, parts, async (_ctx, work, id) => {
      const {memberId, substitute} = readForm(substitution, ctx.state.body)
      await arrive(work, id, memberId, substitute)
      return undefined
    }),
})

const notesRoute = (parts: Parts): FormRoute => ({
  path: `${item}/discussion`,
  show: async (ctx, given) =>
    show(
      ctx,
      parts,
      'form',
      notesFormPage(await itemInRoom(ctx, parts), given, meetingReader(ctx, parts)),
      given.status,
    ),
  submit: (ctx) =>
    inRoom(ctx, parts, async (_ctx, work, id) => {
      await noteDiscussion(work, id, String(ctx.params.item), readForm(discussionForm, ctx.state.body))
      return undefined
    }),
})

const recusalRoute = (parts: Parts): FormRoute => ({
  path: `${item}/recusals`,
  show: async (ctx, given) =>
    show(
      ctx,
      parts,
      'form',
      recusalFormPage(await itemInRoom(ctx, parts), given, meetingReader(ctx, parts)),
      given.status,
    ),
  submit: async (ctx) => {
    const {id} = await keptMeetingOf(ctx, parts)
    const itemId = String(ctx.params.item)
    let kept = false
    let open = false
    await inWork(parts, callerOf(ctx), async (work) => {
      kept = await recuse(work, id, itemId, readForm(recusalForm, ctx.state.body))
      return itemAddress({id: itemId, meetingId: id})
    })
    open = (await itemOf(ctx, parts)).item.state === 'open'
    const location = open ? roomAddress(id) : itemAddress({id: itemId, meetingId: id})
    return {location, said: {key: kept ? 'room.said.kept' : 'room.said.out'}}
  },
})
