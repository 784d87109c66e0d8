import type {Reader} from '#core'
import {buildSigningPolicyForOffices, type SignerCheckContext, type SigningPolicy} from '#services/signatures'
import type {Day} from '#thai'
import {listCommitteeMembersOn} from './member.store.ts'

/**
 * Defines who may have chaired a meeting: any member, the governor or a deputy governor. Members elect one of their
 * number if the chair is absent, and a governor often sends a deputy.
 */
export const buildChairSigningPolicy = (
  typing: SignerCheckContext,
  committeeIds: string[],
  unitId: string | null,
): SigningPolicy => ({
  async holders(day) {
    const {db, clock} = typing
    const seats = await listCommitteeMembersOn(db, committeeIds, day)
    // The committee has members today but none on record for the meeting's date. Its member list was therefore entered
    // only from a later date, and cannot show who chaired that meeting.
    if (seats.length === 0 && (await listCommitteeMembersOn(db, committeeIds, clock.today())).length > 0) return []
    const members = seats
      .flatMap((seat) => (seat.counted ? [seat, seat.standIn ?? []].flat() : []))
      .map(({name, accountId, officialId}) => ({id: accountId ?? officialId, name: name ?? '', accountId, officialId}))
    const executives = buildSigningPolicyForOffices(typing, {
      offices: ['governor', 'deputy-governor'],
      unitId,
      matter: 'meeting-held',
    })
    return [...members, ...(await executives.holders(day))]
  },
})

/**
 * Returns the name of the person who holds a role on a committee, such as chair, on `day`. The roles in `capacities`
 * are tried in order, and the first that has a holder is used. Returns null if several people hold that role.
 */
export async function findSeatHolderName(db: Reader, committeeId: string, capacities: string[], day: Day) {
  const byCapacity = Map.groupBy(await listCommitteeMembersOn(db, [committeeId], day), ({capacity}) => capacity)
  const seats = capacities.map((capacity) => byCapacity.get(capacity)).find(Boolean) ?? []
  return seats.length === 1 ? (seats[0]?.name ?? null) : null
}

/**
 * The capacities that identify a committee's secretary, in order of preference. If there is a member-secretary
 * (กรรมการและเลขานุการ), other secretaries only assist.
 */
export const secretaryRolesByPreference = ['member-secretary', 'secretary']
