// Calculates an official's leave of a fiscal year from both of its sources: the approved forms, and the agency's totals.

import {sumCounts, sumKnownCounts} from '#lib'
import {
  calculateLeaveBalance,
  calculateVacationEntitlement,
  isLeaveUsageKnown,
  type LimitedLeaveKind,
  limitedLeaveKinds,
  toLeaveLimitKind,
} from './balance.ts'
import {type LeaveDateRange, sumLeaveDays} from './days.ts'
import {countHalfYearLeave} from './half-year.store.ts'
import type {LeaveLaw} from './law.ts'
import {getFiscalYearDateRange, listFiscalHalfYears} from './leave.ts'
import {
  calculatePersonHalfYearLeave,
  countLeaveDaysOnlyInAgencyTotal,
  countVacationDaysOnlyInAgencyTotal,
  filterLeaveInProfile,
  findHalfYearTotal,
  isHalfYearComplete,
  isHalfYearVacationRecorded,
  isLeaveYearFullyRecorded,
  listLeaveInFiscalYear,
  listReportedHalves,
  type OfficialLeaveProfile,
} from './person.ts'

export const leaveYearColumns = ['sick', 'personal', 'vacation', 'other', 'carried', 'left', 'withoutForms'] as const

/**
 * Calculates the leave taken on the days `within` a year. A figure is null if neither a form, a total nor a
 * confirmation says anything about it.
 */
export function calculateLeaveYearFigures(
  all: OfficialLeaveProfile,
  year: number,
  law: LeaveLaw,
  within = getFiscalYearDateRange(year),
) {
  const {calendar} = law
  const person = filterLeaveInProfile(all, ({state}) => state === 'approved')
  const leaves = listLeaveInFiscalYear(person, year)
  const halves = listReportedHalves(year, within).map((half) => ({half, reported: findHalfYearTotal(person, half)}))
  const isReported = (figure: 'leaveHalves' | 'vacationHalves') =>
    halves.some(({reported}) => typeof reported?.[figure] === 'number')

  function sumLimited(kind: LimitedLeaveKind, onlyInTotals = 0) {
    const alike = leaves.filter((leave) => toLeaveLimitKind(leave.kind) === kind)
    const isKnown = onlyInTotals > 0 || isLeaveUsageKnown(person, kind, year, law)
    return isKnown ? sumLeaveDays(alike, calendar, within) + onlyInTotals : null
  }
  const others = leaves.filter((leave) => !limitedLeaveKinds.some((each) => each === toLeaveLimitKind(leave.kind)))
  const awayOnlyInTotals = sumCounts(
    halves.map(({half, reported}) =>
      reported?.daysAway ? Math.max(0, reported.daysAway - countHalfYearLeave(person.leaves, calendar, half).away) : 0,
    ),
  )
  const days = {
    sick: sumLimited('sick'),
    personal: sumLimited('personal'),
    vacation: sumLimited('vacation', countVacationDaysOnlyInAgencyTotal(person, year, calendar, within)),
    other:
      others.length > 0 || awayOnlyInTotals > 0 || isLeaveYearFullyRecorded(person, year)
        ? sumLeaveDays(others, calendar, within) + awayOnlyInTotals
        : null,
    withoutForms: isReported('leaveHalves') ? countLeaveDaysOnlyInAgencyTotal(person, year, calendar, within) : null,
  }
  const total = sumKnownCounts(Object.values(days)) ?? 0
  const hasSource =
    isReported('leaveHalves') ||
    isReported('vacationHalves') ||
    isLeaveYearFullyRecorded(person, year) ||
    halves.some(({half}) => isHalfYearComplete(person, half))
  const attendance = halves.map(({half}) => calculatePersonHalfYearLeave(person, half, calendar))

  return {
    ...days,
    total: total > 0 || hasSource ? total : null,
    lateTimes: sumKnownCounts(attendance.map(({lateTimes}) => lateTimes)),
    unexcusedDays: sumKnownCounts(attendance.map(({unexcusedDays}) => unexcusedDays)),
  }
}

/** Calculates the vacation that was carried into a year, and what is left of it. It needs the leave of all years. */
export function calculateYearVacation(person: OfficialLeaveProfile, year: number, law: LeaveLaw) {
  const {left, isWhole} = calculateLeaveBalance(person, 'vacation', year, law)
  return {
    carried: calculateVacationEntitlement(person, year, law).carried,
    left: isWhole && isLeaveUsageKnown(person, 'vacation', year, law) ? left : null,
  }
}

/** A half-year for which a figure is not fully recorded: in all of its parts, or in one kind of leave. */
export type LeaveGap = LeaveDateRange & {part: 'all' | 'sickAndPersonal' | 'vacation'}

/**
 * Lists what each figure of a year lacks in the half-years of which the official has `served` a day. Forms alone leave
 * a gap, because others may exist only on paper.
 */
export function listLeaveYearGaps(person: OfficialLeaveProfile, year: number, served: LeaveDateRange) {
  const halves = listFiscalHalfYears(year)
    .filter(({from, to}) => from <= served.to && served.from <= to)
    .map((half) => {
      const total = findHalfYearTotal(person, half)
      const isComplete = isHalfYearComplete(person, half)
      const lacks = (reported?: number | null) => !isComplete && typeof reported !== 'number'
      return {
        half,
        forms: !isComplete,
        sickAndPersonal: lacks(total?.leaveHalves),
        vacation: !isHalfYearVacationRecorded(person, half),
        lateTimes: lacks(total?.lateTimes),
        unexcusedDays: lacks(total?.unexcusedHalves),
      }
    })
  const gapsIn = (figure: Exclude<keyof (typeof halves)[number], 'half'>): LeaveGap[] =>
    halves.flatMap((each) => (each[figure] ? {...each.half, part: 'all'} : []))
  const inForms = gapsIn('forms')
  return {
    total: halves.flatMap(({half, sickAndPersonal, vacation}): LeaveGap[] => {
      if (!sickAndPersonal) return vacation ? [{...half, part: 'vacation'}] : []
      return [{...half, part: vacation ? 'all' : 'sickAndPersonal'}]
    }),
    sick: inForms,
    personal: inForms,
    other: inForms,
    vacation: gapsIn('vacation'),
    withoutForms: gapsIn('sickAndPersonal'),
    lateTimes: gapsIn('lateTimes'),
    unexcusedDays: gapsIn('unexcusedDays'),
  }
}
