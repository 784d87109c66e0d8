// Determines who approves a leave request, using the office's table of approval limits.

import type {Actor, Office, Reader} from '#core'
import {officeNames, postOf} from '#services/approvals'
import {officeHolders} from '../office-holders.store.ts'
import type {Directory, DirectoryUnit} from '../unit/unit-directory.ts'
import {daysInRun, type Request} from './balance.ts'
import type {LawDeps, LeaveLaw} from './law.ts'
import {type Approver, isIllness, type LeaveKind} from './leave.ts'
import type {Person} from './person.ts'
import {approvingUnit} from './waiting.ts'

/** The leave types that the head of an office approves regardless of their length. */
const ofHeads: readonly LeaveKind[] = ['vacation', 'maternity', 'paternity', 'call-up']

function byTable(person: Person, request: Request, directory: Directory, law: LeaveLaw): Approver {
  const {kind, fromDay} = request
  if (!isIllness(kind) && kind !== 'personal') return ofHeads.includes(kind) ? 'head' : 'governor'
  const days = daysInRun(person, request, law)
  const isWithin = (who: string) =>
    days <= law.number('approver', `${who}${isIllness(kind) ? 'Sick' : 'Personal'}Days`, fromDay)
  if (!isWithin('governor')) return 'department'
  if (!isWithin('head')) return 'governor'
  const office = directory.get(directory.get(person.unitId)?.officeId ?? '')
  // The head of the district administration office (ที่ทำการปกครองอำเภอ) is the district chief, who ranks with the
  // heads of provincial agencies.
  const isLower = office?.kind === 'district-office' && !/^ที่(ทำการปกครอง|ว่าการ)/.test(office.name)
  if (!isLower || isWithin('district')) return 'head'
  return office.reportsToId === office.provinceId ? 'governor' : 'above'
}

type Around = {db: Reader; actor: Actor; directory: Directory; law: LeaveLaw}

/**
 * Determines who approves a leave request. Heads of offices and auditors report to no other head, so they apply to the
 * governor.
 */
export async function approverOf(person: Person, request: Request, around: Around): Promise<Approver> {
  const {db, actor, directory, law} = around
  const approver = byTable(person, request, directory, law)
  const unit = directory.get(person.unitId)
  if (approver !== 'head' || !unit) return approver
  if (unit.kind === 'audit-unit' || unit.kind === 'province') return 'governor'
  const office = directory.get(unit.officeId)?.kind === 'provincial-office' ? 'head-of-office' : 'unit-head'
  const byRole = actor.grants.some(({role, scopeId}) => role === office && scopeId === unit.officeId)
  if (byRole && actor.officialId === person.id) return 'governor'
  const heads = await officeHolders(db, {office, unitId: unit.officeId, from: request.askedOn, to: request.askedOn})
  // `heads` also includes people who act for the heads of other units, so the unit is compared too.
  return heads.some(({officialId, unitId}) => officialId === person.id && unitId === unit.officeId)
    ? 'governor'
    : 'head'
}

export const officeOver = ({kind}: DirectoryUnit): Office =>
  kind === 'province' ? 'governor' : kind === 'provincial-office' ? 'head-of-office' : 'unit-head'

/** Returns the approver's title as addressed on the leave form, or null if the approver is outside the province. */
export async function approverTitle(
  deps: LawDeps,
  db: Reader,
  leave: {approver: Approver; unitId: string; decidedOn?: string | null},
  directory: Directory,
): Promise<string | null> {
  const unit = directory.get(approvingUnit(leave, directory) ?? '')
  if (!unit) return null
  return postOf(officeOver(unit), await officeNames(deps, db, unit.id, leave.decidedOn))
}
