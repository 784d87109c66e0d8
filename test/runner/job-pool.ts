// Runs the processes of a test run, a few at a time, and prints each test's result as it arrives.
import {spawn} from 'node:child_process'
import {availableParallelism, totalmem} from 'node:os'
import {createInterface} from 'node:readline'
import {type FileInPart, rememberFailedFiles} from './failed-files.ts'
import {parseAvaOutput, type TestRunOutcome} from './outcome.ts'

/**
 * The number of parallel test processes. It exceeds the number of cores, because tests also wait for other programs. It
 * is limited by memory, because each process may use a gigabyte.
 */
export const maxParallelProcesses = Math.max(1, Math.min(availableParallelism() + 1, Math.floor(totalmem() / 1.5e9)))

/** A process to run. `args` are passed to Node.js, because Windows cannot start the scripts in `node_modules/.bin`. */
type Job = {title: string; args: string[]; files: FileInPart[]; env?: Record<string, string>; isShort?: boolean}

export const testJobOutcomes: TestRunOutcome[] = []

function run({title, args, files, env}: Job, place: number): Promise<void> {
  const from = performance.now()
  // A fixed TERM makes AVA print the same result symbols on every console.
  const own = {FORCE_COLOR: '0', TERM: 'xterm-256color', TEST_PLACE: String(place)}
  // Windows spells this variable `Path`, and a worker thread would not find it as `PATH`.
  const {PATH} = process.env
  const child = spawn(process.execPath, args, {env: {...process.env, PATH, ...own, ...env}})
  const lines: string[] = []
  for (const stream of [child.stdout, child.stderr])
    createInterface(stream).on('line', (line) => {
      lines.push(line)
      if (/^ {2}[✔✘]/.test(line)) process.stdout.write(`${line}\n`)
    })
  child.on('error', (error) => lines.push(String(error)))
  return new Promise((done) =>
    child.on('close', (code) => {
      const outcome = parseAvaOutput(title, lines.join('\n'), code ?? 1)
      testJobOutcomes.push(outcome)
      rememberFailedFiles(files, outcome.failedFiles ?? files.map(({file}) => file))
      // Print the report only when the process ends, so that it is not interleaved with other processes' output.
      const report = lines.filter((line) => !line.startsWith('  ✔')).join('\n')
      process.stdout.write(`\n── ${title}: ${Math.round((performance.now() - from) / 1000)} s\n${report}\n\n`)
      done()
    }),
  )
}

const free = Array.from({length: maxParallelProcesses}, (_, place) => place)
const waiting: ((place: number) => void)[] = []
const waitingShort: typeof waiting = []

/** Runs a job as soon as a slot is free, in the order of the calls. Short jobs run last, to fill idle cores. */
export async function runInPool(job: Job): Promise<void> {
  const place = free.shift() ?? (await new Promise<number>((take) => (job.isShort ? waitingShort : waiting).push(take)))
  await run(job, place)
  const next = waiting.shift() ?? waitingShort.shift()
  if (next) next(place)
  else free.push(place)
}
