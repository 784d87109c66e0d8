import {z} from 'zod'
import {type Deps, inWork, type Work} from '#core'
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

export function roomRoutes(router: Routes, deps: Deps): void {
  router.get(`${one}/room`, (ctx) => showRoom(ctx as Ctx, deps))
  const pressed = (path: string, act: (ctx: Ctx, work: Work, id: string) => Promise<Message | undefined>) =>
    actionRoute(router, path, (ctx) => inRoom(ctx, deps, act))
  pressed(`${one}/arrivals`, async (ctx, work, id) => {
    await arrive(work, id, readForm(member, ctx.state.body).memberId, null)
    return undefined
  })
  formRoute(router, substituteRoute(deps))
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
  formRoute(router, notesRoute(deps))
  formRoute(router, recusalRoute(deps))
  pressed(`${item}/recusals/:recusal/lifting`, async (ctx, work, id) => {
    await liftRecusal(work, id, String(ctx.params.item), String(ctx.params.recusal))
    return {key: 'room.said.lifted'}
  })
}

/** Records something that happened and leads back to the room, or to the meeting's page once it is over. */
async function inRoom(
  ctx: Ctx,
  deps: Deps,
  act: (ctx: Ctx, work: Work, id: string) => Promise<Message | undefined>,
): Promise<Done> {
  const {id} = await keptMeetingOf(ctx, deps)
  let said: Message | undefined
  await inWork(deps, callerOf(ctx), async (work) => {
    said = await act(ctx, work, id)
    return roomAddress(id)
  })
  const over = isOver(await keptMeetingOf(ctx, deps))
  return {location: over ? meetingAddress(id) : roomAddress(id), ...(said ? {said} : {})}
}

async function showRoom(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await keptMeetingOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const sitting = await readSitting(deps, row, reader)
  const read = {
    sitting,
    replies: await repliesOf(deps.db, row.id),
    unconfirmed: await minutesToConfirm(deps.db, reader.ability, sitting.items),
  }
  const open = sitting.items.find(({state}) => state === 'open')
  const tied = open ? await tiedMembers(deps, sitting, open, reader) : null
  show(ctx, deps, 'committee/room/show', {...roomPage(read, reader), tied})
}

export async function itemInRoom(ctx: Ctx, deps: Deps) {
  await keptMeetingOf(ctx, deps)
  const {row, item} = await itemOf(ctx, deps)
  return {sitting: await readSitting(deps, row, meetingReader(ctx, deps)), item}
}

const substituteRoute = (deps: Deps): FormRoute => ({
  path: `${one}/substitutes`,
  show: async (ctx, given) => {
    const reader = meetingReader(ctx, deps)
    const sitting = await readSitting(deps, await keptMeetingOf(ctx, deps), reader)
    const page = substituteFormPage(sitting, String(ctx.query.member ?? ''), given, reader)
    show(ctx, deps, 'form', page, given.status)
  },
  submit: (ctx) =>
    inRoom(ctx, deps, async (_ctx, work, id) => {
      const {memberId, substitute} = readForm(substitution, ctx.state.body)
      await arrive(work, id, memberId, substitute)
      return undefined
    }),
})

const notesRoute = (deps: Deps): FormRoute => ({
  path: `${item}/discussion`,
  show: async (ctx, given) =>
    show(ctx, deps, 'form', notesFormPage(await itemInRoom(ctx, deps), given, meetingReader(ctx, deps)), given.status),
  submit: (ctx) =>
    inRoom(ctx, deps, async (_ctx, work, id) => {
      await noteDiscussion(work, id, String(ctx.params.item), readForm(discussionForm, ctx.state.body))
      return undefined
    }),
})

const recusalRoute = (deps: Deps): FormRoute => ({
  path: `${item}/recusals`,
  show: async (ctx, given) =>
    show(
      ctx,
      deps,
      'form',
      recusalFormPage(await itemInRoom(ctx, deps), given, meetingReader(ctx, deps)),
      given.status,
    ),
  submit: async (ctx) => {
    const {id} = await keptMeetingOf(ctx, deps)
    const itemId = String(ctx.params.item)
    let kept = false
    let open = false
    await inWork(deps, callerOf(ctx), async (work) => {
      kept = await recuse(work, id, itemId, readForm(recusalForm, ctx.state.body))
      return itemAddress({id: itemId, meetingId: id})
    })
    open = (await itemOf(ctx, deps)).item.state === 'open'
    const location = open ? roomAddress(id) : itemAddress({id: itemId, meetingId: id})
    return {location, said: {key: kept ? 'room.said.kept' : 'room.said.out'}}
  },
})
