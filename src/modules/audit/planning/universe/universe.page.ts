// The page that lists a fiscal year's audit universe, meaning all areas that could be audited. It has search, filters
// and paging.

import type {Ability, Translate} from '#core'
import {createObjectCache} from '#lib'
import {formatBaht, formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import {buildPager, buildTranslatedOptions, confirmButton, withQuery} from '#web'
import {type Agency, agencyOptions} from '../../agencies.ts'
import {auditTabs} from '../../audit-tabs.ts'
import {budgetSources, type PlanningBasis} from '../plan/planning-basis.ts'
import {riskBadge} from './auditable.page.ts'
import {
  auditableKinds,
  auditablePath,
  encodeUniverseCursor,
  riskLevels,
  type UniverseFilter,
  universeFilterParams,
  universePath,
} from './auditable.ts'
import {type ListedAuditable, maxCountedAuditables, universePageSize} from './auditable-list.store.ts'
import type {AuditHistoryLookup} from './track-record.ts'

type UniversePageData = {
  rows: ListedAuditable[]
  trackOf: AuditHistoryLookup
  filter: UniverseFilter
  counted: number
  onFirst: boolean
  years: number[]
  basis: PlanningBasis
  agencies: ReadonlyMap<string, Agency>
  frozen: boolean
  may: {draft: boolean; copy: boolean}
}

/**
 * Caches the page's tabs, search box and filters for each set of user permissions. Cached agency names never go stale:
 * a change to any unit rebuilds the permissions, which gives a new cache key.
 */
const cachedFrame = createObjectCache<Ability, Frame>(100)

type Frame = ReturnType<typeof makeFrame>

function getPageFrame(read: UniversePageData, reader: PageViewerContext): Frame {
  const {filter, years, counted} = read
  if (filter.text !== undefined) return makeFrame(read, reader)
  const key = `${reader.lang} ${universeFilterParams(filter).join()} ${years.join()} ${counted}`
  return cachedFrame(reader.ability, key, () => makeFrame(read, reader))
}

function makeFrame({filter, years, counted, agencies}: UniversePageData, {ability, t}: PageViewerContext) {
  const title = t('audit.universe.title')
  const fields = universeFilterParams(filter)
  const narrowed = universeFilterParams(filter, 'text').slice(1)
  const clear = withQuery(universePath, {year: filter.year})
  const isNarrowed = fields.length > 1
  return {
    title,
    sentence: t(counted > maxCountedAuditables ? 'audit.universe.moreThan' : 'audit.universe.count', {
      count: Math.min(counted, maxCountedAuditables),
      year: filter.year,
    }),
    ...auditTabs('universe', ability, t),
    years: buildFiscalYearTabs(universePath, filter.year, years),
    search: {
      action: universePath,
      q: filter.text ?? '',
      label: t('audit.universe.search'),
      placeholder: t('audit.universe.search'),
      keep: universeFilterParams(filter, 'text').map(([name, value]) => ({name, value})),
    },
    filters: {href: withQuery(`${universePath}/filters`, fields), count: narrowed.length},
    chips: buildFilterChips(filter, agencies, t),
    clear,
    address: withQuery(universePath, fields),
    workbook: withQuery(`${universePath}/export.xlsx`, fields),
    empty: {
      why: t(isNarrowed ? 'audit.universe.noneFound' : 'audit.universe.none', {year: filter.year}),
      todo: t(isNarrowed ? 'audit.universe.searchOtherwise' : 'audit.universe.noneTodo'),
      action: isNarrowed ? {label: t('list.clear'), href: clear} : null,
    },
  }
}

export function universePage(read: UniversePageData, reader: PageViewerContext) {
  const {rows, filter, counted, onFirst, frozen, may} = read
  const {t} = reader
  const {address, workbook, ...frame} = getPageFrame(read, reader)
  const shown = rows.length > universePageSize ? rows.slice(0, universePageSize) : rows
  const last = shown.at(-1)
  const next = rows.length > universePageSize && last ? `${address}&after=${encodeUniverseCursor(last)}` : null
  const draft = may.draft && !frozen
  return {
    ...frame,
    frozen: frozen ? t('audit.universe.frozen') : null,
    items: buildListItems(shown, read, reader),
    next,
    total: counted > maxCountedAuditables ? null : counted,
    pager: buildPager(onFirst ? null : address, next),
    export: shown.length > 0 ? {href: workbook, count: counted} : null,
    add: draft ? `${universePath}/new?year=${filter.year}` : null,
    duties: draft ? `${universePath}/duties?year=${filter.year}` : null,
    upload: draft ? `${universePath}/import?year=${filter.year}` : null,
    copy:
      draft && may.copy
        ? confirmButton(
            {
              action: `${universePath}/copies/${filter.year}`,
              label: t('audit.universe.copy', {year: filter.year - 1}),
              what: t('audit.universe.copyWhat', {from: filter.year - 1, year: filter.year}),
            },
            t,
          )
        : null,
  }
}

/** Builds tabs for the fiscal years with data, the requested year and the following year. */
export function buildFiscalYearTabs(path: string, current: number, known: readonly number[]) {
  const all = [...new Set([...known, current, Math.max(current, ...known) + (known.includes(current) ? 1 : 0)])]
  return all
    .sort((a, b) => b - a)
    .slice(0, 8)
    .map((year) => ({label: String(year), href: `${path}?year=${year}`, current: year === current}))
}

function buildListItems(
  rows: ListedAuditable[],
  {basis, agencies, trackOf}: UniversePageData,
  {lang, t}: PageViewerContext,
) {
  const {kinds, sources, outside, closed, never} = rowLabels(t)
  return rows.map((row) => {
    const agency = agencies.get(row.agencyId)
    const {lastAuditedOn, openFindings} = trackOf(row)
    return {
      id: row.id,
      href: auditablePath(row.id),
      name: row.name,
      agency: agency?.name ?? '',
      closed: agency?.closedOn ? closed : null,
      kind: kinds[row.kind],
      source: row.budgetSource === null ? null : sources[row.budgetSource],
      outside: row.withinRemit === 1 ? null : outside,
      budget: row.budget === null ? null : formatBaht(row.budget),
      lastAuditedOn,
      audited: lastAuditedOn === null ? '' : formatDay(lastAuditedOn, lang, 'short'),
      never: lastAuditedOn === null ? never : '',
      open: openFindings > 0 ? t('track.open', {count: openFindings}) : '',
      risk: riskBadge(row.risk, basis, t),
    }
  })
}

const cachedLabels = createObjectCache<Translate, ReturnType<typeof makeLabels>>(1)
const rowLabels = (t: Translate) => cachedLabels(t, '', () => makeLabels(t))

/** Translates the labels that every row needs, so that they can be cached. */
const makeLabels = (t: Translate) => ({
  kinds: translateValues(auditableKinds, 'audit.auditable.kind', t),
  sources: translateValues(budgetSources, 'audit.source', t),
  outside: t('audit.universe.outside'),
  closed: t('audit.agencyClosed'),
  never: t('audit.auditable.never'),
})

const translateValues = (values: readonly string[], key: string, t: Translate): Record<string, string> =>
  Object.fromEntries(values.map((value) => [value, t(`${key}.${value}`)]))

const chipLabels = {kind: 'audit.auditable.kind', source: 'audit.source', level: 'audit.level'} as const

function buildFilterChips(filter: UniverseFilter, agencies: ReadonlyMap<string, Agency>, t: Translate) {
  const chip = (key: keyof UniverseFilter, label: string) => ({
    label,
    href: withQuery(universePath, universeFilterParams(filter, key)),
  })
  const {agency} = filter
  return [
    ...(agency ? [chip('agency', agencies.get(agency)?.name ?? agency)] : []),
    ...(['kind', 'source', 'level'] as const).flatMap((key) => {
      const value = filter[key]
      return value ? [chip(key, t(`${chipLabels[key]}.${value}`))] : []
    }),
  ]
}

export function buildAuditUniverseFilters(filter: UniverseFilter, agencies: Agency[], t: Translate) {
  const {year, text, ...chosen} = filter
  const place = {
    list: t('audit.universe.title'),
    back: withQuery(universePath, universeFilterParams(filter)),
    chosen,
    count: Object.keys(chosen).length,
    keep: [{name: 'year', value: String(year)}, ...(text ? [{name: 'q', value: text}] : [])],
  }
  const filters = [
    {name: 'agency', label: 'audit.agency', options: agencyOptions(agencies, filter.agency ?? null)},
    {
      name: 'kind',
      label: 'audit.auditable.kindLabel',
      options: buildTranslatedOptions(auditableKinds, 'audit.auditable.kind', t),
    },
    {name: 'source', label: 'audit.sourceLabel', options: buildTranslatedOptions(budgetSources, 'audit.source', t)},
    {name: 'level', label: 'audit.risk.level', options: buildTranslatedOptions(riskLevels, 'audit.level', t)},
  ]
  return {...place, filters}
}
