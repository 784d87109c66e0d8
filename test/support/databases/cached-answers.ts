import {inspect, isDeepStrictEqual} from 'node:util'
import type {Reader} from '#core'
import {watchCacheEntries} from '#core/db/cache.ts'

/**
 * Serialises a query result for comparison. Functions in two results are never deeply equal, but they print
 * identically.
 */
const printed = (answer: unknown) => inspect(answer, {depth: 12, maxArrayLength: null, maxStringLength: null})

/**
 * Starts watching the query cache. Returns a function that compares each cached result with a fresh query. They differ
 * if, for example, code has mutated the cached value.
 */
export function createQueryCacheChecker(db: Reader) {
  const current = watchCacheEntries(db)
  return async () => {
    const compared: {tables: string; isSame: boolean}[] = []
    for (const {answer, read, reading} of await current()) {
      if (!read) continue
      const [kept, fresh] = [await answer, await read()]
      compared.push({
        tables: [...reading.tables].join(),
        isSame: isDeepStrictEqual(kept, fresh) || printed(kept) === printed(fresh),
      })
    }
    return compared
  }
}
