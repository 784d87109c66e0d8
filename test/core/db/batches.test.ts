import test from 'ava'
import {readInBatches} from '#core'

test('many keys are read in order, 500 at a time, and other requests run between the batches', async (t) => {
  const keys = Array.from({length: 1001}, (_, key) => key)
  const steps: (number | string)[] = []
  const rows = await readInBatches(keys, (batch) => ({
    async execute() {
      steps.push(batch.length)
      setImmediate(() => steps.push('other request'))
      return batch
    },
  }))
  t.deepEqual(rows, keys)
  t.deepEqual(steps, [500, 'other request', 500, 'other request', 1])
})
