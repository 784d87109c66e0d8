// Starts the demo. The port is opened before the modules are loaded, because loading takes seconds with cold caches.
import {once} from 'node:events'
import {existsSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import {type Config, ConfigError, type Deps, readConfig} from '#core'
import {systemClock} from '#lib'
import {calculateDemoFingerprint, emptyDemoFolder, prepareFolderOnce, resetDemoData} from './demo-copy.ts'
import {dayFile, exampleDay, unpackStoredExample, writeExample} from './demo-example.ts'
import {getServerUrl, startHttpServer} from './listen.ts'
import {exitOnUncaughtError} from './log.ts'
import {createDemoProgressApp, type DemoProgress} from './preparing.routes.ts'
import {loadEnvironment, runOrExit} from './start.ts'

/**
 * The first day of fiscal year 2570. If the demo data cannot be generated for the requested date, it is generated for
 * this date or for `exampleDay` instead. Tests cover both dates.
 */
const firstDay = '2026-10-01'

const options = readOptions()

/** True when started by `npm run dev`, which keeps its data between starts. */
const isDev = options.dev === true

/** Whether the stored example serves for a day. `--from-source` writes the example from `src/example` instead. */
const isStored = (day: string) => day === exampleDay && !options['from-source']

let progress: DemoProgress = {step: 'database', percent: 0}

exitOnUncaughtError()
await runOrExit(start, {showsStack: isDev})
if (isDev) {
  // `dev.ts` asks for a restart by closing the channel. Unlike a signal, that works on Windows and cuts no migration short.
  if (process.connected) await once(process, 'disconnect')
  process.emit('SIGINT')
}

/** Reads the command line. Wrong use exits with 2, as it does for every command. */
function readOptions() {
  try {
    const {values} = parseArgs({
      options: {dev: {type: 'boolean'}, 'from-source': {type: 'boolean'}, lang: {type: 'string', default: 'th'}},
    })
    if (values.lang !== 'th' && values.lang !== 'en') throw new Error('--lang must be followed by th or en')
    return {...values, demoLang: values.lang} as const
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\nThe demo's options are --lang th|en and --from-source.\n`)
    process.exit(2)
  }
}

async function start(): Promise<void> {
  const {demoLang} = options
  const input = loadEnvironment()
  const {DATABASE_URL: _own, SECRET_FILE: _secret, MIGRATION_DATABASE_URL: _owner, PROCESSES: _many, ...others} = input
  const configIn = (folder: string) =>
    readConfig({LOG_LEVEL: 'warn', TODAY: exampleDay, ...others, DATA_DIR: folder}, {demo: true, demoLang})
  // The demo uses its own subfolder of the data folder, so that an office's real data is never overwritten.
  const folderName = `${isDev ? 'dev' : 'demo'}${demoLang === 'en' ? '-en' : ''}`
  const config = configIn(join(input.DATA_DIR || 'data', folderName))
  const today = config.today ?? systemClock().today()
  assertNoOfficeData(config.dataDir)
  process.umask(0o077)
  const server = await startHttpServer(config, createDemoProgressApp(config, () => progress).callback())
  const prepare = (folder: string) => {
    if (!isStored(today)) {
      process.stdout.write('Mukda: preparing the example province. Later starts skip this.\n')
      // Write to standard error, because scripts take the first URL on standard output as the sign that the demo is
      // ready.
      process.stderr.write(`You can open ${getServerUrl(config, server)} already.\n`)
    }
    return prepareProvince(configIn(folder), today)
  }
  const root = join(import.meta.dirname, '..', '..')
  if (isDev) await prepareFolderOnce(config.dataDir, prepare)
  else if (isStored(today)) await prepare(config.dataDir)
  else await resetDemoData(config.dataDir, calculateDemoFingerprint(root, today), prepare)
  progress = {step: 'opening', percent: 100}
  const {serve} = await import('./serve.ts')
  const url = await serve(config, {listening: server, beforeJobs: catchUpNightlyJobs})
  process.stdout.write(`\nOpen ${url} and choose who you are.\n`)
}

/** Refuses a folder with a database that the demo did not make, because every start resets the folder. */
function assertNoOfficeData(folder: string): void {
  const has = (name: string) => existsSync(join(folder, name))
  if (!isDev && has('mukda.db') && !has(dayFile) && !has('prepared'))
    throw new ConfigError([`${folder} holds a database that the demo would overwrite. Move or delete that folder`])
}

async function prepareProvince(config: Config, today: string): Promise<void> {
  await emptyDemoFolder(config.dataDir)
  if (isStored(today)) return unpackStoredExample(config)
  try {
    await writeExample(config, today, ({step, at, of}) => {
      progress = {step, percent: Math.round((100 * at) / (of + 1))}
      process.stdout.write(`  ${at}/${of} ${step}\n`)
    })
  } catch (failure) {
    // The example goes through the real legal checks, so it can fail for a distant date, when its fictional officials
    // are not yet appointed or have already retired. Take a fixed date then, preferably an earlier one. Data for an
    // earlier date can be brought up to date, but data for a later date would contain future events.
    const fallback = today < exampleDay ? firstDay : exampleDay
    if (today === fallback) throw failure
    process.stderr.write(
      `The example cannot be written as of ${today} (${(failure as Error).message}). Taking that of ${fallback}.\n`,
    )
    await prepareProvince(config, fallback)
  }
}

/**
 * Runs the nightly jobs if `TODAY` has changed. The rules are then checked for the new date at once, and not only
 * in its night.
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
