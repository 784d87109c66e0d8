import {z} from 'zod'
import {type Deps, type Tx, transact} from '#core'
import type {Message} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, type FormRoute, formRoute, type Routes, show} from '#web'
import {readForm, requiredText} from '#web/fields'
import {itemOf} from '../agenda/agenda-item.routes.ts'
import {itemPath} from '../agenda/agenda-item.ts'
import {recusalForm} from '../agenda/recusal.ts'
import {tiedMembers} from '../agenda/tied-members.ts'
import {repliesOf} from '../meeting/meeting.store.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingReader} from '../meeting/meeting-reading.ts'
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

const one = meetingPath(':id')
const item = `${one}/items/:item`

const substitution = z.object({memberId: requiredText(26), substitute: requiredText(240)})
const member = z.object({memberId: requiredText(26)})

export function roomRoutes(router: Routes, deps: Deps): void {
  router.get(`${one}/room`, (ctx) => showRoom(ctx as Ctx, deps))
  const pressed = (path: string, act: (ctx: Ctx, tx: Tx, id: string) => Promise<Message | undefined>) =>
    actionRoute(router, path, (ctx) => inRoom(ctx, deps, act))
  pressed(`${one}/arrivals`, async (ctx, tx, id) => {
    await arrive(tx, id, readForm(member, ctx.state.body).memberId, null)
    return undefined
  })
  formRoute(router, substituteRoute(deps))
  pressed(`${one}/departures`, async (ctx, tx, id) => {
    await depart(tx, id, readForm(member, ctx.state.body).memberId)
    return undefined
  })
  pressed(`${one}/presider`, async (ctx, tx, id) => {
    await choosePresider(tx, id, readForm(member, ctx.state.body).memberId)
    return undefined
  })
  pressed(`${one}/opening`, async (_ctx, tx, id) => {
    await openMeeting(tx, id)
    return {key: 'room.said.opened'}
  })
  pressed(`${one}/failure`, async (_ctx, tx, id) => {
    await failMeeting(tx, id)
    return {key: 'room.said.failed'}
  })
  pressed(`${one}/ending`, async (_ctx, tx, id) => {
    const count = await endMeeting(tx, id)
    return count > 0 ? {key: 'room.said.endedLeaving', values: {count}} : {key: 'room.said.ended'}
  })
  pressed(`${item}/opening`, async (ctx, tx, id) => {
    await openItem(tx, id, String(ctx.params.item))
    return undefined
  })
  pressed(`${item}/closing`, async (ctx, tx, id) => {
    const {as} = readForm(closingForm, ctx.state.body)
    await closeItem(tx, id, String(ctx.params.item), as)
    return {key: `room.said.${as}`}
  })
  formRoute(router, notesRoute(deps))
  formRoute(router, recusalRoute(deps))
  pressed(`${item}/recusals/:recusal/lifting`, async (ctx, tx, id) => {
    await liftRecusal(tx, id, String(ctx.params.item), String(ctx.params.recusal))
    return {key: 'room.said.lifted'}
  })
}

/** Records something that happened and leads back to the room, or to the meeting's page once it is over. */
async function inRoom(
  ctx: Ctx,
  deps: Deps,
  act: (ctx: Ctx, tx: Tx, id: string) => Promise<Message | undefined>,
): Promise<Done> {
  const {id} = await editableMeetingOf(ctx, deps)
  let flash: Message | undefined
  await transact(deps, callerOf(ctx), async (tx) => {
    flash = await act(ctx, tx, id)
    return roomPath(id)
  })
  const over = isOver(await editableMeetingOf(ctx, deps))
  return {location: over ? meetingPath(id) : roomPath(id), ...(flash ? {flash} : {})}
}

async function showRoom(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await editableMeetingOf(ctx, deps)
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
  await editableMeetingOf(ctx, deps)
  const {row, item} = await itemOf(ctx, deps)
  return {sitting: await readSitting(deps, row, meetingReader(ctx, deps)), item}
}

const substituteRoute = (deps: Deps): FormRoute => ({
  path: `${one}/substitutes`,
  show: async (ctx, formState) => {
    const reader = meetingReader(ctx, deps)
    const sitting = await readSitting(deps, await editableMeetingOf(ctx, deps), reader)
    const page = substituteFormPage(sitting, String(ctx.query.member ?? ''), formState, reader)
    show(ctx, deps, 'form', page, formState.status)
  },
  submit: (ctx) =>
    inRoom(ctx, deps, async (_ctx, tx, id) => {
      const {memberId, substitute} = readForm(substitution, ctx.state.body)
      await arrive(tx, id, memberId, substitute)
      return undefined
    }),
})

const notesRoute = (deps: Deps): FormRoute => ({
  path: `${item}/discussion`,
  show: async (ctx, formState) =>
    show(
      ctx,
      deps,
      'form',
      notesFormPage(await itemInRoom(ctx, deps), formState, meetingReader(ctx, deps)),
      formState.status,
    ),
  submit: (ctx) =>
    inRoom(ctx, deps, async (_ctx, tx, id) => {
      await noteDiscussion(tx, id, String(ctx.params.item), readForm(discussionForm, ctx.state.body))
      return undefined
    }),
})

const recusalRoute = (deps: Deps): FormRoute => ({
  path: `${item}/recusals`,
  show: async (ctx, formState) =>
    show(
      ctx,
      deps,
      'form',
      recusalFormPage(await itemInRoom(ctx, deps), formState, meetingReader(ctx, deps)),
      formState.status,
    ),
  submit: async (ctx) => {
    const {id} = await editableMeetingOf(ctx, deps)
    const itemId = String(ctx.params.item)
    let kept = false
    let open = false
    await transact(deps, callerOf(ctx), async (tx) => {
      kept = await recuse(tx, id, itemId, readForm(recusalForm, ctx.state.body))
      return itemPath({id: itemId, meetingId: id})
    })
    open = (await itemOf(ctx, deps)).item.state === 'open'
    const location = open ? roomPath(id) : itemPath({id: itemId, meetingId: id})
    return {location, flash: {key: kept ? 'room.said.kept' : 'room.said.out'}}
  },
})
