// The one cache of what was read from the database. An answer is kept until a table that was read for it is written, by
// whichever process. docs/developing/cache.md has the rules.
import {AsyncLocalStorage} from 'node:async_hooks'
import {hash} from 'node:crypto'
import type {Reader, Writer} from './database.ts'
import {SqlCondition} from './sql-condition.ts'
import {changesTable, tablesRead, uncachedTables} from './statement-tables.ts'
import type {TableChanges} from './table-changes.ts'

type Reading = {tables: Set<string>; rows: number}
type Read = () => Promise<unknown>
type Entry = {reading: Reading; since: number; size: number; answer: Promise<unknown>}
type Cache = {
  db: Reader
  changes: TableChanges
  entries: Map<string, Entry>
  size: number
  reads?: WeakMap<Entry, Read>
}

/** What is changed by hand in the database shows after this time. */
const maxAgeMs = 10 * 60_000

/** In rows that were read for the answers. */
const maxSize = 100_000
const sizeOf = ({rows}: Reading) => Math.min(4 + rows, maxSize / 20)

/** A request that lasts longer looks again for the changes of other processes. */
const maxRequestMs = 1000

/** By the adapter, which a database shares with its copies that have plugins. */
const caches = new WeakMap<object, Cache>()
const currentReading = new AsyncLocalStorage<Reading>()
const currentRequest = new AsyncLocalStorage<{since: number; isOver: boolean}>()

export const openCache = (db: Reader, changes: TableChanges): void =>
  void caches.set(db.getExecutor().adapter, {db, changes, entries: new Map(), size: 0})

/** A transaction has none: what is saved or signed is decided on the database itself. */
const cacheOf = (db: Reader) => ((db as Writer).isTransaction ? undefined : caches.get(db.getExecutor().adapter))

/** Every statement passes here, so that no answer has to name its tables. */
export function noteRead<Rows extends unknown[]>(sql: string, rows: Rows): Rows {
  const reading = currentReading.getStore()
  if (!reading) return rows
  for (const table of tablesRead(sql)) reading.tables.add(table)
  reading.rows += rows.length
  return rows
}

/** Lets a request that only reads look once for changes, and not before every answer. */
export function asReadingRequest<T>(act: () => Promise<T>): Promise<T> {
  const request = {since: performance.now(), isOver: false}
  return currentRequest.run(request, act).finally(() => Object.assign(request, {isOver: true}))
}

function catchUp({changes}: Cache): Promise<boolean> {
  const now = performance.now()
  const request = currentRequest.getStore()
  return changes.catchUp(request?.isOver === false ? Math.max(request.since, now - maxRequestMs) : now)
}

function isCurrent({changes}: Cache, {reading, since}: Entry): boolean {
  for (const table of reading.tables) if (uncachedTables.has(table) || changes.hasChanged(table, since)) return false
  return !changes.hasChanged(changesTable, since) && performance.now() - since < maxAgeMs
}

function remove(cache: Cache, key: string): void {
  cache.size -= cache.entries.get(key)?.size ?? 0
  cache.entries.delete(key)
}

function add(cache: Cache, key: string, read: Read): Entry {
  const reading: Reading = {tables: new Set(), rows: 0}
  const entry = {reading, since: performance.now(), size: 0, answer: currentReading.run(reading, read)}
  remove(cache, key)
  cache.entries.set(key, entry)
  cache.reads?.set(entry, read)
  function settle(hasFailed: boolean): void {
    if (cache.entries.get(key) !== entry) return
    entry.size = sizeOf(reading)
    cache.size += entry.size
    if (hasFailed || !isCurrent(cache, entry)) remove(cache, key)
    for (const [oldest, {since}] of cache.entries) {
      if (cache.size <= maxSize && entry.since - since < maxAgeMs) break
      remove(cache, oldest)
    }
  }
  entry.answer.then(
    () => settle(false),
    () => settle(true),
  )
  return entry
}

/** An answer that is still being read is waited for, because only then are its tables known. */
async function entryOf(cache: Cache, key: string, read: Read): Promise<Entry> {
  const askedAt = performance.now()
  for (let entry = cache.entries.get(key); entry; entry = cache.entries.get(key)) {
    await entry.answer
    if (entry.since > askedAt || isCurrent(cache, entry)) return entry
    if (cache.entries.get(key) === entry) break
  }
  return add(cache, key, read)
}

const identities = new WeakMap<object, number>()
let lastIdentity = 0

const isText = (value: unknown) => typeof value === 'string'
const shortened = (key: string) => (key.length > 100 ? hash('sha256', key, 'base64') : key)

function keyOf(value: unknown): string {
  if (Array.isArray(value)) return value.every(isText) ? JSON.stringify(value) : `[${value.map(keyOf).join()}]`
  if (value instanceof SqlCondition) return `?${value.text.length} ${value.text}${keyOf(value.values)}`
  if (Object(value) === value) return `#${identities.getOrInsertComputed(value as object, () => ++lastIdentity)}`
  return typeof value === 'string' ? JSON.stringify(value) : String(value)
}

/**
 * Keeps what `read` answers. It may depend only on the database and its arguments: not on the clock, nor on a cache of
 * another kind. Texts, numbers, lists and conditions count by their value, other objects by identity. All who ask get the
 * same answer, so none may alter it.
 */
export function cached<Given extends unknown[], T>(
  read: (db: Reader, ...args: Given) => Promise<T>,
): (db: Reader, ...args: Given) => Promise<T> {
  return async (db, ...args) => {
    const cache = cacheOf(db)
    if (!cache || !(await catchUp(cache))) return read(db, ...args)
    const key = shortened(keyOf([read, args]))
    const {answer, reading} = await entryOf(cache, key, () => read(db, ...args))
    try {
      return (await answer) as T
    } finally {
      const outer = currentReading.getStore()
      if (outer) for (const table of reading.tables) outer.tables.add(table)
    }
  }
}

/**
 * For a single statement, whose rows each caller gets as copies. Only a reading request takes them from the cache:
 * elsewhere, looking for changes would cost as much as the statement. Plugins may change rows, so they pass it by too.
 */
export function cachedStatement<Given extends unknown[], R>(
  read: (db: Reader, ...args: Given) => Promise<R[]>,
): (db: Reader, ...args: Given) => Promise<R[]> {
  const cachedRead = cached(read)
  return async (db, ...args) => {
    const pays = currentRequest.getStore()?.isOver === false && !currentReading.getStore()
    return pays && cacheOf(db)?.db === db ? (await cachedRead(db, ...args)).map((row) => ({...row})) : read(db, ...args)
  }
}

/** For tests. From now on the arguments are kept too, and the result lists the current answers with a way to read each anew. */
export function watchAnswers(db: Reader) {
  const cache = Object.assign(cacheOf(db) as Cache, {reads: new WeakMap<Entry, Read>()})
  return async () => {
    await catchUp(cache)
    const current = [...cache.entries.values()].filter((entry) => isCurrent(cache, entry))
    return current.map((entry) => ({...entry, read: cache.reads.get(entry)}))
  }
}
