// Determines who approves a leave request, using the office's table of approval limits.

import type {Actor, Office, Reader} from '#core'
import {formatOfficePosition, loadOfficeNames} from '#services/approvals'
import {listOfficeHoldersFromRegister} from '../office-holders.store.ts'
import type {DirectoryUnit, UnitDirectory} from '../unit/unit-directory.ts'
import {countConsecutiveLeaveDays, type LeaveRequest} from './balance.ts'
import type {LeaveLaw, LeaveLawDeps} from './law.ts'
import {isMedicalLeaveKind, type LeaveApprover, type LeaveKind} from './leave.ts'
import type {OfficialLeaveProfile} from './person.ts'
import {findLeaveApprovingUnit} from './waiting.ts'

/** The leave types that the head of an office approves regardless of their length. */
const kindsApprovedByHead: readonly LeaveKind[] = ['vacation', 'maternity', 'paternity', 'call-up']

function findApproverByLimits(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  directory: UnitDirectory,
  law: LeaveLaw,
): LeaveApprover {
  const {kind, fromDay} = request
  if (!isMedicalLeaveKind(kind) && kind !== 'personal') return kindsApprovedByHead.includes(kind) ? 'head' : 'governor'
  const days = countConsecutiveLeaveDays(person, request, law)
  const isWithin = (who: string) =>
    days <= law.number('approver', `${who}${isMedicalLeaveKind(kind) ? 'Sick' : 'Personal'}Days`, fromDay)
  if (!isWithin('governor')) return 'department'
  if (!isWithin('head')) return 'governor'
  const office = directory.get(directory.get(person.unitId)?.officeId ?? '')
  // The head of the district administration office (ที่ทำการปกครองอำเภอ) is the district chief, who ranks with the
  // heads of provincial agencies.
  const isLower = office?.kind === 'district-office' && !/^ที่(ทำการปกครอง|ว่าการ)/.test(office.name)
  if (!isLower || isWithin('district')) return 'head'
  return office.reportsToId === office.provinceId ? 'governor' : 'above'
}

type ApproverContext = {db: Reader; actor: Actor; directory: UnitDirectory; law: LeaveLaw}

/**
 * Determines who approves a leave request. Heads of offices and auditors report to no other head, so they apply to the
 * governor.
 */
export async function determineLeaveApprover(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  around: ApproverContext,
): Promise<LeaveApprover> {
  const {db, actor, directory, law} = around
  const approver = findApproverByLimits(person, request, directory, law)
  const unit = directory.get(person.unitId)
  if (approver !== 'head' || !unit) return approver
  if (unit.kind === 'audit-unit' || unit.kind === 'province') return 'governor'
  const office = directory.get(unit.officeId)?.kind === 'provincial-office' ? 'head-of-office' : 'unit-head'
  const byRole = actor.grants.some(({role, scopeId}) => role === office && scopeId === unit.officeId)
  if (byRole && actor.officialId === person.id) return 'governor'
  const heads = await listOfficeHoldersFromRegister(db, {
    office,
    unitId: unit.officeId,
    from: request.askedOn,
    to: request.askedOn,
  })
  // If the applicant heads their own office, the governor approves the leave. Compare the unit as well, because `heads`
  // also lists people who act as the head of a different unit.
  return heads.some(({officialId, unitId}) => officialId === person.id && unitId === unit.officeId)
    ? 'governor'
    : 'head'
}

export const getUnitHeadApproverPosition = ({kind}: DirectoryUnit): Office =>
  kind === 'province' ? 'governor' : kind === 'provincial-office' ? 'head-of-office' : 'unit-head'

/** Returns the approver's title as addressed on the leave form, or null if the approver is outside the province. */
export async function loadLeaveApproverTitle(
  deps: LeaveLawDeps,
  db: Reader,
  leave: {approver: LeaveApprover; unitId: string; decidedOn?: string | null},
  directory: UnitDirectory,
): Promise<string | null> {
  const unit = directory.get(findLeaveApprovingUnit(leave, directory) ?? '')
  if (!unit) return null
  return formatOfficePosition(
    getUnitHeadApproverPosition(unit),
    await loadOfficeNames(deps, db, unit.id, leave.decidedOn),
  )
}
