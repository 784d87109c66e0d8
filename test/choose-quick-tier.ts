// Writes the list of what `npm test` leaves out, from the records of the last `npm run test:all`.
import {writeFileSync} from 'node:fs'
import {deferredList, pinnedList, titlesIn} from './support/quick-tier.ts'
import {recordedTests, type TestRecord} from './support/records.ts'
import {allTestFiles} from './support/test-files.ts'

/** Of the time of all tests on the embedded database. Shares, because machines differ. */
const quickShare = 0.11
/** The cheapest tests are taken whatever they reach: most of them try calculations, which send no statement. */
const cheapestShare = 0.02

const recorded = recordedTests()
if (new Set(recorded.map(({file}) => file)).size < allTestFiles().length * 0.8)
  throw new Error('Run `npm run test:all` first: the last run has not recorded all tests.')

const tests = recorded.filter(({slow}) => !slow).sort((one, other) => one.ms - other.ms)
const total = tests.reduce((sum, {ms}) => sum + ms, 0)
const reachOf = ({file, statements, refusals}: TestRecord) => [file, ...statements, ...refusals]

const left = new Map(tests.map((test) => [test, reachOf(test)]))
const reached = new Set<string>()
let spent = 0

function take(test: TestRecord): void {
  if (!left.delete(test)) return
  for (const each of reachOf(test)) reached.add(each)
  spent += test.ms
}

for (const test of tests) if (spent < total * cheapestShare) take(test)
const pinned = titlesIn(pinnedList)
for (const test of tests) if (pinned.includes(test.title)) take(test)
while (spent < total * quickShare) {
  for (const [test, reach] of left)
    left.set(
      test,
      reach.filter((each) => !reached.has(each)),
    )
  const gains = [...left].map(([test, reach]) => ({test, gain: reach.length / test.ms}))
  take(gains.reduce((best, each) => (each.gain > best.gain ? each : best)).test)
}

const titles = [...left.keys()].map(({title}) => title).sort()
writeFileSync(
  deferredList,
  `# Left to \`npm run test:all\`. Written by test/choose-quick-tier.ts.\n${titles.join('\n')}\n`,
)
process.stdout.write(`${tests.length - left.size} of ${recorded.length} tests are quick.\n`)
for (const kind of ['statements', 'refusals'] as const) {
  const all = new Set(tests.flatMap((test) => test[kind]))
  process.stdout.write(`They reach ${all.intersection(reached).size} of ${all.size} ${kind}.\n`)
}
