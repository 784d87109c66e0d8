// Works out which days of approved leave are unpaid, for the calculation of arrears.
import {type Reader, readInBatches} from '#core'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {getPaidLeaveDays, isSickOrPersonalLeave, toLeaveLimitKind} from './balance.ts'
import {countLeaveDays, firstHalfDayIndex, halfDayIndexToDate, type Leave, lastHalfDayIndex} from './days.ts'
import {type LeaveLaw, type LeaveLawDeps, loadLeaveLaw} from './law.ts'
import {activeLeaveStates} from './leave.store.ts'
import {type LeaveKind, leaveKindsWithPayDecision} from './leave.ts'
import type {LeaveTable} from './tables.ts'

type Row = Leave & Pick<LeaveTable, 'unpaidFrom' | 'isFullyPaid'> & {personnelType: string; enteredOn: Day}

const morningOf = (fromDay: Day) => firstHalfDayIndex({fromDay, startsAtNoon: 0})

/**
 * Yields the indexes of one official's unpaid half-days. Sick and personal leave is unpaid from the first working
 * half-day beyond the year's paid days (LV-04, LV-06, LV-13), unless further pay was granted.
 * @param leaves the approved leave of whole fiscal years, earliest first
 */
function* listUnpaidHalfDays(leaves: readonly Row[], law: LeaveLaw) {
  const used = new Map<string, number>()
  function exceedsLimit(leave: Row, kind: LeaveKind, half: number): boolean {
    if (!isSickOrPersonalLeave(kind)) return false
    const day = halfDayIndexToDate(half)
    const year = fiscalYearOf(day)
    const span = {kind, fromDay: day, toDay: day, startsAtNoon: half % 2, endsAtNoon: 1 - (half % 2)}
    const days = (used.get(`${kind} ${year}`) ?? 0) + countLeaveDays(span, law.calendar)
    used.set(`${kind} ${year}`, days)
    return days > getPaidLeaveDays(leave, kind, year, law)
  }
  for (const leave of leaves) {
    const unpaidFrom = leave.kind === 'spouse' && leave.isFullyPaid === 0 ? leave.fromDay : leave.unpaidFrom
    for (let half = firstHalfDayIndex(leave); half <= lastHalfDayIndex(leave); half += 1) {
      const isBeyondLimit = exceedsLimit(leave, toLeaveLimitKind(leave.kind), half)
      if ((isBeyondLimit && leave.isFullyPaid !== 1) || (unpaidFrom && half >= morningOf(unpaidFrom))) yield half
    }
  }
}

/** Returns a lookup of the share of a day's pay that remains after unpaid leave (1, 0.5 or 0), for dates from `from`. */
export async function loadPaidShareLookup(deps: LeaveLawDeps, db: Reader, officialIds: string[], from: Day) {
  const rows = await readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialLeave')
      .innerJoin('official', 'official.id', 'officialLeave.officialId')
      .select(['officialId', 'kind', 'state', 'fromDay', 'toDay', 'startsAtNoon', 'endsAtNoon'])
      .select(['unpaidFrom', 'isFullyPaid', 'personnelType', 'enteredOn'])
      .where('officialId', 'in', batch)
      .where('toDay', '>=', fiscalYearStart(fiscalYearOf(from)))
      .where((where) => where('unpaidFrom', 'is not', null).or('kind', 'in', leaveKindsWithPayDecision))
      .orderBy('fromDay')
      .orderBy('startsAtNoon'),
  )
  const approved = rows.filter(({state}) => state === 'approved')
  const unpaid = new Map<string, Set<number>>()
  if (approved.length > 0) {
    const law = await loadLeaveLaw(deps, db)
    for (const [id, leaves] of Map.groupBy(approved, ({officialId}) => officialId)) {
      const halves = new Set(listUnpaidHalfDays(leaves, law))
      if (halves.size > 0) unpaid.set(id, halves)
    }
  }
  return (officialId: string, day: Day): number => {
    const halves = unpaid.get(officialId)
    return halves ? 1 - (Number(halves.has(morningOf(day))) + Number(halves.has(morningOf(day) + 1))) / 2 : 1
  }
}

/** Lists the pending and approved leave whose first unpaid date depends on the length of service or on earlier leave. */
export const listLeavePaidByService = (db: Reader, officialIds: string[]): Promise<LeaveTable[]> =>
  readInBatches(officialIds, (batch) =>
    db
      .selectFrom('officialLeave')
      .selectAll()
      .where('officialId', 'in', batch)
      .where('kind', 'in', ['ordination', 'maternity'])
      .where('state', 'in', activeLeaveStates),
  )
