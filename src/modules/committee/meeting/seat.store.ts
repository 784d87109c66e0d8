// Queries for who has a seat on a committee on a meeting's date, and who was emailed about the meeting.

import {type Ability, cached, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import {loadFormerOfficialNames} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {listCommitteeSeats, resolveSeatHolders, type SeatWithHolder} from '../committee/member.store.ts'
import {isSeatOccupiedOn} from '../committee/member.ts'
import {mapSeatSuccessors} from '../committee/seat-status.ts'
import {meetingSubject} from './meeting.ts'

/**
 * An occupied seat on a committee. `counts` is true if its holder votes and counts towards the quorum, which a
 * secretary does not.
 */
export type Seat = Pick<SeatWithHolder, 'id' | 'committeeId' | 'capacity' | 'post' | 'officialId' | 'accountId'> & {
  name: string
  counts: boolean
}

/**
 * Lists a committee's occupied seats on a date, with the chair first and secretaries last.
 * @param attendedSeatIds the seats whose holders attended the meeting. These people are treated as members even if a
 * later change to the records says that they had left by that date, and their successors are left out.
 */
export const listSeatsOnDate = cached(readSeats)

async function readSeats(
  db: Reader,
  committeeId: string,
  day: Day,
  attendedSeatIds: readonly string[] = [],
): Promise<Seat[]> {
  const all = await listCommitteeSeats(db, [committeeId])
  const successors = mapSeatSuccessors(all)
  const displaced = new Set<string>()
  for (const id of attendedSeatIds)
    for (let next = successors.get(id); next && !displaced.has(next.id); next = successors.get(next.id))
      displaced.add(next.id)
  const seats = await resolveSeatHolders(
    db,
    all.filter((seat) => attendedSeatIds.includes(seat.id) || (isSeatOccupiedOn(seat, day) && !displaced.has(seat.id))),
    day,
  )
  // A seat can be vacant on the meeting's date although its holder is recorded as attending. The holder must then have
  // left later that day, so the person who held the seat on the day before is used.
  const vacated = all.filter(
    ({id}) => attendedSeatIds.includes(id) && seats.some((seat) => seat.id === id && seat.name === null),
  )
  const earlier = vacated.length > 0 ? await resolveSeatHolders(db, vacated, addDays(day, -1)) : []
  const then = seats.map((seat) => earlier.find(({id}) => id === seat.id) ?? seat)
  const officialIds = attendedSeatIds.length > 0 ? then.flatMap(({officialId}) => officialId ?? []) : []
  const former = await loadFormerOfficialNames(db, officialIds, day)
  return then.flatMap(({id, capacity, officialId, accountId, name, post, acting, counted}) =>
    name === null
      ? []
      : [
          {
            id,
            committeeId,
            capacity,
            officialId,
            accountId,
            name: former.get(officialId ?? '') ?? name,
            post: acting ? `รักษาราชการแทน${post}` : post,
            counts: counted,
          },
        ],
  )
}

const upcomingMailsQuery = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  db
    .selectFrom('meeting')
    .innerJoin('dispatch', 'dispatch.subjectId', 'meeting.id')
    .innerJoin('account', 'account.id', 'dispatch.accountId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .select(['meeting.id', 'meeting.committeeId', 'meeting.number', 'meeting.year', 'meeting.heldOn', 'meeting.state'])
    .select(['committee.name as committee', 'committee.kind as committeeKind', 'dispatch.accountId', 'dispatch.paper'])
    .where(rows)
    .where('meeting.state', 'in', ['called', 'cancelled'])
    .where('meeting.heldOn', '>=', today)
    .where('dispatch.subject', '=', meetingSubject)
    .where('account.closedAt', 'is', null)
    .where('dispatch.state', 'in', ['waiting', 'sent'])
    .orderBy('dispatch.id'),
)

/** Lists the emails to active accounts about upcoming meetings that the user may edit, oldest first. */
export const listUpcomingMeetingMails = (db: Reader, ability: Ability, today: Day) =>
  upcomingMailsQuery(db, {rows: visible(ability, 'edit', meetingSubject, 'meeting'), today})
