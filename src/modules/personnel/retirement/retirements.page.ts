import type {Translate} from '#core'
import {sumCounts} from '#lib'
import {type Day, daysBetween, fullName} from '#thai'
import {type ListFilterField, pageHead, withQuery} from '#web'
import {buildBarChart} from '#web/charts'
import {encodeDateCursor} from '../date-cursor.ts'
import {
  formatPositionLevel,
  formatPositionName,
  officialPath,
  officialsPath,
  personnelTypes,
} from '../official/official.ts'
import {formatOrderNumber, orderPath} from '../order/order.ts'
import {levelsByPositionType, positionLevels, positionTypes} from '../position/position-level.ts'
import {type UnitDirectory, unitFilter} from '../unit/unit-directory.ts'
import {retirementNoticePath} from './notice.paper.ts'
import {
  coversAllYears,
  type RetirementFilter,
  retirementBreakdowns,
  retirementFilterToParams,
  retirementFiscalYear,
  retirementsPath,
} from './retirement-filter.ts'
import type {countRetirementsByBreakdown, findPendingDepartureOrders, Retirement} from './retirements.store.ts'

/**
 * The number of people who retire in each year, in total and by staff category, level or unit. `thing` is the category,
 * level or unit of a row.
 */
type YearsTable = {
  years: {year: number; count: number}[]
  rows: {thing: string | null; counts: number[]; total: number}[]
}

/**
 * Sums the retirement counts into a table with one column per fiscal year and one row per breakdown value. Rows follow
 * `order`, with unknown values last.
 */
function yearsTable(
  counted: readonly {retiresOn: Day; thing: string | null; count: number}[],
  years: readonly number[],
  order: readonly string[],
): YearsTable {
  const rows = new Map<string | null, number[]>()
  for (const {retiresOn, thing, count} of counted) {
    const counts = rows.get(thing) ?? years.map(() => 0)
    const at = years.indexOf(retirementFiscalYear(retiresOn))
    if (at >= 0) counts[at] = (counts[at] ?? 0) + count
    rows.set(thing, counts)
  }
  const places = new Map(order.map((groupKey, at) => [groupKey, at]))
  const placeOf = (groupKey: string | null) =>
    groupKey === null ? order.length : (places.get(groupKey) ?? order.length - 0.5)
  return {
    years: years.map((year, at) => ({year, count: sumCounts([...rows.values()].map((counts) => counts[at] ?? 0))})),
    rows: [...rows]
      .sort(([one], [other]) => placeOf(one) - placeOf(other))
      .map(([groupKey, counts]) => ({thing: groupKey, counts, total: sumCounts(counts)})),
  }
}

type RetirementsPageData = {
  rows: Retirement[]
  count: number
  counted: Awaited<ReturnType<typeof countRetirementsByBreakdown>>
  filter: RetirementFilter
  years: readonly number[]
  directory: UnitDirectory
  today: Day
  later: boolean
  /** Whether the user has typed a range of dates. */
  hasDates: boolean
  /** Whether the user may export any of the listed officials. */
  exports: boolean
  /** Whether the user may print the announcement of a year's retirements. */
  announces: boolean
  /** Whether the user may see only their own retirement date, in which case the figures do not describe their unit. */
  isOwnOnly: boolean
}

type ChartData = Pick<RetirementsPageData, 'counted' | 'filter' | 'years' | 'directory'>

const orderOf = ({filter, directory}: ChartData): readonly string[] => {
  if (filter.by === 'unit') return [...directory.keys()]
  if (filter.by === 'kind') return personnelTypes
  return positionTypes.flatMap((type) => levelsByPositionType[type].map((level) => `${type} ${level}`))
}

/** Builds the table of retirements per fiscal year, for both the screen and the printout. */
function buildYearsChart(read: ChartData, t: Translate) {
  const {filter, directory} = read
  const table: YearsTable = yearsTable(read.counted, read.years, orderOf(read))
  const maxCount = Math.max(1, ...table.years.map(({count}) => count))
  const isInRange = (year: number) => year >= filter.from && year <= filter.to
  const named = (groupKey: string | null): string => {
    if (groupKey === null) return t(`personnel.retirement.unknown.${filter.by}`)
    if (filter.by === 'unit') return directory.get(groupKey)?.label ?? t('personnel.retirement.unknown.unit')
    if (filter.by === 'kind') return groupKey
    const [type = '', level = ''] = groupKey.split(' ')
    return formatPositionLevel(type, level) || groupKey
  }
  return {
    most: maxCount,
    bars: buildBarChart(
      t('personnel.retirement.ahead'),
      table.years.map(({year, count}) => ({
        label: t('date.shortFy', {year}),
        count,
        href: yearHref(read, year),
        shade: isInRange(year) ? 'strong' : 'pale',
      })),
      t,
    ),
    years: table.years.map(({year, count}) => ({
      year,
      short: String(year).slice(-2),
      count,
      label: t('personnel.retirement.year', {year}),
      href: yearHref(read, year),
    })),
    rows: table.rows.map(({thing, counts, total}) => ({name: named(thing), counts, total})),
    total: sumCounts(table.years.map(({count}) => count)),
  }
}

const yearHref = ({filter, years}: ChartData, year: number): string =>
  withQuery(retirementsPath, retirementFilterToParams({...filter, from: year, to: year}, years))

function buildRow(row: Retirement, {directory, today}: {directory: UnitDirectory; today: Day}, t: Translate) {
  return {
    id: row.id,
    href: officialPath(row.id),
    name: fullName(row),
    positionNumber: row.positionNumber,
    position: row.positionTitle,
    level: formatPositionLevel(row.positionType, row.positionLevel),
    unit: directory.get(row.unitId)?.label ?? '',
    personnelType: row.personnelType,
    retiresOn: row.retiresOn,
    left: formatDaysLeft(today, row.retiresOn, t),
  }
}

/** The departure orders of the people on this page, and how many people in the whole list have such an order. */
type DepartureOrders = {orders: Awaited<ReturnType<typeof findPendingDepartureOrders>>; count: number}

function buildOrderLink({id}: Retirement, ordered: DepartureOrders | null, t: Translate) {
  const order = ordered?.orders.get(id)
  return order ? {href: orderPath(order.id), label: formatOrderNumber(order) ?? t(`order.state.${order.state}`)} : null
}

const sentenceOf = ({count, filter, isOwnOnly}: RetirementsPageData, t: Translate): string =>
  isOwnOnly
    ? t('personnel.retirement.ownOnly')
    : t('personnel.retirement.sentence', {count, range: rangeText(filter, t)})

export function retirementsPage(read: RetirementsPageData, ordered: DepartureOrders | null, t: Translate) {
  const {rows, count, filter, years, directory, later, exports, announces} = read
  const title = t('personnel.retirement.many')
  const last = rows.at(-1)
  const fields = retirementFilterToParams(filter, years)
  const narrowed = retirementFilterToParams(filter, years, ['by'])
  const chip = (names: string[], label: string) => ({
    label,
    href: withQuery(retirementsPath, retirementFilterToParams(resetFilters(filter, years, names), years)),
  })
  const chips = [
    ...(coversAllYears(filter, years) ? [] : [chip(['from', 'to'], rangeText(filter, t))]),
    ...(filter.unit ? [chip(['unit'], directory.get(filter.unit)?.label ?? filter.unit)] : []),
    ...Object.entries(filter.only).map(([name, value]) => chip([name], value)),
  ]
  return {
    ...pageHead(title, {label: t('personnel.official.list.title'), href: officialsPath}),
    sentence: sentenceOf(read, t),
    chart: buildYearsChart(read, t),
    tabs: retirementBreakdowns.map((by) => ({
      label: t(`personnel.retirement.by.${by}`),
      href: withQuery(retirementsPath, retirementFilterToParams({...filter, by}, years)),
      current: by === filter.by,
    })),
    filters: {href: withQuery(`${retirementsPath}/filters`, fields), count: chips.length},
    chips,
    clear: retirementsPath,
    print: withQuery(`${retirementsPath}/print`, fields),
    // An announcement is for a whole year, which typed dates need not be.
    notice:
      announces && !read.hasDates
        ? {
            label: t('personnel.retirement.notice', {year: filter.from}),
            href: withQuery(retirementNoticePath, [['year', String(filter.from)]]),
          }
        : null,
    export: exports ? {href: withQuery(`${retirementsPath}/export.xlsx`, narrowed), count: null} : null,
    ordered:
      ordered && count > 0
        ? t('personnel.retirement.ordered', {some: ordered.count, others: count - ordered.count})
        : null,
    items: rows.map((row) => ({...buildRow(row, read, t), order: buildOrderLink(row, ordered, t)})),
    next:
      later && last
        ? withQuery(retirementsPath, [...fields, ['after', encodeDateCursor({...last, day: last.retiresOn ?? ''})]])
        : null,
    total: count,
    empty:
      rows.length > 0
        ? null
        : {
            why: read.hasDates
              ? t('personnel.retirement.noneInDates')
              : t('personnel.retirement.none', {range: rangeText(filter, t)}),
            todo: null,
            action: chips.length > 0 || read.hasDates ? {label: t('list.clear'), href: retirementsPath} : null,
          },
  }
}

/** Returns the filter with the named fields reset. */
function resetFilters(filter: RetirementFilter, years: readonly number[], names: readonly string[]): RetirementFilter {
  const only = Object.fromEntries(Object.entries(filter.only).filter(([name]) => !names.includes(name)))
  const [from, to] = names.includes('from') ? [years[0] ?? 0, years.at(-1) ?? 0] : [filter.from, filter.to]
  return {...filter, from, to, unit: names.includes('unit') ? '' : filter.unit, only}
}

const rangeText = ({from, to}: RetirementFilter, t: Translate): string =>
  from === to ? t('personnel.retirement.oneYear', {year: from}) : t('personnel.retirement.range', {from, to})

export function retirementsDocument(
  read: RetirementsPageData,
  {conditions, parameters}: {conditions: string[]; parameters: [string, string][]},
  t: Translate,
) {
  const {filter, years, directory, rows} = read
  const of = [directory.get(filter.unit)?.label, ...Object.values(filter.only), ...conditions].filter(Boolean).join(' ')
  const printedYears = years.filter((year) => year >= filter.from && year <= filter.to)
  const counted = read.counted.filter(({retiresOn}) => printedYears.includes(retirementFiscalYear(retiresOn)))
  return {
    title: t('personnel.retirement.many'),
    crumbs: [],
    of,
    sentence:
      conditions.length > 0 && !read.isOwnOnly
        ? t('personnel.retirement.selected', {count: read.count})
        : sentenceOf(read, t),
    // The yearly counts know nothing of the conditions, and would contradict the list below them.
    chart: conditions.length > 0 ? null : buildYearsChart({...read, counted, years: printedYears}, t),
    ahead: t('personnel.retirement.aheadOf', {range: rangeText(filter, t)}),
    by: t(`personnel.retirement.by.${filter.by}`),
    items: rows.map((row, at) => ({...buildRow(row, read, t), post: formatPositionName(row), place: at + 1})),
    cut: read.later ? t('personnel.retirement.cut', {count: rows.length}) : null,
    back: withQuery(retirementsPath, [...retirementFilterToParams(filter, years), ...parameters]),
  }
}

export const retirementFilters = (
  directory: UnitDirectory,
  years: readonly number[],
  t: Translate,
): ListFilterField[] => {
  const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))
  const ofYears = years.map((year) => ({value: String(year), label: t('personnel.retirement.oneYear', {year})}))
  return [
    {name: 'from', label: 'personnel.retirement.from', options: ofYears},
    {name: 'to', label: 'personnel.retirement.to', options: ofYears},
    unitFilter(directory),
    {name: 'kind', label: 'personnel.official.personnelType', options: chosen(personnelTypes)},
    {name: 'type', label: 'personnel.official.positionType', options: chosen(positionTypes)},
    {name: 'level', label: 'personnel.official.positionLevel', options: chosen(positionLevels)},
  ]
}

function formatDaysLeft(today: Day, retiresOn: Day | null, t: Translate): string {
  const days = retiresOn === null ? 0 : daysBetween(today, retiresOn)
  return days > 0 ? t('personnel.retirement.left', {count: days}) : t('personnel.retirement.passed')
}
