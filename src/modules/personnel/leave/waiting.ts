// Whose leave is whose to decide.
import {type Ability, type Caller, can, canSome, type Reader} from '#core'
import {type Directory, directoryFor} from '../unit/unit-directory.ts'
import {approverRoles} from './leave.abilities.ts'
import {type LeaveRow, undecidedLeave} from './leave.store.ts'
import type {Approver} from './leave.ts'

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

export const maySeeReason = (ability: Ability, row: Placed, directory: Directory) =>
  may(ability, 'ask', row) || may(ability, 'record', row) || mayDecide(ability, row, directory)

export const isUndecided = ({state, cancelFrom}: Pick<LeaveRow, 'state' | 'cancelFrom'>) =>
  state === 'waiting' || cancelFrom !== null

/** What the caller is to decide himself, or to record when it comes back signed. */
export async function waitingFor(db: Reader, {actor, ability}: Pick<Caller, 'actor' | 'ability'>): Promise<LeaveRow[]> {
  if (!canSome(ability, 'decide', 'OfficialLeave') && !canSome(ability, 'record', 'OfficialLeave')) return []
  const rows = await undecidedLeave(db, ability)
  if (rows.length === 0) return []
  const directory = await directoryFor(db, ability)
  const headed = actor.grants.flatMap(({role, scopeId}) => (approverRoles.some((it) => it === role) ? [scopeId] : []))
  const isHis = (row: LeaveRow) => headed.includes(approvingUnit(row, directory)) && mayDecide(ability, row, directory)
  return rows.filter((row) => may(ability, 'record', row) || isHis(row))
}
