// Leave (การลา): its kinds, states and addresses.
import {addDays, addMonths, type Day, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'

export const leavesPath = '/personnel/leave'
export const leavePath = (id: string): string => `${leavesPath}/${id}`
export const leaveCountPath = `${leavesPath}/count`
export const leaveYearPath = `${leavesPath}/officials`
/** One person's leave. */
export const leaveOfPath = (officialId: string): string => `${leaveYearPath}/${officialId}`
/** The page where an agency's totals of that half-year are sent or typed. */
export const leaveTotalsPath = (halfYearFrom: Day): string => `${leavesPath}/totals/${halfYearFrom}`
export const leaveTotalOfPath = (halfYearFrom: Day, officialId: string): string =>
  `${leaveTotalsPath(halfYearFrom)}/officials/${officialId}`

/** The regulation's eleven kinds, and two of sick leave and one of personal leave that are counted differently. */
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

export const isIllness = (kind: LeaveKind): boolean => ['sick', 'long-illness', 'duty-injury'].includes(kind)

export type LeaveState = 'waiting' | 'approved' | 'refused' | 'cancelled'

/** The head of his own office, the head above a district office, the governor, or somebody beyond the province. */
export type Approver = 'head' | 'above' | 'governor' | 'department'

/** Whose power a signer used, the lowest first. */
export const capacities = ['none', 'head', 'above', 'governor', 'department'] as const
export type Capacity = (typeof capacities)[number]

export const fiscalPeriod = (year: number) => ({from: fiscalYearStart(year), to: fiscalYearEnd(year)})

/** The half of the fiscal year in which a day lies. */
export function halfYearOf(day: Day): {from: Day; to: Day} {
  const october = fiscalYearStart(fiscalYearOf(day))
  const from = day < addMonths(october, 6) ? october : addMonths(october, 6)
  return {from, to: addDays(addMonths(from, 6), -1)}
}

export const halfYearsOf = (year: number) => [fiscalYearStart(year), fiscalYearEnd(year)].map(halfYearOf)

/** After these, somebody who is back in service need not wait for vacation. */
export const returnGrounds = ['military', 'assignment', 'politics'] as const
