import {type Ability, canSome, type Translate} from '#core'
import {createObjectCache, idPattern, readJson} from '#lib'
import {type Day, fiscalYearOf, formatDay, fullName} from '#thai'
import {buildPager, confirmButton, type PageViewerContext, withQuery} from '#web'
import {choiceFilter, idFilter, readFilters, yearFilter} from '#web/fields'
import type {Agency} from '../../agencies.ts'
import {auditKinds} from '../../audit-kind.ts'
import type {AuditorRow} from '../../planning/auditor/auditor.store.ts'
import {buildFiscalYearTabs} from '../../planning/universe/universe.page.ts'
import {engagementBadge, formatEngagementNumber} from './engagement.page.ts'
import {assuranceEngagementStates, engagementPath, engagementsPath} from './engagement.ts'
import {
  type EngagementFilter,
  engagementStepColumns,
  type ListedEngagement,
  type UnopenedPlanItem,
} from './engagement-list.store.ts'
import {fieldworkTabs} from './work-tabs.ts'

export const engagementsPageSize = 50

const filtersPath = `${engagementsPath}/filters`

export const engagementStates = [...assuranceEngagementStates, 'cancelled'] as const

export function readEngagementFilter(
  query: Record<string, string>,
  today: Day,
): {filter: EngagementFilter; before: string | null} {
  const {year, state, auditor} = readFilters(query, {
    year: (text) => (text === 'all' ? text : yearFilter(text)),
    state: choiceFilter(engagementStates),
    auditor: idFilter,
  })
  const filter: EngagementFilter = {
    year: typeof year === 'number' ? year : fiscalYearOf(today),
    ...(year === 'all' && {isAllYears: true}),
    ...(state && {state}),
    ...(auditor && {officialId: auditor}),
  }
  return {filter, before: idPattern.test(query.before ?? '') ? (query.before as string) : null}
}

const yearParameter = ({year, isAllYears}: EngagementFilter): string => (isAllYears ? 'all' : String(year))

const filterQueryFields = (filter: EngagementFilter, without = ''): [string, string][] => {
  const {state, officialId} = filter
  const all: [string, string | undefined][] = [
    ['year', yearParameter(filter)],
    ['state', state],
    ['auditor', officialId],
  ]
  return all.filter((each): each is [string, string] => each[1] !== undefined && each[0] !== without)
}

/** The list's filter with the data needed to label it. `auditors` includes the auditor that the list is filtered by. */
type FilterContext = {filter: EngagementFilter; auditors: readonly AuditorRow[]; ownId: string | null}

type EngagementsPageData = FilterContext & {
  before: string | null
  rows: ListedEngagement[]
  carried: (ListedEngagement & {carriedFrom: number})[]
  agencies: ReadonlyMap<string, Agency>
  formatAgencies(engagementId: string, firstName: string): string
  years: number[]
  /** True if the user is a peer reviewer from outside the audit unit. */
  outside: boolean
  unopened: UnopenedPlanItem[]
  leads: boolean
}

/**
 * Caches the page's filter controls and year links, which are identical for users with the same permissions. The cache
 * is keyed by `Ability`, which is rebuilt when units change.
 */
const cachedFrame = createObjectCache<Ability, Frame>(100)

type Frame = ReturnType<typeof makeFrame>

function getFrame(read: EngagementsPageData, reader: PageViewerContext): Frame {
  const {filter, years, outside, leads, unopened} = read
  // A page filtered by auditor is not cached, because the auditor's name can change.
  if (filter.officialId !== undefined) return makeFrame(read, reader)
  const key = `${reader.lang} ${reader.today} ${filterQueryFields(filter).join()} ${years.join()} ${outside} ${leads} ${unopened.length}`
  return cachedFrame(reader.ability, key, () => makeFrame(read, reader))
}

function makeFrame(read: EngagementsPageData, {ability, today, t}: PageViewerContext) {
  const {filter, unopened, leads} = read
  const fields = filterQueryFields(filter)
  const narrowed = fields.length > 1
  const years = [...new Set([fiscalYearOf(today), ...read.years])].sort((a, b) => b - a)
  return {
    title: t('engagement.many'),
    lead: read.outside
      ? t(canSome(ability, 'review', 'Engagement') ? 'team.peerList' : 'team.openedList')
      : t(filter.isAllYears ? 'engagement.leadAllYears' : 'engagement.lead', {
          year: filter.year,
          unopened: unopened.length,
        }),
    ...fieldworkTabs('engagements', ability, t),
    years: buildFiscalYearTabs(engagementsPath, filter.year, years).map((tab) => ({
      ...tab,
      current: tab.current && !filter.isAllYears,
    })),
    allYears: {
      label: t('engagement.allYears'),
      href: `${engagementsPath}?year=all`,
      current: filter.isAllYears === true,
    },
    add: leads ? `${engagementsPath}/new` : null,
    filters: {href: withQuery(filtersPath, fields), count: fields.length - 1},
    chips: buildFilterChips(read, t),
    clear: withQuery(engagementsPath, {year: yearParameter(filter)}),
    address: withQuery(engagementsPath, fields),
    empty: {
      why: t(narrowed || filter.isAllYears ? 'engagement.noneFound' : 'engagement.none', {year: filter.year}),
      todo: narrowed ? null : t('engagement.noneTodo'),
      action: null,
    },
  }
}

/** The engagements of a year, and the items of its plan that have not begun. */
export function engagementsPage(read: EngagementsPageData, reader: PageViewerContext) {
  const {before, rows, unopened, leads} = read
  const {address, ...frame} = getFrame(read, reader)
  const shown = rows.length > engagementsPageSize ? rows.slice(0, engagementsPageSize) : rows
  const next = rows.length > engagementsPageSize ? `${address}&before=${shown.at(-1)?.id}` : null
  return {
    ...frame,
    unopened: unopened.map((item) => buildUnopenedRow(item, leads, reader.t)),
    items: buildRows([...read.carried, ...shown], read, reader),
    next,
    total: null,
    pager: buildPager(before === null ? null : address, next),
  }
}

function buildRows(
  rows: (ListedEngagement & {carriedFrom?: number})[],
  {agencies, formatAgencies}: EngagementsPageData,
  {lang, t}: PageViewerContext,
) {
  const {badges, kinds, steps} = rowLabels(t)
  return rows.map((row) => ({
    id: row.id,
    href: engagementPath(row.id),
    title: row.title,
    numbered: formatEngagementNumber(row, t),
    carried: row.carriedFrom ? t('carryOver.from', {year: row.carriedFrom}) : null,
    kind: kinds[row.kind],
    agency: formatAgencies(row.id, agencies.get(row.agencyId)?.name ?? ''),
    badge: badges[row.state],
    since: row.step === null ? null : `${steps[row.step]} ${formatDay(row.steppedOn, lang, 'short')}`,
  }))
}

const cachedLabels = createObjectCache<Translate, ReturnType<typeof makeLabels>>(1)
const rowLabels = (t: Translate) => cachedLabels(t, '', () => makeLabels(t))

/** Translates once the labels that every row needs. */
const makeLabels = (t: Translate) => ({
  badges: Object.fromEntries(engagementStates.map((state) => [state, engagementBadge({state}, t)])),
  kinds: Object.fromEntries(auditKinds.map((kind) => [kind, t(`audit.kind.${kind}`)])),
  steps: Object.fromEntries(engagementStepColumns.map((step) => [step, t(`engagement.fact.${step}`)])),
})

const buildUnopenedRow = (item: UnopenedPlanItem, leads: boolean, t: Translate) => ({
  what: item.what,
  agency: item.agencyName,
  kind: t(`audit.kind.${item.kind}`),
  months: readJson(item.months)
    .map((month) => t(`audit.month.${month}`))
    .join(' '),
  personDays: item.personDays,
  prepare: leads ? `${engagementsPath}/planned/${item.lineageId}/preparation` : null,
  open: leads
    ? confirmButton(
        {
          action: `${engagementsPath}/planned/${item.lineageId}`,
          label: t('engagement.open.label'),
          what: t('engagement.open.what', {what: item.what}),
        },
        t,
      )
    : null,
})

const auditorLabel = ({auditors, ownId}: FilterContext, id: string, t: Translate): string => {
  const row = auditors.find((each) => each.id === id)
  if (!row) return t('audit.plan.formerAuditor')
  return id === ownId ? t('engagement.filter.mine', {name: fullName(row)}) : fullName(row)
}

function buildFilterChips(read: FilterContext, t: Translate) {
  const {state, officialId} = read.filter
  const without = (name: string) => withQuery(engagementsPath, filterQueryFields(read.filter, name))
  return [
    ...(state ? [{label: t(`engagement.state.${state}`), href: without('state')}] : []),
    ...(officialId ? [{label: auditorLabel(read, officialId, t), href: without('auditor')}] : []),
  ]
}

export function engagementFilters(read: FilterContext, t: Translate) {
  const {filter, auditors} = read
  const {state = '', officialId = ''} = filter
  const place = {
    list: t('engagement.many'),
    back: withQuery(engagementsPath, filterQueryFields(filter)),
    chosen: {state, auditor: officialId},
    count: filterQueryFields(filter).length - 1,
    keep: [{name: 'year', value: yearParameter(filter)}],
  }
  const filters = [
    {
      name: 'state',
      label: 'engagement.filter.state',
      blank: 'engagement.filter.allStates',
      options: engagementStates.map((value) => ({value, label: t(`engagement.state.${value}`)})),
    },
    {
      name: 'auditor',
      label: 'engagement.filter.auditor',
      blank: 'engagement.filter.allAuditors',
      options: auditors.map(({id}) => ({value: id, label: auditorLabel(read, id, t)})),
    },
  ]
  return {...place, filters}
}
