// The types, statuses and URL paths of leave (การลา).
import {addDays, addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'

export const leavesPath = '/personnel/leave'
export const leavePath = (id: string): string => `${leavesPath}/${id}`
export const leaveDayCalculatorPath = `${leavesPath}/count`
export const leaveRecordsPath = `${leavesPath}/records`
export const leaveGridPath = `${leavesPath}/grid`
export const leaveYearPath = `${leavesPath}/officials`
/** The path of the page that lists one official's leave. */
export const officialLeavePath = (officialId: string): string => `${leaveYearPath}/${officialId}`
/** The path of the page where an agency's leave totals for a half-year are uploaded or entered. */
export const leaveTotalsPath = (halfYearFrom: Day): string => `${leavesPath}/totals/${halfYearFrom}`
export const officialLeaveTotalPath = (halfYearFrom: Day, officialId: string): string =>
  `${leaveTotalsPath(halfYearFrom)}/officials/${officialId}`

/**
 * The regulation's eleven leave types, plus two variants of sick leave and one of personal leave that are counted
 * differently.
 */
export const leaveKinds = [
  'vacation',
  'sick',
  'personal',
  'maternity',
  'paternity',
  'child-care',
  'long-illness',
  'duty-injury',
  'ordination',
  'call-up',
  'study',
  'international',
  'spouse',
  'rehabilitation',
] as const
export type LeaveKind = (typeof leaveKinds)[number]

export const isMedicalLeaveKind = (kind: LeaveKind): boolean => ['sick', 'long-illness', 'duty-injury'].includes(kind)

export const leaveStates = ['waiting', 'approved', 'refused', 'cancelled'] as const
export type LeaveState = (typeof leaveStates)[number]

/**
 * Who approves a leave: the head of the official's office, the head above a district office, the governor, or an
 * authority outside the province.
 */
export type LeaveApprover = 'head' | 'above' | 'governor' | 'department'

/** The levels of authority under which a leave form can be signed, lowest first. */
export const leaveSignerCapacities = ['none', 'head', 'above', 'governor', 'department'] as const
export type LeaveSignerCapacity = (typeof leaveSignerCapacities)[number]

export const getFiscalYearDateRange = (year: number) => ({from: fiscalYearStart(year), to: fiscalYearEnd(year)})

/** The half of the fiscal year in which a day lies. */
export function findFiscalHalfYear(day: Day): {from: Day; to: Day} {
  const october = fiscalYearStart(fiscalYearOf(day))
  const from = day < addMonths(october, 6) ? october : addMonths(october, 6)
  return {from, to: addDays(addMonths(from, 6), -1)}
}

const halvesByYear = new Map<number, readonly Readonly<{from: Day; to: Day}>[]>()

export const listFiscalHalfYears = (year: number) =>
  halvesByYear.getOrInsertComputed(year, () => [fiscalYearStart(year), fiscalYearEnd(year)].map(findFiscalHalfYear))

/** The reasons for a break in service that exempt a returning official from the waiting period for vacation. */
export const vacationWaitingPeriodExemptions = ['military', 'assignment', 'politics'] as const

export const reasonsForServiceBreak = [...vacationWaitingPeriodExemptions, 'other'] as const

export const isVacationWaitingPeriodExemption = (reason: string | null): boolean =>
  vacationWaitingPeriodExemptions.some((each) => each === reason)

type Signing = {signedAs: (typeof leaveSignerCapacities)[number] | null; approver: LeaveApprover}

export const isSignedTooLow = ({signedAs, approver}: Signing): boolean =>
  signedAs !== null && leaveSignerCapacities.indexOf(signedAs) < leaveSignerCapacities.indexOf(approver)

/** The leave types for which HR can record whether all days are paid. */
export const leaveKindsWithPayDecision: readonly LeaveKind[] = ['sick', 'long-illness', 'personal', 'spouse']
