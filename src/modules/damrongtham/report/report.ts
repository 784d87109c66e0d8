// The centre's matter statistics for a month or a fiscal year.

import {type SuppressibleCount, sumCounts, suppressSmallCounts} from '#lib'
import {addDays, addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart, isDay} from '#thai'
import {readFilters, yearFilter} from '#web/fields'
import {centreHomePath, type MatterNature, matterNatures} from '../matter/matter.ts'
import type {CentreLists} from '../option-lists.ts'

export const centreReportsPath = `${centreHomePath}/reports`
export const agencyStatisticsPath = `${centreReportsPath}/agencies`

/**
 * A reporting period. `month` is `YYYY-MM`, or null for a whole fiscal year. `until` is the end date, or today if the
 * period has not ended.
 */
export type CentreReportPeriod = {year: number; month: string | null; from: Day; until: Day}

export function yearReportPeriod(year: number, today: Day): CentreReportPeriod {
  const last = fiscalYearEnd(year)
  return {year, month: null, from: fiscalYearStart(year), until: last < today ? last : today}
}

const maxYearsBack = 50

/** Parses a reporting period from query parameters. An invalid or future period falls back to the current month. */
export function parseReportPeriod({year, month}: {year?: string; month?: string}, today: Day): CentreReportPeriod {
  const isYearInRange = (it: number) =>
    Number.isInteger(it) && it <= fiscalYearOf(today) && it > fiscalYearOf(today) - maxYearsBack
  if (!month && isYearInRange(Number(year))) return yearReportPeriod(Number(year), today)
  const typed = `${month}-01`
  const from = isDay(typed) && typed <= today && isYearInRange(fiscalYearOf(typed)) ? typed : `${today.slice(0, 7)}-01`
  const last = addDays(addMonths(from, 1), -1)
  return {year: fiscalYearOf(from), month: from.slice(0, 7), from, until: last < today ? last : today}
}

/**
 * Reads the period that a request names.
 * @throws Refusal invalid: there is no report for that year or month
 */
export function requireReportPeriod(query: Record<string, string>, today: Day): CentreReportPeriod {
  const {year, month} = readFilters(query, {
    year: (text) => {
      const typed = yearFilter(text)
      return typed && parseReportPeriod({year: String(typed)}, today).month === null ? String(typed) : undefined
    },
    month: (text) => (parseReportPeriod({month: text}, today).month === text ? text : undefined),
  })
  return parseReportPeriod({...(year && {year}), ...(month && {month})}, today)
}

/** Lists the months of a yearly period that have begun. A monthly period has none. */
export function listMonthsOfPeriod({month, from, until}: CentreReportPeriod, today: Day): CentreReportPeriod[] {
  const firstDays = month === null ? Array.from({length: 12}, (_, at) => addMonths(from, at)) : []
  return firstDays.filter((day) => day <= until).map((day) => parseReportPeriod({month: day.slice(0, 7)}, today))
}

export const centreReportPath = ({year, month}: Pick<CentreReportPeriod, 'year' | 'month'>, end = ''): string =>
  `${centreReportsPath}${end}?${month ? `month=${month}` : `year=${year}`}`

/**
 * Maps matter states to the three statuses of official reports: in progress (ดำเนินการ), reported (รายงาน) and closed
 * (ยุติเรื่อง). Joined matters are counted separately.
 */
export const reportStatusByMatterState = {
  new: 'working',
  ours: 'working',
  sent: 'working',
  answered: 'reported',
  checked: 'reported',
  closed: 'closed',
  joined: 'joined',
  // A placeholder, so that every state has a value. Reports use the dates in the handover records, not this mapping, to
  // find out when a matter was with HR.
  'handed-over': 'working',
} as const

export type MatterReportStatus = (typeof reportStatusByMatterState)[keyof typeof reportStatusByMatterState]

export const isPendingReportStatus = (progress: string): boolean => progress === 'working' || progress === 'reported'

/**
 * The report's columns of matter counts. `all` is the period's workload: `carried` over, newly `received`, and
 * `returned` to the centre (reopened, for example). The same total is split by status at the period's end: `working`,
 * `reported`, `closed`, and `left` (joined or handed over).
 */
export const matterCountReportColumns = [
  'carried',
  'received',
  'returned',
  'all',
  'working',
  'reported',
  'closed',
  'left',
] as const

/** One row of the report. The counts by type of work add up to `received`. */
export type ReportRowCounts = Record<(typeof matterCountReportColumns)[number] | MatterNature, number>

/** Returns the closing balance: the number of matters still pending at the end of the period. */
export const countPendingMatters = ({working, reported}: ReportRowCounts): number => working + reported

export const emptyReportRowCounts = Object.fromEntries(
  [...matterCountReportColumns, ...matterNatures].map((name) => [name, 0]),
) as ReportRowCounts

/**
 * A count of matters that share a topic, a type, a status before the period (`before`) and a status at its end
 * (`progress`).
 */
export type MatterCountGroup = {
  topic: string | null
  nature: MatterNature
  before: MatterReportStatus | 'handed-over' | 'new'
  progress: MatterReportStatus | 'handed-over'
  count: number
}

const isJoinedOrHandedOver = ({progress}: MatterCountGroup) => progress === 'joined' || progress === 'handed-over'

function sumRowCounts(groups: readonly MatterCountGroup[]): ReportRowCounts {
  const counts = {...emptyReportRowCounts}
  for (const group of groups) {
    const {nature, before, progress, count} = group
    const origin = before === 'new' ? ['received', nature] : [isPendingReportStatus(before) ? 'carried' : 'returned']
    for (const name of [...origin, 'all', isJoinedOrHandedOver(group) ? 'left' : progress])
      counts[name as keyof ReportRowCounts] += count
  }
  return counts
}

const countByStatus = (
  groups: readonly MatterCountGroup[],
  side: 'before' | 'progress',
  status: MatterCountGroup['progress'],
) => sumCounts(groups.map((group) => (group[side] === status ? group.count : 0)))

/**
 * Counts, across all topics, why matters re-entered the centre's workload (reopened, separated or taken back from HR)
 * or left it (joined or handed over to HR).
 */
export const countMatterInflowsAndOutflows = (groups: readonly MatterCountGroup[]) => ({
  reopened: countByStatus(groups, 'before', 'closed'),
  separated: countByStatus(groups, 'before', 'joined'),
  takenBack: countByStatus(groups, 'before', 'handed-over'),
  joined: countByStatus(groups, 'progress', 'joined'),
  handedOver: countByStatus(groups, 'progress', 'handed-over'),
})

/**
 * Orders a report's row labels, such as complaint topics. The office's configured labels (`listed`) come first, then
 * any others found in the data. Null comes last if some matters have no value.
 */
function orderRowNames(listed: readonly string[], found: readonly (string | null)[]): (string | null)[] {
  const others = found.filter((name) => name !== null).sort()
  return [...new Set([...listed, ...others, ...(found.includes(null) ? [null] : [])])]
}

export function buildMatterCounts(groups: readonly MatterCountGroup[], topics: readonly string[]) {
  const arrivals = groups.filter(({before}) => before === 'new')
  const counted = groups.filter((group) => isPendingReportStatus(group.before) || !isJoinedOrHandedOver(group))
  const byTopic = Map.groupBy(counted, ({topic}) => topic)
  return {
    rows: orderRowNames(topics, [...byTopic.keys()]).map((topic) => ({
      topic,
      ...sumRowCounts(byTopic.get(topic) ?? []),
    })),
    total: sumRowCounts(counted),
    joined: countByStatus(arrivals, 'progress', 'joined'),
    handedOver: countByStatus(arrivals, 'progress', 'handed-over'),
    movements: countMatterInflowsAndOutflows(counted),
  }
}

export type MatterCounts = ReturnType<typeof buildMatterCounts>

export type SubdistrictMatterCount = {district: string | null; subdistrict: string | null; count: number}
export type PlaceCount = {name: string | null; count: SuppressibleCount}

function sumByPlace(
  groups: readonly SubdistrictMatterCount[],
  by: 'district' | 'subdistrict',
  listed: string[],
  minCount: number,
  months: readonly (readonly PlaceCount[] | null)[],
) {
  const found = Map.groupBy(groups, (group) => group[by])
  const names = orderRowNames(listed, [...found.keys()])
  const totals = names.map((name) => sumCounts((found.get(name) ?? []).map(({count}) => count)))
  /** Whether the year's count, less the months that are shown, gives a single hidden month or a small number. */
  function revealsMonth(at: number): boolean {
    const shown = months.map((month) =>
      month ? (month.find(({name}) => name === names[at]) ?? {count: 0}).count : null,
    )
    const hidden = shown.filter((count) => count === null).length
    return hidden === 1 || (hidden > 0 && (totals[at] ?? 0) - sumCounts(shown) < minCount)
  }
  const counts = suppressSmallCounts(totals, minCount, revealsMonth)
  return names.map((name, at): PlaceCount => ({name, count: counts[at] ?? null}))
}

/**
 * Builds matter counts by district and subdistrict, suppressing small counts. A suppressed district lists no
 * subdistricts, because their sum would reveal its count. For a year, pass the counts of its months too.
 */
export function buildDistrictCounts(
  groups: readonly SubdistrictMatterCount[],
  places: CentreLists['places'],
  minCount: number,
  groupsOfMonths: readonly (readonly SubdistrictMatterCount[])[] = [],
): DistrictCounts {
  const months = groupsOfMonths.map((month) => buildDistrictCounts(month, places, minCount))
  const districts = places.map(({district}) => district)
  return sumByPlace(groups, 'district', districts, minCount, months).map(({name, count}) => {
    if (!count || name === null) return {name, count, subdistricts: []}
    const within = groups.filter(({district}) => district === name)
    const listed = places.find(({district}) => district === name)?.subdistricts ?? []
    const monthsWithin = months.map((month) => {
      const district = month.find((each) => each.name === name)
      return district?.count === null ? null : (district?.subdistricts ?? [])
    })
    return {name, count, subdistricts: sumByPlace(within, 'subdistrict', listed, minCount, monthsWithin)}
  })
}

export type DistrictCounts = (PlaceCount & {subdistricts: PlaceCount[]})[]
