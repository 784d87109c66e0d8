import {inspect, isDeepStrictEqual} from 'node:util'
import type {Reader} from '#core'
import {watchAnswers} from '#core/db/cache.ts'

/** Functions in two answers are never equal, but they print alike. */
const printed = (answer: unknown) => inspect(answer, {depth: 12, maxArrayLength: null, maxStringLength: null})

/** Lists each answer that the cache keeps from now on, and whether a fresh one is the same. It is not if somebody has altered it. */
export function compareAnswers(db: Reader) {
  const current = watchAnswers(db)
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
