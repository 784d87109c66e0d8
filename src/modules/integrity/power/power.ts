// Determines the disciplinary authority over an accused (Civil Service Act 2551, s.57), who appoints a joint inquiry
// (s.94), and to whom the decision is reported (s.103). If the records are insufficient, the result is null rather than
// a guess.
import {getGovernorAuthority} from '#modules/personnel'
import type {Subcommittee, SupervisoryBody} from '../docket/details.ts'
import type {AccusedTable} from '../docket/tables.ts'

export type AccusedPositionRank = Pick<
  AccusedTable,
  'personnelType' | 'positionType' | 'positionLevel' | 'administration'
>
type AccusedAffiliation = AccusedPositionRank & Pick<AccusedTable, 'ministry' | 'department' | 'agencyId'>

export const civilServant = 'ข้าราชการ'

/**
 * The holder of disciplinary authority. `other-governor` is the governor of another province, in which the accused
 * serves. `outside-act` means that the accused's staff category has its own disciplinary rules.
 */
type AuthorityHolder =
  'governor' | 'other-governor' | 'director-general' | 'permanent-secretary' | 'minister' | 'outside-act'

export type DisciplinaryAuthority = {
  /**
   * Who has disciplinary authority over the accused. Null if a required detail has not been entered yet, in which case
   * `missing` names that field.
   */
  holder: AuthorityHolder | null
  missing: 'personnelType' | 'positionLevel' | 'administration' | null
  /** The paragraph of section 57 of the Civil Service Act that gives this authority, such as '(2)'. */
  clause: string | null
  subcommittee: Subcommittee | null
}

const subcommittees: Record<AuthorityHolder, Subcommittee | null> = {
  governor: 'province',
  'other-governor': 'province',
  'director-general': 'department',
  'permanent-secretary': 'ministry',
  minister: 'ministry',
  'outside-act': null,
}

/**
 * Maps each senior position to its disciplinary authority and the applicable paragraph of section 57 of the Civil
 * Service Act. A governor has no authority over these positions, even within the province.
 */
const seniorPositionAuthorities: Record<string, [AuthorityHolder, string]> = {
  'บริหาร สูง': ['permanent-secretary', '(2)'],
  'บริหาร ต้น': ['permanent-secretary', '(3)'],
  'อำนวยการ สูง': ['permanent-secretary', '(5)'],
  'อำนวยการ ต้น': ['director-general', '(6)'],
  'วิชาการ ทรงคุณวุฒิ': ['minister', '(7)'],
  'วิชาการ เชี่ยวชาญ': ['permanent-secretary', '(8)'],
  'ทั่วไป ทักษะพิเศษ': ['director-general', '(9)'],
}

const buildAuthority = (holder: AuthorityHolder, clause: string | null): DisciplinaryAuthority => ({
  holder,
  missing: null,
  clause,
  subcommittee: subcommittees[holder],
})
const buildUnknownAuthority = (missing: DisciplinaryAuthority['missing']): DisciplinaryAuthority => ({
  holder: null,
  missing,
  clause: null,
  subcommittee: null,
})

/**
 * Determines who may discipline an accused official, based on the official's position. `administration` comes from the
 * position register, for example 'central' or 'provincial'. It is 'elsewhere' if the position belongs to another
 * province.
 */
export function findDisciplinaryAuthority({
  personnelType,
  positionType,
  positionLevel: level,
  administration,
}: AccusedPositionRank): DisciplinaryAuthority {
  if (personnelType === null) return buildUnknownAuthority('personnelType')
  if (personnelType !== civilServant) return buildAuthority('outside-act', null)
  const higher = seniorPositionAuthorities[`${positionType} ${level}`]
  if (higher) return buildAuthority(...higher)
  const inProvince = getGovernorAuthority({kind: personnelType, positionType, level, administration: 'provincial'})
  if (inProvince?.discipline !== 'orders') return buildUnknownAuthority('positionLevel')
  if (administration === null) return buildUnknownAuthority('administration')
  if (administration === 'central') return buildAuthority('director-general', level === 'ชำนาญการพิเศษ' ? '(9)' : '(10)')
  return buildAuthority(administration === 'provincial' ? 'governor' : 'other-governor', '(11)')
}

/** Returns true if the accused is known to be outside the governor's disciplinary authority. */
export const isOutsideGovernorAuthority = (accused: AccusedPositionRank): boolean =>
  ![null, 'governor'].includes(findDisciplinaryAuthority(accused).holder)

export type JointInquiryAuthority = {
  /**
   * Whether there is a single accused, or the accused span one department, several departments or several ministries.
   * Null if this is unknown.
   */
  across: 'one' | 'department' | 'departments' | 'ministries' | null
  /**
   * Who appoints the committee for a joint inquiry into several accused, or null if unknown. `together` means that
   * their disciplinary authorities appoint it jointly. `regulation` means that the Act leaves this to a Civil Service
   * Commission regulation (กฎ ก.พ.).
   */
  appointer: AuthorityHolder | 'together' | 'prime-minister' | 'regulation' | null
  /** The paragraph of section 94 of the Civil Service Act that says who appoints the inquiry committee. */
  clause: string | null
}

const filterAccusedUnderAct = (accused: readonly AccusedAffiliation[]) =>
  accused.filter((who) => findDisciplinaryAuthority(who).holder !== 'outside-act')

/**
 * Returns true if the accused belong to different ministries or departments (`part`), or null if missing data leaves
 * this open.
 */
function belongToDifferentBodies(
  accused: readonly AccusedAffiliation[],
  part: 'ministry' | 'department',
): boolean | null {
  const names = accused.map((who) => who[part]?.replace(/\s/g, '') || null)
  if (new Set(names.filter(Boolean)).size > 1) return true
  const oneAgency = accused.every(({agencyId}) => agencyId !== null && agencyId === accused[0]?.agencyId)
  return accused.length < 2 || oneAgency || !names.includes(null) ? false : null
}

/** Determines who appoints the inquiry committee when several officials are jointly accused of one offence. */
export function findJointInquiryAuthority({
  accused: everybody,
}: {
  accused: readonly AccusedAffiliation[]
}): JointInquiryAuthority {
  const accused = filterAccusedUnderAct(everybody)
  const holders = [...new Set(accused.map((who) => findDisciplinaryAuthority(who).holder))]
  const [first = null] = holders
  const common = (otherwise: JointInquiryAuthority['appointer']) =>
    holders.includes(null) ? null : holders.length === 1 ? first : otherwise
  if (accused.length < 2) return {across: 'one', appointer: first, clause: null}
  const ministries = belongToDifferentBodies(accused, 'ministry')
  if (ministries) {
    const highest = accused.some((who) => who.positionType === 'บริหาร' && who.positionLevel === 'สูง')
    const together = first === 'governor' ? common('together') : holders.includes(null) ? null : 'together'
    return {across: 'ministries', appointer: highest ? 'prime-minister' : together, clause: '(3)'}
  }
  const departments = ministries === null ? null : belongToDifferentBodies(accused, 'department')
  if (departments === null) return {across: null, appointer: null, clause: null}
  if (departments) return {across: 'departments', appointer: 'permanent-secretary', clause: '(2)'}
  const appointer = common('regulation')
  return {across: 'department', appointer, clause: appointer === 'regulation' ? '(4)' : null}
}

/**
 * Determines which body a disciplinary decision is reported to. Normally it is the ministry's civil service
 * subcommittee (อ.ก.พ.). It is the Civil Service Commission (ก.พ.) if that subcommittee itself decided the case
 * (`resolvedBy`), or if the accused belong to different ministries. Returns null if the ministry of one of several
 * accused is unknown.
 */
export function findReportingAuthority(
  {accused}: {accused: readonly AccusedAffiliation[]},
  resolvedBy: Subcommittee | null = null,
): SupervisoryBody | null {
  const several = resolvedBy === 'ministry' || belongToDifferentBodies(filterAccusedUnderAct(accused), 'ministry')
  return several === null ? null : several ? 'ocsc' : 'ministry-subcommittee'
}
