// `npm test [names]`, `npm run test:all [names]` and `npm run coverage`. docs/developing/tests.md describes them.
import {existsSync, mkdirSync, rmSync} from 'node:fs'
import {resolve} from 'node:path'
import {parseArgs} from 'node:util'
import {loadPrebuiltExampleDatabase} from '../support/example/example-image.ts'
import {findInstalledProgram} from '../support/system/installed.ts'
import {type FileInPart, readFailedFiles} from './failed-files.ts'
import {maxParallelProcesses, runInPool, testJobOutcomes} from './job-pool.ts'
import {formatTestSummary} from './outcome.ts'
import {findMariadbSuitePart, findSuitePart, isDatabaseTestFile, type TestSuitePart, testSuiteParts} from './parts.ts'
import {runRecordsFolder} from './records.ts'
import {allTestFiles, matchesTestSelector} from './test-files.ts'

const {values: options, positionals: names} = parseArgs({
  options: {
    all: {type: 'boolean'},
    part: {type: 'string', multiple: true},
    failed: {type: 'boolean'},
    mysql: {type: 'boolean'},
    'after-quick': {type: 'boolean'},
    shard: {type: 'string', default: '1/1'},
    'after-shards': {type: 'boolean'},
  },
  allowPositionals: true,
})
// Uses the same Node.js version on every machine.
process.env.MUKDA_NODE ??= 'bundled'
// Coverage needs the compile cache off, because cached code has no branch counters.
if (process.env.NODE_V8_COVERAGE) process.env.NODE_DISABLE_COMPILE_CACHE = '1'
const begun = performance.now()

function refuse(message: string): never {
  process.stderr.write(`${message}\n`)
  process.exit(2)
}

const everyFile = allTestFiles()
const unknown = names.filter((name) => !everyFile.some((file) => matchesTestSelector(file, name)))
if (unknown.length > 0) refuse(`No folder or test file below test/ is called ${unknown.join(' or ')}.`)
const [shard = 0, shards = 0] = /^(\d+)\/(\d+)$/.exec(options.shard)?.slice(1).map(Number) ?? []
if (shard < 1 || shard > shards) refuse('Name a shard as in --shard 2/4.')

const dealt = <File>(files: File[], count: number): File[][] =>
  Array.from({length: count}, (_, part) => files.filter((_, at) => at % count === part))
const ofShard = <File>(files: File[]) => dealt(files, shards)[shard - 1] ?? []

const failedBefore = options.failed ? readFailedFiles() : undefined
const isWhole = names.length === 0 && !failedBefore
const chosen = ofShard(
  everyFile.filter((file) => names.length === 0 || names.some((name) => matchesTestSelector(file, name))),
)

const embeddedParts: TestSuitePart[] = ['quick', 'embedded', 'modules', 'slow']
const browserParts: TestSuitePart[] = ['browser-main', 'browser-rest', 'every-page']

const parsePart = (name: string): TestSuitePart =>
  testSuiteParts.find((part) => part === name) ??
  refuse(`There is no part ${name}. The parts are: ${testSuiteParts.join(', ')}.`)

function requestedParts(): readonly TestSuitePart[] {
  if (options.part) return options.part.flatMap((list) => list.split(',')).map(parsePart)
  if (options.mysql) return ['mysql']
  if (failedBefore) return testSuiteParts.filter((part) => failedBefore.some((failure) => failure.part === part))
  if (options.all) return testSuiteParts.filter((part) => part !== 'quick' || !options['after-quick'])
  if (isWhole) return ['quick']
  const wantsBrowser =
    names.some((name) => /browser/.test(name)) || chosen.every((file) => matchesTestSelector(file, 'browser'))
  const wantsGalera = chosen.every((file) => file.endsWith('.galera.test.ts'))
  return wantsGalera ? ['galera'] : [...embeddedParts, ...(wantsBrowser ? browserParts : [])]
}

const parts = requestedParts()

const hasFailed = ({file, part}: FileInPart) =>
  failedBefore?.some((failure) => failure.file === file && failure.part === part) ?? false

const isRequested = (each: FileInPart) => parts.includes(each.part) && (!failedBefore || hasFailed(each))

/** Lists the selected test files that belong to a part in `candidates`, if that part was requested for this run. */
function filesOf(
  candidates: TestSuitePart[],
  findPart: (file: string) => TestSuitePart | undefined = findSuitePart,
): FileInPart[] {
  return chosen.flatMap((file) => {
    const part = findPart(file)
    return part && candidates.includes(part) && isRequested({file, part}) ? {file, part} : []
  })
}

const byApt = (packages: string) => `Install it with: apt-get install ${packages}`

function skip(title: string, advice: string): void {
  process.stdout.write(`\n── ${title}: skipped. ${advice}\n`)
  const failed = options.mysql || (options.all && process.env.CI === 'true') ? [`${title} is not installed`] : []
  testJobOutcomes.push({title, passed: 0, skipped: 1, failed, times: []})
}

const common = {
  NODE_ENV: 'test',
  // Many processes load the whole program, and a shared compile cache halves their loading time.
  NODE_COMPILE_CACHE: resolve('node_modules', '.cache', 'mukda'),
  TZ: 'America/New_York',
  TEST_FEW_RUNS: parts.includes('slow') ? '' : '1',
}

/** Keeps `TEST_FILES` within the Windows limit of 32,767 characters per environment variable. */
const maxFilesInProcess = 400

/** Splits files among few processes, because loading the program and warming it up take longer than most tests. */
function splitAmongProcesses(files: FileInPart[]): FileInPart[][] {
  const count = Math.max(
    Math.min(maxParallelProcesses, Math.ceil(files.length / 8)),
    Math.ceil(files.length / maxFilesInProcess),
  )
  return dealt(files, count)
}

function together(title: string, files: FileInPart[], env: Record<string, string> = {}) {
  const jobs = splitAmongProcesses(files).map((share, at, {length}) => ({
    title: length > 1 ? `${title}, process ${at + 1} of ${length}` : title,
    args: ['node_modules/ava/entrypoints/cli.js', 'test/runner/together.ts'],
    files: share,
    env: {...common, ...env, TEST_FILES: share.map(({file}) => file).join(' ')},
  }))
  return Promise.all(jobs.map(runInPool))
}

const wholeRunFile: FileInPart = {file: 'test/runner/whole-run.ts', part: 'embedded'}
const wholeRun = () => together('all tests together', [wholeRunFile])

async function embedded(): Promise<void> {
  const files = filesOf(embeddedParts)
  if (options.all && filesOf(['slow']).length > 0) {
    if (!(findInstalledProgram('soffice') && findInstalledProgram('pdftotext')))
      skip('papers in Word', byApt('libreoffice-writer poppler-utils fonts-thai-tlwg'))
    if (!findInstalledProgram('nginx')) skip('proxy logs', byApt('nginx'))
  }
  const hasAllRecords =
    parts.includes('embedded') && parts.includes('modules') && (parts.includes('quick') || options['after-quick'])
  // Only a whole run starts new records, so that `--failed` can add to those of the last whole run.
  if (isWhole && parts.includes('quick')) rmSync(runRecordsFolder, {recursive: true, force: true})
  mkdirSync(runRecordsFolder, {recursive: true})
  await together('embedded database', files, {TEST_RECORDS: runRecordsFolder})
  if ((hasAllRecords && isWhole && shards === 1) || hasFailed(wholeRunFile)) await wholeRun()
}

async function browser(): Promise<unknown> {
  if (filesOf(browserParts).length === 0) return
  if (!findInstalledProgram('chromium-headless-shell') && !findInstalledProgram('chromium'))
    return skip('browser', byApt('chromium-headless-shell fonts-thai-tlwg'))
  const needsFirefox = filesOf(browserParts).some(({file}) => file === 'test/browser/firefox.test.ts')
  if (needsFirefox && !findInstalledProgram('firefox-esr')) skip('Firefox', byApt('firefox-esr'))
  // The tests that visit every page take longest, so they start first, each in its own process.
  const walks = filesOf(['every-page']).map((walk) => together(walk.file, [walk]))
  return Promise.all([...walks, together('browser', filesOf(['browser-main', 'browser-rest']))])
}

async function mariadb(): Promise<void> {
  const files = filesOf(['mariadb-main', 'mariadb-rest'], findMariadbSuitePart)
  if (files.length === 0) return
  if (!findInstalledProgram('mariadbd')) return skip('MariaDB', byApt('mariadb-server'))
  const server = await (await import('../support/databases/servers/mariadb.ts')).startTestDatabaseServer()
  const env = {TEST_DATABASE_SERVER: server.address, TEST_DATABASE_SOCKET: server.socket, TEST_FEW_RUNS: '1'}
  await together('MariaDB', files, env).finally(server.stop)
}

/** Runs the Galera cluster tests, which start their own servers. */
async function galera(): Promise<unknown> {
  const files = filesOf(['galera'])
  if (files.length === 0) return
  const {hasGalera} = await import('../support/databases/servers/galera.ts')
  return hasGalera ? together('Galera', files) : skip('Galera', byApt('mariadb-server galera-4 rsync lsof'))
}

/**
 * The tests that also run on MySQL: those where it differs from MariaDB, and a few that send many statements. They take
 * at most three minutes.
 */
const mysqlPart = [
  ...['cached-query', 'columns', 'changes-at-once', 'insert-many', 'server-guide', 'server-tls'].map(
    (name) => `core/db/${name}`,
  ),
  'core/transaction',
  'approvals/proposal-day',
  'backup/backup',
  'personnel/import-moves',
  'released-data',
]

async function mysql(): Promise<void> {
  const isWanted = (file: string) =>
    options.mysql || options.failed || mysqlPart.some((name) => matchesTestSelector(file, name))
  const files = filesOf(['mysql'], (file) => (isDatabaseTestFile(file) && isWanted(file) ? 'mysql' : undefined))
  if (files.length === 0) return
  const {mysqld, startTestDatabaseServer} = await import('../support/databases/servers/mariadb.ts')
  if (!mysqld || !existsSync(mysqld))
    return skip(
      'MySQL',
      'Run .ci/packages with micromamba, or set TEST_MYSQLD to the full path of your own mysqld 8.4.',
    )
  const server = await startTestDatabaseServer([], true)
  const env = {TEST_DATABASE_SERVER: server.address, TEST_DATABASE_SOCKET: server.socket, TEST_SERVER_KIND: 'MySQL'}
  await together('MySQL', files, {...env, TEST_FEW_RUNS: '1'}).finally(server.stop)
}

function installations(): Promise<unknown> {
  const isUnix = process.platform !== 'win32'
  const all: {part: TestSuitePart; what: string; isThere: unknown}[] = [
    {part: 'package', what: 'Git and a Unix', isThere: isUnix && findInstalledProgram('git')},
    {part: 'windows-clone', what: 'Git', isThere: findInstalledProgram('git')},
  ]
  const needs = all.map((each) => ({...each, file: `test/installations/${each.part}.ts`})).filter(isRequested)
  for (const {file, what, isThere} of needs)
    if (!isThere) process.stdout.write(`\n── ${file}: skipped. It needs ${what}.\n`)
  const jobs = ofShard(needs.filter(({isThere}) => isThere)).map(({file, part}) =>
    runInPool({title: file, args: [file], files: [{file, part}], isShort: true}),
  )
  return Promise.all(jobs)
}

function runParts(): Promise<unknown> {
  // Starts building the database images early. A failed build is reported by the tests that need it.
  if (isWhole && parts.includes('embedded'))
    void Promise.allSettled([loadPrebuiltExampleDatabase('example'), loadPrebuiltExampleDatabase('province')])
  process.stdout.write(`Running: ${parts.join(', ')}.\n`)
  return Promise.all([embedded(), browser(), mariadb(), mysql(), galera(), names.length === 0 && installations()])
}

if (failedBefore?.length === 0) {
  process.stdout.write('No test file failed when it last ran.\n')
  process.exit(0)
}
await (options['after-shards'] ? wholeRun() : runParts())
if (testJobOutcomes.length === 0) refuse('No test was selected.')
process.stdout.write(formatTestSummary(testJobOutcomes, performance.now() - begun))
if (isWhole && parts.join() === 'quick')
  process.stdout.write('These were the quick tests. `npm run test:all` runs all tests.\n')
process.exitCode = testJobOutcomes.some(({failed}) => failed.length > 0) ? 1 : 0
if (process.exitCode) process.stdout.write('`npm test -- --failed` runs the failed files again.\n')
