// What a module tells the search about one sort of its records.
import type {Ability, Reader, Recorded, Tx, Writer} from '#core'
import type {Day, Lang} from '#thai'

/** In the order in which they are shown. Words `search.kind.<kind>`. */
export const kinds = [
  'people',
  'posts',
  'orders',
  'findings',
  'engagements',
  'meetings',
  'resolutions',
  'letters',
  'matters',
  'rules',
] as const
export type Kind = (typeof kinds)[number]

/** These have no day, and are left out when days are asked for. */
export const undated: readonly Kind[] = ['people', 'posts', 'rules']

/** `words`: search keys, all of which must be found. `after`: the `place` of the last hit on the page before. */
export type Question = {
  words: string[]
  from: Day | null
  to: Day | null
  after: string | null
  limit: number
  lang: Lang
}

/** `texts`: further fields that were searched, for an excerpt. `place`: printable ASCII; a day and an id, if it has a day. */
export type Hit = {
  href: string
  title: string
  under: string | null
  day: Day | null
  place: string
  texts?: (string | null)[]
}

/** The work on the platform's index for one source. The last two do a batch each. */
export type Index = {
  part: number
  follow(tx: Tx, events: readonly Recorded[]): Promise<void>
  /** Takes everything off the shelves, if what was erased from these records must leave no trace there. */
  forget(db: Writer): Promise<void>
  /** Enters records that have no entry. @returns the last id; null when there was none */
  enterMissing(db: Writer, after: string): Promise<string | null>
  /** @returns how many entries were put on shelves */
  shelve(db: Writer): Promise<number>
}

/** Where several sources are of one kind, each gives the latest first. */
export type Source = {
  kind: Kind
  may(ability: Ability): boolean
  find(db: Reader, ability: Ability, question: Question): Promise<Hit[]>
  index?: Index
}

declare module '#core' {
  interface Module {
    /** What the search finds of it. `hears`: the record types whose events update the index. */
    search?: {hears?: readonly string[]; sources(modules: readonly Module[]): Promise<Source[]>}
  }
}
