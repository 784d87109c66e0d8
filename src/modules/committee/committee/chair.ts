import type {Reader} from '#core'
import {officePower} from '#services/approvals'
import type {Power, Typing} from '#services/from-paper'
import type {Day} from '#thai'
import {membersOn} from './member.store.ts'

/** Without the chair the members choose one of themselves, and a governor often sends a deputy. */
export const chairPower = (typing: Typing, committeeIds: string[], unitId: string | null): Power => ({
  async holders(day) {
    const {db, clock} = typing
    const seats = await membersOn(db, committeeIds, day)
    // the list of members begins after that day, so it cannot say who presided
    if (seats.length === 0 && (await membersOn(db, committeeIds, clock.today())).length > 0) return []
    const members = seats
      .flatMap((seat) => (seat.counted ? [seat, seat.standIn ?? []].flat() : []))
      .map(({name, accountId, officialId}) => ({id: accountId ?? officialId, name: name ?? '', accountId, officialId}))
    const executives = officePower(typing, {offices: ['governor', 'deputy-governor'], unitId, matter: 'meeting-held'})
    return [...members, ...(await executives.holders(day))]
  },
})

/** Who sits in one of these capacities on a day. Among several nobody is guessed. */
export async function seatedName(db: Reader, committeeId: string, capacities: string[], day: Day) {
  const seats = (await membersOn(db, [committeeId], day)).filter(({capacity}) => capacities.includes(capacity))
  return seats.length === 1 ? (seats[0]?.name ?? null) : null
}

export const secretaries = ['secretary', 'member-secretary']
