// `npm test [names]`, `npm run test:all [names]` and `npm run coverage`. CONTRIBUTING.md says what each of them runs.
import {existsSync, mkdirSync, rmSync, writeFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import {parseArgs} from 'node:util'
import '#lib/polyfills.ts'
import {imageOf} from './support/example-image.ts'
import {installed} from './support/installed.ts'
import {summary} from './support/outcome.ts'
import {readRecords, recordedTests, recordsFolder} from './support/records.ts'
import {atOnce, outcomes, start} from './support/services/job-pool.ts'
import {redundantOnServer} from './support/statements.ts'
import {allTestFiles, importersOf, isNamed} from './support/test-files.ts'

const {values: options, positionals: names} = parseArgs({
  options: {
    all: {type: 'boolean'},
    mysql: {type: 'boolean'},
    'after-quick': {type: 'boolean'},
    shard: {type: 'string', default: '1/1'},
    'after-shards': {type: 'boolean'},
  },
  allowPositionals: true,
})
// the same Node.js on every machine; `node-24.ts` tries the oldest
process.env.MUKDA_NODE ??= 'bundled'
// code from the cache has no counters for its branches
if (process.env.NODE_V8_COVERAGE) process.env.NODE_DISABLE_COMPILE_CACHE = '1'
const begun = performance.now()

function refuse(message: string): never {
  process.stderr.write(`${message}\n`)
  process.exit(2)
}

const everyFile = allTestFiles()
const unknown = names.filter((name) => !everyFile.some((file) => isNamed(file, name)))
if (unknown.length > 0) refuse(`No folder or test file below test/ is called ${unknown.join(' or ')}.`)
const [shard = 0, shards = 0] = /^(\d+)\/(\d+)$/.exec(options.shard)?.slice(1).map(Number) ?? []
if (shard < 1 || shard > shards) refuse('Name a shard as in --shard 2/4.')

const dealt = (files: string[], count: number): string[][] =>
  Array.from({length: count}, (_, part) => files.filter((_, at) => at % count === part))
const ofShard = (files: string[]) => dealt(files, shards)[shard - 1] ?? []

const isWhole = names.length === 0
const isQuickTier = isWhole && !options.all && !options.mysql
const chosen = ofShard(everyFile.filter((file) => isWhole || names.some((name) => isNamed(file, name))))
const inBrowser = importersOf('test/browser/browser.ts', chosen)
const inNode = chosen.filter((file) => !inBrowser.includes(file))

const byApt = (packages: string) => `Install it with: apt-get install ${packages}`

function skip(title: string, advice: string): void {
  process.stdout.write(`\n── ${title}: skipped. ${advice}\n`)
  const failed = options.mysql || (options.all && process.env.CI === 'true') ? [`${title} is not installed`] : []
  outcomes.push({title, passed: 0, skipped: 1, failed, times: []})
}

const common = {
  NODE_ENV: 'test',
  // many processes load the whole program; a shared cache of compiled code halves the time that takes
  NODE_COMPILE_CACHE: resolve('node_modules', '.cache', 'mukda'),
  TZ: 'America/New_York',
}

/** Windows takes 32,767 characters in a variable. */
const maxFilesInPart = 400

/** Splits files among few processes, because loading the program and warming it up take longer than most tests. */
function partsOf(files: string[]): string[][] {
  // these come last, so that nobody waits while the provinces are built
  const last = importersOf('test/support/example.ts', files)
  const count = Math.max(Math.min(atOnce, Math.ceil(files.length / 8)), Math.ceil(files.length / maxFilesInPart))
  return dealt([...files.filter((file) => !last.includes(file)), ...last], count)
}

function together(title: string, files: string[], env: Record<string, string> = {}) {
  const jobs = partsOf(files).map((part, at, {length}) => ({
    title: length > 1 ? `${title}, part ${at + 1} of ${length}` : title,
    args: ['node_modules/ava/entrypoints/cli.mjs', 'test/together.ts'],
    env: {...common, ...env, TEST_FILES: part.join(' ')},
  }))
  return Promise.all(jobs.map(start))
}

const embedded = (files: string[], tier: 'quick' | 'rest' | '') =>
  together('embedded database', files, {TEST_TIER: tier, TEST_RECORDS: recordsFolder})

const wholeRun = () => together('all tests together', ['test/whole-run.ts'])

async function browser(): Promise<unknown> {
  if (inBrowser.length === 0) return
  if (!installed('chromium-headless-shell') && !installed('chromium'))
    return skip('browser', byApt('chromium-headless-shell fonts-thai-tlwg'))
  // the walks through all pages take longest, so they begin first and by themselves
  const walks = importersOf('test/browser/every-page.ts', inBrowser)
  const others = inBrowser.filter((file) => !walks.includes(file))
  return Promise.all([...walks.map((file) => together(file, [file])), together('browser', others)])
}

/** Needs the records of the embedded tests, which say what statements each of them sends. */
async function mariadb(): Promise<void> {
  const files = importersOf('test/support/database.ts', inNode)
  if (files.length === 0) return
  if (!installed('mariadbd')) return skip('MariaDB', byApt('mariadb-server'))
  const redundant = join(recordsFolder, 'redundant.json')
  // a test that never runs on MariaDB cannot stand in for another one there
  const tests = recordedTests().filter(({file, once}) => !once && files.includes(file))
  writeFileSync(redundant, JSON.stringify(redundantOnServer(tests)))
  const server = await (await import('./support/servers/mariadb.ts')).privateServer()
  const env = {TEST_DATABASE_SERVER: server.address, TEST_DATABASE_SOCKET: server.socket, TEST_SKIP: redundant}
  await together('MariaDB', files, env).finally(server.stop)
}

/** Where MySQL differs from MariaDB, and a few tests that send many statements: three minutes at most. */
const mysqlPart = [
  ...['cached-query', 'columns', 'changes-at-once', 'insert-many', 'server-guide', 'server-tls'].map(
    (name) => `core/db/${name}`,
  ),
  'core/transaction',
  'backup/backup',
  'personnel/import-moves',
  'released-data',
]

async function mysql(): Promise<void> {
  const wanted = inNode.filter((file) => options.mysql || mysqlPart.some((name) => isNamed(file, name)))
  const files = importersOf('test/support/database.ts', wanted)
  if (files.length === 0) return
  const {mysqld, privateServer} = await import('./support/servers/mariadb.ts')
  if (!mysqld || !existsSync(mysqld))
    return skip(
      'MySQL',
      'Run .ci/packages with micromamba, or set TEST_MYSQLD to the full path of your own mysqld 8.4.',
    )
  const server = await privateServer([], true)
  const env = {TEST_DATABASE_SERVER: server.address, TEST_DATABASE_SOCKET: server.socket, TEST_SERVER_KIND: 'MySQL'}
  await together('MySQL', files, env).finally(server.stop)
}

function installations(): Promise<unknown> {
  const isUnix = process.platform !== 'win32'
  const needs = [
    {script: 'test/package.ts', what: 'Git and a Unix', isThere: isUnix && installed('git')},
    {script: 'test/windows-clone.ts', what: 'Git', isThere: installed('git')},
    {script: 'test/node-24.ts', what: 'micromamba and a Unix', isThere: isUnix && installed('micromamba')},
  ]
  for (const {script, what, isThere} of needs)
    if (!isThere) process.stdout.write(`\n── ${script}: skipped. It needs ${what}.\n`)
  const scripts = needs.flatMap(({script, isThere}) => (isThere ? script : []))
  return Promise.all(ofShard(scripts).map((script) => start({title: script, args: [script], isShort: true})))
}

function everything(): Promise<unknown> {
  if (!installed('soffice') || !installed('pdftotext'))
    skip('papers in Word', byApt('libreoffice-writer poppler-utils fonts-thai-tlwg'))
  const recorded = embedded(inNode, options['after-quick'] && isWhole ? 'rest' : '')
  return Promise.all([
    browser(),
    isWhole && installations(),
    recorded.then(mariadb),
    recorded.then(mysql),
    isWhole && shards === 1 && recorded.then(wholeRun),
  ])
}

function tests(): Promise<unknown> {
  if (!options['after-quick']) rmSync(recordsFolder, {recursive: true, force: true})
  mkdirSync(recordsFolder, {recursive: true})
  // a build that fails is reported by the tests that need it
  if (isWhole) void Promise.allSettled([imageOf('example'), imageOf('province')])
  process.stdout.write(`Loading ${chosen.length} test files.\n`)
  if (options.mysql) return mysql()
  if (options.all) return everything()
  // the browser's files are loaded only to count their tests
  if (isQuickTier) return embedded(chosen, 'quick')
  return Promise.all([
    embedded(inNode, ''),
    (inNode.length === 0 || names.some((name) => /browser/.test(name))) && browser(),
  ])
}

await (options['after-shards'] ? wholeRun() : tests())
process.stdout.write(summary(outcomes, performance.now() - begun))
if (isQuickTier)
  process.stdout.write(
    `${readRecords('deferred').length} more tests, MariaDB and MySQL are left to \`npm run test:all\`.\n`,
  )
process.exitCode = outcomes.some(({failed}) => failed.length > 0) ? 1 : 0
