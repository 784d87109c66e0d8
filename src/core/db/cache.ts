// The cache for database reads. A result stays cached until any process writes to a table that it was read from. See
// docs/developing/cache.md for the rules.
import {AsyncLocalStorage} from 'node:async_hooks'
import {hash} from 'node:crypto'
import type {Reader, Writer} from './database.ts'
import {SqlCondition} from './sql-condition.ts'
import {cacheInvalidationTableName, listReadTables, uncachedTables} from './statement-tables.ts'
import type {TableChanges} from './table-changes.ts'

type ReadDependencies = {tables: Set<string>; rows: number}
type Read = () => Promise<unknown>
type Entry = {reading: ReadDependencies; since: number; size: number; answer: Promise<unknown>}
type Cache = {
  db: Reader
  changes: TableChanges
  entries: Map<string, Entry>
  size: number
  reads?: WeakMap<Entry, Read>
}

/** The maximum age of a cache entry. Manual changes to the database become visible after this time. */
const maxAgeMs = 10 * 60_000

/** The capacity of the cache, measured in the database rows that were read to produce its entries. */
const maxSize = 100_000
const estimateEntrySize = ({rows}: ReadDependencies) => Math.min(4 + rows, maxSize / 20)

/** A read-only request that runs longer than this checks again for writes by other processes. */
const maxRequestMs = 1000

/**
 * The cache of each database. The key is Kysely's adapter object, so a database handle copied by `withPlugin` finds the
 * same cache as the original.
 */
const caches = new WeakMap<object, Cache>()
const currentReading = new AsyncLocalStorage<ReadDependencies>()
const currentRequest = new AsyncLocalStorage<{since: number; isOver: boolean}>()

export const createQueryCache = (db: Reader, changes: TableChanges): void =>
  void caches.set(db.getExecutor().adapter, {db, changes, entries: new Map(), size: 0})

/**
 * Returns the cache of a database. A transaction has no cache, because saving and signing must rely on current data.
 */
const findCache = (db: Reader) => ((db as Writer).isTransaction ? undefined : caches.get(db.getExecutor().adapter))

/**
 * Records which tables a statement read and how many rows it returned. Every statement passes through here, so cached
 * functions need not declare their tables.
 */
export function trackTableReads<Rows extends unknown[]>(sql: string, rows: Rows): Rows {
  const reading = currentReading.getStore()
  if (!reading) return rows
  for (const table of listReadTables(sql)) reading.tables.add(table)
  reading.rows += rows.length
  return rows
}

/**
 * Runs `read` without making the surrounding cached answer depend on its tables. Use it only if every change to what
 * `read` returns also writes a table on which that answer depends.
 */
export const readWithoutDependencies = <T>(read: () => T): T => currentReading.run({tables: new Set(), rows: 0}, read)

/** Runs a read-only request, in which the cache checks for table changes once instead of before every lookup. */
export function runReadOnlyRequest<T>(act: () => Promise<T>): Promise<T> {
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
  return !changes.hasChanged(cacheInvalidationTableName, since) && performance.now() - since < maxAgeMs
}

function remove(cache: Cache, key: string): void {
  cache.size -= cache.entries.get(key)?.size ?? 0
  cache.entries.delete(key)
}

function add(cache: Cache, key: string, read: Read): Entry {
  const reading: ReadDependencies = {tables: new Set(), rows: 0}
  const entry = {reading, since: performance.now(), size: 0, answer: currentReading.run(reading, read)}
  remove(cache, key)
  cache.entries.set(key, entry)
  cache.reads?.set(entry, read)
  function settle(hasFailed: boolean): void {
    if (cache.entries.get(key) !== entry) return
    entry.size = estimateEntrySize(reading)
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

/**
 * Returns the valid cache entry for `key`, or creates one. An entry that is still loading is awaited first: its
 * validity depends on which tables it reads, and those are known only after loading.
 */
async function getOrLoadEntry(cache: Cache, key: string, read: Read): Promise<Entry> {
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
const shortenKey = (key: string) => (key.length > 100 ? hash('sha256', key, 'base64') : key)

function buildCacheKey(value: unknown): string {
  if (Array.isArray(value)) return value.every(isText) ? JSON.stringify(value) : `[${value.map(buildCacheKey).join()}]`
  if (value instanceof SqlCondition) return `?${value.text.length} ${value.text}${buildCacheKey(value.values)}`
  if (Object(value) === value) return `#${identities.getOrInsertComputed(value as object, () => ++lastIdentity)}`
  return typeof value === 'string' ? JSON.stringify(value) : String(value)
}

/**
 * Wraps `read` so that its results are cached. `read` may depend only on the database and its arguments, not on the
 * clock or another kind of cache. Strings, numbers, arrays and SQL conditions are compared by value, other objects by
 * identity. All callers share the result and must not modify it.
 */
export function cached<Given extends unknown[], T>(
  read: (db: Reader, ...args: Given) => Promise<T>,
): (db: Reader, ...args: Given) => Promise<T> {
  return async (db, ...args) => {
    const cache = findCache(db)
    if (!cache || !(await catchUp(cache))) return read(db, ...args)
    const key = shortenKey(buildCacheKey([read, args]))
    const {answer, reading} = await getOrLoadEntry(cache, key, () => read(db, ...args))
    try {
      return (await answer) as T
    } finally {
      const outer = currentReading.getStore()
      if (outer) for (const table of reading.tables) outer.tables.add(table)
    }
  }
}

/**
 * Caches a single statement and gives each caller copies of its rows. Only read-only requests use the cache, because
 * elsewhere checking for changes would cost as much as the statement. A database with extra plugins also bypasses the
 * cache, because plugins may change rows.
 */
export function cachedStatement<Given extends unknown[], R>(
  read: (db: Reader, ...args: Given) => Promise<R[]>,
): (db: Reader, ...args: Given) => Promise<R[]> {
  const cachedRead = cached(read)
  return async (db, ...args) => {
    const isWorthCaching = currentRequest.getStore()?.isOver === false && !currentReading.getStore()
    return isWorthCaching && findCache(db)?.db === db
      ? (await cachedRead(db, ...args)).map((row) => ({...row}))
      : read(db, ...args)
  }
}

/**
 * For tests: makes the cache remember how each new entry was loaded. Returns a function that lists the valid entries,
 * each with a `read` function that loads it again.
 */
export function watchCacheEntries(db: Reader) {
  const cache = Object.assign(findCache(db) as Cache, {reads: new WeakMap<Entry, Read>()})
  return async () => {
    await catchUp(cache)
    const current = [...cache.entries.values()].filter((entry) => isCurrent(cache, entry))
    return current.map((entry) => ({...entry, read: cache.reads.get(entry)}))
  }
}
