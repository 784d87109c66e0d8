// Determines who may decide a leave request, who may see its reason, and which requests await a user.

import {type Ability, type Caller, can, canSome, type Reader} from '#core'
import {isSameName} from '#thai'
import {type Directory, unitDirectory} from '../unit/unit-directory.ts'
import {approverRoles, coversLeave} from './leave.abilities.ts'
import {decidingAccount, type LeaveRow, undecidedLeave} from './leave.store.ts'
import {type Approver, isIllness} from './leave.ts'

type Placed = {officialId: string; unitId: string; approver: Approver}

/**
 * Finds the unit whose head approves a leave, starting from the official's unit. Returns null if the approver is
 * outside the province.
 */
export function approvingUnit({approver, unitId}: Omit<Placed, 'officialId'>, directory: Directory): string | null {
  const office = directory.get(directory.get(unitId)?.officeId ?? '')
  if (!office || approver === 'department') return null
  return {head: office.id, above: office.reportsToId, governor: office.provinceId}[approver]
}

export const may = (ability: Ability, action: 'ask' | 'record', row: {officialId: string; unitId: string}) =>
  can(ability, action, 'OfficialLeave', {id: row.officialId, unitId: row.unitId})

/** Whether the user may decide a leave request. A higher approver may decide in place of a lower approver. */
export const mayDecide = (ability: Ability, row: Placed, directory: Directory) =>
  can(ability, 'decide', 'OfficialLeave', {id: row.officialId, unitId: approvingUnit(row, directory)})

/** Finds the highest approval authority that the user has over the official, for a decision made on screen. */
export const capacityOf = (ability: Ability, row: Placed, directory: Directory) =>
  (['governor', 'above', 'head'] as const).find((approver) => mayDecide(ability, {...row, approver}, directory)) ?? null

type Asker = Pick<Caller, 'actor' | 'ability'>

/** Whether the user is the request's designated approver, rather than a higher approver who could also decide it. */
function comesTo({actor, ability}: Asker, row: Placed, directory: Directory): boolean {
  const own = actor.grants.filter(({role}) => approverRoles.some((it) => it === role)).map(({scopeId}) => scopeId)
  // A mandate for the governor's powers over some agencies does not make its holder the head of those agencies.
  const actedFor = actor.mandates
    .filter((mandate) => coversLeave(mandate) && mandate.office.endsWith('governor') === (row.approver === 'governor'))
    .flatMap(({agencyIds}) => agencyIds)
  return mayDecide(ability, row, directory) && [...own, ...actedFor].includes(approvingUnit(row, directory))
}

/**
 * Whether the user may see the reason for a leave. Among approvers, a health reason is shown only to the designated
 * approver while the request is pending, and afterwards to the person who decided it.
 */
export async function maySeeReason(db: Reader, caller: Asker, row: LeaveRow, directory: Directory): Promise<boolean> {
  const {actor, ability} = caller
  if (may(ability, 'ask', row) || may(ability, 'record', row)) return true
  if (!mayDecide(ability, row, directory)) return false
  if (!isIllness(row.kind) && row.kind !== 'maternity') return true
  if (row.state === 'waiting') return comesTo(caller, row, directory)
  if (row.decidedByName === null) return false
  // A person who signed on paper can be matched only by name.
  return isSameName(row.decidedByName, actor.name) || (await decidingAccount(db, row.id)) === actor.accountId
}

/**
 * Whether a cancellation request awaits the user. That user may read its reason, even if someone else approved the
 * leave.
 */
export const isAskedToCancel = (caller: Asker, row: LeaveRow, directory: Directory) =>
  row.cancelFrom !== null && comesTo(caller, row, directory)

export const isUndecided = ({state, cancelFrom}: Pick<LeaveRow, 'state' | 'cancelFrom'>) =>
  state === 'waiting' || cancelFrom !== null

/** Lists the pending leave requests that the user must decide, or record once they are signed on paper. */
export async function waitingFor(db: Reader, {actor, ability}: Asker): Promise<LeaveRow[]> {
  if (!canSome(ability, 'decide', 'OfficialLeave') && !canSome(ability, 'record', 'OfficialLeave')) return []
  const rows = await undecidedLeave(db, ability)
  if (rows.length === 0) return []
  const directory = await unitDirectory(db)
  return rows.filter((row) => may(ability, 'record', row) || comesTo({actor, ability}, row, directory))
}
