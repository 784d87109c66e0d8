// The interface through which a module makes one type of record searchable. A module normally calls
// `createIndexedSource` in its `search.store.ts`. The index entry is written in the record's transaction, so a record
// can be found at once. The job `search.index` later puts new entries into buckets, which only makes them faster to
// find.
import type {Ability, Deps, Reader, RecordedEvent, Tx, Writer} from '#core'
import type {Day, Lang} from '#thai'

/** The searchable record types, in display order. The labels are the messages `search.kind.<kind>`. */
export const searchKinds = [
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
export type SearchKind = (typeof searchKinds)[number]

/** The record types without a date, which are omitted when the search has a date filter. */
export const undatedSearchKinds: readonly SearchKind[] = ['units', 'people', 'posts', 'rules']

/**
 * A request to search one source of records. A record must match every entry of `words`. To get the next page, set
 * `after` to the `place` (paging cursor) of the previous page's last result.
 */
export type SearchRequest = {
  words: string[]
  /**
   * The same search terms as `words`, but phrases keep their spaces. Used for texts that have no normalised copy
   * (search key) to match against.
   */
  spaced: string[]
  /**
   * The record number in the query, or empty. It must match in full, so that a search for case 4/2570 does not find
   * 14/2570.
   */
  number: string
  from: Day | null
  to: Day | null
  after: string | null
  limit: number
  lang: Lang
}

/**
 * A search result. `texts` holds further searched fields, for the excerpt. `place` is the paging cursor in printable
 * ASCII; for a dated record it is the date followed by the id.
 */
export type SearchHit = {
  href: string
  title: string
  under: string | null
  day: Day | null
  place: string
  texts?: (string | null)[]
}

/**
 * The operations that keep one source's records up to date in the shared search index. `enterMissing` and `shelve`
 * process only one batch per call, so call them repeatedly.
 */
export type SearchIndex = {
  part: number
  follow(tx: Tx, events: readonly Pick<RecordedEvent, 'subject' | 'subjectId'>[]): Promise<void>
  /**
   * Clears this source's trigram index so that it is rebuilt, which removes all traces of redacted or destroyed text.
   * Applies only to sources marked `erasable`.
   */
  forget(db: Writer): Promise<void>
  /**
   * Indexes one batch of records that have no entry yet.
   * @returns the last indexed id, or null if no entry was missing
   */
  enterMissing(db: Writer, after: string): Promise<string | null>
  /**
   * Adds one batch of new search entries to the substring index. Each entry is assigned to a group (bucket) by its
   * date, and its three-character sequences (trigrams) are indexed.
   * @returns the number of entries processed
   */
  shelve(db: Writer): Promise<number>
}

/**
 * A provider of search results for one record type. If several sources share a type, each must return the latest hits
 * first.
 */
export type SearchSource = {
  kind: SearchKind
  may(ability: Ability): boolean
  find(db: Reader, ability: Ability, question: SearchRequest, deps: Deps): Promise<SearchHit[]>
  /**
   * Finds records whose names are spelt almost like the search words. Called only if no record of this type was found.
   */
  findSimilar?(db: Reader, ability: Ability, question: SearchRequest): Promise<SearchHit[]>
  /** Lists the abbreviations of the source's records, without dots, each with its full form. */
  shortForms?(db: Reader): Promise<[short: string, full: string][]>
  index?: SearchIndex
}

declare module '#core' {
  interface Module {
    /** The module's search sources. `hears` lists the record types whose events update the index. */
    search?: {hears?: readonly string[]; sources(modules: readonly Module[]): Promise<SearchSource[]>}
  }
}
