// The quorum and voting rules of a committee: Administrative Procedure Act B.E. 2539, sections 13-16 and 79-83 (MT-01
// to MT-09).

/**
 * Returns the minimum number of members who must be present: half of those entitled to take part, or a third at a
 * reconvened meeting (s.79).
 */
const requiredQuorum = (members: number, {recalled = false} = {}): number => Math.ceil(members / (recalled ? 3 : 2))

export type QuorumInput = {
  /** The IDs of all committee members, whether present or not. Secretaries are not included. */
  members: readonly string[]
  /** Everybody in the room at this moment. */
  present: ReadonlySet<string>
  /** The members who are recused from this item, except those whom the other members voted to let stay. */
  recused: ReadonlySet<string>
  recalled?: boolean
}

/**
 * The quorum for one item at one moment. Recused members count neither as members nor as present (s.15). If nobody is
 * left who may decide, there is no quorum.
 */
export function calculateQuorum({members, present, recused, recalled = false}: QuorumInput) {
  const entitled = members.filter((id) => !recused.has(id))
  const presentMembers = entitled.filter((id) => present.has(id))
  const needed = Math.max(1, requiredQuorum(entitled.length, {recalled}))
  return {entitled: entitled.length, present: presentMembers.length, needed, holds: presentMembers.length >= needed}
}

export type MotionVotes = {for: number; against: number; casting: 'for' | 'against' | null}

/**
 * Whether a motion is carried: by a majority, or in a tie by the chair's casting vote (s.82). No votes at all mean that
 * nobody objected.
 */
export function isMotionCarried({for: pro, against, casting}: MotionVotes): boolean {
  if (pro === against) return casting === null ? pro === 0 : casting === 'for'
  return pro > against
}

export const isTiedVote = ({for: pro, against}: Pick<MotionVotes, 'for' | 'against'>): boolean =>
  pro === against && pro > 0

/**
 * Whether a member whose impartiality has been challenged may still take part in an item. This requires two thirds of
 * the other members to agree by secret ballot (Administrative Procedure Act, s.15).
 */
export const mayChallengedMemberStay = (votesFor: number, unchallenged: number): boolean =>
  unchallenged > 0 && votesFor * 3 >= unchallenged * 2

/**
 * The reasons why a member may not take part: the grounds of section 13, and `other` for the serious causes of section
 * 16. Their labels are the messages `meeting.ground.<ground>`.
 */
export const recusalGrounds = [
  'party',
  'spouse',
  'kin',
  'in-law',
  'representative',
  'creditor-debtor-employer',
  'superior',
  'other',
] as const
export type RecusalGround = (typeof recusalGrounds)[number]
