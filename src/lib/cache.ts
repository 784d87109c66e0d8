// Caches bound to an object that lives for a while, such as an ability: they disappear with it.

/** Makes each value once for an object and a key; keeps at most `most` keys for each object. */
export function cacheFor<O extends object, T>(most: number): (of: O, key: string, make: () => T) => T {
  const cache = new WeakMap<O, Map<string, T>>()
  return (of, key, make) => {
    let known = cache.get(of)
    if (!known) {
      known = new Map()
      cache.set(of, known)
    }
    const found = known.get(key)
    if (found !== undefined) return found
    const made = make()
    if (known.size >= most) known.clear()
    known.set(key, made)
    return made
  }
}

/**
 * Caches what `read` returns for as long as the stamp stays the same. The stamp must be read first, and be changed in
 * the same transaction as the data it stands for. Keeps at most `most` answers for each database.
 */
export function cacheWhile<T>(
  most: number,
): (db: object, key: string, stamp: number | string, read: () => Promise<T>) => Promise<T> {
  const cache = new WeakMap<object, Map<string, {stamp: number | string; value: T}>>()
  return async (db, key, stamp, read) => {
    const known = cache.get(db) ?? new Map<string, {stamp: number | string; value: T}>()
    cache.set(db, known)
    const found = known.get(key)
    if (found?.stamp === stamp) return found.value
    const value = await read()
    if (known.size >= most) known.clear()
    known.set(key, {stamp, value})
    return value
  }
}

type Counts<T> = {counts: Promise<T>; until: number; change: number}

/** Counting may take at most this share of the time, so counts that took longer to read are kept longer. */
const shareOfTime = 0.02
const leastMs = 1000
/** The most counts of one kind that are kept for a database at once. */
const mostCounts = 20

/**
 * Caches counts that take longer than the rest of a page. They are at most a second old, or older if counting takes
 * longer than 20 ms. `cached` wraps a query that counts, of the whole database or of one record in it; after `forget`,
 * which is called when something has changed, all these queries count again.
 */
export function cachedCounts() {
  let changes = 0
  return {
    forget(): void {
      changes += 1
    },
    cached<Db extends object, T>(read: (db: Db, of: string) => Promise<T>): (db: Db, of?: string) => Promise<T> {
      const cache = new WeakMap<Db, Map<string, Counts<T>>>()
      return (db, of = '') => {
        const known = cache.get(db) ?? new Map<string, Counts<T>>()
        cache.set(db, known)
        const found = known.get(of)
        if (found && found.change === changes && performance.now() < found.until) return found.counts
        if (known.size >= mostCounts) known.clear()
        const started = performance.now()
        const entry: Counts<T> = {counts: read(db, of), until: Number.POSITIVE_INFINITY, change: changes}
        known.set(of, entry)
        entry.counts.then(
          () => {
            const ended = performance.now()
            entry.until = ended + Math.max(leastMs, (ended - started) / shareOfTime)
          },
          () => known.delete(of),
        )
        return entry.counts
      }
    },
  }
}
