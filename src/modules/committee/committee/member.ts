// A seat on a committee: in which capacity somebody sits, and for how long.
import type {Day} from '#thai'
import type {CommitteeMemberTable} from '../tables.ts'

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

/** Whether somebody held the seat on a day. After the end of his term he holds over until his membership is ended. */
export const sitsOn = ({fromDay, endedOn}: Pick<CommitteeMemberTable, 'fromDay' | 'endedOn'>, day: Day): boolean =>
  fromDay <= day && (endedOn === null || endedOn > day)

const placeOf = (capacity: string): number => capacities.indexOf(capacity as Capacity)

export const bySeat = (
  a: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
  b: Pick<CommitteeMemberTable, 'capacity' | 'fromDay' | 'id'>,
): number => placeOf(a.capacity) - placeOf(b.capacity) || a.fromDay.localeCompare(b.fromDay) || (a.id < b.id ? -1 : 1)
