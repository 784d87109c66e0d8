// An index for substring search: it lists the buckets (see `buckets.ts`) in which each trigram occurs. New occurrences
// are added as rows of their own, so that writers never wait for each other. Entries are not removed; an outdated one
// only costs a needless scan of a bucket.
import type {Kysely} from 'kysely'
import {newId} from '#lib'
import {inBatches} from './batches.ts'
import {
  buildTrigramQuery,
  intersectBuckets,
  listTrigrams,
  packBuckets,
  type SortedBucketNumbers,
  sortUniqueBuckets,
  unpackBuckets,
} from './buckets.ts'
import {insertMany} from './cached-insert.ts'
import {cachedQuery} from './cached-query.ts'
import type {Reader, Writer} from './database.ts'

/**
 * A row of the search index. A trigram is a sequence of three characters, and `shelves` is the compressed list of the
 * buckets (groups of texts) that contain it. One trigram's list may be split across several rows.
 */
export type TrigramTable = {trigram: number; id: string; shelves: Uint8Array}

/**
 * The index entries that a transaction has queued but not yet written. Each trigram maps to the numbers of the buckets
 * (groups of texts) that contain it.
 */
type PendingEntries = {shelves: Map<number, number[]>; count: number}

/** The maximum number of pending index entries. Above it, they are written early to save memory. */
const maxPendingEntries = 1_000_000

/**
 * The index entries of one trigram (a sequence of three characters) can be spread over several table rows. Once there
 * are this many rows, new entries are merged with the smallest ones.
 */
const maxRowsPerTrigram = 8

/** The maximum number of trigrams used from a search text. More would hardly narrow the result. */
const maxTrigrams = 12

/** With at most this many candidate buckets, scanning them costs less than narrowing them further. */
const fewBuckets = 32

/**
 * Creates the functions that read and write a trigram index in `table` (see `TrigramTable`). Several indexes can share
 * a table if each has its own `number`.
 */
export function createBucketIndex(table: string, number = 0) {
  const base = number << 24
  const noted = new WeakMap<object, PendingEntries>()
  const rows = (db: Reader) => (db as unknown as Kysely<Record<string, TrigramTable>>).selectFrom(table)
  const lists = (db: Reader) => rows(db).select(['trigram', 'shelves'])
  const among = cachedQuery((db, all: Record<string, number>) => lists(db).where('trigram', 'in', Object.values(all)))
  const between = cachedQuery((db, {from, to}: {from: number; to: number}) =>
    lists(db).where('trigram', '>=', from).where('trigram', '<=', to),
  )

  /**
   * Queues a text to be added to the search index under the number `bucket`. Call `write` before the transaction ends,
   * or searches will not find the text.
   */
  async function note(db: Writer, bucket: number, text: string): Promise<void> {
    const notes = noted.get(db) ?? {shelves: new Map<number, number[]>(), count: 0}
    for (const each of listTrigrams(text)) {
      const trigram = base + each
      const known = notes.shelves.get(trigram)
      if (known) known.push(bucket)
      else notes.shelves.set(trigram, [bucket])
      notes.count += 1
    }
    if (notes.count > 0) noted.set(db, notes)
    if (notes.count > maxPendingEntries) await write({db})
  }

  /** Writes the index entries that `note` has queued. Call it at the end of the transaction. */
  async function write({db}: {db: Writer}): Promise<void> {
    const notes = noted.get(db)
    if (!notes) return
    noted.delete(db)
    const trigrams = [...notes.shelves.keys()].sort((a, b) => a - b)
    await inBatches(trigrams, async (batch) => {
      const known = Map.groupBy(
        await rows(db).selectAll().where('trigram', 'in', batch).execute(),
        ({trigram}) => trigram,
      )
      const superseded: string[] = []
      const added = batch.flatMap((trigram) => {
        const there = known.get(trigram) ?? []
        const missing = findUnindexedBuckets(
          there,
          sortUniqueBuckets(Uint32Array.from(notes.shelves.get(trigram) ?? [])),
        )
        if (missing.length === 0) return []
        const buckets = packBuckets(missing)
        const merged = there.length < maxRowsPerTrigram ? [] : pickRowsToMerge(there, buckets.length)
        if (merged.length === 0) return [{trigram, id: newId(), shelves: buckets}]
        superseded.push(...merged.map(({id}) => id))
        return [{trigram, id: newId(), shelves: packBuckets(unpackBuckets([buckets, ...getPackedBuckets(merged)]))}]
      })
      await insertMany(db, table as never, added as never)
      await inBatches(superseded, (ids) =>
        (db as unknown as Kysely<Record<string, TrigramTable>>).deleteFrom(table).where('id', 'in', ids).execute(),
      )
    })
  }

  /**
   * Looks up each three-character sequence (trigram) of the search text `part` in the index. Returns, for each trigram,
   * the packed lists of buckets (groups of texts) that contain it, rarest trigram first. A bucket can hold a match only
   * if it is listed for every trigram.
   */
  async function listsOf(db: Reader, part: string): Promise<Uint8Array[][]> {
    const sought = buildTrigramQuery(part)
    if ('from' in sought) return [getPackedBuckets(await between(db, {from: base + sought.from, to: base + sought.to}))]
    const trigrams = sought.all.slice(0, maxTrigrams).map((each) => base + each)
    const found = Map.groupBy(await among(db, Object.fromEntries(trigrams.entries())), ({trigram}) => trigram)
    return trigrams
      .map((each) => getPackedBuckets(found.get(each) ?? []))
      .sort((a, b) => sumByteLengths(a) - sumByteLengths(b))
  }

  /**
   * Returns the sorted numbers of the buckets (groups of texts) to scan for the substring `part`. No match is missed,
   * but a returned bucket may turn out to contain no match.
   */
  async function find(db: Reader, part: string): Promise<SortedBucketNumbers> {
    const [rarest = [], ...others] = await listsOf(db, part)
    let left = unpackBuckets(rarest)
    for (const some of others) if (left.length > fewBuckets) left = intersectBuckets(left, unpackBuckets(some))
    return left
  }

  /**
   * Returns the numbers of the buckets (groups of indexed texts) that are candidates for containing all the search
   * terms. There can be false positives, so the caller must still check the texts.
   */
  async function findAll(db: Reader, [first = '', ...others]: readonly string[]): Promise<SortedBucketNumbers> {
    let left = await find(db, first)
    for (const part of others) if (left.length > fewBuckets) left = intersectBuckets(left, await find(db, part))
    return left
  }

  const clear = (db: Writer) =>
    (db as unknown as Kysely<Record<string, TrigramTable>>)
      .deleteFrom(table)
      .where('trigram', '>=', base)
      .where('trigram', '<', base + 2 ** 24)
      .execute()

  return {note, write, listsOf, find, findAll, clear, hasUnwritten: (db: Reader) => noted.has(db)}
}

/**
 * Picks the index rows to merge with a new entry of `size` bytes. It starts with the smallest and stops at a row more
 * than twice the total so far, so large rows are seldom rewritten.
 */
function pickRowsToMerge<Row extends {shelves: Uint8Array}>(rows: readonly Row[], size: number): Row[] {
  const found: Row[] = []
  let sum = size
  for (const row of rows.toSorted((a, b) => a.shelves.length - b.shelves.length)) {
    if (row.shelves.length > 2 * sum) return found
    sum += row.shelves.length
    found.push(row)
  }
  return found
}

const getPackedBuckets = (rows: readonly {shelves: Uint8Array}[]) => rows.map(({shelves: buckets}) => buckets)

export const sumByteLengths = (lists: readonly Uint8Array[]): number => lists.reduce((sum, {length}) => sum + length, 0)

function findUnindexedBuckets(
  rows: readonly {shelves: Uint8Array}[],
  buckets: SortedBucketNumbers,
): SortedBucketNumbers {
  let missing = buckets
  for (const row of rows)
    if (missing.length > 0) missing = intersectBuckets(missing, unpackBuckets([row.shelves]), true)
  return missing
}
