// Routes for entries recorded from paper: the lists, the monthly sheet, and the correction and withdrawal forms.

import {type Deps, recordKinds, type Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {filesFor} from '#services/files'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, type DefinePages, field, formGroup} from '#web'
import {comparisonRoutes} from './comparison.routes.ts'
import {correctEntry, editableAct, withdrawEntry} from './correction.actions.ts'
import {lateList} from './late-entries.routes.ts'
import {showMonth} from './month.paper.ts'
import {paperFields, scanChoice, wrongScans} from './paper-record.fields.ts'
import {entryById} from './paper-record.store.ts'
import {actLabel, entryPath, monthPath, scansOf} from './paper-record.ts'
import {offerSigners} from './signer.page.ts'

async function loadEntry(deps: Deps, {params, state}: Ctx) {
  const entry = orNotFound(await entryById(deps.db, String(params.id)))
  const act = await editableAct(deps, deps.db, state.caller.ability, entry)
  const kind = recordKinds(deps).get(entry.subject)
  const name = (await kind?.names?.(deps.db, [entry.subjectId], state.lang))?.get(entry.subjectId)
  return {entry, act: {...act, label: await actLabel(deps, entry)}, name, href: kind?.href?.(entry.subjectId) ?? '/'}
}

type Loaded = Awaited<ReturnType<typeof loadEntry>>

export const paperRecordRoutes: DefinePages = (router, deps) => {
  listRoutes(router, deps, lateList(deps))
  listRoutes(router, deps, lateList(deps, {isOwn: true}))
  router.get(monthPath, (ctx) => showMonth(ctx, deps))
  comparisonRoutes(router, deps)
  const form = formGroup<Loaded>(router, deps, {
    messages: 'paperRecord',
    load: (ctx) => loadEntry(deps, ctx),
    above: ({name, href, act}, t) => [{label: name || t(act.label), href}],
  })
  const common = {
    requireOpen({entry}: Loaded) {
      if (entry.withdrawnOn) throw conflict('paperRecord.problem.withdrawn')
    },
    version: ({entry}: Loaded) => entry.version,
    lead: ({act, entry}: Loaded, t: Translate) => ({act: t(act.label), day: entry.doneOn}),
    follows: async (db: Deps['db'], {act, entry}: Loaded, t: Translate) => (await act.follows?.(db, entry, t)) ?? [],
  }
  form('correction', {
    ...common,
    path: `${entryPath(':id')}/correction`,
    fields: {
      ...paperFields,
      signer: field.text(200, {optional: true}),
      wrongScans,
      reason: field.textarea(2000, {optional: true, help: true, rows: 2}),
    },
    adapt: ({entry}) => (entry.signer === null ? {} : {signer: paperFields.signer}),
    async widgets({entry}, t, ctx) {
      const offered = await offerSigners(deps, entry.act)({...entry, id: entry.subjectId}, t, ctx)
      const files = await filesFor(deps, entry.subject, entry.subjectId, t)
      return {...offered, wrongScans: scanChoice(files.filter(({id}) => scansOf(entry).includes(id)))}
    },
    values: ({entry: {doneOn, paperNumber, signer}}) => ({doneOn, paperNumber, signer}),
    questions: ({act, entry}, facts) => act.questions?.(deps.db, entry, facts) ?? [],
    run: (tx, {entry}, input, {version}) => correctEntry(tx, deps, entry.id, {...input, version}),
  })
  form('withdrawal', {
    ...common,
    path: `${entryPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const loaded = await loadEntry(deps, ctx)
      if (!loaded.act.withdraw) throw notFound()
      return loaded
    },
    fields: {reason: correctionReason},
    page: () => ({grave: true}),
    run: (tx, {entry}, {reason}, {version}) => withdrawEntry(tx, deps, entry.id, {reason, version}),
  })
}
