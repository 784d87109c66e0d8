// `npm run corrections`: see docs/developing/tests.md.
import {parseArgs} from 'node:util'
import {playCorrections} from './play.ts'

const print = (line: string) => void process.stdout.write(`${line}\n`)

function readOptions() {
  try {
    const {values} = parseArgs({
      options: {
        seed: {type: 'string', default: '1'},
        steps: {type: 'string', default: '1000'},
        verbose: {type: 'boolean', default: false},
      },
    })
    if (!/^\d{1,9} \d{1,6}$/.test(`${values.seed} ${values.steps}`))
      throw new Error('the seed and the steps are numbers')
    return values
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\nnpm run corrections -- [--seed N] [--steps N] [--verbose]\n`)
    process.exit(2)
  }
}

const {seed, steps: count, verbose} = readOptions()
const teardowns: (() => unknown)[] = []
const teardown = (close: () => unknown) => void teardowns.unshift(close)
const {faults, steps, accepted} = await playCorrections({teardown}, Number(seed), Number(count))
for (const close of teardowns) await close()
if (verbose) for (const [index, step] of steps.entries()) print(`${index + 1} ${step}`)
const acceptedCount = [...accepted.values()].reduce((sum, each) => sum + each, 0)
print(
  `seed ${seed}: ${steps.length} steps, of which ${acceptedCount} were accepted by ${accepted.size} different forms`,
)
for (const {step, fault, after} of faults) print(`✘ ${fault}\n    after step ${step}: ${after}`)
process.exit(faults.length > 0 ? 1 : 0)
