import test from 'ava'
import {pooledRandomBytes} from '#lib'

test('random bytes are never reused, and are not overwritten by later calls', (t) => {
  const given = Array.from({length: 5000}, () => pooledRandomBytes(12))
  const texts = given.map((bytes) => bytes.toString('hex'))
  t.is(new Set(texts).size, given.length)
  for (let more = 0; more < 3000; more++) pooledRandomBytes(16)
  t.deepEqual(
    given.map((bytes) => bytes.toString('hex')),
    texts,
  )
})

test('every byte occurs about as often as any other', (t) => {
  const counts = new Array<number>(256).fill(0)
  for (let round = 0; round < 1000; round++)
    for (const byte of pooledRandomBytes(256)) counts[byte] = (counts[byte] ?? 0) + 1
  t.true(Math.min(...counts) > 700 && Math.max(...counts) < 1300)
})

test('a request for more than 1,024 random bytes throws instead of being truncated', (t) => {
  t.is(pooledRandomBytes(1024).length, 1024)
  t.throws(() => pooledRandomBytes(1025), {instanceOf: RangeError})
})
