// When a committee may sit and how it decides: Administrative Procedure Act B.E. 2539, sections 13-16 and 79-83 (MT-01
// to MT-09).

/**
 * The least number of members that must be there: half of those entitled, or a third when a meeting is repeated (s.79).
 */
const quorumOf = (members: number, {recalled = false} = {}): number => Math.ceil(members / (recalled ? 3 : 2))

export type Sitting = {
  /** All members, without secretaries. */
  members: readonly string[]
  /** Everybody in the room at this moment. */
  present: ReadonlySet<string>
  /** Members who had to leave for this item, without those whom the others let stay. */
  recused: ReadonlySet<string>
  recalled?: boolean
}

/**
 * The quorum for one item at one moment. Recused members count neither as members nor as present (s.15). If nobody is
 * left who may decide, there is no quorum.
 */
export function quorumNow({members, present, recused, recalled = false}: Sitting) {
  const entitled = members.filter((id) => !recused.has(id))
  const there = entitled.filter((id) => present.has(id))
  const needed = Math.max(1, quorumOf(entitled.length, {recalled}))
  return {entitled: entitled.length, present: there.length, needed, holds: there.length >= needed}
}

export type Count = {for: number; against: number; casting: 'for' | 'against' | null}

/**
 * Whether a motion is carried: by a majority, or in a tie by the chair's casting vote (s.82). No votes at all mean that
 * nobody objected.
 */
export function carried({for: pro, against, casting}: Count): boolean {
  if (pro === against) return casting === null ? pro === 0 : casting === 'for'
  return pro > against
}

export const isTie = ({for: pro, against}: Pick<Count, 'for' | 'against'>): boolean => pro === against && pro > 0

/** A challenged member may stay if two thirds of the others agree by secret ballot (s.15). */
export const staysAfterChallenge = (votesFor: number, unchallenged: number): boolean =>
  unchallenged > 0 && votesFor * 3 >= unchallenged * 2

/**
 * Why a member may not take part: the grounds of section 13, and `other` for the serious causes of section 16. Messages
 * `meeting.ground.<ground>`.
 */
export const grounds = [
  'party',
  'spouse',
  'kin',
  'in-law',
  'representative',
  'creditor-debtor-employer',
  'superior',
  'other',
] as const
export type Ground = (typeof grounds)[number]
