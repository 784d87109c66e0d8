// Starts the demo. The port is opened before the modules are loaded, because loading takes seconds with cold caches.
import {once} from 'node:events'
import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import {Worker} from 'node:worker_threads'
import {type Config, ConfigError, type Deps, readConfig} from '#core'
import {systemClock} from '#lib'
import {calculateDemoFingerprint, prepareFolderOnce, removeRecursively, resetDemoData} from './demo-copy.ts'
import {getServerUrl, startHttpServer} from './listen.ts'
import {exitOnUncaughtError} from './log.ts'
import {createDemoProgressApp, type DemoProgress} from './preparing.routes.ts'
import {loadEnvironment, runOrExit} from './start.ts'

/** The date that the demo treats as today, unless `TODAY` overrides it. It falls in fiscal year 2570. */
const exampleDay = '2027-01-15'

/**
 * The first day of fiscal year 2570. If the demo data cannot be generated for the requested date, it is generated for
 * this date or for `exampleDay` instead. Tests cover both dates.
 */
const firstDay = '2026-10-01'

/** The file beside the database that stores the date up to which the demo data was generated or updated. */
const dayFile = 'day'

// Unknown options are ignored, for backward compatibility.
const {values: options} = parseArgs({options: {dev: {type: 'boolean'}, lang: {type: 'string'}}, strict: false})

/** True when started by `npm run dev`, which keeps its data between starts. */
const isDev = options.dev === true

let progress: DemoProgress = {step: 'database', percent: 0}

exitOnUncaughtError()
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
  // The demo uses its own subfolder of the data folder, so that an office's real data is never overwritten.
  const folderName = `${isDev ? 'dev' : 'demo'}${demoLang === 'en' ? '-en' : ''}`
  const config = configIn(join(input.DATA_DIR || 'data', folderName))
  const today = config.today ?? systemClock().today()
  process.umask(0o077)
  const server = await startHttpServer(config, createDemoProgressApp(config, () => progress).callback())
  const write = (folder: string) => {
    process.stdout.write('Mukda: preparing the example province. Later starts skip this.\n')
    // Write to standard error, because scripts take the first URL on standard output as the sign that the demo is
    // ready.
    process.stderr.write(`You can open ${getServerUrl(config, server)} already.\n`)
    return writeProvince(configIn(folder), today)
  }
  if (isDev) await prepareFolderOnce(config.dataDir, write)
  else
    await resetDemoData(config.dataDir, calculateDemoFingerprint(join(import.meta.dirname, '..', '..'), today), write)
  progress = {step: 'opening', percent: 100}
  const {serve} = await import('./serve.ts')
  const url = await serve(config, {listening: server, beforeJobs: catchUpNightlyJobs})
  process.stdout.write(`\nOpen ${url} and choose who you are.\n`)
}

async function writeProvince(config: Config, today: string): Promise<void> {
  const failure = await runWorker({...config, today})
  if (!failure) return writeFileSync(join(config.dataDir, dayFile), today)
  // Generating the demo data for today failed, so retry with a fixed date, preferably an earlier one. Data for an
  // earlier date can be brought up to date, but data for a later date would contain future events.
  const fallback = today < exampleDay ? firstDay : exampleDay
  if (today === fallback) throw failure
  // The demo data goes through the real legal checks. Generating it for a distant date can therefore fail, because its
  // fictional officials are not yet appointed or have already retired.
  process.stderr.write(
    `The example cannot be written as of ${today} (${failure.message}). Taking that of ${fallback}.\n`,
  )
  await removeRecursively(config.dataDir)
  return writeProvince(config, fallback)
}

/**
 * Generates the example in a worker thread and returns its error, if any. Always waits for the thread to exit, because
 * Windows cannot move or remove open files.
 */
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

/**
 * Runs the nightly jobs if `TODAY` has changed. They are scheduled by the real clock, so they would otherwise not run
 * for the new date.
 */
async function catchUpNightlyJobs(deps: Deps): Promise<void> {
  const file = join(deps.config.dataDir, dayFile)
  const today = deps.clock.today()
  if (readFileSync(file, 'utf8') === today) return
  const {scheduleNightlyJobsNow} = await import('#services/jobs')
  await scheduleNightlyJobsNow(deps)
  writeFileSync(file, today)
  process.stdout.write(`The day is now ${today}: the nightly jobs are catching up.\n`)
}
