// Determines who approves a leave request, using the office's table of approvers.

import {cached, type Office, type Reader} from '#core'
import {selectRoleHolders} from '#services/accounts'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import type {Day} from '#thai'
import {listOfficeHoldersFromRegister} from '../office-holders.store.ts'
import {type DirectoryUnit, loadUnitDirectoryOnDate, type UnitDirectory} from '../unit/unit-directory.ts'
import {countConsecutiveLeaveDays, type LeaveRequest} from './balance.ts'
import {type LeaveLaw, type LeaveLawDeps, loadLeaveLaw} from './law.ts'
import {isMedicalLeaveKind, type LeaveApprover, type LeaveKind} from './leave.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {filterLeaveInProfile, type OfficialLeaveProfile} from './person.ts'
import type {LeaveTable} from './tables.ts'
import {findLeaveApprovingUnit} from './waiting.ts'

/** The offices in the table of approvers, lowest first. The table names an office by its position here, from 1. */
const approvingOffices = ['district', 'head', 'governor'] as const

/**
 * Whether the rule `interior/leave-approver` lets an office approve a leave (LV-12). For sick and personal leave it
 * gives each office's most days at one time, and for every other type the lowest office.
 */
function mayApprove(
  office: (typeof approvingOffices)[number],
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  law: LeaveLaw,
): boolean {
  const {kind, fromDay} = request
  const name = getApproverParameter(office, kind)
  const value = law.number('approver', name, fromDay)
  return name.endsWith('Days')
    ? countConsecutiveLeaveDays(person, request, law) <= value
    : approvingOffices.indexOf(office) + 1 >= value
}

function getApproverParameter(office: (typeof approvingOffices)[number], kind: LeaveKind): string {
  if (isMedicalLeaveKind(kind)) return `${office}SickDays`
  // The regulation calls child care a form of personal leave, and gives it no column of its own.
  if (kind === 'personal' || kind === 'child-care') return `${office}PersonalDays`
  return `${kind === 'call-up' ? 'callUp' : kind}Approver`
}

/** Whether a parameter of the table of approvers concerns this type of leave. */
export const isApproverParameterOf = (name: string, kind: LeaveKind): boolean =>
  approvingOffices.some((office) => getApproverParameter(office, kind) === name)

function findApproverInTable(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  directory: UnitDirectory,
  law: LeaveLaw,
): LeaveApprover {
  if (!mayApprove('governor', person, request, law)) return 'department'
  if (!mayApprove('head', person, request, law)) return 'governor'
  const office = directory.get(directory.get(person.unitId)?.officeId ?? '')
  // The head of the district administration office (ที่ทำการปกครองอำเภอ) is the district chief, who ranks with the
  // heads of provincial agencies.
  const isLower = office?.kind === 'district-office' && !/^ที่(ทำการปกครอง|ว่าการ)/.test(office.name)
  if (!isLower || mayApprove('district', person, request, law)) return 'head'
  return office.reportsToId === office.provinceId ? 'governor' : 'above'
}

type ApproverContext = {db: Reader; directory: UnitDirectory; law: LeaveLaw}

/**
 * Determines who approves a leave request. Heads of offices and auditors report to no other head, so they apply to the
 * governor.
 */
export async function determineLeaveApprover(
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  around: ApproverContext,
): Promise<LeaveApprover> {
  const {db, directory, law} = around
  const approver = findApproverInTable(person, request, directory, law)
  const unit = directory.get(person.unitId)
  if (approver !== 'head' || !unit) return approver
  if (unit.kind === 'audit-unit' || unit.kind === 'province') return 'governor'
  const office = directory.get(unit.officeId)?.kind === 'provincial-office' ? 'head-of-office' : 'unit-head'
  return (await headsOwnOffice(db, person.id, office, unit.officeId, request.askedOn)) ? 'governor' : 'head'
}

/** Whether an official heads the office `officeId` on a date, by the role of an account or by the register. */
const headsOwnOffice = cached(
  async (db, officialId: string, office: 'head-of-office' | 'unit-head', officeId: string, day: Day) => {
    const byRole = await selectRoleHolders(db, [office], day)
      .innerJoin('account', 'account.id', 'roleGrant.accountId')
      .where('roleGrant.scopeId', '=', officeId)
      .where('account.officialId', '=', officialId)
      .executeTakeFirst()
    if (byRole) return true
    const heads = await listOfficeHoldersFromRegister(db, {office, unitId: officeId, from: day, to: day})
    // Compare the unit as well, because `heads` also lists people who act as the head of a different unit.
    return heads.some((head) => head.officialId === officialId && head.unitId === officeId)
  },
)

/**
 * Gives each pending request the approver that it has now, because the table or the applicant's office may have changed
 * since the request was made. Decided leave keeps the approver that was stored with the decision.
 */
export async function withCurrentApprovers<Row extends LeaveTable>(
  deps: LeaveLawDeps,
  db: Reader,
  rows: Row[],
): Promise<Row[]> {
  const officialIds = rows.flatMap(({state, officialId}) => (state === 'waiting' ? officialId : []))
  if (officialIds.length === 0) return rows
  const around = {db, directory: await loadUnitDirectoryOnDate(db), law: await loadLeaveLaw(deps, db)}
  const people = await loadOfficialLeaveProfiles(db, [...new Set(officialIds)])
  const current: Row[] = []
  for (const row of rows) {
    // A later request that adjoins this one raises only its own approver, until it is approved.
    const counts = ({id, state}: LeaveTable) => id < row.id || (id > row.id && state === 'approved')
    const person = row.state === 'waiting' && filterLeaveInProfile(people.get(row.officialId)!, counts)
    current.push(person ? {...row, approver: await determineLeaveApprover(person, row, around)} : row)
  }
  return current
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
