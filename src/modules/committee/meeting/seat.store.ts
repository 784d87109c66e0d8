// Who has a seat on the committee on the day of a meeting.
import type {Reader} from '#core'
import type {Day} from '#thai'
import {type Seated, seatedOn, seatsOf} from '../committee/member.store.ts'
import {sitsOn} from '../committee/member.ts'

/** `counts`: he votes and counts towards the quorum, which a secretary does not. */
export type Seat = Pick<Seated, 'id' | 'committeeId' | 'capacity' | 'post' | 'officialId' | 'accountId'> & {
  name: string
  counts: boolean
}

/**
 * The chair comes first and secretaries last. Vacant seats are left out.
 * @param there the seats of those who came to the meeting; they were members, whatever was recorded of them afterwards
 */
export async function seatsOn(
  db: Reader,
  committeeId: string,
  day: Day,
  there: readonly string[] = [],
): Promise<Seat[]> {
  const all = await seatsOf(db, [committeeId])
  const seats = await seatedOn(
    db,
    all.filter((seat) => sitsOn(seat, day) || there.includes(seat.id)),
    day,
  )
  return seats.flatMap(({id, capacity, officialId, accountId, name, post, acting, counted}) =>
    name === null
      ? []
      : [
          {
            id,
            committeeId,
            capacity,
            officialId,
            accountId,
            name,
            post: acting ? `รักษาราชการแทน${post}` : post,
            counts: counted,
          },
        ],
  )
}
