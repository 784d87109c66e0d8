// What the governor may do about the holder of a post. It is much less than one would expect.
import type {Administration} from './position.ts'

/**
 * `orders`: the governor decides. `delegated`: the department decides, or the governor if it delegated that to him.
 * `opinion`: he is asked for his opinion, or does a part of the appraisal. `agency`: the head of the agency decides,
 * by contract or delegation. `told`: he is informed.
 */
type Power = 'orders' | 'delegated' | 'opinion' | 'agency' | 'told'

export const governorActs = ['appointment', 'promotion', 'salary', 'discipline'] as const
type GovernorPower = Record<(typeof governorActs)[number], Power>

type Post = {
  kind: string
  positionType: string | null
  level: string | null
  administration: Administration | string | null
}

const informedOnly: GovernorPower = {appointment: 'told', promotion: 'told', salary: 'told', discipline: 'told'}
/**
 * วิชาการ up to ชำนาญการพิเศษ and ทั่วไป up to อาวุโส: Civil Service Act 2551, s.53. Discipline is decided with the
 * อ.ก.พ.จังหวัด.
 */
const ordered: GovernorPower = {
  appointment: 'orders',
  promotion: 'delegated',
  salary: 'orders',
  discipline: 'orders',
}
const headed: GovernorPower = {...informedOnly, salary: 'opinion'}
const employed: GovernorPower = {appointment: 'agency', promotion: 'agency', salary: 'agency', discipline: 'agency'}

const orderedLevels: Readonly<Record<string, readonly string[]>> = {
  วิชาการ: ['ปฏิบัติการ', 'ชำนาญการ', 'ชำนาญการพิเศษ'],
  ทั่วไป: ['ปฏิบัติงาน', 'ชำนาญงาน', 'อาวุโส'],
}
const ministryLevels = ['เชี่ยวชาญ', 'ทรงคุณวุฒิ']

/** Null if it cannot be decided, because the administration, type or level is missing or unknown. */
export function governorPower({kind, positionType, level, administration}: Post): GovernorPower | null {
  if (administration === null) return null
  if (administration === 'central') return informedOnly
  if (kind !== 'ข้าราชการ') return employed
  if (positionType === 'บริหาร') return informedOnly
  if (positionType === 'อำนวยการ') return headed
  if (positionType === null || level === null) return null
  if (orderedLevels[positionType]?.includes(level)) return ordered
  return ministryLevels.includes(level) ? informedOnly : null
}

/** For a post with a range of levels: the power if it is the same at both ends, otherwise null. */
export function governorPowerOver({
  levelLow,
  levelHigh,
  ...post
}: Omit<Post, 'level'> & {levelLow: string | null; levelHigh: string | null}): GovernorPower | null {
  const low = governorPower({...post, level: levelLow ?? levelHigh})
  const high = governorPower({...post, level: levelHigh ?? levelLow})
  return JSON.stringify(low) === JSON.stringify(high) ? low : null
}

/** The reason, as the last part of a message key. Takes the same steps as `governorPower`. */
export function governorGround(post: Post): string {
  const {kind, positionType, administration} = post
  if (administration === null) return 'administrationUnknown'
  if (administration === 'central') return 'central'
  if (kind !== 'ข้าราชการ') return 'employee'
  if (positionType === 'บริหาร') return 'executive'
  if (positionType === 'อำนวยการ') return 'directing'
  const power = governorPower(post)
  if (power === null) return 'levelUnknown'
  return power === ordered ? 'ordered' : 'ministryLevel'
}
