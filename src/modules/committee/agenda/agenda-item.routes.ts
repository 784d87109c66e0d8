import {can, type Deps, type Translate} from '#core'
import {conflict} from '#lib'
import {timelineFor} from '#services/history'
import {type Ctx, field, formGroup, optionsOf, panelsOf, type Routes, readerOf, show} from '#web'
import {choice} from '#web/fields'
import {actingAmong, requireActing} from '../committee/acting-member.ts'
import {kindOn} from '../committee/committee-kind.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import {readSitting} from '../meeting/meeting-file.ts'
import {editableMeetingOf, meetingCrumbs, meetingOf} from '../meeting/meeting-reading.ts'
import {nowOf} from '../meeting/now.page.ts'
import {grounds} from '../meeting/procedure.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {pageLabelsOf} from '../pack/pack.store.ts'
import {lockProceedings} from '../proceedings/proceedings.actions.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {ballotsOf, tasksOf} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {changesNotice} from './agenda-change.page.ts'
import {addItem, addItemTo, changeItem, moveItem, withdrawItem} from './agenda-item.actions.ts'
import {itemFields} from './agenda-item.fields.ts'
import {itemPage} from './agenda-item.page.ts'
import {carriedFrom, partiesOf} from './agenda-item.store.ts'
import {itemPath, itemSubject, parts} from './agenda-item.ts'
import {addAttachments} from './agenda-papers.actions.ts'
import {titledFileFields, titleProblems, withTitles} from './agenda-papers.fields.ts'
import {notJoined} from './agenda-papers.routes.ts'
import {earlierNotesOf} from './deferral.ts'
import {enclosuresOf} from './enclosures.page.ts'
import {copiesOf} from './item-copy.store.ts'
import {isAhead, membersFor, tiedMembers} from './item-members.ts'
import {ownNote} from './item-note.store.ts'
import {readableNote} from './item-note.ts'
import {itemForms, itemOf, itemRoute, leadToSavedItem, type MeetingItem, titleAsLead} from './item-reading.ts'
import {minutesLinks} from './minutes-link.store.ts'
import {keeperRecusalsOf, leadersOf} from './recusal.store.ts'
import {declarationPath} from './recusal.ts'
import {declareInterest, retractDeclaration} from './recusal-declaration.actions.ts'

const items = `${meetingPath(':id')}/items`

function requireWaiting({item}: MeetingItem): void {
  if (item.state !== 'waiting') throw conflict('agenda.problem.dealtWith')
}

/** Offers the kinds of matter that this committee may deal with. */
function kindWidget({committeeKind, heldOn}: MeetingRow, t: Translate) {
  const {itemKinds} = kindOn(committeeKind, heldOn)
  return {kind: itemKinds.length > 0 ? {options: optionsOf(itemKinds, 'agenda.kind', t)} : null}
}

/** The page from which an item is added, and to which the form leads back. */
function originOf({state, query}: Ctx, meetingId: string) {
  const name = state.body.from ?? query.from
  if (name === 'room') return {name, location: roomPath(meetingId)}
  return name === 'proceedings' ? {name, location: proceedingsPath(meetingId)} : null
}

export function agendaRoutes(router: Routes, deps: Deps): void {
  const meetingForm = formGroup(router, deps, {
    messages: 'agenda',
    keyOf: (name) => `agenda.${name}`,
    load: (ctx) => editableMeetingOf(ctx, deps),
    above: meetingCrumbs,
  })
  meetingForm('new', {
    path: `${items}/new`,
    postTo: items,
    fields: {...itemFields, ...titledFileFields, files: field.files({help: 'agenda.field.filesHelp'})},
    check: titleProblems,
    widgets: (row, t) => ({...kindWidget(row, t), ...(isOver(row) && {files: null, fileTitles: null})}),
    values: (_, {query}) => ({part: parts.find((part) => part === query.part) ?? '4', secrecy: 'open'}),
    page({id}, _, ctx) {
      const origin = originOf(ctx, id)
      return origin ? {back: origin.location, hidden: [{name: 'from', value: origin.name}]} : {}
    },
    async run(tx, {id: meetingId}, {files, fileTitles, ...input}, {ctx}) {
      // A forgotten item can be added from the proceedings page even after the meeting has ended.
      const id =
        originOf(ctx, meetingId)?.name === 'proceedings'
          ? await addItemTo(tx, (await lockProceedings(tx, meetingId)).row, input)
          : await addItem(tx, meetingId, input)
      if (files.length === 0) return {id, meetingId, fileIds: []}
      return {
        id,
        meetingId,
        fileIds: await addAttachments(tx, deps.keys, meetingId, id, withTitles({files, fileTitles}), {isNew: true}),
      }
    },
    redirect: itemPath,
    async respond(item, {id}, ctx) {
      const flash = (await notJoined(deps, ctx.state.caller, item, item.fileIds)) ?? {key: 'agenda.said.added'}
      const origin = originOf(ctx, id)
      return leadToSavedItem(ctx, deps, item, {flash, created: true, ...(origin && {location: origin.location})})
    },
  })
  router.get(itemRoute, (ctx) => showItem(ctx, deps))
  meetingForm('place', {
    postTo: `${itemRoute}/place`,
    fields: {to: field.hidden(choice(['up', 'down']))},
    run: (tx, {id}, {to}, {param}) => moveItem(tx, id, param('item'), to),
    flash: null,
  })

  const form = itemForms(router, deps, 'agenda')
  form('edit', {
    path: `${itemRoute}/edit`,
    requireOpen: requireWaiting,
    fields: itemFields,
    widgets: ({row}, t) => kindWidget(row, t),
    merges: true,
    values: async ({item}) => ({
      ...item,
      parties: (await partiesOf(deps.db, [item.id])).map(({name}) => name).join('\n'),
    }),
    version: ({item}) => item.version,
    page: ({row}, t) => ({above: meetingCrumbs(row, t)}),
    run: (tx, {row, item}, input, {version}) => changeItem(tx, row.id, item.id, input, version),
    respond: (_, {item}, ctx) => leadToSavedItem(ctx, deps, item, {flash: {key: 'agenda.said.changed'}}),
  })
  form('withdrawal', {
    path: `${itemRoute}/withdrawal`,
    requireOpen: requireWaiting,
    fields: {reason: field.textarea(2000)},
    version: ({item}) => item.version,
    page: titleAsLead,
    run: (tx, {row, item}, {reason}, {version}) => withdrawItem(tx, row.id, item.id, {reason, version}),
    redirect: (_, {row}) => meetingPath(row.id),
    flash: 'agenda.said.withdrawn',
  })
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {row, item} = await itemOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const sitting = await readSitting(deps, row, reader)
  const resolution = sitting.resolutions.find(({itemId}) => itemId === item.id)
  const parties = await partiesOf(deps.db, [item.id])
  const keepers = await keeperRecusalsOf(deps.db, [item.id])
  const officials = (rows: readonly {officialId: string | null}[]) => rows.flatMap(({officialId}) => officialId ?? [])
  const [before] = item.carriedFrom ? await carriedFrom(deps.db, caller.ability, [item.carriedFrom]) : []
  const note =
    reader.actor.accountId === null || caller.actor.token
      ? undefined
      : await ownNote(deps.db, item.id, reader.actor.accountId)
  const details = {
    sitting,
    item,
    keepers,
    note: note ? (readableNote(deps.keys, note) ?? reader.t('agenda.note.lost')) : null,
    papers: await enclosuresOf(deps, item, sitting.numbers.get(item.id), reader.t),
    minutes: (await minutesLinks(deps.db, caller.ability, [item])).get(item.id) ?? null,
    pageLabels: await pageLabelsOf(deps.db, row.id),
    changes: await changesNotice(deps, row, reader, item.id),
    parties,
    copies: await copiesOf(deps.db, item.id),
    leaders: await leadersOf(deps.db, officials(sitting.seats), officials(parties)),
    from: before ? {...before, href: itemPath(before)} : null,
    ballots: resolution ? await ballotsOf(deps.db, resolution.id) : [],
    confirmed: (await visibleMinutes(deps.db, caller.ability, row.id))?.state === 'confirmed',
    tasks:
      resolution && can(caller.ability, 'follow', resolutionSubject, resolution)
        ? await tasksOf(deps.db, resolution.id)
        : [],
    brought: await panelsOf(deps, caller, {subject: itemSubject, id: item.id}, lang),
    panels: resolution ? await panelsOf(deps, caller, {subject: resolutionSubject, id: resolution.id}, lang) : [],
    history: await timelineFor(deps, caller, itemSubject, item.id, lang),
  }
  const tied = await tiedMembers(deps, sitting, item, reader)
  const now = row.state === 'open' ? nowOf(sitting, reader) : null
  const earlierNotes = await earlierNotesOf(deps.db, item, reader)
  show(ctx, deps, 'committee/agenda/show', {...itemPage(details, reader), tied, now, earlierNotes})
}

export function declarationRoutes(router: Routes, deps: Deps): void {
  const path = declarationPath({meetingId: ':id', id: ':item'})
  const form = formGroup(router, deps, {
    messages: 'declaredInterest',
    // Loads only the meeting, because a member who has declared an interest can no longer see the item.
    load: async (ctx) => ({row: await meetingOf(ctx, deps)}),
    above: ({row}, t) => meetingCrumbs(row, t),
  })
  form('declare', {
    path,
    async load(ctx) {
      const of = await itemOf(ctx, deps)
      requireActing(actingAmong(await membersFor(deps.db, of), ctx.state.caller.actor, false))
      return of
    },
    requireOpen(of) {
      if (!isAhead(of)) throw conflict('declaredInterest.problem.closed')
    },
    fields: {
      ground: field.radios(grounds, 'meeting.ground'),
      note: field.textarea(2000, {optional: true, help: true}),
    },
    check: ({ground, note}) =>
      ground === 'other' && note === null ? [{field: 'note', message: {key: 'room.problem.whyOut'}}] : [],
    lead: ({item}) => ({title: item.title}),
    page: ({item}) => ({back: itemPath(item)}),
    run: (tx, {item}, input) => declareInterest(tx, item, input),
    redirect: (_, {row}) => meetingPath(row.id),
  })
  form('retraction', {
    postTo: `${path}/:recusal/retraction`,
    run: (tx, {row}, _, {param}) => retractDeclaration(tx, {meetingId: row.id, id: param('item')}, param('recusal')),
  })
}
