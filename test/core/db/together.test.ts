import test from 'ava'
import * as fc from 'fast-check'
import {batchLookups} from '#core'

test('concurrent lookups are batched into one call, and each caller gets its own result', async (t) => {
  const asked: string[][] = []
  const lengthOf = batchLookups(async (words: string[]) => {
    asked.push(words)
    return new Map(words.filter((word) => word !== 'unknown').map((word) => [word, word.length]))
  })
  t.deepEqual(await Promise.all(['one', 'three', 'one', 'unknown'].map(lengthOf)), [3, 5, 3, null])
  t.is(await lengthOf('one'), 3)
  t.deepEqual(asked, [['one', 'three', 'unknown'], ['one']])
})

test('a failed batch rejects every caller, and the next lookup starts a new batch', async (t) => {
  let away = true
  const same = batchLookups(async (words: string[]) => {
    if (away) throw new Error('away')
    return new Map(words.map((word) => [word, word]))
  })
  const answers = await Promise.allSettled(['a', 'b'].map(same))
  t.deepEqual(
    answers.map(({status}) => status),
    ['rejected', 'rejected'],
  )
  away = false
  t.is(await same('a'), 'a')
})

test('a lookup never gets a result that was read before the lookup was made', async (t) =>
  await fc.assert(
    fc.property(fc.array(fc.integer({min: 0, max: 3}), {maxLength: 30}), async (pauses) => {
      let now = 0
      const moment = batchLookups(async (keys: string[]) => {
        const read = now
        await new Promise(setImmediate)
        return new Map(keys.map((key) => [key, read]))
      })
      const answers: Promise<boolean>[] = []
      for (const pause of pauses) {
        const asked = ++now
        answers.push(moment('a').then((read) => read !== null && read >= asked))
        for (let turn = 0; turn < pause; turn++) await new Promise(setImmediate)
      }
      t.true((await Promise.all(answers)).every(Boolean))
    }),
  ))
