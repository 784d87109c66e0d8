import {setImmediate as nextTurn} from 'node:timers/promises'
import test from 'ava'
import {contentFromBytes, createWholeContentQueue, fileChunkSize} from '#lib'

const large = contentFromBytes(Buffer.alloc(fileChunkSize + 1, 'x'))

test('large files are lent one at a time, also after a failure, and each buffer is released', async (t) => {
  const lendContent = createWholeContentQueue()
  const lent: Buffer[] = []
  const countInMemory = () => lent.filter(({length}) => length > 0).length
  const results = await Promise.allSettled(
    [false, true, false].map((fails) =>
      lendContent(large, async (bytes) => {
        lent.push(bytes)
        await nextTurn()
        if (fails) throw new Error('damaged')
        return countInMemory()
      }),
    ),
  )
  t.deepEqual(
    results.map((result) => (result.status === 'fulfilled' ? result.value : 'failed')),
    [1, 'failed', 1],
  )
  t.is(countInMemory(), 0)
})

test('a small file does not wait for a large one', async (t) => {
  const lendContent = createWholeContentQueue()
  const small = contentFromBytes(Buffer.from('small'))
  t.is(await lendContent(large, () => lendContent(small, String)), 'small')
})
