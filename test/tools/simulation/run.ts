// `npm run simulate`: see docs/developing/tests.md.
import {parseArgs} from 'node:util'
import type {SimulationRun} from './play.ts'

const usage =
  'npm run simulate -- [--seed N | --seed FIRST-LAST] [--years 1..12] [--story NAME]… [--typed-late] [--mariadb] [--every-night] [--keep-going] [--steps]'
const maxSteps = 25

const print = (line: string) => void process.stdout.write(`${line}\n`)

function refuse(message: string): never {
  process.stderr.write(`${message}\n${usage}\n`)
  process.exit(2)
}

function readOptions() {
  const flag = {type: 'boolean', default: false} as const
  try {
    const {values} = parseArgs({
      options: {
        seed: {type: 'string', default: '1'},
        years: {type: 'string', default: '3'},
        story: {type: 'string', multiple: true},
        'typed-late': flag,
        mariadb: flag,
        'every-night': flag,
        'keep-going': flag,
        steps: flag,
      },
    })
    const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(values.seed) ?? []
    if (!(Number(first) <= Number(last))) throw new Error(`not a seed or a range of seeds: ${values.seed}`)
    if (!/^([1-9]|1[0-2])$/.test(values.years)) throw new Error(`not a number of years from 1 to 12: ${values.years}`)
    return {...values, first: Number(first), last: Number(last), years: Number(values.years)}
  } catch (error) {
    return refuse((error as Error).message)
  }
}

const options = readOptions()

const countsText = (counts: Map<string, number>) => [...counts].map(([what, count]) => `${what} ${count}`).join(', ')

/**
 * Returns the steps that led to the first failure: those of the failed story and those that mention the record in the
 * error. Falls back to the latest steps of all stories.
 */
function stepsBehind({office: {steps}, failures: [failure]}: SimulationRun) {
  if (!failure) return []
  const [id] = /[0-9A-Z]{26}/.exec(failure.message) ?? []
  const before = steps.filter(({day}) => day <= failure.day)
  const own = before.filter(({story, text}) => story === failure.story || (id && text.includes(id)))
  return (own.length > 0 ? own : before).slice(-maxSteps)
}

function report(seed: number, outcome: SimulationRun, seconds: number) {
  const {failures, checks, office} = outcome
  print(
    `seed ${seed} ${failures.length > 0 ? 'FAILED' : 'passed'}: ${office.program.requests} requests, ${seconds} s of processor time`,
  )
  print(`  events: ${countsText(office.events)}`)
  for (const {name, counts} of checks) print(`  ${name}: ${countsText(counts)}`)
  for (const {day, story, text} of options.steps ? office.steps : stepsBehind(outcome))
    print(`    ${day} ${story}: ${text}`)
  for (const [message, [first]] of Map.groupBy(failures, ({message}) => message))
    print(`  ✘ seed ${seed}, ${first?.day}, ${first?.story}: ${message}`)
  const flags = (['typed-late', 'mariadb', 'every-night'] as const)
    .flatMap((name) => (options[name] ? ` --${name}` : []))
    .concat(options.story?.map((name) => ` --story "${name}"`) ?? [])
    .join('')
  if (failures.length > 0)
    print(`  again, with all steps: npm run simulate -- --seed ${seed} --years ${options.years}${flags} --steps`)
}

const server = options.mariadb
  ? await (await import('../../support/databases/servers/mariadb.ts')).startTestDatabaseServer([], false)
  : null
// These variables must be set before the test database module is first imported, because it reads them on import.
process.env.TEST_DATABASE_SERVER = server?.address ?? ''
process.env.TEST_DATABASE_SOCKET = server?.socket ?? ''
const allStories = Object.keys((await import('./stories/all.ts')).stories)
const unknownStory = options.story?.find((name) => !allStories.includes(name))
if (unknownStory !== undefined) {
  await server?.stop()
  refuse(`not a story: ${unknownStory}. The stories are: ${allStories.join(', ')}`)
}
try {
  const simulate = options['typed-late']
    ? (await import('./typing-date.ts')).compareTimelyAndLateDataEntry
    : (await import('./simulate.ts')).simulate
  for (let seed = options.first; seed <= options.last; seed++) {
    const before = process.cpuUsage()
    const outcome = await simulate({
      seed,
      years: options.years,
      storyNames: options.story ?? allStories,
      everyNight: options['every-night'],
      keepsGoing: options['keep-going'],
    })
    const {user, system} = process.cpuUsage(before)
    report(seed, outcome, Math.round((user + system) / 1e6))
    if (outcome.failures.length > 0) process.exitCode = 1
  }
} finally {
  await server?.stop()
}
