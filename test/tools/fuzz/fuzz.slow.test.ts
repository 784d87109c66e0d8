import test from 'ava'
import {onceOf} from '../../support/database.ts'
import {fuzzTargetNames, runFuzzer} from './watch.ts'

for (const target of fuzzTargetNames)
  onceOf(test)(`fuzzing '${target}' causes no crash, and both accepts and rejects some inputs`, async (t) => {
    const {inputs, accepted, fault} = await runFuzzer({target, first: 1, inputs: 100})
    t.is(fault, null, `npm run fuzz -- ${target} 0 ${inputs}`)
    t.true(accepted > 0 && accepted < inputs)
  })

test('the fuzzer detects a crash, a hang and excessive memory use, and identifies the input that caused each', async (t) => {
  for (const [code, told, caps] of [
    ['null.a', /TypeError/, {}],
    ['for (;;);', /Hang: busy/, {busyMs: 50}],
    ['process.exit()', /never answered/, {}],
    ['for (let all; ; ) all = [all]', /memory limit/, {heapMb: 32, busyMs: 60_000}],
    ['for (globalThis.kept = Buffer.alloc(6e8); ; );', /MB of buffers/, {}],
  ] as const) {
    const target = `data:text/javascript,let n = 0; export const target = {make() {}, read() {if (++n === 3) {${code}}}}`
    const {inputs, fault} = await runFuzzer({target, first: 1, inputs: 5}, caps)
    t.regex(fault ?? '', told)
    t.is(inputs, 3)
  }
})
