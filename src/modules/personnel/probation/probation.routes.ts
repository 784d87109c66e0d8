import {type Ability, can, canSome, type Deps, type Translate} from '#core'
import {isLegalBasisUnconfirmed} from '#core/rules'
import {notFound, pluckIds} from '#lib'
import {applyListSortAndGrouping, buildSortedOrGroupedExport, listRoutes, type SpreadsheetExport} from '#services/lists'
import {type Day, daysBetween, formatMonth, fullName, type Lang} from '#thai'
import {type Ctx, pageHead, parseQueryParams, type Routes, translatorFor, withQuery} from '#web'
import {type DateCursor, decodeDateCursor, encodeDateCursor} from '../date-cursor.ts'
import {createOfficialExportEventBuilder} from '../official/list/list.export.ts'
import {listUnitAndSubunitIds, officialListPageSize} from '../official/list/list.ts'
import {formatPositionName, officialPath, officialsPath} from '../official/official.ts'
import {findPendingOrdersByOfficial, type PendingOrdersByOfficial} from '../order/list/list.store.ts'
import {newOrderForOfficialPath, orderPath} from '../order/order.ts'
import {type UnitDirectory, unitDirectory, unitFilter} from '../unit/unit-directory.ts'
import {type ProbationListItem, probationsSource} from './probation.source.ts'
import {listProbationers, type ProbationRow} from './probation.store.ts'
import {
  calculateProbationSchedule,
  loadProbationRules,
  type ProbationDeadlineRules,
  type ProbationFilter,
  type ProbationTab,
  probationEvaluationPath,
  probationFilterToParams,
  probationsPath,
  probationTabs,
  readProbationFilter,
  resolveProbationStatus,
} from './probation.ts'

/**
 * The sort date for officials with no probation evaluation left, who only await the order that states the result. It
 * puts them at the end of the list.
 */
const nothingDue = '9999-12-31'

/** Adds due dates and a status to each probation, and sorts by the next due date and then by name. */
const buildSortedProbations = (
  rows: readonly ProbationRow[],
  law: ProbationDeadlineRules,
  today: Day,
): ProbationListItem[] =>
  rows
    .map((row) => {
      const evaluations = calculateProbationSchedule(row, law)
      return {
        ...row,
        evaluations,
        standing: resolveProbationStatus(evaluations, today),
        day: evaluations.next ?? nothingDue,
      }
    })
    .sort(compareByDueDate)

/** Compares two list positions by date, name and id; negative if `one` comes first. */
function compareByDueDate(one: DateCursor, other: DateCursor): number {
  const keyOf = ({day, sortKey, id}: DateCursor) => `${day}${sortKey} ${id}`
  const left = keyOf(one)
  const right = keyOf(other)
  return left < right ? -1 : left > right ? 1 : 0
}

const filterByTab = (rows: readonly ProbationListItem[], tab: ProbationTab): ProbationListItem[] =>
  rows.filter(({standing}) => tab === 'all' || standing === tab)

type PageContext = {
  law: ProbationDeadlineRules
  filter: ProbationFilter
  directory: UnitDirectory
  today: Day
  ability: Ability
  orders: PendingOrdersByOfficial
  lang: Lang
  t: Translate
}

function probationsPage(
  all: readonly ProbationListItem[],
  shown: ProbationListItem[],
  later: boolean,
  reading: PageContext,
) {
  const {filter, directory, ability, t} = reading
  const fields = probationFilterToParams(filter)
  const last = shown.at(-1)
  const count = (tab: ProbationTab) => filterByTab(all, tab).length
  const unit = filter.unit && (directory.get(filter.unit)?.label ?? filter.unit)
  const chips = unit ? [{label: unit, href: withQuery(probationsPath, probationFilterToParams(filter, 'unit'))}] : []
  return {
    ...pageHead(t('personnel.probation.many'), {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: t('personnel.probation.sentence', {count: all.length, overdue: count('overdue')}),
    tabs: probationTabs.map((tab) => ({
      label: t('personnel.contract.tab', {tab: t(`personnel.probation.${tab}`), count: count(tab)}),
      href: withQuery(probationsPath, probationFilterToParams({...filter, tab})),
      current: tab === filter.tab,
    })),
    filters: {href: withQuery(`${probationsPath}/filters`, fields), count: chips.length},
    chips,
    clear: withQuery(probationsPath, probationFilterToParams({...filter, unit: ''})),
    export: canSome(ability, 'export', 'Official')
      ? {href: withQuery(`${probationsPath}/export.xlsx`, fields), count: null}
      : null,
    items: shown.map((row, at) => ({...itemOf(row, reading), part: sectionHeading(row, shown[at - 1], reading)})),
    units: countByUnit(all, reading),
    law: describeLaw(reading),
    next: later && last ? withQuery(probationsPath, [...fields, ['after', encodeDateCursor(last)]]) : null,
    total: count(filter.tab),
    empty:
      shown.length > 0
        ? null
        : {
            why: t(`personnel.probation.empty.${filter.tab}`),
            todo: null,
            action: chips.length > 0 ? {label: t('list.clear'), href: probationsPath} : null,
          },
  }
}

/**
 * Returns the group heading to show above a row of the probation list, if the row starts a new month or is the first
 * that is not overdue. Otherwise returns null.
 */
function sectionHeading(
  row: ProbationListItem,
  above: ProbationListItem | undefined,
  {lang, t}: PageContext,
): string | null {
  const textOf = ({standing, day}: ProbationListItem) =>
    standing === 'coming'
      ? t('personnel.probation.month', {month: formatMonth(day, lang)})
      : t(`personnel.probation.${standing}`)
  const own = textOf(row)
  return above && textOf(above) === own ? null : own
}

function itemOf(row: ProbationListItem, {directory, today, ability, orders, t}: PageContext) {
  const {evaluations, standing} = row
  const order = orders.get(row.id)
  const drafts = standing === 'evaluated' && !order && canSome(ability, 'draft', 'Order')
  const records = standing !== 'evaluated' && can(ability, 'correct', 'Official', row)
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    position: formatPositionName(row),
    unit: directory.get(row.unitId)?.label ?? '',
    since: row.onProbationSince,
    extended: row.probationExtended === 1,
    first: evaluations.first,
    last: evaluations.last,
    badge: {tone: tones[standing], label: formatStatus(row, today, t)},
    order: order ? {label: t(`order.state.${order.state}`), href: orderPath(order.orderId)} : null,
    record: records ? probationEvaluationPath(row.id) : null,
    results: drafts
      ? (['probation-passed', 'probation-failed'] as const).map((kind) => ({
          label: t(`personnel.probation.order.${kind}`),
          href: newOrderForOfficialPath(kind, row.id),
        }))
      : [],
  }
}

const tones = {overdue: 'attention', coming: 'info', evaluated: 'neutral'} as const

function formatStatus({evaluations: {next}, standing}: ProbationListItem, today: Day, t: Translate): string {
  if (next === null) return t('personnel.probation.awaitsOrder')
  if (standing === 'overdue') return t('personnel.contract.over', {count: daysBetween(next, today)})
  return next === today
    ? t('personnel.probation.today')
    : t('personnel.probation.left', {count: daysBetween(today, next)})
}

/**
 * Counts the probations in each unit, listing the units with the most overdue evaluations first. Returns an empty list
 * if there is only one unit.
 */
function countByUnit(all: readonly ProbationListItem[], {filter, directory}: PageContext) {
  const places = new Map([...directory.keys()].map((id, at) => [id, at]))
  const units = [...Map.groupBy(all, ({unitId}) => unitId)].map(([id, rows]) => ({
    id,
    name: directory.get(id)?.label ?? '',
    href: withQuery(probationsPath, probationFilterToParams({...filter, unit: id})),
    people: rows.length,
    overdue: filterByTab(rows, 'overdue').length,
    evaluated: filterByTab(rows, 'evaluated').length,
  }))
  const placeOf = ({id}: {id: string}) => places.get(id) ?? places.size
  return units.length < 2
    ? []
    : units.sort((one, other) => other.overdue - one.overdue || placeOf(one) - placeOf(other))
}

/** Describes the legal basis of the due dates and how certain it is. */
const describeLaw = ({law: {firstMonths, all}, t}: PageContext) => ({
  citation: all.instrument,
  certainty: isLegalBasisUnconfirmed(all.certainty) ? t(`rules.certainty.${all.certainty}`) : null,
  first: t('personnel.probation.firstMonths', {count: firstMonths}),
  href: all.href,
})

/** The probation calendar as a workbook, limited to what the reader may export. */
async function sheetOf(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const {all, filter, source, readingOf} = await readAll(ctx, deps, 'export')
  return buildSortedOrGroupedExport(source, {query: parseQueryParams(ctx), lang: ctx.state.lang}, async (arranged) => {
    const rows = arranged ?? filterByTab(all, filter.tab)
    return probationsSheet(rows, await readingOf(rows))
  })
}

function probationsSheet(rows: readonly ProbationListItem[], reading: PageContext): SpreadsheetExport {
  const {ability, filter, directory, today, t} = reading
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.probation.head.${name}`)
  return {
    name: t('personnel.probation.many'),
    sheet: t('personnel.probation.many'),
    headings: [
      of('name'),
      of('position'),
      of('unit'),
      head('since'),
      head('made'),
      head('extended'),
      head('first'),
      head('last'),
      head('standing'),
      head('order'),
    ],
    rows: (async function* () {
      for (const row of rows) {
        const {name, position, unit, since, extended, first, last, order} = itemOf(row, reading)
        yield [
          name,
          position,
          unit,
          since && {date: since},
          row.probationEvaluations,
          t(extended ? 'layout.yes' : 'layout.no'),
          {date: first.dueOn},
          {date: last.dueOn},
          formatStatus(row, today, t),
          order?.label ?? null,
        ]
      }
    })(),
    count: rows.length,
    eventOf: createOfficialExportEventBuilder(ability, filter.unit, directory),
  }
}

/** The civil servants on probation and their next evaluations, as a page and a workbook. */
export function probationRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: probationsPath,
    view: 'personnel/official/probations',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
}

async function readAll(ctx: Ctx, deps: Deps, may: 'read' | 'export') {
  const {db} = deps
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, may, 'Official')) throw notFound()
  const filter = readProbationFilter(parseQueryParams(ctx))
  const directory = await unitDirectory(db)
  const units = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  const law = await loadProbationRules(deps)
  const today = deps.clock.today()
  const all = buildSortedProbations(await listProbationers(db, ability, {units, may}), law, today)
  const readingOf = async (rows: readonly ProbationListItem[]): Promise<PageContext> => {
    const ids = pluckIds(rows)
    const orders = await findPendingOrdersByOfficial(db, ability, ids, ['probation-passed', 'probation-failed'])
    return {law, filter, directory, today, ability, orders, lang, t: translatorFor(ctx)}
  }
  const source = probationsSource(filterByTab(all, filter.tab), directory, translatorFor(ctx))
  return {all, filter, source, readingOf}
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const {all, filter, source, readingOf} = await readAll(ctx, deps, 'read')
  const list = await applyListSortAndGrouping(ctx, source, {pageSize: officialListPageSize})
  const after = decodeDateCursor(parseQueryParams(ctx).after ?? '')
  const rest = filterByTab(all, filter.tab).filter((row) => after === null || compareByDueDate(after, row) < 0)
  const rows = list.rows ?? rest.slice(0, officialListPageSize)
  const page = probationsPage(all, rows, rest.length > officialListPageSize, await readingOf(rows))
  return list.complete({...page, lead: null})
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readProbationFilter(parseQueryParams(ctx))
  const t = translatorFor(ctx)
  return {
    list: t('personnel.probation.many'),
    back: withQuery(probationsPath, probationFilterToParams(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    filters: [unitFilter(await unitDirectory(deps.db))],
  }
}
