// Whose leave is whose to decide.

import {type Ability, type Caller, can, canSome, type Reader} from '#core'
import {isSameName} from '#thai'
import {type Directory, unitDirectory} from '../unit/unit-directory.ts'
import {approverRoles, coversLeave} from './leave.abilities.ts'
import {decidingAccount, type LeaveRow, undecidedLeave} from './leave.store.ts'
import {type Approver, isIllness} from './leave.ts'

type Placed = {officialId: string; unitId: string; approver: Approver}

/** The unit whose head approves, from where the official works now; null beyond the province. */
export function approvingUnit({approver, unitId}: Omit<Placed, 'officialId'>, directory: Directory): string | null {
  const office = directory.get(directory.get(unitId)?.officeId ?? '')
  if (!office || approver === 'department') return null
  return {head: office.id, above: office.reportsToId, governor: office.provinceId}[approver]
}

export const may = (ability: Ability, action: 'ask' | 'record', row: {officialId: string; unitId: string}) =>
  can(ability, action, 'OfficialLeave', {id: row.officialId, unitId: row.unitId})

/** A higher approver may decide in the place of a lower one. */
export const mayDecide = (ability: Ability, row: Placed, directory: Directory) =>
  can(ability, 'decide', 'OfficialLeave', {id: row.officialId, unitId: approvingUnit(row, directory)})

/** The highest power that somebody who decides on screen has over this official. */
export const capacityOf = (ability: Ability, row: Placed, directory: Directory) =>
  (['governor', 'above', 'head'] as const).find((approver) => mayDecide(ability, {...row, approver}, directory)) ?? null

type Asker = Pick<Caller, 'actor' | 'ability'>

/** Whether it comes to him, and not to a lower approver in whose place he could decide. */
function comesTo({actor, ability}: Asker, row: Placed, directory: Directory): boolean {
  const own = actor.grants.filter(({role}) => approverRoles.some((it) => it === role)).map(({scopeId}) => scopeId)
  // the agencies in an order of the governor's powers do not make its holder their head
  const actedFor = actor.mandates
    .filter((mandate) => coversLeave(mandate) && mandate.office.endsWith('governor') === (row.approver === 'governor'))
    .flatMap(({agencyIds}) => agencyIds)
  return mayDecide(ability, row, directory) && [...own, ...actedFor].includes(approvingUnit(row, directory))
}

/** Among approvers, a reason of health is only for the one whom the request waits for, and then for the one who decided. */
export async function maySeeReason(db: Reader, caller: Asker, row: LeaveRow, directory: Directory): Promise<boolean> {
  const {actor, ability} = caller
  if (may(ability, 'ask', row) || may(ability, 'record', row)) return true
  if (!mayDecide(ability, row, directory)) return false
  if (!isIllness(row.kind) && row.kind !== 'maternity') return true
  if (row.state === 'waiting') return comesTo(caller, row, directory)
  if (row.decidedByName === null) return false
  // a signer on paper is known only by his name
  return isSameName(row.decidedByName, actor.name) || (await decidingAccount(db, row.id)) === actor.accountId
}

/** Whoever is asked to cancel leave reads why, even if another approved it. */
export const isAskedToCancel = (caller: Asker, row: LeaveRow, directory: Directory) =>
  row.cancelFrom !== null && comesTo(caller, row, directory)

export const isUndecided = ({state, cancelFrom}: Pick<LeaveRow, 'state' | 'cancelFrom'>) =>
  state === 'waiting' || cancelFrom !== null

/** What the caller is to decide himself, or to record when it comes back signed. */
export async function waitingFor(db: Reader, {actor, ability}: Asker): Promise<LeaveRow[]> {
  if (!canSome(ability, 'decide', 'OfficialLeave') && !canSome(ability, 'record', 'OfficialLeave')) return []
  const rows = await undecidedLeave(db, ability)
  if (rows.length === 0) return []
  const directory = await unitDirectory(db)
  return rows.filter((row) => may(ability, 'record', row) || comesTo({actor, ability}, row, directory))
}
