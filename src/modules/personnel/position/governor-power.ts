// The governor's authority over the holder of a position in appointment, promotion, salary and discipline.
import type {AdministrationType} from './position.ts'

/**
 * The extent of the governor's authority. `orders`: the governor decides. `delegated`: the department decides, unless
 * it has delegated this to the governor. `opinion`: the governor gives an opinion or part of the appraisal. `agency`:
 * the head of the agency decides, by contract or delegation. `told`: the governor is only informed.
 */
type Power = 'orders' | 'delegated' | 'opinion' | 'agency' | 'told'

export const governorAuthorityAreas = ['appointment', 'promotion', 'salary', 'discipline'] as const
type GovernorPower = Record<(typeof governorAuthorityAreas)[number], Power>

type Post = {
  kind: string
  positionType: string | null
  level: string | null
  administration: AdministrationType | string | null
}

const informedOnly: GovernorPower = {appointment: 'told', promotion: 'told', salary: 'told', discipline: 'told'}
/**
 * The governor's authority over knowledge worker positions (วิชาการ) up to ชำนาญการพิเศษ and general positions (ทั่วไป)
 * up to อาวุโส, under the Civil Service Act 2551, s.53. Discipline is decided with the Provincial Civil Service
 * Sub-Commission (อ.ก.พ.จังหวัด).
 */
const governorDecides: GovernorPower = {
  appointment: 'orders',
  promotion: 'delegated',
  salary: 'orders',
  discipline: 'orders',
}
const managerialPowers: GovernorPower = {...informedOnly, salary: 'opinion'}
const agencyDecides: GovernorPower = {
  appointment: 'agency',
  promotion: 'agency',
  salary: 'agency',
  discipline: 'agency',
}

const orderedLevels: Readonly<Record<string, readonly string[]>> = {
  วิชาการ: ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ'],
  ทั่วไป: ['ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส'],
}
const ministryLevels = ['เชี่ยวชาญ', 'ทรงคุณวุฒิ']

/**
 * Determines the governor's authority over a position's holder. Returns null if the administration, position type or
 * level is missing or unknown.
 */
export function getGovernorAuthority({kind, positionType, level, administration}: Post): GovernorPower | null {
  if (administration === null) return null
  if (administration === 'central') return informedOnly
  if (kind !== 'ข้าราชการ') return agencyDecides
  if (positionType === 'บริหาร') return informedOnly
  if (positionType === 'อำนวยการ') return managerialPowers
  if (positionType === null || level === null) return null
  if (orderedLevels[positionType]?.includes(level)) return governorDecides
  return ministryLevels.includes(level) ? informedOnly : null
}

/**
 * Determines the governor's authority for a position with a range of levels. Returns null if it differs between the
 * lowest and highest level.
 */
export function getGovernorAuthorityForLevelRange({
  levelLow,
  levelHigh,
  ...post
}: Omit<Post, 'level'> & {levelLow: string | null; levelHigh: string | null}): GovernorPower | null {
  const low = getGovernorAuthority({...post, level: levelLow ?? levelHigh})
  const high = getGovernorAuthority({...post, level: levelHigh ?? levelLow})
  return JSON.stringify(low) === JSON.stringify(high) ? low : null
}

/**
 * Returns the message key suffix that explains the extent of the governor's authority over a position. Its branches
 * mirror those of `getGovernorAuthority`.
 */
export function getGovernorAuthorityReasonKey(post: Post): string {
  const {kind, positionType, administration} = post
  if (administration === null) return 'administrationUnknown'
  if (administration === 'central') return 'central'
  if (kind !== 'ข้าราชการ') return 'employee'
  if (positionType === 'บริหาร') return 'executive'
  if (positionType === 'อำนวยการ') return 'directing'
  const power = getGovernorAuthority(post)
  if (power === null) return 'levelUnknown'
  return power === governorDecides ? 'ordered' : 'ministryLevel'
}
