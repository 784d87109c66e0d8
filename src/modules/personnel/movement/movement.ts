// A movement is the start or the end of an official's service in the province, or in one of its agencies.
import {type Ability, canSome, isPermittedInNamedUnit} from '#core'
import {hiddenValue} from '#services/lists'
import type {Day} from '#thai'
import {officialsPath} from '../official/official.ts'
import {
  isDepartedStatus,
  leftServiceStatus,
  resolveOfficialStatus,
  type StoredStatus,
  servingElsewhereStatus,
} from '../official/official-status.ts'

export const movementsPath = `${officialsPath}/movements`
export const promotionsPath = `${officialsPath}/promotions`
export const eligibilityPath = `${officialsPath}/eligible`
export const secondmentsPath = `${officialsPath}/secondments`

/** The list of movements reveals dates of first appointment, so it needs the permission to read `enteredOn`. */
export const canListMovements = (ability: Ability) => isPermittedInNamedUnit(ability, 'read', 'Official', 'enteredOn')

export const directions = ['joined', 'left'] as const

/** The reasons for leaving that only an order states. They are the actions of its entries. */
export const orderedReasons = [
  'retire',
  'resign',
  'end-contract',
  'probation-failed',
  'put-out',
  'remove-pending',
] as const
export const leavingReasons = [...orderedReasons, 'move-out'] as const
export const movementReasons = ['instate', 'move-in', 'return', ...leavingReasons, 'other-agency'] as const
export type MovementReason = (typeof movementReasons)[number]

/** `day` is the first day in service, or the first day out. `reason` is null unless the statuses show it. */
export type ServiceChange = {day: Day; direction: (typeof directions)[number]; reason: MovementReason | null}

export type DatedStatus = StoredStatus & {validFrom: Day | null}

/**
 * Lists the days on which an official joined or left the province, earliest first. A departure that was undone from
 * its own day is none, and neither is one without a date.
 * @param statuses the valid rows, earliest first. Somebody without any has served since the first appointment.
 */
export function listServiceChanges(enteredOn: Day, statuses: readonly DatedStatus[]): ServiceChange[] {
  const later = statuses.flatMap(({validFrom}) => (validFrom && validFrom > enteredOn ? validFrom : []))
  const changes: ServiceChange[] = []
  let before: string | null = null
  for (const day of new Set([enteredOn, ...later])) {
    const row = statuses.findLast(({validFrom}) => (validFrom ?? '') <= day)
    const status = row ? resolveOfficialStatus(row) : null
    const wasServing = changes.at(-1)?.direction === 'joined'
    if (wasServing && isDepartedStatus(status))
      changes.push({day, direction: 'left', reason: status === servingElsewhereStatus ? 'move-out' : null})
    if (!wasServing && !isDepartedStatus(status)) {
      const reason = before === servingElsewhereStatus ? 'move-in' : before === leftServiceStatus ? 'return' : 'instate'
      changes.push({day, direction: 'joined', reason})
    }
    before = status
  }
  return changes
}

/** The reasons in the orders that a reader may see, by the official's id and the first day out of service. */
export type OrderedReasons = ReadonlyMap<string, MovementReason>

export const orderedReasonKey = (officialId: string, day: Day): string => `${officialId} ${day}`

/**
 * Returns the reason for a change. A secret order gives the same answer as no order, because a hidden value among
 * visible ones would point to a disciplinary case.
 */
export function findMovementReason(
  {id, enteredOn, retiresOn}: {id: string; enteredOn: Day; retiresOn: Day | null},
  {day, reason}: ServiceChange,
  ordered: OrderedReasons,
  ability: Ability,
): MovementReason | null | typeof hiddenValue {
  const stated = reason ?? ordered.get(orderedReasonKey(id, day))
  if (stated) return stated
  if (retiresOn && enteredOn < retiresOn && retiresOn <= day) return 'retire'
  return canSome(ability, 'read', 'Order') ? null : hiddenValue
}
