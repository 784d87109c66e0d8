// The centre's matter statistics for a month or a fiscal year.
import {type Figure, partsShown, sum} from '#lib'
import {addDays, addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart, isDay} from '#thai'
import type {Lists} from '../lists.ts'
import {deskPath, type Nature, natures} from '../matter/matter.ts'

export const reportsPath = `${deskPath}/reports`
export const agenciesPath = `${reportsPath}/agencies`

/**
 * A reporting period. `month` is `YYYY-MM`, or null for a whole fiscal year. `until` is the end date, or today if the
 * period has not ended.
 */
export type Period = {year: number; month: string | null; from: Day; until: Day}

export function yearPeriod(year: number, today: Day): Period {
  const last = fiscalYearEnd(year)
  return {year, month: null, from: fiscalYearStart(year), until: last < today ? last : today}
}

const mostYearsBack = 50

/** Parses a reporting period from query parameters. An invalid or future period falls back to the current month. */
export function periodOf({year, month}: {year?: string; month?: string}, today: Day): Period {
  const isYearInRange = (it: number) =>
    Number.isInteger(it) && it <= fiscalYearOf(today) && it > fiscalYearOf(today) - mostYearsBack
  if (!month && isYearInRange(Number(year))) return yearPeriod(Number(year), today)
  const typed = `${month}-01`
  const from = isDay(typed) && typed <= today && isYearInRange(fiscalYearOf(typed)) ? typed : `${today.slice(0, 7)}-01`
  const last = addDays(addMonths(from, 1), -1)
  return {year: fiscalYearOf(from), month: from.slice(0, 7), from, until: last < today ? last : today}
}

export const reportPath = ({year, month}: Pick<Period, 'year' | 'month'>, end = ''): string =>
  `${reportsPath}${end}?${month ? `month=${month}` : `year=${year}`}`

/**
 * Maps matter states to the three statuses of official reports: in progress (ดำเนินการ), reported (รายงาน) and closed
 * (ยุติเรื่อง). Joined matters are counted separately.
 */
export const progressOf = {
  new: 'working',
  ours: 'working',
  sent: 'working',
  answered: 'reported',
  checked: 'reported',
  closed: 'closed',
  joined: 'joined',
  // This state needs no status of its own, because the periods in which HR had a matter are read from its handovers.
  'handed-over': 'working',
} as const

export type Progress = (typeof progressOf)[keyof typeof progressOf]

export const isPending = (progress: string): boolean => progress === 'working' || progress === 'reported'

/**
 * The report's progress columns, which satisfy: carried + received + returned = all = working + reported + closed +
 * left.
 */
export const progressColumns = [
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
export type Counts = Record<(typeof progressColumns)[number] | Nature, number>

/** Returns the closing balance: the number of matters still pending at the end of the period. */
export const countPending = ({working, reported}: Counts): number => working + reported

export const zeroCounts = Object.fromEntries([...progressColumns, ...natures].map((name) => [name, 0])) as Counts

/**
 * A count of matters that share a topic, a type, a status before the period (`before`) and a status at its end
 * (`progress`).
 */
export type Group = {
  topic: string | null
  nature: Nature
  before: Progress | 'handed-over' | 'new'
  progress: Progress | 'handed-over'
  count: number
}

const isElsewhere = ({progress}: Group) => progress === 'joined' || progress === 'handed-over'

function countsOf(groups: readonly Group[]): Counts {
  const counts = {...zeroCounts}
  for (const group of groups) {
    const {nature, before, progress, count} = group
    const origin = before === 'new' ? ['received', nature] : [isPending(before) ? 'carried' : 'returned']
    for (const name of [...origin, 'all', isElsewhere(group) ? 'left' : progress]) counts[name as keyof Counts] += count
  }
  return counts
}

const countWith = (groups: readonly Group[], side: 'before' | 'progress', status: Group['progress']) =>
  sum(groups.map((group) => (group[side] === status ? group.count : 0)))

/** Breaks down the columns `returned` and `left` by cause, as totals across all topics. */
export const countMovements = (groups: readonly Group[]) => ({
  reopened: countWith(groups, 'before', 'closed'),
  separated: countWith(groups, 'before', 'joined'),
  takenBack: countWith(groups, 'before', 'handed-over'),
  joined: countWith(groups, 'progress', 'joined'),
  handedOver: countWith(groups, 'progress', 'handed-over'),
})

/**
 * Orders row names: first the office's list, then names that are no longer listed, then null if any matter has no
 * value.
 */
function namesOf(listed: readonly string[], found: readonly (string | null)[]): (string | null)[] {
  const others = found.filter((name) => name !== null).sort()
  return [...new Set([...listed, ...others, ...(found.includes(null) ? [null] : [])])]
}

export function tableOf(groups: readonly Group[], topics: readonly string[]) {
  const arrivals = groups.filter(({before}) => before === 'new')
  const counted = groups.filter((group) => isPending(group.before) || !isElsewhere(group))
  const byTopic = Map.groupBy(counted, ({topic}) => topic)
  return {
    rows: namesOf(topics, [...byTopic.keys()]).map((topic) => ({topic, ...countsOf(byTopic.get(topic) ?? [])})),
    total: countsOf(counted),
    joined: countWith(arrivals, 'progress', 'joined'),
    handedOver: countWith(arrivals, 'progress', 'handed-over'),
    movements: countMovements(counted),
  }
}

export type MatterCounts = ReturnType<typeof tableOf>

export type PlaceGroup = {district: string | null; subdistrict: string | null; count: number}
export type Share = {name: string | null; count: Figure}

function sharesOf(groups: readonly PlaceGroup[], by: 'district' | 'subdistrict', listed: string[], least: number) {
  const found = Map.groupBy(groups, (group) => group[by])
  const names = namesOf(listed, [...found.keys()])
  const counts = partsShown(
    names.map((name) => sum((found.get(name) ?? []).map(({count}) => count))),
    least,
  )
  return names.map((name, at): Share => ({name, count: counts[at] ?? null}))
}

/**
 * Builds matter counts by district and subdistrict, suppressing small counts. A suppressed district lists no
 * subdistricts, because their sum would reveal its count.
 */
export const originsOf = (groups: readonly PlaceGroup[], places: Lists['places'], least: number) =>
  sharesOf(
    groups,
    'district',
    places.map(({district}) => district),
    least,
  ).map(({name, count}) => {
    const within = groups.filter(({district}) => district === name)
    const listed = places.find(({district}) => district === name)?.subdistricts ?? []
    return {name, count, subdistricts: count && name !== null ? sharesOf(within, 'subdistrict', listed, least) : []}
  })

export type Origins = ReturnType<typeof originsOf>
