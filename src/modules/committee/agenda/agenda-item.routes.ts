import {can, type Deps, type Translate} from '#core'
import {conflict} from '#lib'
import {loadTimeline} from '#services/history'
import {createFormProposals, readProposalAnswers} from '#services/proposed-texts'
import {
  buildTranslatedOptions,
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type Routes,
  show,
} from '#web'
import {requiredChoice} from '#web/fields'
import {findMembersUserMayRepresent, requireMembersUserMayRepresent} from '../committee/acting-member.ts'
import {committeeRequirementsOn} from '../committee/committee-kind.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isMeetingOver, meetingPath, meetingRoomPath} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {meetingCrumbs, requireEditableMeeting, requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import {buildLiveMeetingStatus} from '../meeting/now.page.ts'
import {recusalGrounds} from '../meeting/procedure.ts'
import {visibleMinutes} from '../minutes/minutes.store.ts'
import {buildAnnexChangeNotice} from '../offer/annex-sync.ts'
import {findItemPathToReview, offeredItemTexts} from '../offer/offer.texts.ts'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {lockProceedings} from '../proceedings/proceedings.actions.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {buildEarlierDecisions} from '../resolution/earlier-decisions.page.ts'
import {listResolutionBallots, listResolutionTasks} from '../resolution/resolution.store.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {buildAgendaChangesNotice} from './agenda-change.page.ts'
import {
  addAgendaItem,
  addItemToLockedMeeting,
  changeAgendaItem,
  moveAgendaItem,
  withdrawAgendaItem,
} from './agenda-item.actions.ts'
import {agendaItemFields, agendaPartOptions} from './agenda-item.fields.ts'
import {agendaItemPage} from './agenda-item.page.ts'
import {listAgendaItemParties, listCarryOverSourceMeetings} from './agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject, agendaParts} from './agenda-item.ts'
import {addAgendaAttachments} from './agenda-papers.actions.ts'
import {filesWithTitlesFields, pairFilesWithTitles, validateAttachmentTitles} from './agenda-papers.fields.ts'
import {renderEnclosuresAndBuildWarning} from './agenda-papers.routes.ts'
import {listEarlierDiscussionNotes} from './deferral.ts'
import {buildEnclosureModels} from './enclosures.page.ts'
import {listItemCopies} from './item-copy.store.ts'
import {buildConflictOfInterestNotice, isItemOpenToMembers, listUnrecusedMembers} from './item-members.ts'
import {findOwnItemNote} from './item-note.store.ts'
import {decryptItemNote} from './item-note.ts'
import {
  agendaItemRoute,
  createAgendaItemFormGroup,
  loadRequestedAgendaItem,
  type RequestedAgendaItem,
  redirectToSavedItem,
  useItemTitleAsPageSubtitle,
} from './item-reading.ts'
import {loadMinutesLinks} from './minutes-link.store.ts'
import {findPossibleSuperiors, listSecretaryRecusals} from './recusal.store.ts'
import {interestDeclarationPath} from './recusal.ts'
import {declareInterest, retractDeclaration} from './recusal-declaration.actions.ts'

const items = `${meetingPath(':id')}/items`

function requireWaiting({item}: RequestedAgendaItem): void {
  if (item.state !== 'waiting') throw conflict('agenda.problem.dealtWith')
}

/** Builds the form's options for the type of an agenda item, limited to the types that this committee may consider. */
function kindWidget({committeeKind, heldOn}: MeetingRow, t: Translate) {
  const {itemKinds} = committeeRequirementsOn(committeeKind, heldOn)
  return {kind: itemKinds.length > 0 ? {options: buildTranslatedOptions(itemKinds, 'agenda.kind', t)} : null}
}

/** The page from which an item is added, and to which the form leads back. */
function findReturnPage({state, query}: Ctx, meetingId: string) {
  const name = state.body.from ?? query.from
  if (name === 'room') return {name, location: meetingRoomPath(meetingId)}
  return name === 'proceedings' ? {name, location: proceedingsPath(meetingId)} : null
}

export function agendaRoutes(router: Routes, deps: Deps): void {
  const meetingForm = formGroup(router, deps, {
    messages: 'agenda',
    keyOf: (name) => `agenda.${name}`,
    load: (ctx) => requireEditableMeeting(ctx, deps),
    above: meetingCrumbs,
  })
  meetingForm('new', {
    path: `${items}/new`,
    postTo: items,
    fields: {...agendaItemFields, ...filesWithTitlesFields, files: field.files({help: 'agenda.field.filesHelp'})},
    check: validateAttachmentTitles,
    widgets: (row, t) => ({...kindWidget(row, t), ...(isMeetingOver(row) && {files: null, fileTitles: null})}),
    values: (_, {query}) => ({part: agendaParts.find((part) => part === query.part) ?? '4', secrecy: 'open'}),
    page({id}, _, ctx) {
      const origin = findReturnPage(ctx, id)
      return origin ? {back: origin.location, hidden: [{name: 'from', value: origin.name}]} : {}
    },
    async run(tx, {id: meetingId}, {files, fileTitles, ...input}, {ctx}) {
      // A forgotten item can be added from the proceedings page even after the meeting has ended.
      const id =
        findReturnPage(ctx, meetingId)?.name === 'proceedings'
          ? await addItemToLockedMeeting(tx, (await lockProceedings(tx, meetingId)).row, input)
          : await addAgendaItem(tx, meetingId, input)
      if (files.length === 0) return {id, meetingId, fileIds: []}
      return {
        id,
        meetingId,
        fileIds: await addAgendaAttachments(tx, deps.keys, meetingId, id, pairFilesWithTitles({files, fileTitles}), {
          isNew: true,
        }),
      }
    },
    redirect: agendaItemPath,
    async respond(item, {id}, ctx) {
      const flash = (await renderEnclosuresAndBuildWarning(deps, ctx.state.caller, item, item.fileIds)) ?? {
        key: 'agenda.said.added',
      }
      const origin = findReturnPage(ctx, id)
      return redirectToSavedItem(ctx, deps, item, {flash, created: true, ...(origin && {location: origin.location})})
    },
  })
  router.get(agendaItemRoute, (ctx) => showItem(ctx, deps))
  meetingForm('place', {
    postTo: `${agendaItemRoute}/place`,
    fields: {to: field.hidden(requiredChoice(['up', 'down']))},
    run: (tx, {id}, {to}, {param}) => moveAgendaItem(tx, id, param('item'), to),
    flash: null,
  })

  const form = createAgendaItemFormGroup(router, deps, 'agenda')
  form('edit', {
    path: `${agendaItemRoute}/edit`,
    requireOpen: requireWaiting,
    fields: {
      takesAnnex: field.checkbox({label: 'offer.annex.take', help: 'offer.annex.takeHelp', optional: true}),
      ...agendaItemFields,
    },
    widgets: async ({row, item}, t, {state}) => ({
      ...kindWidget(row, t),
      // An item stays in its part once the members know its number.
      ...(item.toldOn !== null && {
        part: {options: agendaPartOptions(t).filter(({value}) => Number(value) === item.part)},
      }),
      takesAnnex: (await buildAnnexChangeNotice(deps.db, state.caller.ability, item, t)) && {},
    }),
    merges: true,
    proposes: createFormProposals(deps, offeredItemTexts, {rowOf: ({item}: RequestedAgendaItem) => item}),
    values: async ({item}) => ({
      ...item,
      parties: (await listAgendaItemParties(deps.db, [item.id])).map(({name}) => name).join('\n'),
    }),
    version: ({item}) => item.version,
    page: ({row}, t) => ({above: meetingCrumbs(row, t)}),
    run: (tx, {item}, input, {version, ctx}) =>
      changeAgendaItem(tx, deps, item, {...input, version}, readProposalAnswers(ctx)),
    respond: (_, {item}, ctx) => redirectToSavedItem(ctx, deps, item, {flash: {key: 'agenda.said.changed'}}),
  })
  form('withdrawal', {
    path: `${agendaItemRoute}/withdrawal`,
    requireOpen: requireWaiting,
    fields: {reason: field.textarea(2000)},
    version: ({item}) => item.version,
    page: useItemTitleAsPageSubtitle,
    run: (tx, {row, item}, {reason}, {version}) => withdrawAgendaItem(tx, row.id, item.id, {reason, version}),
    redirect: (_, {row}) => meetingPath(row.id),
    flash: 'agenda.said.withdrawn',
  })
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {row, item} = await loadRequestedAgendaItem(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const sitting = await loadLiveMeeting(deps, row, reader)
  const resolution = sitting.resolutions.find(({itemId}) => itemId === item.id)
  const parties = await listAgendaItemParties(deps.db, [item.id])
  const keepers = await listSecretaryRecusals(deps.db, [item.id])
  const officials = (rows: readonly {officialId: string | null}[]) => rows.flatMap(({officialId}) => officialId ?? [])
  const [before] = item.carriedFrom
    ? await listCarryOverSourceMeetings(deps.db, caller.ability, [item.carriedFrom])
    : []
  const note =
    reader.actor.accountId === null ? undefined : await findOwnItemNote(deps.db, item.id, reader.actor.accountId)
  const details = {
    sitting,
    item,
    keepers,
    note: note ? (decryptItemNote(deps.keys, note) ?? reader.t('agenda.note.lost')) : null,
    papers: await buildEnclosureModels(deps, item, sitting.numbers.get(item.id), reader),
    minutes: (await loadMinutesLinks(deps.db, caller.ability, [item])).get(item.id) ?? null,
    pageLabels: await loadPackPageLabels(deps.db, row.id),
    changes: await buildAgendaChangesNotice(deps, row, reader, item.id),
    parties,
    copies: await listItemCopies(deps.db, item.id),
    leaders: await findPossibleSuperiors(deps.db, officials(sitting.seats), officials(parties)),
    from: before ? {...before, href: agendaItemPath(before)} : null,
    ballots: resolution ? await listResolutionBallots(deps.db, resolution.id) : [],
    confirmed: (await visibleMinutes(deps.db, caller.ability, row.id))?.state === 'confirmed',
    tasks:
      resolution && can(caller.ability, 'follow', resolutionSubject, resolution)
        ? await listResolutionTasks(deps.db, resolution.id)
        : [],
    brought: await loadRecordPanels(deps, caller, {subject: agendaItemSubject, id: item.id}, lang),
    panels: resolution
      ? await loadRecordPanels(deps, caller, {subject: resolutionSubject, id: resolution.id}, lang)
      : [],
    history: await loadTimeline(deps, caller, agendaItemSubject, item.id, lang),
  }
  const tied = await buildConflictOfInterestNotice(deps, sitting, item, reader)
  const now = row.state === 'open' ? buildLiveMeetingStatus(sitting, reader) : null
  const earlierNotes = await listEarlierDiscussionNotes(deps.db, item, reader)
  const earlierDecisions = await buildEarlierDecisions(deps.db, {row, item}, reader)
  const hasMatter = Boolean(item.background || item.annex || details.minutes) || earlierNotes.length > 0
  const changedSource = await findItemPathToReview(deps, caller.ability, [item])
  const annexChange = await buildAnnexChangeNotice(deps.db, caller.ability, item, reader.t)
  const page = agendaItemPage(details, reader)
  show(ctx, deps, 'committee/agenda/show', {
    ...page,
    tied,
    now,
    earlierNotes,
    earlierDecisions,
    hasMatter,
    changedSource,
    annexChange,
  })
}

export function interestDeclarationRoutes(router: Routes, deps: Deps): void {
  const path = interestDeclarationPath({meetingId: ':id', id: ':item'})
  const form = formGroup(router, deps, {
    messages: 'declaredInterest',
    // Loads only the meeting, because a member who has declared an interest can no longer see the item.
    load: async (ctx) => ({row: await requireVisibleMeeting(ctx, deps)}),
    above: ({row}, t) => meetingCrumbs(row, t),
  })
  form('declare', {
    path,
    async load(ctx) {
      const of = await loadRequestedAgendaItem(ctx, deps)
      requireMembersUserMayRepresent(
        findMembersUserMayRepresent(await listUnrecusedMembers(deps.db, of), ctx.state.caller.actor, false),
      )
      return of
    },
    requireOpen(of) {
      if (!isItemOpenToMembers(of)) throw conflict('declaredInterest.problem.closed')
    },
    fields: {
      ground: field.radios(recusalGrounds, 'meeting.ground'),
      note: field.textarea(2000, {optional: true, help: true}),
    },
    check: ({ground, note}) =>
      ground === 'other' && note === null ? [{field: 'note', message: {key: 'room.problem.whyOut'}}] : [],
    lead: ({item}) => ({title: item.title}),
    page: ({item}) => ({back: agendaItemPath(item)}),
    run: (tx, {item}, input) => declareInterest(tx, item, input),
    redirect: (_, {row}) => meetingPath(row.id),
  })
  form('retraction', {
    postTo: `${path}/:recusal/retraction`,
    run: (tx, {row}, _, {param}) => retractDeclaration(tx, {meetingId: row.id, id: param('item')}, param('recusal')),
  })
}
