import {type Deps, recordSeen, type Translate, type Tx} from '#core'
import {idPattern, notFound} from '#lib'
import {filesForMany, withheldFile} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, field, formGroup, type Routes, readerOf, translatorFor} from '#web'
import {type Asks, asFor} from '../asks.ts'
import {noteFileViewed} from '../official/file/index.ts'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {answerOf, asksOf, copyEvidence} from '../owner/asks-answered.ts'
import {answerByCorrection} from '../owner/owner.actions.ts'
import {filedResultsFor} from './appraisal-result.actions.ts'
import {
  correctEntry,
  endEntry,
  mayEdit,
  mayRead,
  noteFamilyViewed,
  recordEntry,
  removeEntry,
  requireEdit,
} from './entry.actions.ts'
import {documentField, type EntryFormInput, entryFields, fieldsOfKind, reasonField} from './entry.fields.ts'
import {above, entriesPage, storedValues} from './entry.page.ts'
import {hidesDocuments} from './entry.record.ts'
import {entriesOf, entryHolding, orderedEntryIds} from './entry.store.ts'
import {type Entry, entriesPath} from './entry.ts'
import {checkEntry, entryInput} from './entry-input.ts'
import {type EntryKind, entryKind, subjectOf} from './entry-kind.ts'
import {type EntryVerb, requireByHand, verbsBesideOrder} from './entry-ordered.ts'
import {daysOf, whatOf} from './entry-summary.ts'

const base = '/personnel/officials/:id/entries/:kind'

/** The official and entry type of a form. `asks` is the official's correction request, if the form answers one. */
type Loaded = {row: OfficialRow; kind: EntryKind; asks: Asks | null}

/**
 * A form's context with its entry. The entry is undefined if a removal is submitted twice, which must still redirect as
 * it did the first time.
 */
type WithEntry = Loaded & {entry: Entry | undefined}

/** The pages for the entries of a file, the same for every kind. */
export function entryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Loaded>(router, deps, {
    messages: 'entry',
    above: ({row, kind}, t) => [
      ...above(row, t),
      {label: t(`entry.kind.${kind.name}.title`), href: entriesPath(row.id, kind)},
    ],
  })
  async function editable(ctx: Ctx): Promise<Loaded> {
    const {row, kind} = await placeOf(ctx, deps)
    requireEdit(ctx.state.caller, kind, row)
    return {row, kind, asks: await asksOf(ctx, deps, row.id)}
  }
  const place = ({row, kind}: Loaded) => ({officialId: row.id, kind})
  const check = (input: Partial<EntryFormInput>, {row, kind}: Loaded) =>
    checkEntry(kind, input, {birthDate: row.birthDate, today: deps.clock.today()})
  const flash = (key: string) => (answers: unknown) => (answers ? 'entry.owner.saidCorrected' : `entry.said.${key}`)

  /**
   * Answers the correction request named in the URL, and copies its evidence to the entry.
   * @returns True if a request was answered.
   */
  async function answer(tx: Tx, {row, kind}: Loaded, ctx: Ctx, entryId: string | null): Promise<boolean> {
    const request = answerOf(ctx)
    const answers = await answerByCorrection(tx, row.id, request)
    if (answers && entryId) await copyEvidence(tx, deps.keys, request.requestId ?? '', kind, entryId)
    return answers
  }

  listRoutes(router, deps, {path: base, view: 'personnel/entry/index', page: (ctx) => loadKind(ctx, deps)})
  form('new', {
    path: `${base}/new`,
    postTo: base,
    load: editable,
    requireOpen({row, kind}) {
      if (kind.of && kind.of !== row.personnelType) throw notFound()
    },
    fields: {...entryFields, document: documentField},
    adapt: ({kind}) => fieldsOfKind(kind),
    values: ({row, kind, asks}) => ({...(kind.name === 'name' && nameKnown(row)), ...asks?.values}),
    page: ({row, kind, asks}, t) =>
      asFor(asks, {
        title: t(`entry.kind.${kind.name}.add`),
        lead: t(`entry.kind.${kind.name}.lead`),
        verb: t('entry.save'),
        action: entriesPath(row.id, kind),
        back: officialPath(row.id),
      }),
    check,
    async run(tx, record, input, {ctx}) {
      const sent = {input: entryInput(record.kind, input), uploads: input.document, keys: deps.keys}
      return answer(tx, record, ctx, await recordEntry(tx, place(record), sent))
    },
    flash: flash('recorded'),
    created: true,
  })

  const ofEntry = (verb: EntryVerb) => ({
    path: `${base}/:entry/${verb}`,
    async load(ctx: Ctx): Promise<WithEntry> {
      const {row, kind, asks} = await editable(ctx)
      if (verb === 'end' && kind.to === 'none') throw notFound()
      return {row, kind, asks, entry: await entryHolding(deps.db, row.id, kind.name, String(ctx.params.entry))}
    },
    requireOpen: (record: WithEntry, ctx: Ctx) =>
      requireByHand(deps.db, ctx.state.caller.ability, {...record, entryId: found(record).entryId, verb}),
    values: (record: WithEntry, ctx: Ctx) => storedValues(record.kind, found(record), readerOf(ctx, deps)),
    suggest: ({asks}: WithEntry) => asks?.values,
    version: (record: WithEntry) => found(record).version,
    page(record: WithEntry, t: Translate, ctx: Ctx) {
      const {row, kind, asks} = record
      const entry = found(record)
      const what = [whatOf(kind, entry, readerOf(ctx, deps)), daysOf(entry, readerOf(ctx, deps))]
        .filter(Boolean)
        .join(' · ')
      return asFor(asks, {
        title: t(`entry.verb.${verb}.title`, {what: t(`entry.kind.${kind.name}.one`)}),
        lead: t(verb === 'removal' && kind.erased ? 'entry.erasure.lead' : `entry.verb.${verb}.lead`, {what}),
        verb: t(`entry.verb.${verb}.submit`),
        action: `${entriesPath(row.id, kind)}/${entry.entryId}/${verb}`,
        ...(verb === 'removal' && {grave: true as const}),
      })
    },
    requireVersion: true as const,
    flash: flash(verb),
  })
  form('correction', {
    ...ofEntry('correction'),
    fields: {...entryFields, document: documentField, reason: reasonField},
    adapt: ({kind}) => fieldsOfKind(kind),
    check,
    async run(tx, record, {document, reason, ...input}, {version, param, ctx}) {
      const typed = entryInput(record.kind, input)
      const results = await filedResultsFor(deps, record.entry)
      const corrected = results ? await results.correct(tx, found(record), typed, reason) : typed
      const sent = {input: corrected, uploads: document, keys: deps.keys, reason, version}
      await correctEntry(tx, place(record), param('entry'), sent)
      return answer(tx, record, ctx, param('entry'))
    },
  })
  form('end', {
    ...ofEntry('end'),
    fields: {validTo: field.date(), reason: reasonField},
    widgets: ({kind}) => ({validTo: {label: `entry.validTo.${kind.name}`}}),
    async run(tx, record, input, {version, param, ctx}) {
      await endEntry(tx, place(record), param('entry'), {...input, version})
      return answer(tx, record, ctx, param('entry'))
    },
  })
  form('removal', {
    ...ofEntry('removal'),
    fields: {reason: reasonField},
    widgets: ({kind}) => (kind.erased ? {reason: {label: 'entry.erasure.reason', help: 'entry.erasure.help'}} : {}),
    async run(tx, record, {reason}, {version, param, ctx}) {
      await removeEntry(tx, place(record), param('entry'), {reason, version})
      await (await filedResultsFor(deps, record.entry))?.withdraw(tx, found(record), reason)
      return answer(tx, record, ctx, null)
    },
  })
}

function found({entry}: WithEntry): Entry {
  if (!entry) throw notFound()
  return entry
}

/** Loads the official and the entry type identified in the URL, provided that the user may see both. */
async function placeOf(ctx: Ctx, deps: Deps): Promise<{row: OfficialRow; kind: EntryKind}> {
  const {id = '', kind: named = ''} = ctx.params
  const {ability} = ctx.state.caller
  const kind = entryKind(named)
  const row = kind && idPattern.test(id) ? await visibleOfficial(deps.db, ability, id) : undefined
  if (!kind || !row || !mayRead(ability, kind, row)) throw notFound()
  return {row, kind}
}

async function loadKind(ctx: Ctx, deps: Deps) {
  const {row, kind} = await placeOf(ctx, deps)
  const {caller} = ctx.state
  if (kind.narrow && row.id !== caller.actor.officialId)
    await recordSeen(deps, caller, (tx) => noteFamilyViewed(tx, row))
  if (!kind.narrow) await noteFileViewed(deps, caller, row)
  const entries = await entriesOf(deps.db, row.id, [kind.name])
  const ids = [...new Set(entries.map(({entryId}) => entryId))]
  const t = translatorFor(ctx)
  const files = await filesForMany(deps, subjectOf(kind), ids, t)
  if (hidesDocuments(caller.ability, kind.name, row))
    for (const [id, own] of files)
      files.set(
        id,
        own.map((file) => withheldFile(file, t)),
      )
  const canEdit = mayEdit(caller.ability, kind, row)
  const ordered = {ids: await orderedEntryIds(deps.db, ids), verbs: verbsBesideOrder(caller.ability, kind, row)}
  const listed = {row, kind, entries, files, keeps: canEdit, ordered, today: deps.clock.today()}
  return entriesPage(listed, readerOf(ctx, deps))
}

/** Prefills the name change form with the current name, because most people change only their surname. */
const nameKnown = ({title, firstName, surname}: OfficialRow): Record<string, string> => ({
  formerTitle: title,
  formerFirstName: firstName,
  formerSurname: surname,
  newTitle: title,
  newFirstName: firstName,
})
