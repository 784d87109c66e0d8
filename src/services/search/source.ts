// What a module declares to the search about one kind of its records.
import type {Ability, Deps, Reader, Recorded, Tx, Writer} from '#core'
import type {Day, Lang} from '#thai'

/** In the order in which they are shown. The labels are the messages `search.kind.<kind>`. */
export const kinds = [
  'units',
  'people',
  'posts',
  'orders',
  'findings',
  'engagements',
  'papers',
  'meetings',
  'items',
  'enclosures',
  'resolutions',
  'letters',
  'matters',
  'rules',
] as const
export type Kind = (typeof kinds)[number]

/** These have no day, and are left out when days are asked for. */
export const undated: readonly Kind[] = ['units', 'people', 'posts', 'rules']

/** `words`: search keys, all of which must be found. `after`: the `place` of the last hit on the page before. */
export type Question = {
  words: string[]
  /** The same words with the spaces of a phrase, for texts that have no search key. */
  spaced: string[]
  /** The number of the record that was asked for, or empty: 'เรื่องที่ 4/2570' is not 14/2570. */
  number: string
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

/** Maintains the shared index for one source. `enterMissing` and `shelve` do one batch per call. */
export type Index = {
  part: number
  follow(tx: Tx, events: readonly Pick<Recorded, 'subject' | 'subjectId'>[]): Promise<void>
  /** Empties the buckets of an `erasable` source, so that erased text leaves no trace in them. */
  forget(db: Writer): Promise<void>
  /** Enters records that have no entry. @returns the last id; null when there was none */
  enterMissing(db: Writer, after: string): Promise<string | null>
  /** @returns how many loose entries were moved into buckets */
  shelve(db: Writer): Promise<number>
}

/** Where several sources are of one kind, each gives the latest first. */
export type Source = {
  kind: Kind
  may(ability: Ability): boolean
  find(db: Reader, ability: Ability, question: Question, deps: Deps): Promise<Hit[]>
  /** Records whose names are spelt nearly like the words. It is asked only when nothing of its kind was found. */
  findSimilar?(db: Reader, ability: Ability, question: Question): Promise<Hit[]>
  /** The abbreviations of its records, without dots, each with the words that it stands for. */
  shortForms?(db: Reader): Promise<[short: string, full: string][]>
  index?: Index
}

declare module '#core' {
  interface Module {
    /** What the search finds of it. `hears`: the record types whose events update the index. */
    search?: {hears?: readonly string[]; sources(modules: readonly Module[]): Promise<Source[]>}
  }
}
