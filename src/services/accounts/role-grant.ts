// A role given to an account over a scope for a time. The powerful ones take effect when a second person confirms.

import {type Role, roles} from '#core'
import type {Problem} from '#lib'
import {overseers} from '#services/alerts'
import {addDays, type Day} from '#thai'
import type {RoleGrantTable} from './tables.ts'

/** No single person can give these roles: each opens records that the administrator must not see. */
export const powerfulRoles = [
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

export type PowerfulRole = (typeof powerfulRoles)[number]

/** Confirming is their daily work where they have accounts. The other overseers may confirm too. */
export const confirmingRoles = ['governor', 'head-of-office'] as const satisfies Role[]

/** Those who keep the office's orders and its register of officials. */
export const orderKeepers = ['hr-head', 'hr-officer'] as const satisfies Role[]

/** They are told when a role is confirmed from a signed order. */
export const signersOffice = [...confirmingRoles, 'front-office'] as const satisfies Role[]

/** These roles confirm others, on screen or from an order. The first day ends when one of them signs in. */
export const keyRoles: readonly Role[] = [...overseers, 'hr-officer']

/** Nobody loses one of these without an order and an alert. A deputy decides in the governor's place. */
export const protectedRoles: readonly Role[] = [...overseers, 'deputy-governor']

export const roleNames = (some: readonly Role[]) => [...new Set(some)].map((role) => ({key: `role.${role}`}))

export const isPowerful = (role: Role): role is PowerfulRole => powerfulRoles.some((each) => each === role)

/** Roles given by a department on the page of the record that they open. */
const ofOneRecord = ['peer-reviewer', 'committee-member', 'external-assessor'] as const satisfies Role[]

export const isOfOneRecord = (role: Role): boolean => ofOneRecord.some((each) => each === role)

/** Roles the administrator gives. */
export const grantedRoles = roles.filter((role) => !isOfOneRecord(role))

/** The administrator's role reaches everywhere, but no department's records; every other role is held over a unit. */
export const scopeKindOf = (role: Role): 'everywhere' | 'unit' => (role === 'administrator' ? 'everywhere' : 'unit')

export type NewGrant = {
  role: Role
  scopeKind: string
  scopeId: string | null
  fromDay: string
  toDay: string | null
  reason: string | null
}

/** Problems between the fields of a grant; `unitIds` are the known units. */
export function grantProblems(
  {role, unitId, fromDay, toDay}: Pick<NewGrant, 'role' | 'fromDay' | 'toDay'> & {unitId: string | null},
  unitIds: string[],
): Problem[] {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  if (scopeKindOf(role) === 'unit' && unitId === null) wrong('unitId', 'identity.grant.unitNeeded')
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
export const overlaps = (a: Pick<Dated, 'fromDay' | 'toDay'>, b: Pick<Dated, 'fromDay' | 'toDay'>): boolean =>
  (a.toDay === null || b.fromDay <= a.toDay) && (b.toDay === null || a.fromDay <= b.toDay)

type Period = Dated & {endedOn?: Day | null | undefined}

/** Null without an end. It lies before the first day if the role was never held. */
export function lastDayOf({fromDay, toDay, revokedAt, endedOn}: Period): Day | null {
  if (revokedAt === null) return toDay
  const last = addDays(endedOn ?? fromDay, -1)
  return toDay !== null && toDay < last ? toDay : last
}

type Closure = {closedAt: string | null; closedOn?: Day | null | undefined}

export const wasOpenOn = ({closedAt, closedOn}: Closure, day: Day): boolean =>
  closedAt === null || (closedOn ?? '') > day

/**
 * Whether a role was held on a day, whatever has become of it or its account since. This names people in records.
 * Access never asks it, so that a clock that is set back revives no role.
 */
export const isHeldOn = (grant: Period & Closure, day: Day): boolean =>
  wasOpenOn(grant, day) && grantState({...grant, revokedAt: null, toDay: lastDayOf(grant)}, day) === 'in-force'

type End = {lastDay?: Day | null | undefined; isMistake?: boolean | undefined}

/** A last day never gives more access than there was: that takes a new grant, with its second person. */
export function lastDayProblems(grant: Period, {lastDay, isMistake}: End, today: Day): Problem[] {
  if (!lastDay) return []
  const wrong = (key: string, day = lastDay) => [{field: 'lastDay', message: {key, values: {day}}}]
  if (isMistake) return wrong('identity.grant.mistakeHasNoDay')
  if (lastDay < grant.fromDay) return wrong('identity.grant.lastDayTooEarly', grant.fromDay)
  const max = lastDayOf({...grant, endedOn: today})
  return max !== null && lastDay > max ? wrong('identity.grant.lastDayTooLate', max) : []
}

type Span = Pick<Dated, 'fromDay' | 'toDay'>

/** The parts of a span that none of the others covers. */
export function gapsIn(span: Span, others: readonly Span[]): Span[] {
  if (span.toDay !== null && span.toDay < span.fromDay) return []
  const other = others.find((each) => overlaps(each, span))
  if (!other) return [span]
  const after = other.toDay === null ? [] : gapsIn({...span, fromDay: addDays(other.toDay, 1)}, others)
  return [...gapsIn({...span, toDay: addDays(other.fromDay, -1)}, others), ...after]
}
