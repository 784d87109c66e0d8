// How a module puts its records before a committee without knowing the committee module.
import type {Ability, Deps, Reader} from '#core'

/** All that a committee sees of a record put before it. */
export type Offer = {
  /** The record's id, and the unit whose people may deal with it. */
  id: string
  unitId: string
  title: string
  background: string | null
  proposal: string | null
  secret: boolean
}

/** Somebody concerned by a record. A member who is that person, or a relative, leaves the room. */
export type Concerned = {officialId: string | null; name: string}

/** Records that can be put before committees, by their subject's name in abilities. */
export type OfferKind = {
  /** Their name in the plural, as a heading. */
  label: string
  /** Whether the ability may put any of them before a committee. */
  may(ability: Ability): boolean
  /**
   * Those of the given records, or at most `most` of those that need a decision now, that this ability may put before a
   * committee. Read for many records at once.
   */
  offers(
    deps: Pick<Deps, 'clock'> & {db: Reader},
    ability: Ability,
    which: {ids: string[]} | {most: number},
  ): Promise<Offer[]>
  concerned(db: Reader, id: string): Promise<Concerned[]>
  /** `help` is the message key of the note's hint; `problem` returns the key of why a note may not be sent. */
  note?: {
    help: string
    problem(deps: Pick<Deps, 'keys'> & {db: Reader}, id: string, note: string): Promise<string | null>
  }
  /** Whoever reads the record reads what the minutes say of it, once they are sent out. */
  hearsMinutes?: true
  /** Whoever offers a record may send its attachments with it. */
  sharesFiles?: true
}

declare module '#core' {
  interface Module {
    offers?: Record<string, OfferKind>
  }
}
