// Lists entries that were recorded late or in a signer's name: one list for auditors, and a personal list for each
// signer.

import {type Ability, canSome, type Deps, recordKinds, type Translate} from '#core'
import {applyDisclosureRules, describeEventType, loadDisclosedNames, type RowWithAccessLevel} from '#services/history'
import {defineSimpleListPage, listRoutes} from '#services/lists'
import {findSignatureHandler, formatSignerNote, loadPaperEntryLabel} from '#services/signatures'
import {daysBetween} from '#thai'
import {type Ctx, type PageRouteRegistrar, type PageViewerContext, parseQueryParams, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {selectEntriesSignedBy, selectLateEntriesForOversight} from './late-entry.store.ts'
import {
  entriesSignedByMePath,
  findLateAct,
  type ListedEntry,
  lateEntriesPath,
  monthlySignatureSheetPath,
} from './late-entry.ts'
import {showMonthlySignatureSheet} from './month.paper.ts'

type Range = {offset: number; limit: number; over: number; query: ReturnType<typeof selectLateEntriesForOversight>}

const batchSize = 500

/** The filter choices: the list can be limited to entries recorded more than this many days late. */
const delayFilterDays = [0, 7, 30]
const readDelayFilter = (ctx: Ctx): number =>
  readFilters(parseQueryParams(ctx), {over: choiceFilter([0, ...delayFilterDays])}).over ?? 0
const countDelayDays = ({doneOn, recordedOn}: ListedEntry): number => daysBetween(doneOn, recordedOn)

/**
 * Loads one page of the entries that the user may see. Hidden entries are removed before pagination, because a short
 * page would reveal that they exist.
 */
async function loadVisibleEntries(deps: Deps, ability: Ability, {offset, limit, over, query}: Range) {
  const found: RowWithAccessLevel<ListedEntry>[] = []
  for (let read = 0; ; read += batchSize) {
    const batch = await query.limit(batchSize).offset(read).execute()
    const entries = batch.filter((entry) => over === 0 || countDelayDays(entry) > over)
    found.push(...(await applyDisclosureRules(deps, ability, entries)))
    if (found.length - offset >= limit || batch.length < batchSize) break
  }
  return found.slice(offset, offset + limit)
}

async function actText(deps: Deps, entry: ListedEntry, t: Translate): Promise<string> {
  const isSignature = (await findSignatureHandler(deps.modules, entry.act)) !== undefined
  const label = isSignature ? await loadPaperEntryLabel(deps, entry) : findLateAct(deps.modules, entry.act)?.label
  return label ? t(label) : describeEventType(entry.act, t)
}

/**
 * Builds the rows of the list. For a record that the auditor may not read, a row shows the record type, the dates, the
 * signer and the recording user, but does not identify the record.
 */
async function buildLateEntryRows(deps: Deps, {ability, lang, t}: PageViewerContext, range: Range) {
  const entries = await loadVisibleEntries(deps, ability, range)
  const names = await loadDisclosedNames(deps, entries, lang)
  const items = entries.map(async ({access, ...entry}) => {
    const days = {doneOn: entry.doneOn, recordedOn: entry.recordedOn, days: countDelayDays(entry)}
    if (access === 'secret') {
      const labels = {name: t('paperRecord.secret'), under: t('paperRecord.askGovernor')}
      return {
        href: '',
        ...labels,
        ...days,
        recordedBy: t('paperRecord.withheld'),
        signer: t('paperRecord.withheld'),
        hasScan: null,
      }
    }
    const isOpen = access === 'open'
    const kind = recordKinds(deps).get(entry.subject)
    const act = isOpen || entry.signer ? await actText(deps, entry, t) : t('paperRecord.closed')
    return {
      href: (isOpen && kind?.href?.(entry.subjectId)) || '',
      name: (isOpen && names.get(entry.subjectId)) || t(kind?.label ?? 'paperRecord.one'),
      under: entry.withdrawnOn ? t('paperRecord.withdrawnOn', {act, day: entry.withdrawnOn}) : act,
      ...days,
      recordedBy: entry.recordedByName,
      signer: [entry.signer, formatSignerNote(entry, t)].filter(Boolean).join(' · ') || null,
      // Only entries made from a paper document list their scans here. For other late entries, any scan is stored with
      // the record itself, so the answer is unknown (null).
      hasScan: entry.source === 'entry' ? entry.scans !== '[]' : null,
    }
  })
  return Promise.all(items)
}

const defineLateEntriesListPage = (deps: Deps, {isOwn = false} = {}) =>
  defineSimpleListPage(deps, {
    path: isOwn ? entriesSignedByMePath : lateEntriesPath,
    messages: isOwn ? 'paperRecord.mine' : 'paperRecord',
    head: 'paperRecord.one',
    lead: isOwn ? 'paperRecord.mine.lead' : 'paperRecord.lead',
    allows: (ability) => isOwn || canSome(ability, 'list', 'PaperRecord'),
    items(reader, range, ctx) {
      const query = isOwn
        ? selectEntriesSignedBy(deps.db, ctx.state.caller.actor)
        : selectLateEntriesForOversight(deps.db, reader.ability)
      return buildLateEntryRows(deps, reader, {...range, query, over: readDelayFilter(ctx)})
    },
    place: ({t}, _, ctx) => ({
      otherAdd: isOwn ? null : {label: t('paperRecord.month.link'), href: monthlySignatureSheetPath},
      tabsLabel: t('paperRecord.column.days'),
      tabs: delayFilterDays.map((days) => ({
        label: t(days === 0 ? 'paperRecord.anyGap' : 'paperRecord.gapOver', {days}),
        href: withQuery(isOwn ? entriesSignedByMePath : lateEntriesPath, {over: days || null}),
        current: days === readDelayFilter(ctx),
      })),
    }),
    columns: [
      {
        label: 'paperRecord.column.doneOn',
        arranged: {name: 'doneOn'},
        of: (it) => it.doneOn,
        isDay: true,
        as: 'nowrap',
      },
      {
        label: 'paperRecord.column.recordedOn',
        arranged: {name: 'recordedOn'},
        of: (it) => it.recordedOn,
        isDay: true,
        as: 'nowrap',
      },
      {
        label: 'paperRecord.column.days',
        arranged: {name: 'days', kind: 'number', value: (it) => it.days, sortOnly: true},
        of: (it) => String(it.days),
        as: 'number',
      },
      {label: 'paperRecord.column.recordedBy', arranged: {name: 'recordedBy'}, of: (it) => it.recordedBy},
      {
        label: 'paperRecord.column.scan',
        arranged: {name: 'scan'},
        of: (it, {t}) =>
          it.hasScan === null ? t('paperRecord.seeRecord') : t(it.hasScan ? 'layout.yes' : 'layout.no'),
      },
      {label: 'paperRecord.field.signer', arranged: {name: 'signer'}, of: (it) => it.signer},
    ],
    perPage: 50,
    exportEvent: isOwn ? {type: 'paper.record.own-exported'} : {type: 'paper.record.exported', subject: 'PaperRecord'},
  })

export const lateEntryRoutes: PageRouteRegistrar = (router, deps) => {
  listRoutes(router, deps, defineLateEntriesListPage(deps))
  listRoutes(router, deps, defineLateEntriesListPage(deps, {isOwn: true}))
  router.get(monthlySignatureSheetPath, (ctx) => showMonthlySignatureSheet(ctx, deps))
}
