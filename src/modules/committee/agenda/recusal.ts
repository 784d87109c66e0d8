// Recusals from an agenda item (s.13-16). A recusal is found in the personnel records, declared by the member, or
// results from a challenge.
import type {Relative} from '#modules/personnel'
import {isSameFullName} from '#thai'
import type {RecusalGround} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, ItemPartyTable, RecusalTable} from '../tables.ts'
import {agendaItemPath} from './agenda-item.ts'

export const interestDeclarationPath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${agendaItemPath(item)}/declaration`

/** The types of recusal that a user can enter. Mukda records the type `found` automatically. */
export const userEnteredRecusalTypes = ['declared', 'challenged'] as const

/**
 * Whether a recusal is in effect: it has not been lifted, and the other members did not vote to let the member stay.
 */
export const isRecusalActive = ({kept, liftedAt}: Pick<RecusalTable, 'kept' | 'liftedAt'>): boolean =>
  kept === 0 && liftedAt === null

/** A person who can be recused from an agenda item: a committee member, or a secretary who is not on the committee. */
export type RecusablePerson = Pick<Seat, 'id' | 'officialId' | 'accountId' | 'name'>

/**
 * Returns an ID for a person that stays the same across seats: the official's ID, or else the account's, or else the
 * seat's.
 */
export const getSeatHolderPersonId = ({officialId, accountId, id}: Omit<RecusablePerson, 'name'>): string =>
  officialId ?? accountId ?? id

export type InterestConflict = Pick<RecusalTable, 'memberId' | 'personId'> & {
  ground: RecusalGround
  note: string | null
}

type Party = Pick<ItemPartyTable, 'officialId' | 'name'>

const isSamePerson = (seat: RecusablePerson, party: Party) =>
  seat.officialId !== null && party.officialId !== null
    ? seat.officialId === party.officialId
    : isSameFullName(seat.name, party.name)

const kinshipToGround = (kinship: string): RecusalGround =>
  kinship === 'spouse' ? 'spouse' : kinship === 'spouses-kin' ? 'in-law' : 'kin'

/**
 * Finds the members who are parties to a matter or are related to a party. `relatives` must come from the personnel
 * files of both members and parties, because either file may name the other person.
 */
export function matchInterestConflicts(
  seats: readonly RecusablePerson[],
  parties: readonly Party[],
  relatives: readonly Relative[],
): InterestConflict[] {
  return seats.flatMap((seat): InterestConflict[] => {
    const of = {memberId: seat.id, personId: getSeatHolderPersonId(seat)}
    if (parties.some((party) => isSamePerson(seat, party))) return [{...of, ground: 'party', note: null}]
    for (const party of parties) {
      const kin = relatives.find(
        ({officialId, name}) =>
          (officialId === seat.officialId && isSameFullName(name, party.name)) ||
          (officialId === party.officialId && isSameFullName(name, seat.name)),
      )
      if (kin) return [{...of, ground: kinshipToGround(kin.kinship), note: party.name}]
    }
    return []
  })
}
