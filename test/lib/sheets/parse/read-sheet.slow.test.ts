import test from 'ava'
import {readSheets, runInWorker} from '#lib/sheets'

const toModule = (source: string) => new URL(`data:text/javascript,${encodeURIComponent(source)}`)

test('a worker task that exceeds the memory limit is rejected, and the next task still runs', async (t) => {
  const greedy = 'const kept = []; for (;;) kept.push(new Array(1e6).fill(0))'
  const error = await t.throwsAsync(runInWorker(toModule(greedy), null))
  t.like(error, {kind: 'too-large', reason: {key: 'sheet.memory'}})
  t.is((await readSheets(Buffer.from('a,b\n'))).length, 1)
})
