// The fuzzer's command line: `npm run fuzz -- <target> [minutes] [seed] [file]`.
import {randomInt} from 'node:crypto'
import {fuzzTargetNames, runFuzzer} from './watch.ts'

const say = (...parts: string[]) => process.stdout.write(`${parts.join(' ')}\n`)

const [target = '', minutes = '10', seed = randomInt(2 ** 40), saveAs] = process.argv.slice(2)
if (!fuzzTargetNames.includes(target) || !(Number(minutes) >= 0) || !Number.isSafeInteger(Number(seed))) {
  say(`Usage: npm run fuzz -- <${fuzzTargetNames.join('|')}> [minutes] [first seed] [file for the last input]`)
  process.exit(2)
}

say(`${target}: from seed ${seed}`)
const until = Date.now() + Number(minutes) * 60_000
const all = {inputs: 0, accepted: 0, faults: 0}
do {
  const {inputs, accepted, fault} = await runFuzzer({target, first: Number(seed) + all.inputs, until, saveAs})
  if (inputs === 0) throw new Error(`The target did not start: ${fault}`)
  all.inputs += inputs
  all.accepted += accepted
  if (!fault) break
  all.faults++
  say(`\n${fault.slice(0, 1000)}\nAgain: npm run fuzz -- ${target} 0 ${Number(seed) + all.inputs - 1}`)
} while (Date.now() < until)

const {userCPUTime, systemCPUTime, maxRSS} = process.resourceUsage()
say(
  `${target}: ${all.inputs} inputs, ${Math.round((100 * all.accepted) / all.inputs)} % accepted, ${all.faults} faults;`,
  `${(process.uptime() / 60).toFixed(1)} minutes, ${((userCPUTime + systemCPUTime) / 60e6).toFixed(1)} of the processor,`,
  `at most ${Math.round(maxRSS / 1024)} MB`,
)
process.exitCode = all.faults > 0 ? 1 : 0
