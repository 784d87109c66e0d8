// A seat on a committee: in which capacity somebody sits, and for how long.

import type {Day} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'
import type {KindVersion} from './committee-kind.ts'

/** In the order in which members are listed. Messages `committee.capacity.<capacity>`. */
const capacities = [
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

/** A secretary has a seat but is not a member. */
export const counts = (capacity: string): boolean => capacity !== 'secretary'

/** Seats that an official has because of his office. An expert, say, sits in person and stays when he retires. */
export const officeCapacities = ['chair', 'vice-chair', 'elected', 'member', 'member-secretary', 'secretary']

/** Whether somebody held the seat on a day. After the end of his term he holds over until his membership is ended. */
export const sitsOn = ({fromDay, endedOn}: Pick<CommitteeMemberTable, 'fromDay' | 'endedOn'>, day: Day): boolean =>
  fromDay <= day && (endedOn === null || endedOn > day)

const placeOf = (capacity: string): number => capacities.indexOf(capacity as Capacity)

export const bySeat = (
  a: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
  b: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
): number => placeOf(a.capacity) - placeOf(b.capacity) || a.fromDay.localeCompare(b.fromDay) || (a.id < b.id ? -1 : 1)

/** An official in the register, whoever holds a post, or a person from outside given by name. */
export const memberSources = ['official', 'post', 'person'] as const
export type MemberSource = (typeof memberSources)[number]

/** Stands among the posts for whoever is governor. */
export const governorPost = 'governor'

/** Offices with one holder in a province. They stand among the posts, whether or not they have a number. */
export const seatedOffices = [
  {office: governorPost, name: 'ผู้ว่าราชการจังหวัด'},
  {office: 'head-of-office', name: 'หัวหน้าสำนักงานจังหวัด'},
] as const

export const seatedOffice = (value: string | null | undefined) => seatedOffices.find(({office}) => office === value)

/** How a seat is filled. */
export type Seating = {way: MemberSource; capacity: string}

/** Null until both the way and the capacity are known. */
export function seatingIn(input: Record<string, unknown>, {seats}: Pick<KindVersion, 'seats'>): Seating | null {
  const source = memberSources.find((each) => each === input.way)
  const seat = seats.find(({capacity}) => capacity === input.capacity)
  return source && seat ? {way: source, capacity: seat.capacity} : null
}

/** How the person was named when he was given the seat. */
export const seatingOf = ({capacity, officialId, positionId, office}: CommitteeMemberTable): Seating => ({
  capacity,
  way: officialId !== null ? 'official' : positionId !== null || seatedOffice(office) ? 'post' : 'person',
})
