import {inspect, isDeepStrictEqual} from 'node:util'
import type {Reader} from '#core'
import {currentAnswers} from '#core/db/cache/cache.ts'

/** Functions in two answers are never equal, but they print alike. */
const printed = (answer: unknown) => inspect(answer, {depth: 12, maxArrayLength: null, maxStringLength: null})

/** Each answer that the cache would give now, and whether a fresh one is the same. It is not if somebody has altered it. */
export async function comparedAnswers(db: Reader) {
  const compared: {tables: string; isSame: boolean}[] = []
  for (const {answer, read, reading} of await currentAnswers(db)) {
    const [kept, fresh] = [await answer, await read()]
    compared.push({
      tables: [...reading.tables].join(),
      isSame: isDeepStrictEqual(kept, fresh) || printed(kept) === printed(fresh),
    })
  }
  return compared
}
