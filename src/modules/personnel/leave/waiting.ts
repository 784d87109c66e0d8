// Determines who may decide a leave request and who may see its reason.

import {type Ability, type Caller, can, type Reader} from '#core'
import {isFormerOfficial} from '#services/accounts'
import {isSameName} from '#thai'
import type {UnitDirectory} from '../unit/unit-directory.ts'
import {leaveApproverRoles, mandateCoversLeave} from './leave.abilities.ts'
import {findLeaveDeciderAccount, type LeaveRow} from './leave.store.ts'
import {isMedicalLeaveKind, type LeaveApprover} from './leave.ts'

type LeaveWithUnit = {officialId: string; unitId: string; approver: LeaveApprover}

/**
 * Finds the unit whose head approves a leave, starting from the official's unit. Returns null if the approver is
 * outside the province.
 */
export function findLeaveApprovingUnit(
  {approver, unitId}: Omit<LeaveWithUnit, 'officialId'>,
  directory: UnitDirectory,
): string | null {
  const office = directory.get(directory.get(unitId)?.officeId ?? '')
  if (!office || approver === 'department') return null
  return {head: office.id, above: office.reportsToId, governor: office.provinceId}[approver]
}

export const hasLeavePermission = (
  ability: Ability,
  action: 'ask' | 'record',
  row: {officialId: string; unitId: string},
) => can(ability, action, 'OfficialLeave', {id: row.officialId, unitId: row.unitId})

/** Whether the user may withdraw or cancel a leave as its owner. After a departure only HR can change the leave. */
export const canCancelOwnLeave = (ability: Ability, row: Parameters<typeof hasLeavePermission>[2]): boolean =>
  hasLeavePermission(ability, 'ask', row) && !isFormerOfficial(ability)

/** Whether the user may decide a leave request. A higher approver may decide in place of a lower approver. */
export const canDecideLeave = (ability: Ability, row: LeaveWithUnit, directory: UnitDirectory) =>
  can(ability, 'decide', 'OfficialLeave', {id: row.officialId, unitId: findLeaveApprovingUnit(row, directory)})

/**
 * Finds the highest level at which the user may decide this leave request in Mukda. Tries `governor`, then `above`,
 * then `head`, and returns null if none is permitted.
 */
export const findLeaveSignerCapacity = (ability: Ability, row: LeaveWithUnit, directory: UnitDirectory) =>
  (['governor', 'above', 'head'] as const).find((approver) => canDecideLeave(ability, {...row, approver}, directory)) ??
  null

type User = Pick<Caller, 'actor' | 'ability'>

/** Whether the user is the request's designated approver, rather than a higher approver who could also decide it. */
export function isDesignatedApprover({actor, ability}: User, row: LeaveWithUnit, directory: UnitDirectory): boolean {
  const own = actor.grants.filter(({role}) => leaveApproverRoles.some((it) => it === role)).map(({scopeId}) => scopeId)
  // Count only delegations at the approver's level. For example, someone who signs for the governor in certain agencies
  // is not the designated approver of leave that those agencies' heads approve.
  const actedFor = actor.mandates
    .filter(
      (mandate) => mandateCoversLeave(mandate) && mandate.office.endsWith('governor') === (row.approver === 'governor'),
    )
    .flatMap(({agencyIds}) => agencyIds)
  return (
    canDecideLeave(ability, row, directory) && [...own, ...actedFor].includes(findLeaveApprovingUnit(row, directory))
  )
}

/**
 * Whether the user may see the reason for a leave. Among approvers, a health reason is shown only to the designated
 * approver while the request is pending, and afterwards to the person who decided it.
 */
export async function canSeeLeaveReason(
  db: Reader,
  caller: User,
  row: LeaveRow,
  directory: UnitDirectory,
): Promise<boolean> {
  const {actor, ability} = caller
  if (hasLeavePermission(ability, 'ask', row) || hasLeavePermission(ability, 'record', row)) return true
  if (!canDecideLeave(ability, row, directory)) return false
  if (!isMedicalLeaveKind(row.kind) && row.kind !== 'maternity') return true
  if (row.state === 'waiting') return isDesignatedApprover(caller, row, directory)
  if (row.decidedByName === null) return false
  // A person who signed on paper can be matched only by name.
  return isSameName(row.decidedByName, actor.name) || (await findLeaveDeciderAccount(db, row.id)) === actor.accountId
}

/**
 * Whether a cancellation request awaits the user. That user may read its reason, even if someone else approved the
 * leave.
 */
export const isLeaveCancellationApprover = (caller: User, row: LeaveRow, directory: UnitDirectory) =>
  row.cancelFrom !== null && isDesignatedApprover(caller, row, directory)

export const isLeaveAwaitingDecision = ({state, cancelFrom}: Pick<LeaveRow, 'state' | 'cancelFrom'>) =>
  state === 'waiting' || cancelFrom !== null
