// Routes for entries recorded from paper: the lists, the monthly sheet, and the correction and withdrawal forms.

import {type Deps, recordKinds, type Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {listFileViews} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, field, formGroup, type PageRouteRegistrar} from '#web'
import {comparisonRoutes} from './comparison.routes.ts'
import {correctPaperEntry, requireEditablePaperAction, withdrawPaperEntry} from './correction.actions.ts'
import {defineLateEntriesListPage} from './late-entries.routes.ts'
import {showMonthlySignatureSheet} from './month.paper.ts'
import {buildScanOptions, commonPaperRecordFields, mistakenlyAttachedScansField} from './paper-record.fields.ts'
import {paperEntryById} from './paper-record.store.ts'
import {loadPaperEntryLabel, monthlySignatureSheetPath, paperEntryPath, parseScanIds} from './paper-record.ts'
import {createSignerSuggestions} from './signer.page.ts'

async function loadEntry(deps: Deps, {params, state}: Ctx) {
  const entry = orNotFound(await paperEntryById(deps.db, String(params.id)))
  const act = await requireEditablePaperAction(deps, deps.db, state.caller.ability, entry)
  const kind = recordKinds(deps).get(entry.subject)
  const name = (await kind?.names?.(deps.db, [entry.subjectId], state.lang))?.get(entry.subjectId)
  return {
    entry,
    act: {...act, label: await loadPaperEntryLabel(deps, entry)},
    name,
    href: kind?.href?.(entry.subjectId) ?? '/',
  }
}

type LoadedEntry = Awaited<ReturnType<typeof loadEntry>>

export const paperRecordRoutes: PageRouteRegistrar = (router, deps) => {
  listRoutes(router, deps, defineLateEntriesListPage(deps))
  listRoutes(router, deps, defineLateEntriesListPage(deps, {isOwn: true}))
  router.get(monthlySignatureSheetPath, (ctx) => showMonthlySignatureSheet(ctx, deps))
  comparisonRoutes(router, deps)
  const form = formGroup<LoadedEntry>(router, deps, {
    messages: 'paperRecord',
    load: (ctx) => loadEntry(deps, ctx),
    above: ({name, href, act}, t) => [{label: name || t(act.label), href}],
  })
  const common = {
    requireOpen({entry}: LoadedEntry) {
      if (entry.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
    },
    version: ({entry}: LoadedEntry) => entry.version,
    lead: ({act, entry}: LoadedEntry, t: Translate) => ({act: t(act.label), day: entry.doneOn}),
    follows: async (db: Deps['db'], {act, entry}: LoadedEntry, t: Translate) =>
      (await act.follows?.(db, entry, t)) ?? [],
  }
  form('correction', {
    ...common,
    path: `${paperEntryPath(':id')}/correction`,
    fields: {
      ...commonPaperRecordFields,
      signer: field.text(200, {optional: true}),
      wrongScans: mistakenlyAttachedScansField,
      reason: field.textarea(2000, {optional: true, help: true, rows: 2}),
    },
    adapt: ({entry}) => (entry.signer === null ? {} : {signer: commonPaperRecordFields.signer}),
    async widgets({entry}, t, ctx) {
      const offered = await createSignerSuggestions(deps, entry.act)({...entry, id: entry.subjectId}, t, ctx)
      const files = await listFileViews(deps, entry.subject, entry.subjectId, t)
      return {...offered, wrongScans: buildScanOptions(files.filter(({id}) => parseScanIds(entry).includes(id)))}
    },
    values: ({entry: {doneOn, paperNumber, signer}}) => ({doneOn, paperNumber, signer}),
    questions: ({act, entry}, facts) => act.questions?.(deps.db, entry, facts) ?? [],
    run: (tx, {entry}, input, {version}) => correctPaperEntry(tx, deps, entry.id, {...input, version}),
  })
  form('withdrawal', {
    ...common,
    path: `${paperEntryPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const loaded = await loadEntry(deps, ctx)
      if (!loaded.act.withdraw) throw notFound()
      return loaded
    },
    fields: {reason: correctionReason},
    page: () => ({grave: true}),
    run: (tx, {entry}, {reason}, {version}) => withdrawPaperEntry(tx, deps, entry.id, {reason, version}),
  })
}
