import {type Deps, recordSeen, type Tx, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {filesForMany} from '#services/files'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {noteFileViewed} from '../official/file/index.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {answerOf, asksOf} from '../owner/asks-answered.ts'
import {answerByCorrection} from '../owner/owner.actions.ts'
import {copyEvidence} from '../owner/request-files.ts'
import {
  correctEntry,
  endEntry,
  mayKeep,
  mayRead,
  recordEntry,
  removeEntry,
  requireKeep,
  type Sent,
} from './entry.actions.ts'
import {entriesPage, entryVerbForm, newEntryForm} from './entry.page.ts'
import {entriesOf, entryHolding, orderedEntryIds} from './entry.store.ts'
import {entriesPath} from './entry.ts'
import {type EntryKind, entryKind, subjectOf} from './entry-kind.ts'
import {type EntryVerb, requireByHand, verbsBesideOrder} from './entry-ordered.ts'
import {noteFamilyViewed} from './family.actions.ts'

const base = '/personnel/officials/:id/entries/:kind'

/** The pages for the entries of a file, the same for every kind. */
export function entryRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showKind(ctx as Ctx, deps))
  formRoute(router, {
    path: `${base}/new`,
    action: base,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'recorded', (tx, place, sent) => recordEntry(tx, place, sent)).then((done) => ({
        ...done,
        created: true as const,
      })),
  })
  const verbs: Record<EntryVerb, Act> = {
    correction: (tx, place, sent, id) => correctEntry(tx, place, id, sent),
    end: (tx, place, {body}, id) => endEntry(tx, place, id, body),
    removal: (tx, place, {body}, id) => removeEntry(tx, place, id, body),
  }
  for (const [verb, act] of Object.entries(verbs) as [EntryVerb, Act][])
    formRoute(router, {
      path: `${base}/:entry/${verb}`,
      show: (ctx, formState) => showVerb(ctx, deps, verb, formState),
      submit: (ctx) => change(ctx, deps, verb, act),
    })
}

/** The official and the kind in the address, if the reader may see both. */
async function placeOf(ctx: Ctx, deps: Deps): Promise<{row: OfficialRow; kind: EntryKind}> {
  const {id = '', kind: named = ''} = ctx.params
  const {ability} = ctx.state.caller
  const kind = entryKind(named)
  const row = kind && idPattern.test(id) ? await visibleOfficial(deps.db, ability, id) : undefined
  if (!kind || !row || !mayRead(ability, kind, row)) throw notFound()
  return {row, kind}
}

const labelsOf = (ctx: Ctx) => ({t: translatorFor(ctx), lang: ctx.state.lang})

async function showKind(ctx: Ctx, deps: Deps): Promise<void> {
  const {row, kind} = await placeOf(ctx, deps)
  const {caller} = ctx.state
  if (kind.narrow && row.id !== caller.actor.officialId)
    await recordSeen(deps, caller, (tx) => noteFamilyViewed(tx, row))
  if (!kind.narrow) await noteFileViewed(deps, caller, row)
  const entries = await entriesOf(deps.db, row.id, [kind.name])
  const ids = [...new Set(entries.map(({entryId}) => entryId))]
  const files = await filesForMany(deps, subjectOf(kind), ids, translatorFor(ctx))
  const keeps = mayKeep(caller.ability, kind, row)
  const ordered = {ids: await orderedEntryIds(deps.db, ids), verbs: verbsBesideOrder(caller.ability, kind, row)}
  const read = {row, kind, entries, files, keeps, ordered, today: deps.clock.today()}
  show(ctx, deps, 'personnel/entry/index', entriesPage(read, labelsOf(ctx)))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {row, kind} = await placeOf(ctx, deps)
  requireKeep(ctx.state.caller, kind, row)
  if (formState.values === null && kind.of && kind.of !== row.personnelType) throw notFound()
  const known = kind.name === 'name' ? nameKnown(row) : {}
  const asks = await asksOf(ctx, deps, row.id)
  show(ctx, deps, 'form', newEntryForm({row, kind, formState, t: translatorFor(ctx), asks}, known), formState.status)
}

/** The form begins with the present name, because most people change only their surname. */
const nameKnown = ({title, firstName, surname}: OfficialRow): Record<string, string> => ({
  formerTitle: title,
  formerFirstName: firstName,
  formerSurname: surname,
  newTitle: title,
  newFirstName: firstName,
})

async function showVerb(ctx: Ctx, deps: Deps, verb: EntryVerb, formState: FormState): Promise<void> {
  const {row, kind} = await placeOf(ctx, deps)
  requireKeep(ctx.state.caller, kind, row)
  const entry = await entryHolding(deps.db, row.id, kind.name, String(ctx.params.entry))
  if (!entry || (verb === 'end' && kind.to === 'none')) throw notFound()
  await requireByHand(deps.db, ctx.state.caller.ability, {kind, row, entryId: entry.entryId, verb})
  const locale = labelsOf(ctx)
  const asks = await asksOf(ctx, deps, row.id)
  const page = entryVerbForm({row, kind, formState, t: locale.t, asks}, entry, verb, locale)
  show(ctx, deps, 'form', page, formState.status)
}

type Place = {officialId: string; kind: EntryKind}
type Act = (tx: Tx, place: Place, sent: Sent, entryId: string) => Promise<unknown>

async function change(ctx: Ctx, deps: Deps, flashKey: string, act: Act): Promise<Done> {
  const {row, kind} = await placeOf(ctx, deps)
  const sent = {body: ctx.state.body, uploads: ctx.state.uploads, keys: deps.keys}
  let answers = false
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const addedId = await act(tx, {officialId: row.id, kind}, sent, String(ctx.params.entry ?? ''))
    answers = await answerByCorrection(tx, row.id, answerOf(ctx))
    if (answers && flashKey !== 'removal')
      await copyEvidence(tx, deps.keys, answerOf(ctx).requestId ?? '', kind, String(ctx.params.entry ?? addedId))
    return entriesPath(row.id, kind)
  })
  return {location, flash: {key: answers ? 'entry.owner.saidCorrected' : `entry.said.${flashKey}`}}
}
