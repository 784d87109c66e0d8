// The port is opened first, so the modules are loaded only afterwards: with cold caches that takes seconds.
import {once} from 'node:events'
import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import {Worker} from 'node:worker_threads'
import {type Config, ConfigError, type Deps, readConfig} from '#core'
import {systemClock} from '#lib'
import {fingerprintOf, remove, startAfresh, writeOnce} from './demo-copy.ts'
import {listen, urlOf} from './listen.ts'
import {type Progress, preparingApp} from './preparing.routes.ts'
import {loadEnvironment, runOrExit} from './start.ts'

/** The legal day in the demo, unless `TODAY` says otherwise: within fiscal year 2570. */
const exampleDay = '2027-01-15'

/** The first day of that year. The tests write the example as of both days, so any other can fall back on them. */
const firstDay = '2026-10-01'

/** Lies beside the database, and holds the last day for which it was written or caught up. */
const dayFile = 'day'

// Unknown options have always been ignored.
const {values: options} = parseArgs({options: {dev: {type: 'boolean'}, lang: {type: 'string'}}, strict: false})

/** For `npm run dev`, which keeps its data. */
const isDev = options.dev === true

let progress: Progress = {step: 'database', percent: 0}

await runOrExit(start, {showsStack: isDev})
if (isDev) {
  // `dev.ts` asks for a restart by closing the channel. Unlike a signal, that works on Windows and cuts no migration short.
  if (process.connected) await once(process, 'disconnect')
  process.emit('SIGINT')
}

async function start(): Promise<void> {
  const {lang: demoLang = 'th'} = options
  if (demoLang !== 'th' && demoLang !== 'en') throw new ConfigError(['--lang must be followed by th or en'])
  const input = loadEnvironment()
  const {DATABASE_URL: _own, SECRET_FILE: _secret, MIGRATION_DATABASE_URL: _owner, PROCESSES: _many, ...others} = input
  const configIn = (folder: string) =>
    readConfig({LOG_LEVEL: 'warn', TODAY: exampleDay, ...others, DATA_DIR: folder}, {demo: true, demoLang})
  // a folder of its own inside the data folder, so that an office's own data are never overwritten
  const folderName = `${isDev ? 'dev' : 'demo'}${demoLang === 'en' ? '-en' : ''}`
  const config = configIn(join(input.DATA_DIR || 'data', folderName))
  const today = config.today ?? systemClock().today()
  process.umask(0o077)
  const server = await listen(config, preparingApp(config, () => progress).callback())
  const write = (folder: string) => {
    process.stdout.write('Mukda: preparing the example province. Later starts skip this.\n')
    // not on standard output, whose first address tells programs that the demo is ready
    process.stderr.write(`You can open ${urlOf(config, server)} already.\n`)
    return writeProvince(configIn(folder), today)
  }
  if (isDev) await writeOnce(config.dataDir, write)
  else await startAfresh(config.dataDir, fingerprintOf(join(import.meta.dirname, '..', '..'), today), write)
  progress = {step: 'opening', percent: 100}
  const {serve} = await import('./serve.ts')
  const url = await serve(config, {listening: server, beforeJobs: catchUp})
  process.stdout.write(`\nOpen ${url} and choose who you are.\n`)
}

async function writeProvince(config: Config, today: string): Promise<void> {
  const failure = await runWorker({...config, today})
  if (!failure) return writeFileSync(join(config.dataDir, dayFile), today)
  // time can pass after the example was written, but what it did on a later day cannot be undone
  const fallback = today < exampleDay ? firstDay : exampleDay
  if (today === fallback) throw failure
  // the stories obey the law, and on a distant day their people are not yet appointed or have retired
  process.stderr.write(
    `The example cannot be written as of ${today} (${failure.message}). Taking that of ${fallback}.\n`,
  )
  await remove(config.dataDir)
  return writeProvince(config, fallback)
}

/** Also after a failure it waits until the thread has ended, because Windows neither moves nor removes open files. */
function runWorker(config: Config): Promise<Error | undefined> {
  const env = {...process.env, MUKDA_EXAMPLE_LANG: config.demoLang}
  const worker = new Worker(new URL('./demo.worker.ts', import.meta.url), {workerData: config, env})
  let failure: Error | undefined
  worker.on('message', ({step, at, of}: {step: string; at: number; of: number}) => {
    progress = {step, percent: Math.round((100 * at) / (of + 1))}
    process.stdout.write(`  ${at}/${of} ${step}\n`)
  })
  worker.on('error', (error: Error) => {
    failure = error
  })
  return new Promise((resolve) => worker.on('exit', () => resolve(failure)))
}

/** Nights come by the real clock, so a change of `TODAY` would pass without one. */
async function catchUp(deps: Deps): Promise<void> {
  const file = join(deps.config.dataDir, dayFile)
  const today = deps.clock.today()
  if (readFileSync(file, 'utf8') === today) return
  const {planNightNow} = await import('#services/jobs')
  await planNightNow(deps)
  writeFileSync(file, today)
  process.stdout.write(`The day is now ${today}: the nightly jobs are catching up.\n`)
}
