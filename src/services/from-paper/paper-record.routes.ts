// The auditors' list of all that was recorded after its day, and the forms that put an entry from paper right.
import {canSome, type Deps, recordKinds, type Translate} from '#core'
import {conflict, notFound} from '#lib'
import {listRoutes, plainList} from '#services/lists'
import {daysBetween} from '#thai'
import {type Ctx, type DefinePages, field, formGroup, type PageReader} from '#web'
import {correctEntry, keptAct, withdrawEntry} from './paper-record.actions.ts'
import {paperFields, slipReason} from './paper-record.fields.ts'
import {entryById, lateEntries, readableEntries} from './paper-record.store.ts'
import {entryPath, lateEntriesPath, type PaperRecordTable, paperAct} from './paper-record.ts'

async function recordNames(deps: Deps, entries: readonly PaperRecordTable[], lang: PageReader['lang']) {
  const names = new Map<string, string>()
  for (const [subject, some] of Map.groupBy(entries, (entry) => entry.subject)) {
    const kind = recordKinds(deps).get(subject)
    const ids = [...new Set(some.map(({subjectId}) => subjectId))]
    for (const [id, name] of (await kind?.names?.(deps.db, ids, lang)) ?? []) names.set(id, name)
  }
  return names
}

/** Of a record that the auditor may not read he learns the kind, the gap and who typed it, but not which it is. */
async function listed(deps: Deps, {ability, lang, t}: PageReader, range: {offset: number; limit: number}) {
  const entries = await lateEntries(deps.db, ability, range)
  const readable = await readableEntries(deps, deps.db, ability, entries)
  const isOpen = ({id}: PaperRecordTable) => readable.has(id)
  const names = await recordNames(deps, entries.filter(isOpen), lang)
  const items = entries.map(async (entry) => {
    const kind = recordKinds(deps).get(entry.subject)
    const label = kind ? t(kind.label) : entry.subject
    const act = isOpen(entry) ? t((await paperAct(deps.modules, entry.act)).label) : t('paperRecord.closed')
    return {
      href: (isOpen(entry) && kind?.href?.(entry.subjectId)) || '',
      name: (isOpen(entry) && names.get(entry.subjectId)) || label,
      under: entry.withdrawnOn ? t('paperRecord.withdrawnOn', {act, day: entry.withdrawnOn}) : act,
      doneOn: isOpen(entry) ? entry.doneOn : null,
      recordedOn: isOpen(entry) ? entry.recordedOn : null,
      days: daysBetween(entry.doneOn, entry.recordedOn),
      recordedBy: entry.recordedByName,
      // the scan of any other late entry is with its record
      hasScan: entry.fromPaper ? entry.scans !== '[]' : null,
    }
  })
  return Promise.all(items)
}

const lateList = (deps: Deps) =>
  plainList(deps, {
    path: lateEntriesPath,
    messages: 'paperRecord',
    lead: 'paperRecord.lead',
    allows: (ability) => canSome(ability, 'list', 'PaperRecord'),
    items: (reader, range) => listed(deps, reader, range),
    columns: [
      {label: 'paperRecord.column.doneOn', of: (it) => it.doneOn, isDay: true, as: 'nowrap'},
      {label: 'paperRecord.column.recordedOn', of: (it) => it.recordedOn, isDay: true, as: 'nowrap'},
      {label: 'paperRecord.column.days', of: (it) => String(it.days), as: 'number'},
      {label: 'paperRecord.column.recordedBy', of: (it) => it.recordedBy},
      {
        label: 'paperRecord.column.scan',
        of: (it, {t}) =>
          it.hasScan === null ? t('paperRecord.seeRecord') : t(it.hasScan ? 'layout.yes' : 'layout.no'),
      },
    ],
    perPage: 50,
    exportEvent: {type: 'paper.record.exported', subject: 'PaperRecord'},
  })

async function loadEntry(deps: Deps, {params, state}: Ctx) {
  const entry = await entryById(deps.db, String(params.id))
  if (!entry) throw notFound()
  const act = await keptAct(deps, deps.db, state.caller.ability, entry)
  const kind = recordKinds(deps).get(entry.subject)
  const name = (await recordNames(deps, [entry], state.lang)).get(entry.subjectId)
  return {entry, act, name, href: kind?.href?.(entry.subjectId) ?? '/'}
}

type Loaded = Awaited<ReturnType<typeof loadEntry>>

export const paperRecordRoutes: DefinePages = (router, deps) => {
  listRoutes(router, deps, lateList(deps))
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
      reason: field.textarea(2000, {optional: true, help: true, rows: 2}),
    },
    adapt: ({entry}) => (entry.signer === null ? {} : {signer: paperFields.signer}),
    values: ({entry: {doneOn, paperNumber, signer}}) => ({doneOn, paperNumber, signer}),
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
    fields: {reason: slipReason},
    page: () => ({grave: true}),
    run: (tx, {entry}, {reason}, {version}) => withdrawEntry(tx, deps, entry.id, {reason, version}),
  })
}
