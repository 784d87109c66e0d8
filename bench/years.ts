// Compares an office with ten years of records against one with a single year. It runs only on Linux; see
// docs/operating/performance.md for the method. Usage:
// `node bench/years.ts [night] [start] [pages] [saves] [backup] [--mariadb] [--officials 5000] [--page <pattern>]`
import {cpSync, mkdirSync, mkdtempDisposableSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import {openDatabase} from '#core'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {updateStatistics} from './copy-rows.ts'
import {median, reportBenchmark} from './ratio.ts'
import {comparedYears, embeddedDatabaseUrl, prepareOffice} from './years/offices.ts'
import {measurePages} from './years/pages.ts'
import {type BenchOffice, runProgram} from './years/program.ts'
import {measureSaves} from './years/saves.ts'
import {startOfficeServer} from './years/server.ts'

const limits = {page: 2, save: 1.5, start: 1.5, night: 3, memory: 1.5}

const {values: options, positionals} = parseArgs({
  options: {
    mariadb: {type: 'boolean'},
    officials: {type: 'string', default: '5000'},
    page: {type: 'string', default: ''},
  },
  allowPositionals: true,
})
const isChosen = (part: string) => positionals.length === 0 || positionals.includes(part)

const printLine = (line: string) => process.stdout.write(`${line}\n`)
const growthOf = ([oneYear = 0, tenYears = 0]: number[]) => tenYears / oneYear
const formatPair = ([oneYear = 0, tenYears = 0]: number[], unit: string) =>
  `${tenYears.toFixed(0)} against ${oneYear.toFixed(0)} ${unit}`

const report = (name: string, values: number[], unit: string, limit: number) =>
  reportBenchmark({name, ratio: growthOf(values), limit, atLeast: false, detail: formatPair(values, unit)})

const reportMemory = (during: string, usages: {megabytes: number}[]) =>
  report(
    `peak memory, ${during}`,
    usages.map(({megabytes}) => megabytes),
    'MB',
    limits.memory,
  )

await using resources = new AsyncDisposableStack()
const workFolder = resources.use(mkdtempDisposableSync(join(tmpdir(), 'mukda-years-'))).path
const databaseServer = options.mariadb
  ? resources.adopt(await startTestDatabaseServer(['--innodb-buffer-pool-size=1G']), ({stop}) => stop())
  : null
const databaseServerPids = databaseServer ? [Number(databaseServer.pid())] : []

/** Creates a data folder with the office's keys and an empty database. */
async function createEmptyOffice(office: BenchOffice, name: string): Promise<BenchOffice> {
  const dataDir = join(workFolder, name)
  mkdirSync(dataDir)
  cpSync(join(office.dataDir, 'secret'), join(dataDir, 'secret'))
  if (!databaseServer) return {...office, dataDir, databaseUrl: embeddedDatabaseUrl(dataDir)}
  await using admin = openDatabase(`${databaseServer.address}/mysql`)
  await admin.schema.createSchema(name).execute()
  return {...office, dataDir, databaseUrl: `${databaseServer.address}/${name}`}
}

async function backUpAndRestore(from: BenchOffice, to: BenchOffice, time: string) {
  const file = join(workFolder, 'office.backup')
  const backup = await runProgram(from, time, 'src/cli.ts', 'backup', file)
  const restore = await runProgram(to, time, 'src/cli.ts', 'restore', file)
  rmSync(file)
  return {backup, restore}
}

/** Copies a prepared office, so that every run starts from the same records. */
async function copyOffice(years: number): Promise<BenchOffice> {
  const prepared = await prepareOffice(years, Number(options.officials))
  const office = await createEmptyOffice(prepared, `years_${years}`)
  if (!databaseServer) {
    cpSync(prepared.dataDir, office.dataDir, {recursive: true})
    await runProgram(office, '00:30', 'src/cli.ts', 'migrate', '--no-copy')
    return office
  }
  await backUpAndRestore(prepared, office, '00:00')
  await using db = openDatabase(office.databaseUrl)
  await updateStatistics(db, ...(await db.introspection.getTables()).map(({name}) => name))
  return office
}

const offices = await Array.fromAsync(comparedYears, copyOffice)
const inEachOffice = <T>(measure: (office: BenchOffice, at: number) => Promise<T>) => Array.fromAsync(offices, measure)

async function compareNights(): Promise<void> {
  const nights = await inEachOffice((office) =>
    runProgram(office, '01:00', 'bench/years/night.ts', ...databaseServerPids.map(String)),
  )
  const msByJob = nights.map(({printed}): Record<string, number> => JSON.parse(printed))
  const totals = msByJob.map((times) => Object.values(times).reduce((sum, ms) => sum + ms, 0))
  report('the nightly jobs', totals, 'ms', limits.night)
  for (const [job] of Object.entries(msByJob[1] ?? {})
    .sort(([, one], [, other]) => other - one)
    .slice(0, 8))
    printLine(
      `  ${job}: ${formatPair(
        msByJob.map((times) => times[job] ?? 0),
        'ms',
      )}`,
    )
  reportMemory('at night', nights)
}

async function compareStarts(): Promise<void> {
  const times = offices.map((): number[] => [])
  for (let round = 0; round < 3; round++)
    await inEachOffice(async (office, at) => {
      const server = await startOfficeServer(office, databaseServerPids)
      times[at]?.push(server.startMs)
      await server.stop()
    })
  report('from a start to Today', times.map(median), 'ms', limits.start)
}

async function comparePagesAndSaves(): Promise<void> {
  const servers = await inEachOffice((office) => startOfficeServer(office, databaseServerPids))
  try {
    // The jobs that a start schedules would otherwise count towards the first pages.
    for (const server of servers) await server.waitForJobs()
    const pages = isChosen('pages') ? await measurePages(servers, new RegExp(options.page)) : []
    pages.sort((one, other) => growthOf(other.ms) - growthOf(one.ms))
    for (const {page, role, ms} of pages.filter((each, at) => at === 0 || growthOf(each.ms) > 1.5))
      report(`${page} for ${role}`, ms, 'ms', limits.page)
    if (pages.length > 0)
      printLine(`  the median of ${pages.length} pages: ${median(pages.map(({ms}) => growthOf(ms))).toFixed(2)}`)
    for (const {name, ms} of isChosen('saves') ? await measureSaves(servers) : []) report(name, ms, 'ms', limits.save)
  } finally {
    reportMemory('serving', await Array.fromAsync(servers, ({stop}) => stop()))
  }
}

async function compareBackups(): Promise<void> {
  const runs = await inEachOffice(async (office, at) => ({
    verification: await runProgram(office, '20:00', 'src/cli.ts', 'trail', 'verify'),
    ...(await backUpAndRestore(office, await createEmptyOffice(office, `restored_${at}`), '21:00')),
  }))
  for (const step of ['verification', 'backup', 'restore'] as const) {
    reportMemory(
      step,
      runs.map((run) => run[step]),
    )
    printLine(
      `  processor time: ${formatPair(
        runs.map((run) => run[step].processorMs / 1000),
        's',
      )}`,
    )
  }
}

if (isChosen('night')) await compareNights()
if (isChosen('start')) await compareStarts()
if (isChosen('pages') || isChosen('saves')) await comparePagesAndSaves()
if (isChosen('backup')) await compareBackups()
