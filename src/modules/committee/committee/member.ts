// Definitions for a seat on a committee: the member's role (called capacity), such as chair or expert, and the period
// of membership.

import type {Problem} from '#lib'
import type {Day} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import type {CommitteeRequirements} from './committee-kind.ts'

/**
 * The capacities in which someone can sit on a committee, in display order. Their labels are the messages
 * `committee.capacity.<capacity>`.
 */
export const capacities = [
  'chair',
  'vice-chair',
  'expert',
  'elected',
  'civil-society',
  'local-council',
  'private-sector',
  'local-executive',
  'local-official',
  'member',
  'member-secretary',
  'secretary',
] as const
type Capacity = (typeof capacities)[number]

/** Whether a capacity counts as membership. A secretary has a seat but is not a member. */
export const countsAsMember = (capacity: string): boolean => capacity !== 'secretary'

/**
 * The capacities whose seat ends when the official leaves office. Other members, such as experts, sit in a personal
 * capacity and remain after retirement.
 */
export const seatRolesEndingOnLeavingOffice = [
  'chair',
  'vice-chair',
  'elected',
  'member',
  'member-secretary',
  'secretary',
]

/**
 * Whether a seat was occupied on a date. A member remains in the seat after the term expires, until the membership is
 * ended.
 */
export const isSeatOccupiedOn = (
  {fromDay, endedOn}: Pick<CommitteeMemberTable, 'fromDay' | 'endedOn'>,
  day: Day,
): boolean => fromDay <= day && (endedOn === null || endedOn > day)

type SeatHolderKey = Pick<CommitteeMemberTable, 'officialId' | 'positionId' | 'name'>

export const isSameSeatHolder = (one: SeatHolderKey, other: SeatHolderKey): boolean =>
  one.officialId === other.officialId &&
  one.positionId === other.positionId &&
  (one.officialId !== null || one.positionId !== null || one.name === other.name)

/** The part of `committeeSeatOrder` that forms can check on their own input. */
export const validateMemberTerm = ({fromDay, toDay}: {fromDay?: Day; toDay?: Day | null}): Problem[] =>
  fromDay && toDay && toDay < fromDay ? [{field: 'toDay', message: {key: 'committee.problem.endsBeforeItBegins'}}] : []

const capacityRank = (capacity: string): number => capacities.indexOf(capacity as Capacity)

export const compareSeats = (
  a: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
  b: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
): number =>
  capacityRank(a.capacity) - capacityRank(b.capacity) || a.fromDay.localeCompare(b.fromDay) || (a.id < b.id ? -1 : 1)

/**
 * The ways to fill a seat: with an official from the register, with the holder of a position, or with an external
 * person.
 */
export const memberSources = ['official', 'post', 'person'] as const
export type MemberSource = (typeof memberSources)[number]

/** The value that represents the governor in the list of positions for an ex officio seat. */
export const governorPositionOptionValue = 'governor'

/** The offices with one holder per province. They are offered for ex officio seats even without a position number. */
export const exOfficioOffices = [
  {office: governorPositionOptionValue, name: 'ผู้ว่าราชการจังหวัด'},
  {office: 'head-of-office', name: 'หัวหน้าสำนักงานจังหวัด'},
] as const

export const findExOfficioOffice = (value: string | null | undefined) =>
  exOfficioOffices.find(({office}) => office === value)

/**
 * How a committee seat is filled. `way` says whether it goes to a named official, the holder of a position or an
 * external person. `capacity` is the role on the committee, such as chair.
 */
export type SeatAppointmentType = {way: MemberSource; capacity: string}

/** Parses how a seat is filled and its capacity from form input. Returns null unless both are valid. */
export function parseSeatAppointmentType(
  input: Record<string, unknown>,
  {seats}: Pick<CommitteeRequirements, 'seats'>,
): SeatAppointmentType | null {
  const source = memberSources.find((each) => each === input.way)
  const seat = seats.find(({capacity}) => capacity === input.capacity)
  return source && seat ? {way: source, capacity: seat.capacity} : null
}

/** Derives from a stored seat how it was filled: with an official, a position or an external person. */
export const deriveSeatAppointmentType = ({
  capacity,
  officialId,
  positionId,
  office,
}: CommitteeMemberTable): SeatAppointmentType => ({
  capacity,
  way: officialId !== null ? 'official' : positionId !== null || findExOfficioOffice(office) ? 'post' : 'person',
})
