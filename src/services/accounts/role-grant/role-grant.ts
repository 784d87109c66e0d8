// A role grant gives an account a role over a scope for a period. Privileged roles take effect only after a second
// person confirms them.

import {type Role, roles} from '#core'
import type {Problem} from '#lib'
import {overseerRoles} from '#services/alerts'
import {addDays, type Day} from '#thai'
import type {RoleGrantTable} from '../tables.ts'

/**
 * The roles that need a second person's confirmation, because each gives access to records that the administrator must
 * not see.
 */
export const privilegedRoles = [
  'governor',
  'deputy-governor',
  'front-office',
  'head-of-office',
  'chief-auditor',
  'auditor',
  'external-assessor',
  'hr-head',
  'hr-officer',
  'agency-hr-clerk',
  'unit-head',
  'committee-secretary',
  'centre-head',
  'centre-officer',
  'centre-contact',
  'control-secretary',
  'control-contact',
  'privacy-officer',
] as const satisfies Role[]

export type PrivilegedRole = (typeof privilegedRoles)[number]

/**
 * The roles whose holders normally approve the role assignments that an administrator makes. The other oversight
 * officers may approve them too.
 */
export const usualGrantConfirmerRoles = ['governor', 'head-of-office'] as const satisfies Role[]

/** The HR roles that maintain the office's orders and its personnel register. */
export const provincialHrRoles = ['hr-head', 'hr-officer'] as const satisfies Role[]

/**
 * A new role can be confirmed by recording a signed paper order instead of approving it on screen. Users with these
 * roles are notified when that happens.
 */
export const rolesNotifiedOfGrantByOrder = [...usualGrantConfirmerRoles, 'front-office'] as const satisfies Role[]

/**
 * The roles that can confirm role grants, on screen or from a signed order. The initial setup period ends when a holder
 * of any of them first signs in.
 */
export const grantConfirmerRoles: readonly Role[] = [...overseerRoles, 'hr-officer']

/**
 * The roles whose removal requires an order and raises an alert. The deputy governor is included, because a deputy
 * decides on the governor's behalf.
 */
export const rolesRequiringOrderToRemove: readonly Role[] = [...overseerRoles, 'deputy-governor']

export const toRoleMessages = (some: readonly Role[]) => [...new Set(some)].map((role) => ({key: `role.${role}`}))

export const isPrivilegedRole = (role: Role): role is PrivilegedRole => privilegedRoles.some((each) => each === role)

/** The roles that give access to a single record. The owning department grants them on that record's page. */
const singleRecordRoles = ['peer-reviewer', 'committee-member', 'external-assessor'] as const satisfies Role[]

export const isSingleRecordRole = (role: Role): boolean => singleRecordRoles.some((each) => each === role)

/** The roles that the administrator can grant. */
export const grantableRoles = roles.filter((role) => !isSingleRecordRole(role))

/**
 * Returns the type of scope that a role has. The administrator role applies everywhere, though it opens no department's
 * records. Every other role applies to a unit.
 */
export const getRoleScopeKind = (role: Role): 'everywhere' | 'unit' =>
  role === 'administrator' ? 'everywhere' : 'unit'

export type NewGrant = {
  role: Role
  scopeKind: string
  scopeId: string | null
  fromDay: string
  toDay: string | null
  reason: string | null
}

/** Validates a new grant's unit and period. `unitIds` are the units that may be chosen. */
export function validateRoleGrant(
  {role, unitId, fromDay, toDay}: Pick<NewGrant, 'role' | 'fromDay' | 'toDay'> & {unitId: string | null},
  unitIds: string[],
): Problem[] {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  if (getRoleScopeKind(role) === 'unit' && unitId === null) wrong('unitId', 'identity.grant.unitNeeded')
  if (unitId !== null && !unitIds.includes(unitId)) wrong('unitId', 'form.choiceUnknown')
  if (toDay !== null && toDay < fromDay) wrong('toDay', 'identity.grant.endsBeforeItBegins')
  return problems
}

export type GrantState = 'waiting' | 'in-force' | 'coming' | 'ended' | 'revoked' | 'refused'

type Dated = Pick<RoleGrantTable, 'awaitsSecond' | 'confirmedAt' | 'revokedAt' | 'fromDay' | 'toDay'>

/** The state of a grant on a day. `refused`: revoked before anybody confirmed it. */
export function grantState(grant: Dated, day: string): GrantState {
  const confirmed = grant.awaitsSecond === 0 || grant.confirmedAt !== null
  if (grant.revokedAt !== null) return confirmed ? 'revoked' : 'refused'
  if (grant.toDay !== null && grant.toDay < day) return 'ended'
  if (!confirmed) return 'waiting'
  return grant.fromDay > day ? 'coming' : 'in-force'
}

/** Whether two grants of the same role over the same scope have a day in common. */
export const grantPeriodsOverlap = (
  a: Pick<Dated, 'fromDay' | 'toDay'>,
  b: Pick<Dated, 'fromDay' | 'toDay'>,
): boolean => (a.toDay === null || b.fromDay <= a.toDay) && (b.toDay === null || a.fromDay <= b.toDay)

type Period = Dated & {endedOn?: Day | null | undefined}

/**
 * Returns the last date on which a role is held, allowing for revocation, or null if it has no end. The date is before
 * `fromDay` if the role was never held.
 */
export function getGrantEndDate({fromDay, toDay, revokedAt, endedOn}: Period): Day | null {
  if (revokedAt === null) return toDay
  const last = addDays(endedOn ?? fromDay, -1)
  return toDay !== null && toDay < last ? toDay : last
}

type Closure = {closedAt: string | null; closedOn?: Day | null | undefined}

export const wasAccountOpenOn = ({closedAt, closedOn}: Closure, day: Day): boolean =>
  closedAt === null || (closedOn ?? '') > day

/**
 * Whether a user had a role on a given date, even if the role was later revoked or the account closed. Use it to show
 * who held a position at the time. Never use it for access checks: setting the system clock back would then restore a
 * revoked role.
 */
export const isGrantHeldOn = (grant: Period & Closure, day: Day): boolean =>
  wasAccountOpenOn(grant, day) &&
  grantState({...grant, revokedAt: null, toDay: getGrantEndDate(grant)}, day) === 'in-force'

type End = {lastDay?: Day | null | undefined; isMistake?: boolean | undefined}

/**
 * Validates the end date entered for a role. The date may never extend access, because that requires a new grant with a
 * second person's confirmation.
 */
export function validateGrantEndDate(grant: Period, {lastDay, isMistake}: End, today: Day): Problem[] {
  if (!lastDay) return []
  const wrong = (key: string, day = lastDay) => [{field: 'lastDay', message: {key, values: {day}}}]
  if (isMistake) return wrong('identity.grant.mistakeHasNoDay')
  if (lastDay < grant.fromDay) return wrong('identity.grant.lastDayTooEarly', grant.fromDay)
  const max = getGrantEndDate({...grant, endedOn: today})
  return max !== null && lastDay > max ? wrong('identity.grant.lastDayTooLate', max) : []
}

type Span = Pick<Dated, 'fromDay' | 'toDay'>

/** Returns the parts of the date range `span` that no range in `others` covers. */
export function findUncoveredPeriods(span: Span, others: readonly Span[]): Span[] {
  if (span.toDay !== null && span.toDay < span.fromDay) return []
  const other = others.find((each) => grantPeriodsOverlap(each, span))
  if (!other) return [span]
  const after = other.toDay === null ? [] : findUncoveredPeriods({...span, fromDay: addDays(other.toDay, 1)}, others)
  return [...findUncoveredPeriods({...span, toDay: addDays(other.fromDay, -1)}, others), ...after]
}
