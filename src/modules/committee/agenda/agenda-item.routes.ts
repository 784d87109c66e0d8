import {type Deps, type Tx, transact} from '#core'
import {conflict, idPattern, notFound} from '#lib'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {actionRoute, type Ctx, callerOf, type Done, type FormState, formRoute, panelsOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {meetingPath, reasonForm, roomPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, isFirstShown, meetingOf, meetingReader} from '../meeting/meeting-reading.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {ballotsOf, tasksOf} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {addItem, changeItem, moveItem, withdrawItem} from './agenda-item.actions.ts'
import {itemFormPage, itemPage, papersFormPage, withdrawalFormPage} from './agenda-item.page.ts'
import {carriedFrom, itemPlaces, partiesOf, visibleItem} from './agenda-item.store.ts'
import {parts as agendaParts, itemForm, itemNumbers, itemPath, itemSubject, moveForm} from './agenda-item.ts'
import {addPapers, removePaper} from './agenda-papers.actions.ts'
import {copiesOf} from './item-copy.store.ts'
import {ownNote} from './item-note.store.ts'
import {readableNote} from './item-note.ts'
import {keeperRecusalsOf} from './keeper-recusal.store.ts'
import {leadersOf} from './recusal.store.ts'
import {tiedMembers} from './tied-members.ts'

const items = `${meetingPath(':id')}/items`
const one = `${items}/:item`

export function agendaRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${items}/new`,
    action: items,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showItem(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, formState) => {
      const {row, item} = await editableItemOf(ctx, deps, formState)
      const parties = await partiesOf(deps.db, [item.id])
      const page = itemFormPage({row, item, parties, part: ''}, formState, meetingReader(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: async (ctx) => {
      const done = await changeOfItem(ctx, deps, 'agenda.said.changed', (tx, id, item) =>
        changeItem(tx, id, item, readForm(itemForm, ctx.state.body)),
      )
      return unlessConcerned(ctx, deps, done)
    },
  })
  actionRoute(router, `${one}/place`, async (ctx) => {
    const {id} = await meetingOf(ctx, deps)
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      await moveItem(tx, id, String(ctx.params.item), readForm(moveForm, ctx.state.body).to)
      return meetingPath(id)
    })
    return {location}
  })
  formRoute(router, {
    path: `${one}/withdrawal`,
    show: async (ctx, formState) => {
      const place = await editableItemOf(ctx, deps, formState)
      show(ctx, deps, 'form', withdrawalFormPage(place, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: async (ctx) => {
      const done = await changeOfItem(ctx, deps, 'agenda.said.withdrawn', (tx, id, item) =>
        withdrawItem(tx, id, item, readForm(reasonForm, ctx.state.body)),
      )
      return {...done, location: meetingPath(String(ctx.params.id))}
    },
  })
  formRoute(router, {
    path: `${one}/papers`,
    show: async (ctx, formState) => {
      const place = await editableItemOf(ctx, deps, null)
      show(ctx, deps, 'form', papersFormPage(place, formState, meetingReader(ctx, deps)), formState.status)
    },
    submit: (ctx) =>
      changeOfItem(ctx, deps, 'agenda.said.papers', (tx, id, item) =>
        addPapers(
          tx,
          deps.keys,
          id,
          item,
          ctx.state.uploads.filter((upload) => upload.field === 'files'),
        ),
      ),
  })
  actionRoute(router, `${one}/papers/:file/removal`, async (ctx) => {
    const {item} = await editableItemOf(ctx, deps, null)
    const files = await filesFor(deps, itemSubject, item.id, meetingReader(ctx, deps).t)
    return changeOfItem(ctx, deps, 'agenda.said.paperRemoved', (tx, meetingId, id) =>
      removePaper(tx, {meetingId, id, file: String(ctx.params.file)}, files),
    )
  })
}

/** Changes the item of the address and leads back to its page. */
export async function changeOfItem(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, id: string, item: string) => Promise<unknown>,
): Promise<Done> {
  const {id} = await meetingOf(ctx, deps)
  const item = String(ctx.params.item)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, id, item)
    return itemPath({id: item, meetingId: id})
  })
  return {location, flash: {key: flashKey}}
}

/** A secretary who enters himself as concerned loses the item at once. He is told so and led to the meeting instead. */
export async function unlessConcerned(ctx: Ctx, deps: Deps, done: Done): Promise<Done> {
  const [meetingId = '', id = ''] = done.location.slice(meetingPath('').length).split('/items/')
  const ability = await deps.abilityOf(ctx.state.caller.actor)
  if (await visibleItem(deps.db, ability, meetingId, id)) return done
  return {...done, location: meetingPath(meetingId), flash: {key: 'agenda.said.concernsYou'}}
}

/** The item of the address, if the reader may see it. */
export async function itemOf(ctx: Ctx, deps: Deps) {
  const row = await meetingOf(ctx, deps)
  const {item: id = ''} = ctx.params
  const item = idPattern.test(id) ? await visibleItem(deps.db, ctx.state.caller.ability, row.id, id) : undefined
  if (!item) throw notFound()
  return {row, item}
}

/**
 * The same for whoever keeps it. @throws Refusal conflict when the form is first shown for an item already dealt with
 */
async function editableItemOf(ctx: Ctx, deps: Deps, formState: FormState | null) {
  await editableMeetingOf(ctx, deps)
  const {row, item} = await itemOf(ctx, deps)
  if (formState && isFirstShown(formState) && item.state !== 'waiting') throw conflict('agenda.problem.dealtWith')
  return {row, item, number: itemNumbers(await itemPlaces(deps.db, row.id)).get(item.id) ?? ''}
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await editableMeetingOf(ctx, deps)
  const part = agendaParts.find((each) => each === ctx.query.part) ?? '4'
  const fromRoom = (formState.values?.from ?? ctx.query.from) === 'room'
  const page = itemFormPage({row, item: null, parties: [], part, fromRoom}, formState, meetingReader(ctx, deps))
  show(ctx, deps, 'form', page, formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await editableMeetingOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    itemPath({id: await addItem(tx, id, readForm(itemForm, ctx.state.body)), meetingId: id}),
  )
  const done = await unlessConcerned(ctx, deps, {location, flash: {key: 'agenda.said.added'}, created: true})
  return ctx.state.body.from === 'room' ? {...done, location: roomPath(id)} : done
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {row, item} = await itemOf(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const sitting = await readSitting(deps, row, reader)
  const resolution = sitting.resolutions.find(({itemId}) => itemId === item.id)
  const parties = await partiesOf(deps.db, [item.id])
  const keepers = await keeperRecusalsOf(deps.db, [item.id])
  const officials = (rows: readonly {officialId: string | null}[]) => rows.flatMap(({officialId}) => officialId ?? [])
  const [before] = item.carriedFrom ? await carriedFrom(deps.db, caller.ability, [item.carriedFrom]) : []
  const note =
    reader.accountId === null || caller.actor.token ? undefined : await ownNote(deps.db, item.id, reader.accountId)
  const read = {
    sitting,
    item,
    keepers,
    note: note ? (readableNote(deps.keys, note) ?? reader.t('agenda.note.lost')) : null,
    papers: await filesFor(deps, itemSubject, item.id, reader.t),
    parties,
    copies: await copiesOf(deps.db, item.id),
    leaders: await leadersOf(deps.db, officials(sitting.seats), officials(parties)),
    from: before ? {...before, href: itemPath(before)} : null,
    ballots: resolution ? await ballotsOf(deps.db, resolution.id) : [],
    confirmed: (await visibleMinutes(deps.db, caller.ability, row.id))?.state === 'confirmed',
    tasks: resolution ? await tasksOf(deps.db, resolution.id) : [],
    brought: await panelsOf(deps, caller, {subject: itemSubject, id: item.id}, lang),
    panels: resolution ? await panelsOf(deps, caller, {subject: resolutionSubject, id: resolution.id}, lang) : [],
    history: await timelineFor(deps, caller, itemSubject, item.id, lang),
  }
  const tied = await tiedMembers(deps, sitting, item, reader)
  show(ctx, deps, 'committee/agenda/show', {...itemPage(read, reader), tied})
}
