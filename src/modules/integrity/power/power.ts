// Who has the power over an accused (Civil Service Act 2551, s.57), who appoints a joint inquiry (s.94), and to whom
// the decision is reported (s.103). What the records do not tell is null, never guessed.
import {governorPower} from '#modules/personnel'
import type {Subcommittee, Superior} from '../docket/details.ts'
import type {AccusedTable} from '../docket/tables.ts'

export type Placed = Pick<AccusedTable, 'personnelType' | 'positionType' | 'positionLevel' | 'administration'>
type Belonging = Placed & Pick<AccusedTable, 'ministry' | 'department' | 'agencyId'>

export const civilServant = 'ข้าราชการ'

/** `other-governor`: of the province in which he serves. `outside-act`: his discipline has rules of its own. */
type Holder = 'governor' | 'other-governor' | 'director-general' | 'permanent-secretary' | 'minister' | 'outside-act'

export type Power = {
  /** Null until the officer has stated what is `missing`. */
  holder: Holder | null
  missing: 'personnelType' | 'positionLevel' | 'administration' | null
  /** The paragraph of s.57. */
  clause: string | null
  subcommittee: Subcommittee | null
}

const subcommittees: Record<Holder, Subcommittee | null> = {
  governor: 'province',
  'other-governor': 'province',
  'director-general': 'department',
  'permanent-secretary': 'ministry',
  minister: 'ministry',
  'outside-act': null,
}

/** The posts that no governor fills, wherever they are. */
const above: Record<string, [Holder, string]> = {
  'บริหาร สูง': ['permanent-secretary', '(2)'],
  'บริหาร ต้น': ['permanent-secretary', '(3)'],
  'อำนวยการ สูง': ['permanent-secretary', '(5)'],
  'อำนวยการ ต้น': ['director-general', '(6)'],
  'วิชาการ ทรงคุณวุฒิ': ['minister', '(7)'],
  'วิชาการ เชี่ยวชาญ': ['permanent-secretary', '(8)'],
  'ทั่วไป ทักษะพิเศษ': ['director-general', '(9)'],
}

const powerOfHolder = (holder: Holder, clause: string | null): Power => ({
  holder,
  missing: null,
  clause,
  subcommittee: subcommittees[holder],
})
const lacking = (missing: Power['missing']): Power => ({holder: null, missing, clause: null, subcommittee: null})

/** `administration` is that of the register of posts, or `elsewhere`: the provincial one of another province. */
export function powerOver({personnelType, positionType, positionLevel: level, administration}: Placed): Power {
  if (personnelType === null) return lacking('personnelType')
  if (personnelType !== civilServant) return powerOfHolder('outside-act', null)
  const higher = above[`${positionType} ${level}`]
  if (higher) return powerOfHolder(...higher)
  const inProvince = governorPower({kind: personnelType, positionType, level, administration: 'provincial'})
  if (inProvince?.discipline !== 'orders') return lacking('positionLevel')
  if (administration === null) return lacking('administration')
  if (administration === 'central') return powerOfHolder('director-general', level === 'ชำนาญการพิเศษ' ? '(9)' : '(10)')
  return powerOfHolder(administration === 'provincial' ? 'governor' : 'other-governor', '(11)')
}

/** Known to be beyond the governor's power. */
export const isOutside = (accused: Placed): boolean => ![null, 'governor'].includes(powerOver(accused).holder)

export type Joint = {
  /** Null: it is not known whether they belong to one ministry, or to one department. */
  across: 'one' | 'department' | 'departments' | 'ministries' | null
  /** `together`: their several commanders. `regulation`: the Act leaves it to the กฎ ก.พ. Null: not known. */
  appointer: Holder | 'together' | 'prime-minister' | 'regulation' | null
  /** The paragraph of s.94. */
  clause: string | null
}

const underAct = (accused: readonly Belonging[]) => accused.filter((who) => powerOver(who).holder !== 'outside-act')

/** Whether they differ in this; null where that depends on what is not known. */
function differ(accused: readonly Belonging[], part: 'ministry' | 'department'): boolean | null {
  const names = accused.map((who) => who[part]?.replace(/\s/g, '') || null)
  if (new Set(names.filter(Boolean)).size > 1) return true
  const oneAgency = accused.every(({agencyId}) => agencyId !== null && agencyId === accused[0]?.agencyId)
  return accused.length < 2 || oneAgency || !names.includes(null) ? false : null
}

/** Who appoints the inquiry if these are accused of one offence together. */
export function jointOf({accused: everybody}: {accused: readonly Belonging[]}): Joint {
  const accused = underAct(everybody)
  const holders = [...new Set(accused.map((who) => powerOver(who).holder))]
  const [first = null] = holders
  const common = (otherwise: Joint['appointer']) =>
    holders.includes(null) ? null : holders.length === 1 ? first : otherwise
  if (accused.length < 2) return {across: 'one', appointer: first, clause: null}
  const ministries = differ(accused, 'ministry')
  if (ministries) {
    const highest = accused.some((who) => who.positionType === 'บริหาร' && who.positionLevel === 'สูง')
    const together = first === 'governor' ? common('together') : holders.includes(null) ? null : 'together'
    return {across: 'ministries', appointer: highest ? 'prime-minister' : together, clause: '(3)'}
  }
  const departments = ministries === null ? null : differ(accused, 'department')
  if (departments === null) return {across: null, appointer: null, clause: null}
  if (departments) return {across: 'departments', appointer: 'permanent-secretary', clause: '(2)'}
  const appointer = common('regulation')
  return {across: 'department', appointer, clause: appointer === 'regulation' ? '(4)' : null}
}

/** `resolvedBy`: the อ.ก.พ. on whose resolution it was done, if any. Null: the ministry of one of several is not known. */
export function superiorOf(
  {accused}: {accused: readonly Belonging[]},
  resolvedBy: Subcommittee | null = null,
): Superior | null {
  const several = resolvedBy === 'ministry' || differ(underAct(accused), 'ministry')
  return several === null ? null : several ? 'ocsc' : 'ministry-subcommittee'
}
