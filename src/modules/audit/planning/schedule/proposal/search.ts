// Finds auditors and days for one piece of work, by trying every start date and choosing the best.
import {sumCounts} from '#lib'
import {type Day, endOfTime, fiscalYearOf, monthOf, toEpochDayNumber} from '#thai'
import {listAuditorFreeDays, mergeFreeDaysIntoPeriods} from '../free-days.ts'
import {
  countSpanDays,
  countSpanWorkingDays,
  type DateSpan,
  enclosingSpan,
  fiscalYearSpan,
  intersectSpans,
} from '../working-time.ts'
import {
  type ProposedScheduleBooking,
  type SchedulableWork,
  type ScheduleProposalReason,
  type SchedulingInput,
  sumPersonDays,
} from './proposal.ts'

/**
 * The criterion by which the scheduler chooses among possible dates for an audit. The message `proposal.reason.<aim>`
 * explains each criterion to the user.
 */
export type SchedulingGoal = 'soonest' | 'nearest' | 'early' | 'even'

export type SlotSearchInput = {
  situation: SchedulingInput
  bookings: readonly ProposedScheduleBooking[]
  work: SchedulableWork
  aim: SchedulingGoal
  personDays: number
  /** The working days that may be used, in order. */
  days: readonly Day[]
  /** Estimates the person-days that work scheduled later will need from an auditor in a month. */
  demandOn(officialId: string, month: number): number
}

type Auditor = {id: string; free: Set<Day>; spare: Map<number, number>; load: number}
type Shift = {auditor: Auditor; day: Day}

/** The team size for work without named auditors: one to audit and one to review. */
const defaultTeamSize = 2

/** Returns the reason why an auditor cannot do this work on these days, or null. */
export function findAuditorUnavailableReason(
  {work, bookings}: Pick<SlotSearchInput, 'work' | 'bookings'>,
  officialId: string,
  days: DateSpan,
): ScheduleProposalReason | null {
  const start = (enclosingSpan([days, ...bookings.filter(({what}) => what === work.what)]) ?? days).fromDay
  const bar = work.barOf(officialId, start, days.fromDay) ?? work.barOf(officialId, start, days.toDay)
  if (bar) return {kind: 'barred', officialId, bar}
  if (work.tied.includes(officialId)) return {kind: 'tied', officialId}
  const rival = bookings.find((each) => each.officialId === officialId && work.rivals.includes(each.what))
  return rival ? {kind: 'rival', officialId, what: rival.what} : null
}

/**
 * Books as many of the required person-days as fit. Auditors from outside the team are added one at a time, only while
 * the team cannot cover all the days.
 */
export function findBestAuditorBookings(search: SlotSearchInput): ProposedScheduleBooking[] {
  const {situation, bookings, work, personDays} = search
  const auditors = rankCandidates(search)
  const team = auditors.filter(({id}) => work.team.includes(id))
  const ranked = [...team, ...auditors.filter((each) => !team.includes(each))]
  let shifts: Shift[] = []
  for (let size = Math.min(team.length || defaultTeamSize, ranked.length); size <= ranked.length; size++) {
    const crew = ranked.slice(0, size)
    if (size < ranked.length && sumCounts(crew.map(({free}) => free.size)) < personDays) continue
    shifts = bestShifts(search, crew, auditors)
    if (shifts.length === personDays) break
  }
  return [...Map.groupBy(shifts, ({auditor}) => auditor.id)].flatMap(([officialId, own]) =>
    mergeFreeDaysIntoPeriods(
      {...situation, slots: bookings},
      [officialId],
      own.map(({day}) => day),
    ).map((run) => ({
      id: null,
      what: work.what,
      officialId,
      ...run,
      personDays: countSpanWorkingDays(run, situation.calendar),
    })),
  )
}

/** Lists the available auditors, least loaded first. For urgent work, those who could finish soonest come first. */
function rankCandidates(search: SlotSearchInput): Auditor[] {
  const {situation, bookings, days, aim, personDays, demandOn} = search
  const fromDay = days[0]
  const toDay = days.at(-1)
  if (!fromDay || !toDay) return []
  const allowed = new Set(days)
  const year = fiscalYearSpan(fiscalYearOf(fromDay))
  const doneOn = ({free}: Auditor) =>
    aim === 'soonest' ? ([...free][Math.ceil(personDays / defaultTeamSize) - 1] ?? endOfTime) : ''
  return situation.auditors
    .filter((id) => !findAuditorUnavailableReason(search, id, {fromDay: toDay, toDay}))
    .map((id) => {
      const free = listAuditorFreeDays({...situation, slots: bookings}, id, {fromDay, toDay}).filter((day) =>
        allowed.has(day),
      )
      const months = [...Map.groupBy(free, monthOf)]
      return {
        id,
        free: new Set(free),
        spare: new Map(months.map(([month, own]) => [month, own.length - demandOn(id, month)])),
        load: sumPersonDays(bookings.filter((each) => each.officialId === id && intersectSpans(each, year))),
      }
    })
    .filter(({free}) => free.size > 0)
    .sort((a, b) => doneOn(a).localeCompare(doneOn(b)) || a.load - b.load)
}

function bestShifts(search: SlotSearchInput, crew: readonly Auditor[], all: readonly Auditor[]): Shift[] {
  const {work, personDays} = search
  const days = search.days.filter((day) => crew.some(({free}) => free.has(day)))
  const own = search.bookings.filter(({what}) => what === work.what)
  const start = enclosingSpan(own)?.fromDay ?? endOfTime
  const costOf = buildCostFunction(search, all)
  let best = {shifts: [] as Shift[], cost: [Infinity]}
  for (const [at, fromDay] of days.entries()) {
    // An auditor may not audit an agency within a cooling-off period after working there, measured at the audit's first
    // day. Starting the audit earlier could therefore disqualify auditors who are already booked, so such start dates
    // are skipped.
    if (fromDay < start && own.some((each) => work.barOf(each.officialId, fromDay, each.toDay))) continue
    const rest = {fromDay, toDay: days.at(-1) ?? fromDay}
    const allowed = crew.filter(({id}) => !findAuditorUnavailableReason({work, bookings: own}, id, rest))
    const shifts = fillShifts(allowed, days.slice(at), personDays)
    if (shifts[0]?.day !== fromDay || shifts.length < best.shifts.length) continue
    const cost = [-shifts.length, ...costOf(shifts, {fromDay, toDay: shifts.at(-1)?.day ?? fromDay})]
    const difference = cost.map((each, place) => each - (best.cost[place] ?? 0)).find((each) => each !== 0) ?? 0
    if (difference < 0) best = {shifts, cost}
  }
  return best.shifts
}

function fillShifts(crew: readonly Auditor[], days: readonly Day[], personDays: number): Shift[] {
  const shifts: Shift[] = []
  for (const day of days)
    for (const auditor of crew) {
      if (auditor.free.has(day)) shifts.push({auditor, day})
      if (shifts.length === personDays) return shifts
    }
  return shifts
}

/**
 * Builds a function that rates a candidate set of days for an audit. It returns a list of costs to minimise, most
 * important first. If candidates have equal costs, the earliest is chosen.
 */
function buildCostFunction({situation, work, aim}: SlotSearchInput, all: readonly Auditor[]) {
  const before = enclosingSpan(situation.slots.filter(({what}) => what === work.what))
  return (shifts: readonly Shift[], span: DateSpan): number[] => {
    if (aim === 'soonest') return [toEpochDayNumber(span.toDay)]
    let crowdedOut = 0
    let room = 0
    for (const [month, ofMonth] of Map.groupBy(shifts, ({day}) => monthOf(day))) {
      const average = sumCounts(all.map(({spare}) => spare.get(month) ?? 0)) / all.length
      for (const [auditor, {length}] of Map.groupBy(ofMonth, (shift) => shift.auditor)) {
        const spare = Math.max(0, Math.round(auditor.spare.get(month) ?? 0))
        crowdedOut += Math.max(0, length - spare)
        room += length * Math.round(spare + average)
      }
    }
    // Prefer a schedule that spans fewer working days. This favours having the whole team work at the same time,
    // without a break.
    const duration = countSpanWorkingDays(span, situation.calendar)
    // If the work is already scheduled, the first priority is not to start it earlier. The agency may already have been
    // notified of the start date.
    if (before)
      return [
        Number(span.fromDay < before.fromDay),
        crowdedOut,
        countSpanDays(enclosingSpan([before, span]) ?? span),
        duration,
      ]
    return aim === 'early' ? [crowdedOut, duration] : [crowdedOut, duration, -room]
  }
}
