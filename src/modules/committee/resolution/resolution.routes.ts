import {type Deps, transact} from '#core'
import {conflict, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {changeOfItem} from '../agenda/agenda-item.routes.ts'
import {itemPath} from '../agenda/agenda-item.ts'
import {meetingPath, roomPath} from '../meeting/meeting.ts'
import {editableMeetingOf, isFirstShown, meetingReader} from '../meeting/meeting-reading.ts'
import {confirmAsResolved} from '../minutes/minutes.actions.ts'
import {minutesToConfirm, remarksToAnswer} from '../minutes/minutes.store.ts'
import {itemInRoom} from '../room/room.routes.ts'
import type {AgendaItemTable} from '../tables.ts'
import {addTask, recordDissent, removeDissent, resolve} from './resolution.actions.ts'
import {dissentFormPage, taskFormPage, votePage} from './resolution.page.ts'
import {ballotsOf, resolutions} from './resolution.store.ts'
import {answersForm, answersIn, correctedForm, dissentForm, resolutionPath, taskForm, voteForm} from './resolution.ts'
import {voteWays} from './vote.ts'

const item = `${meetingPath(':id')}/items/:item`

export function resolutionRoutes(router: Routes, deps: Deps): void {
  router.get(resolutionPath(':id'), (ctx) => leadToItem(ctx as Ctx, deps))
  formRoute(router, {
    path: `${item}/resolution`,
    show: (ctx, formState) => showVote(ctx, deps, formState),
    submit: async (ctx) => {
      const {id} = await editableMeetingOf(ctx, deps)
      const itemId = String(ctx.params.item)
      const {remarks} = await confirmedBy(deps, ctx, await itemInRoom(ctx, deps))
      let flashKey = 'resolution.said.taken'
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await resolve(tx, id, itemId, readForm(voteForm, ctx.state.body))
        const {corrected} = readForm(correctedForm, ctx.state.body)
        const answers = answersIn(readForm(answersForm(remarks), ctx.state.body))
        const minutes = await confirmAsResolved(tx, deps, {meetingId: id, itemId, corrected, answers})
        if (minutes) flashKey = `resolution.said.minutes.${minutes}`
        return roomPath(id)
      })
      return {location, flash: {key: flashKey}, created: true}
    },
  })
  formRoute(router, {
    path: `${item}/dissents`,
    show: async (ctx, formState) => {
      const read = await decidedItem(ctx, deps)
      const ballots = await ballotsOf(deps.db, read.resolution.id)
      const page = dissentFormPage({...read, ballots}, formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'resolution.said.dissented', (tx, id, itemId) =>
        recordDissent(tx, id, itemId, readForm(dissentForm, ctx.state.body)),
      ),
  })
  actionRoute(router, `${item}/dissents/:ballot/removal`, (ctx) =>
    changeOfItem(ctx, deps, 'resolution.said.dissentRemoved', (tx, id, itemId) =>
      removeDissent(tx, id, itemId, String(ctx.params.ballot)),
    ),
  )
  formRoute(router, {
    path: `${item}/tasks`,
    show: async (ctx, formState) => {
      const page = taskFormPage(await decidedItem(ctx, deps), formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'resolution.said.tasked', (tx, id, itemId) =>
        addTask(tx, id, itemId, readForm(taskForm, ctx.state.body)),
      ),
  })
}

/** A resolution has no page of its own; it is shown with the item it decided. */
async function leadToItem(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await resolutions.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  await done(ctx, itemPath({id: row.itemId, meetingId: row.meetingId}))
}

export async function decidedItem(ctx: Ctx, deps: Deps) {
  const read = await itemInRoom(ctx, deps)
  const resolution = read.sitting.resolutions.find(({itemId}) => itemId === read.item.id)
  if (!resolution) throw notFound()
  return {...read, resolution}
}

async function showVote(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await itemInRoom(ctx, deps)
  if (isFirstShown(formState) && read.item.state !== 'open')
    throw conflict(read.item.state === 'waiting' ? 'room.problem.itemNotOpen' : 'agenda.problem.dealtWith')
  const asked = formState.values?.way ?? ctx.query.way
  const way = voteWays.find((each) => each === asked) ?? 'assent'
  const reader = meetingReader(ctx, deps)
  const confirmed = await confirmedBy(deps, ctx, read)
  show(
    ctx,
    deps,
    'committee/resolution/vote',
    votePage({...read, ...confirmed, way}, formState, reader),
    formState.status,
  )
}

/** Whether a resolution on this item confirms minutes that were sent to the members, and their remarks without an answer. */
async function confirmedBy(deps: Deps, ctx: Ctx, {item}: {item: AgendaItemTable}) {
  const {ability} = ctx.state.caller
  const minutes = (await minutesToConfirm(deps.db, ability, [item])).find(({state}) => state === 'sent')
  return {confirms: minutes !== undefined, remarks: minutes ? await remarksToAnswer(deps.db, ability, minutes.id) : []}
}
