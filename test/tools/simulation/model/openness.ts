// The deadlines of the anti-corruption duties, and the figures that the office publishes for the Integrity and
// Transparency Assessment (ITA).
import {addDays, type Day, dayInFiscalYear, fiscalYearOf} from './days.ts'
import {type Complaint, type ExpectedLegalDuty, type Order, simulatedStaffPositions} from './records.ts'

export const buildPublicDisclosureDuty = (closesOn: Day): ExpectedLegalDuty => ({
  rule: 'anti-corruption/disclosure-items-published',
  dueOn: closesOn,
})

export const buildGiftPolicyDuty = (year: number): ExpectedLegalDuty => ({
  rule: 'anti-corruption/gift-policy-yearly',
  dueOn: dayInFiscalYear(year, '09-30'),
})

/**
 * Builds the duty to notify the National Anti-Corruption Commission (NACC) when someone takes or leaves a position that
 * requires an asset declaration. Section 107 of the NACC Act allows 30 days.
 */
export const buildPostChangeNoticeDuty = ({orderedOn}: Order): ExpectedLegalDuty => ({
  rule: 'anti-corruption/post-change-notified',
  dueOn: addDays(orderedOn, 30),
  isTooShortToForecast: true,
})

/**
 * Whether an order fills or vacates a position whose holder must declare assets. By default these are executive and
 * managerial positions.
 */
export const affectsAssetDeclaringPost = ({kind, person}: Order): boolean =>
  ['move-in', 'move-out', 'retire'].includes(kind) &&
  ['บริหาร', 'อำนวยการ'].includes(simulatedStaffPositions[person.post].type)

/** Returns the published numbers of received, finished and pending complaints, or null if they would identify a person. */
export function countPublicComplaints(complaints: Complaint[], year: number): string[] | null {
  const counted = complaints.filter(
    ({category, receivedOn}) => ['corruption', 'duty'].includes(category) && fiscalYearOf(receivedOn) === year,
  )
  if (counted.length === 1 || counted.length === 2) return null
  const finished = counted.filter(({finishedOn}) => finishedOn && finishedOn <= dayInFiscalYear(year, '09-30')).length
  const parts = [finished, counted.length - finished]
  return [counted.length, ...(parts.includes(1) ? ['*', '*'] : parts)].map((count) => String(count || 'ไม่มี'))
}

/**
 * Counts the people who transferred in or out in a fiscal year. A leaver counts in the year of the last day in service,
 * and a newcomer in the year of the first day.
 */
export function countStaffTransfers(orders: Order[], kind: 'move-in' | 'move-out', year: number): number {
  const inYear = orders.filter(
    (order) => order.kind === kind && fiscalYearOf(addDays(order.effectiveOn, kind === 'move-out' ? -1 : 0)) === year,
  )
  return new Set(inYear.map(({person}) => person)).size
}

/**
 * Returns the expected number of retirements in a fiscal year. Only one simulated person reaches the retirement age of
 * sixty: the first Chief of the Provincial Office, in 2570. That retirement counts whether or not a retirement order
 * was entered.
 */
export const countRetirements = (year: number): number => (year === 2570 ? 1 : 0)
