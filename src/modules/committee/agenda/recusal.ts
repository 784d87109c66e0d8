// Recusals from an agenda item (s.13-16). A recusal is found in the personnel records, declared by the member, or
// results from a challenge.
import type {Relative} from '#modules/personnel'
import {isCalled} from '#thai'
import type {Ground} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, ItemPartyTable, RecusalTable} from '../tables.ts'
import {itemPath} from './agenda-item.ts'

export const declarationPath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${itemPath(item)}/declaration`

/** The types of recusal that a user can enter. Mukda records the type `found` automatically. */
export const recusalMethods = ['declared', 'challenged'] as const

/**
 * Whether a recusal is in effect: it has not been lifted, and the other members did not vote to let the member stay.
 */
export const isOut = ({kept, liftedAt}: Pick<RecusalTable, 'kept' | 'liftedAt'>): boolean =>
  kept === 0 && liftedAt === null

/** A member, or a secretary without a seat. */
export type Person = Pick<Seat, 'id' | 'officialId' | 'accountId' | 'name'>

/**
 * Returns an ID for a person that stays the same across seats: the official's ID, or else the account's, or else the
 * seat's.
 */
export const personOf = ({officialId, accountId, id}: Omit<Person, 'name'>): string => officialId ?? accountId ?? id

export type Conflict = Pick<RecusalTable, 'memberId' | 'personId'> & {ground: Ground; note: string | null}

type Party = Pick<ItemPartyTable, 'officialId' | 'name'>

const isHe = (seat: Person, party: Party) =>
  seat.officialId !== null && party.officialId !== null
    ? seat.officialId === party.officialId
    : isCalled(seat.name, party.name)

const groundOf = (kinship: string): Ground =>
  kinship === 'spouse' ? 'spouse' : kinship === 'spouses-kin' ? 'in-law' : 'kin'

/**
 * Finds the members who are parties to a matter or are related to a party. `relatives` must come from the personnel
 * files of both members and parties, because either file may name the other person.
 */
export function conflictsOf(
  seats: readonly Person[],
  parties: readonly Party[],
  relatives: readonly Relative[],
): Conflict[] {
  return seats.flatMap((seat): Conflict[] => {
    const of = {memberId: seat.id, personId: personOf(seat)}
    if (parties.some((party) => isHe(seat, party))) return [{...of, ground: 'party', note: null}]
    for (const party of parties) {
      const kin = relatives.find(
        ({officialId, name}) =>
          (officialId === seat.officialId && isCalled(name, party.name)) ||
          (officialId === party.officialId && isCalled(name, seat.name)),
      )
      if (kin) return [{...of, ground: groundOf(kin.kinship), note: party.name}]
    }
    return []
  })
}
