import {type Deps, recordReadAccess, type Translate, type Tx} from '#core'
import {idPattern, notFound} from '#lib'
import {listFileViewsByRecord, toWithheldFileView} from '#services/files'
import {type Ctx, field, formGroup, getPageViewerContext, type Routes, show, translatorFor} from '#web'
import {recordPersonnelFileView} from '../official/file/index.ts'
import {officialPath} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {acceptRequestAfterCorrection} from '../owner/owner.actions.ts'
import {
  buildCorrectionRequestReply,
  copyCorrectionRequestEvidence,
  loadCorrectionRequestPrefill,
} from '../owner/request-answer.ts'
import {adaptFormToCorrectionRequest, type RequestedCorrection} from '../requested-correction.ts'
import {findAppraisalEntrySyncHandlers} from './appraisal-result.actions.ts'
import {
  assertCanEditEntryKind,
  canEditEntryKind,
  canReadEntryKind,
  correctEntry,
  endEntry,
  recordEntry,
  recordFamilyViewed,
  removeEntry,
} from './entry.actions.ts'
import {
  buildEntryKindFields,
  type EntryFormInput,
  entryDocumentField,
  entryFields,
  entryReasonField,
} from './entry.fields.ts'
import {buildEntryFormValues, buildPersonnelFileCrumbs, entriesPage} from './entry.page.ts'
import {shouldHideEntryDocuments} from './entry.record.ts'
import {findCurrentEntry, findEntryIdsWrittenByOrders, listOfficialEntries} from './entry.store.ts'
import {entriesPath, type PersonnelEntry} from './entry.ts'
import {toEntryInput, validateFileEntry} from './entry-input.ts'
import {type EntryKind, findEntryKind, getEntryPermissionSubject} from './entry-kind.ts'
import {assertManualEntryChangeAllowed, type FileEntryActionName, listManualEntryActions} from './entry-ordered.ts'
import {formatEntryDates, formatEntryTitle} from './entry-summary.ts'

const base = '/personnel/officials/:id/entries/:kind'

/** The official and entry type of a form. `asks` is the official's correction request, if the form answers one. */
type EntryFormContext = {row: OfficialRow; kind: EntryKind; asks: RequestedCorrection | null}

/**
 * A form's context, plus the personnel file entry that the form is about. `entry` is undefined if the removal form is
 * submitted a second time, after the entry is gone. That request must still redirect as the first one did.
 */
type WithEntry = EntryFormContext & {entry: PersonnelEntry | undefined}

/**
 * Registers the pages for the entries in a personnel file, such as degrees and name changes. All entry types share
 * these routes.
 */
export function entryRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<EntryFormContext>(router, deps, {
    messages: 'entry',
    above: ({row, kind}, t) => [
      ...buildPersonnelFileCrumbs(row, t),
      {label: t(`entry.kind.${kind.name}.title`), href: entriesPath(row.id, kind)},
    ],
  })
  async function editable(ctx: Ctx): Promise<EntryFormContext> {
    const {row, kind} = await loadOfficialAndKind(ctx, deps)
    assertCanEditEntryKind(ctx.state.caller, kind, row)
    return {row, kind, asks: await loadCorrectionRequestPrefill(ctx, deps, row.id)}
  }
  const place = ({row, kind}: EntryFormContext) => ({officialId: row.id, kind})
  const check = (input: Partial<EntryFormInput>, {row, kind}: EntryFormContext) =>
    validateFileEntry(kind, input, {birthDate: row.birthDate, today: deps.clock.today()})
  const flash = (key: string) => (answers: unknown) => (answers ? 'entry.owner.saidCorrected' : `entry.said.${key}`)

  /**
   * Answers the correction request named in the URL, and copies its evidence to the entry.
   * @returns True if a request was answered.
   */
  async function answer(tx: Tx, {row, kind}: EntryFormContext, ctx: Ctx, entryId: string | null): Promise<boolean> {
    const request = buildCorrectionRequestReply(ctx)
    const answers = await acceptRequestAfterCorrection(tx, row.id, request)
    if (answers && entryId) await copyCorrectionRequestEvidence(tx, deps.keys, request.requestId ?? '', kind, entryId)
    return answers
  }

  router.get(base, async (ctx) => show(ctx, deps, 'personnel/entry/index', await loadEntriesPage(ctx, deps)))
  form('new', {
    path: `${base}/new`,
    postTo: base,
    load: editable,
    requireOpen({row, kind}) {
      if (kind.of && kind.of !== row.personnelType) throw notFound()
    },
    fields: {...entryFields, document: entryDocumentField},
    adapt: ({kind}) => buildEntryKindFields(kind),
    values: ({row, kind, asks}) => ({...(kind.name === 'name' && buildNameChangeDefaults(row)), ...asks?.values}),
    page: ({row, kind, asks}, t) =>
      adaptFormToCorrectionRequest(asks, {
        title: t(`entry.kind.${kind.name}.add`),
        lead: t(`entry.kind.${kind.name}.lead`),
        verb: t('entry.save'),
        action: entriesPath(row.id, kind),
        back: officialPath(row.id),
      }),
    check,
    async run(tx, record, input, {ctx}) {
      const sent = {input: toEntryInput(record.kind, input), uploads: input.document, keys: deps.keys}
      return answer(tx, record, ctx, await recordEntry(tx, place(record), sent))
    },
    flash: flash('recorded'),
    created: true,
  })

  const ofEntry = (verb: FileEntryActionName) => ({
    path: `${base}/:entry/${verb}`,
    async load(ctx: Ctx): Promise<WithEntry> {
      const {row, kind, asks} = await editable(ctx)
      if (verb === 'end' && kind.to === 'none') throw notFound()
      return {row, kind, asks, entry: await findCurrentEntry(deps.db, row.id, kind.name, String(ctx.params.entry))}
    },
    requireOpen: (record: WithEntry, ctx: Ctx) =>
      assertManualEntryChangeAllowed(deps.db, ctx.state.caller.ability, {
        ...record,
        entryId: requireEntry(record).entryId,
        verb,
      }),
    values: (record: WithEntry, ctx: Ctx) =>
      buildEntryFormValues(record.kind, requireEntry(record), getPageViewerContext(ctx, deps)),
    suggest: ({asks}: WithEntry) => asks?.values,
    version: (record: WithEntry) => requireEntry(record).version,
    page(record: WithEntry, t: Translate, ctx: Ctx) {
      const {row, kind, asks} = record
      const entry = requireEntry(record)
      const what = [
        formatEntryTitle(kind, entry, getPageViewerContext(ctx, deps)),
        formatEntryDates(entry, getPageViewerContext(ctx, deps)),
      ]
        .filter(Boolean)
        .join(' · ')
      return adaptFormToCorrectionRequest(asks, {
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
    fields: {...entryFields, document: entryDocumentField, reason: entryReasonField},
    adapt: ({kind}) => buildEntryKindFields(kind),
    check,
    async run(tx, record, {document, reason, ...input}, {version, param, ctx}) {
      const typed = toEntryInput(record.kind, input)
      const results = await findAppraisalEntrySyncHandlers(deps, record.entry)
      const corrected = results ? await results.correct(tx, requireEntry(record), typed, reason) : typed
      const sent = {input: corrected, uploads: document, keys: deps.keys, reason, version}
      await correctEntry(tx, place(record), param('entry'), sent)
      return answer(tx, record, ctx, param('entry'))
    },
  })
  form('end', {
    ...ofEntry('end'),
    fields: {validTo: field.date(), reason: entryReasonField},
    widgets: ({kind}) => ({validTo: {label: `entry.validTo.${kind.name}`}}),
    async run(tx, record, input, {version, param, ctx}) {
      await endEntry(tx, place(record), param('entry'), {...input, version})
      return answer(tx, record, ctx, param('entry'))
    },
  })
  form('removal', {
    ...ofEntry('removal'),
    fields: {reason: entryReasonField},
    widgets: ({kind}) => (kind.erased ? {reason: {label: 'entry.erasure.reason', help: 'entry.erasure.help'}} : {}),
    async run(tx, record, {reason}, {version, param, ctx}) {
      await removeEntry(tx, place(record), param('entry'), {reason, version})
      await (await findAppraisalEntrySyncHandlers(deps, record.entry))?.withdraw(tx, requireEntry(record), reason)
      return answer(tx, record, ctx, null)
    },
  })
}

function requireEntry({entry}: WithEntry): PersonnelEntry {
  if (!entry) throw notFound()
  return entry
}

/** Loads the official and the entry type identified in the URL, provided that the user may see both. */
async function loadOfficialAndKind(ctx: Ctx, deps: Deps): Promise<{row: OfficialRow; kind: EntryKind}> {
  const {id = '', kind: named = ''} = ctx.params
  const {ability} = ctx.state.caller
  const kind = findEntryKind(named)
  const row = kind && idPattern.test(id) ? await findVisibleOfficial(deps.db, ability, id) : undefined
  if (!kind || !row || !canReadEntryKind(ability, kind, row)) throw notFound()
  return {row, kind}
}

async function loadEntriesPage(ctx: Ctx, deps: Deps) {
  const {row, kind} = await loadOfficialAndKind(ctx, deps)
  const {caller} = ctx.state
  if (kind.narrow && row.id !== caller.actor.officialId)
    await recordReadAccess(deps, caller, (tx) => recordFamilyViewed(tx, row))
  if (!kind.narrow) await recordPersonnelFileView(deps, caller, row)
  const entries = await listOfficialEntries(deps.db, row.id, [kind.name])
  const ids = [...new Set(entries.map(({entryId}) => entryId))]
  const t = translatorFor(ctx)
  const files = await listFileViewsByRecord(deps, getEntryPermissionSubject(kind), ids, t)
  if (shouldHideEntryDocuments(caller.ability, kind.name, row))
    for (const [id, own] of files)
      files.set(
        id,
        own.map((file) => toWithheldFileView(file, t)),
      )
  const canEdit = canEditEntryKind(caller.ability, kind, row)
  const ordered = {
    ids: await findEntryIdsWrittenByOrders(deps.db, ids),
    verbs: listManualEntryActions(caller.ability, kind, row),
  }
  const listed = {row, kind, entries, files, keeps: canEdit, ordered, today: deps.clock.today()}
  return entriesPage(listed, getPageViewerContext(ctx, deps))
}

/** Prefills the name change form with the current name, because most people change only their surname. */
const buildNameChangeDefaults = ({title, firstName, surname}: OfficialRow): Record<string, string> => ({
  formerTitle: title,
  formerFirstName: firstName,
  formerSurname: surname,
  newTitle: title,
  newFirstName: firstName,
})
