// `npm test [names]` and `npm run test:all [names]`. CONTRIBUTING.md says what each of them runs.
import {spawn} from 'node:child_process'
import {mkdirSync, rmSync, writeFileSync} from 'node:fs'
import {availableParallelism, totalmem} from 'node:os'
import {join, normalize, resolve} from 'node:path'
import {parseArgs} from 'node:util'
import '#lib/polyfills.ts'
import {installed} from './support/installed.ts'
import {type Outcome, outcomeOf, summary} from './support/outcome.ts'
import {readRecords, redundantOnServer} from './support/statements.ts'
import {allTestFiles, importersOf, isNamed} from './support/test-files.ts'

const {values: options, positionals: names} = parseArgs({
  options: {all: {type: 'boolean'}, 'after-quick': {type: 'boolean'}},
  allowPositionals: true,
})
// the same Node.js on every machine; `node-24.ts` tries the oldest
process.env.MUKDA_NODE ??= 'bundled'
const begun = performance.now()
const bin = (name: string) => join('node_modules', '.bin', name)
const records = join('node_modules', '.cache', 'mukda-test', 'statements')

/** Tests also wait for other programs, so there are more processes than cores. Each may take a gigabyte. */
const atOnce = Math.max(1, Math.min(availableParallelism() + 1, Math.floor(totalmem() / 1.5e9)))

type Job = {title: string; command: string; args: string[]; env?: Record<string, string>}

const outcomes: Outcome[] = []

/** Runs a command and shows what it printed once it has ended, so that what runs beside it does not mix in. */
function run({title, command, args, env}: Job, place: number): Promise<void> {
  const from = performance.now()
  return new Promise((done) => {
    const child = spawn(command, args, {env: {...process.env, FORCE_COLOR: '0', TEST_PLACE: String(place), ...env}})
    let out = ''
    const print = (chunk: unknown) => {
      out += chunk
    }
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', print)
    child.on('error', print)
    child.on('close', (code) => {
      outcomes.push(outcomeOf(title, out, code ?? 1))
      process.stdout.write(`\n── ${title}: ${Math.round((performance.now() - from) / 1000)} s\n${out}`)
      done()
    })
  })
}

const free = Array.from({length: atOnce}, (_, place) => place)
const waiting: ((place: number) => void)[] = []

/** Runs a job as soon as a place is free, in the order of the calls. */
async function start(job: Job): Promise<void> {
  const place = free.shift() ?? (await new Promise<number>((take) => waiting.push(take)))
  await run(job, place)
  const next = waiting.shift()
  if (next) next(place)
  else free.push(place)
}

function skip(title: string, packages: string): void {
  process.stdout.write(`\n── ${title}: skipped. Install it with: apt-get install ${packages}\n`)
  const failed = options.all && process.env.CI === 'true' ? [`${title} is not installed`] : []
  outcomes.push({title, passed: 0, skipped: 1, failed, times: []})
}

const common = {
  NODE_ENV: 'test',
  // many processes load the whole program; a shared cache of compiled code halves the time that takes
  NODE_COMPILE_CACHE: resolve('node_modules', '.cache', 'mukda'),
  TZ: 'America/New_York',
}

const dealt = (files: string[], count: number): string[][] =>
  Array.from({length: count}, (_, part) => files.filter((_, at) => at % count === part))

/**
 * Splits files among few processes, because loading the program and warming it up take longer than most tests. Of very
 * many, a fifth is left for short parts at the end, so that no core is idle while a long one ends.
 */
function partsOf(files: string[]): string[][] {
  // tests on the example province take longest
  const long = importersOf('test/support/example.ts', files)
  const first = [...long, ...files.filter((file) => !long.includes(file))]
  const last = files.length > 100 ? first.splice(-Math.ceil(files.length / 5)) : []
  return [...dealt(first, Math.min(atOnce, Math.ceil(first.length / 8))), ...dealt(last, Math.ceil(last.length / 30))]
}

function together(title: string, files: string[], env: Record<string, string> = {}) {
  const jobs = partsOf(files).map((part, at, {length}) => ({
    title: length > 1 ? `${title}, part ${at + 1} of ${length}` : title,
    command: bin('ava'),
    args: ['test/together.ts'],
    env: {...common, ...env, TEST_FILES: part.join(' ')},
  }))
  return Promise.all(jobs.map(start))
}

const everyFile = allTestFiles()
const unknown = names.filter((name) => !everyFile.some((file) => isNamed(file, name)))
if (unknown.length > 0) {
  process.stderr.write(`No folder or test file below test/ is called ${unknown.join(' or ')}.\n`)
  process.exit(2)
}
const isWhole = names.length === 0
const chosen = everyFile.filter((file) => isWhole || names.some((name) => isNamed(file, name)))
const inBrowser = importersOf('test/browser/browser.ts', chosen)
const inNode = chosen.filter((file) => !inBrowser.includes(file))
const quickWalk = normalize('test/browser/plain-pages.test.ts')
// a browser test that is asked for by its path, or as `browser`, runs in `npm test` too
const isQuick = (file: string) => (isWhole ? file === quickWalk : names.some((name) => /browser/.test(name)))

async function browser(files: string[]): Promise<unknown> {
  if (files.length === 0) return
  if (!installed('chromium-headless-shell') && !installed('chromium'))
    return skip('browser', 'chromium-headless-shell fonts-thai-tlwg')
  // the walks through all pages take longest, so they begin first and by themselves
  const walks = importersOf('test/browser/every-page.ts', files)
  const others = files.filter((file) => !walks.includes(file))
  return Promise.all([...walks.map((file) => together(file, [file])), together('browser', others)])
}

const waysBack = async () => isWhole && together('ways back', ['test/ways-back-used.ts'], {TEST_FORM_WRITES: records})

function quick(): Promise<unknown> {
  rmSync(records, {recursive: true, force: true})
  mkdirSync(records, {recursive: true})
  return Promise.all([
    start({title: 'types', command: bin('tsc'), args: ['-p', '.', '--singleThreaded'], env: {GOGC: '800'}}),
    start({title: 'style', command: bin('biome'), args: ['check', '--error-on-warnings']}),
    start({title: 'unused code', command: bin('knip'), args: []}),
    browser(inBrowser.filter(isQuick)),
    together('embedded database', inNode, {TEST_SLOW: 'skip', TEST_RECORDS: records}).then(waysBack),
  ])
}

/** @param recorded ends when the embedded tests have said which statements each of them sends */
async function mariadb(recorded: unknown): Promise<void> {
  const files = importersOf('test/support/database.ts', inNode)
  if (files.length === 0) return
  if (!installed('mariadbd')) return skip('MariaDB', 'mariadb-server')
  await recorded
  const redundant = join(records, 'redundant.json')
  writeFileSync(
    redundant,
    JSON.stringify(redundantOnServer(readRecords(records).filter(({file}) => files.includes(file)))),
  )
  const server = await (await import('./support/mariadb.ts')).privateServer()
  const env = {TEST_DATABASE_SERVER: server.address, TEST_DATABASE_SOCKET: server.socket, TEST_SKIP: redundant}
  await together('MariaDB', files, env).finally(server.stop)
}

function rest(recorded: unknown): Promise<unknown> {
  if (!installed('soffice') || !installed('pdftotext'))
    skip('papers in Word', 'libreoffice-writer poppler-utils fonts-thai-tlwg')
  const script = (title: string, ...args: string[]) => isWhole && start({title, command: process.execPath, args})
  mkdirSync(records, {recursive: true})
  const slow = together('slow tests', importersOf('test/support/slow.ts', inNode), {
    TEST_SLOW: 'only',
    TEST_RECORDS: records,
  })
  return Promise.all([
    slow,
    browser(inBrowser.filter((file) => !isQuick(file))),
    script('package', 'test/package.ts'),
    installed('micromamba')
      ? script('Node.js 24', 'test/node-24.ts')
      : process.stdout.write('\n── Node.js 24: skipped. It needs micromamba.\n'),
    mariadb(Promise.all([recorded, slow])),
  ])
}

const first = options['after-quick'] ? undefined : quick()
await Promise.all([first, options.all && rest(first)])
process.stdout.write(summary(outcomes, performance.now() - begun))
process.exitCode = outcomes.some(({failed}) => failed.length > 0) ? 1 : 0
