// An order that lets somebody decide in another's place.
import type {MandateTable} from '#services/accounts'
import {addDays, type Day} from '#thai'

export const mandatesPath = '/mandates'
export const mandatePath = (id: string): string => `${mandatesPath}/${id}`

export type MandateState = 'waiting' | 'coming' | 'in-force' | 'over' | 'ended'

export function mandateState(row: MandateTable, day: string): MandateState {
  if (row.endedOn !== null && row.endedOn <= day) return 'ended'
  if (row.toDay !== null && row.toDay < day) return 'over'
  if (row.awaitsSecond === 1 && row.confirmedAt === null) return 'waiting'
  return row.fromDay > day ? 'coming' : 'in-force'
}

/**
 * Returns the last date on which a mandate is in force, allowing for an early end. Returns null if it is open-ended.
 */
export function mandateEndDate({fromDay, toDay, endedOn}: MandateTable): Day | null {
  const ended = endedOn === null || endedOn <= fromDay ? null : addDays(endedOn, -1)
  return ended !== null && (toDay === null || ended < toDay) ? ended : toDay
}
