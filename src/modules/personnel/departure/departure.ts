// Derives when an official leaves or moves, as defined in docs/reference/handover.md. Other records store no copy of
// the date, so a departure that is entered late, corrected or withdrawn applies to all of them.
// To find out when an official leaves, use `loadServiceTimelines` and these functions. Use their SQL equivalents in
// `filters.store.ts` only in queries that must filter by departure.
import {addDays, type Day} from '#thai'
import {isDepartedStatus, offDutyStatuses} from '../official/official-status.ts'
import type {Unit} from '../unit/unit.ts'

/**
 * A change of posting or status in a personnel file. `day` is null if the change has no effective date, for example
 * because the old value was simply overwritten. Only the date of recording is then known.
 */
type Change = {day: Day | null; recordedOn: Day}
export type TimelinePosting = Change & Record<'unitId' | 'parentId' | 'grandparentId' | 'closedOn', string | null>

/**
 * An official's postings and statuses, each sorted earliest first with at most one row per date, and their retirement
 * date.
 */
export type ServiceTimeline = {
  postings: TimelinePosting[]
  statuses: (Change & {status: string | null})[]
  retiresOn: Day | null
}

/**
 * An official's exit from service or move to another office. `day` is the first day away and `until` the date of
 * return. `isFinal` is true if all of the official's responsibilities must be handed over.
 */
export type Departure = {day: Day; isFinal: boolean; until?: Day; isUndated?: boolean}

/**
 * Options for finding an official's transfers between units. Only transfers after the day of `since` (a date or
 * timestamp) count. If `awayFrom` is set, only transfers out of that unit count.
 */
export type OfficialTransferFilter = {
  since: string
  awayFrom?: Pick<Unit, 'id' | 'parentId' | 'reportsToId'> | undefined
}

function findAbsences<Row extends Change>(rows: readonly Row[], isAway: (row: Row) => boolean): Departure[] {
  return rows.flatMap((row, at) => {
    const before = rows[at - 1]
    if (!isAway(row) || (before && isAway(before))) return []
    const until = rows.slice(at).find((later) => !isAway(later))?.day
    return {day: row.day ?? row.recordedOn, isFinal: true, isUndated: row.day === null, ...(until && {until})}
  })
}

const findPermanentDeparture = (all: Departure[]) => all.find(({until}) => !until)
const earliest = (...days: (Day | null | undefined)[]): Day | null => days.flatMap((day) => day ?? []).sort()[0] ?? null

/**
 * Lists an official's exits from service. Retirement by age is added unless a permanent exit is recorded, or a return
 * on or after the retirement date.
 */
function listServiceExits({statuses, retiresOn}: ServiceTimeline): Departure[] {
  const exits = findAbsences(statuses, ({status}) => isDepartedStatus(status))
  if (!retiresOn || exits.some(({until}) => !until || until >= retiresOn)) return exits
  return [...exits, {day: retiresOn, isFinal: true}]
}

const isWithin = ({unitId, parentId, grandparentId}: TimelinePosting, above: TimelinePosting) =>
  [unitId, parentId, grandparentId].includes(above.unitId)

const isInOrAdjacentToUnit = (
  {unitId, parentId}: TimelinePosting,
  unit: NonNullable<OfficialTransferFilter['awayFrom']>,
) => parentId === unit.id || [unit.id, unit.parentId, unit.reportsToId].includes(unitId)

/**
 * Lists the dates on which an official transferred to another office. A change of unit caused by a merger is not
 * counted, because the official keeps the same work.
 */
export const listOfficeTransferDates = (
  {postings}: ServiceTimeline,
  {since, awayFrom}: OfficialTransferFilter = {since: ''},
): Day[] =>
  postings.flatMap((to, at) => {
    const from = postings[at - 1]
    if (!from || !to.day || to.day <= since) return []
    if (isWithin(to, from) || isWithin(from, to) || from.closedOn === to.day) return []
    return !awayFrom || (isInOrAdjacentToUnit(from, awayFrom) && !isInOrAdjacentToUnit(to, awayFrom)) ? to.day : []
  })

/**
 * Lists an official's exits and moves, earliest first. A return from outside the service is not a move, because there
 * is no work to hand over.
 */
export function listOfficialDepartures(timeline: ServiceTimeline): Departure[] {
  const exits = listServiceExits(timeline)
  const moves = listOfficeTransferDates(timeline).filter((day) => !exits.some(({until}) => until === day))
  return [...exits, ...moves.map((day) => ({day, isFinal: false}))].sort((a, b) => a.day.localeCompare(b.day))
}

const findExitOnDate = (timeline: ServiceTimeline, on: Day) =>
  listServiceExits(timeline).find(({day, until, isUndated}) => (isUndated || day <= on) && !(until && until <= on))

export const isOutOfServiceOn = (timeline: ServiceTimeline, on: Day): boolean =>
  findExitOnDate(timeline, on) !== undefined

export const hasLeftPermanently = (timeline: ServiceTimeline, on: Day): boolean =>
  isOutOfServiceOn(timeline, on) && !findExitOnDate(timeline, on)?.until

/**
 * Returns the date on which an official who is assigned to a record leaves the service or moves away, or null. An
 * official may be assigned before joining the office; that arrival is not treated as a departure.
 */
export function findDepartureDate(timeline: ServiceTimeline, moveFilter: OfficialTransferFilter): Day | null {
  const exit = listServiceExits(timeline).find(
    ({day, until, isUndated}) => !until || (!isUndated && day >= moveFilter.since),
  )
  return earliest(exit?.day, ...listOfficeTransferDates(timeline, moveFilter))
}

/**
 * Returns an official's last day in exactly this unit or, if `unitId` is null, in the province. Temporary absences are
 * ignored.
 */
export function findLastDayInUnit(timeline: ServiceTimeline, unitId: string | null): Day | null {
  // Ignore the first posting's start date. A user may have recorded a move by editing that posting's unit, leaving its
  // start date unchanged. That date is then not the date of the move; only the date of the edit is known.
  const postings = timeline.postings.map((posting, at) => (at === 0 ? {...posting, day: null} : posting))
  const away = findAbsences(postings, (posting) => unitId !== null && posting.unitId !== unitId)
  const day = earliest(findPermanentDeparture(listServiceExits(timeline))?.day, findPermanentDeparture(away)?.day)
  return day && addDays(day, -1)
}

export const isAfterLastServiceDay = (lastDay: Day | null, day: Day): boolean => lastDay !== null && lastDay < day

/** Lists the periods in which an official is out of service, serving elsewhere or suspended. */
export const listOffDutyPeriods = ({statuses}: ServiceTimeline): Departure[] =>
  findAbsences(statuses, ({status}) => offDutyStatuses.includes(status ?? ''))

/** Returns the date since which an official has been off duty, or null if they are at work or the date is unknown. */
export function findOffDutyStartDate(timeline: ServiceTimeline): Day | null {
  const absence = findPermanentDeparture(listOffDutyPeriods(timeline))
  return absence && !absence.isUndated ? absence.day : null
}

/**
 * Returns an official's retirement date if it is today or earlier, and otherwise null. It also returns null if the
 * records show service beyond that date, through a later departure or a return to work.
 */
export function findReachedRetirementDate(expected: ServiceTimeline, today: Day): Day | null {
  const {retiresOn} = expected
  if (!retiresOn || retiresOn > today) return null
  return listServiceExits(expected).some(({day, until}) => day > retiresOn || (until && until >= retiresOn))
    ? null
    : retiresOn
}

/**
 * Returns the arrival for which a role or mandate was prepared, if it starts too early. That is so if it was granted
 * while the official was recorded as away, and starts during that absence.
 */
export function findArrivalAfterStart({statuses}: ServiceTimeline, fromDay: Day, grantedOn: Day): Day | null {
  const at = statuses.findLastIndex(({day}) => (day ?? '') <= fromDay)
  const away = statuses[at]
  if (!away || !isDepartedStatus(away.status) || grantedOn < away.recordedOn) return null
  const arrival = statuses.slice(at).find(({status}) => !offDutyStatuses.includes(status ?? ''))?.day
  return arrival && arrival >= grantedOn ? arrival : null
}
