// Who must leave the room for an item (s.13-16): found in the records, declared by the member, or challenged by
// another.
import type {Relative} from '#modules/personnel'
import {isCalled} from '#thai'
import type {Ground} from '../meeting/procedure.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {AgendaItemTable, ItemPartyTable, RecusalTable} from '../tables.ts'
import {itemPath} from './agenda-item.ts'

export const declarationPath = (item: Pick<AgendaItemTable, 'id' | 'meetingId'>): string =>
  `${itemPath(item)}/declaration`

/** Recusals entered by hand. The program itself records `found`. */
export const recusalMethods = ['declared', 'challenged'] as const

/** Whether the member must leave: the recusal was not lifted, and the others did not let him stay. */
export const isOut = ({kept, liftedAt}: Pick<RecusalTable, 'kept' | 'liftedAt'>): boolean =>
  kept === 0 && liftedAt === null

/** A member, or a secretary without a seat. */
export type Person = Pick<Seat, 'id' | 'officialId' | 'accountId' | 'name'>

/** Identifies the person independently of his seat. */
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
 * Members whom the matter concerns, or whose relatives it concerns. `relatives`: those in the files of the members and
 * of the parties, because either file may name the other.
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
