// Benchmarks the full import of a personnel workbook, including validation and audit events.

import {execFileSync} from 'node:child_process'
import {copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {sql} from 'kysely'
import {withDeps} from '#app/cli/command.ts'
import {openDatabase, transact} from '#core'
import {importOfficials, parseUnitsCsv, seedUnits} from '#modules/personnel'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {officialsWorkbook} from './officials-generator.ts'
import {median, reportDuration, reportMemory, startFlags} from './ratio.ts'

const small = 5000
const large = 50_000
const units = parseUnitsCsv(readFileSync(new URL('../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)))

type Run = {ms: number; mb: number}

/**
 * Performs one measurement in this process. Each run has its own process so that its memory can be measured;
 * environment variables select the database.
 */
async function measureHere(file: string): Promise<void> {
  const bytes = readFileSync(file)
  const run = await withDeps(async (deps, caller) => {
    const start = performance.now()
    const count = (await importOfficials(deps, caller, bytes, {alone: true})).created
    const ms = performance.now() - start
    if (count !== small && count !== large) throw new Error(`${count} officials arrived`)
    return {ms, mb: process.resourceUsage().maxRSS / 1024}
  })
  process.stdout.write(JSON.stringify(run satisfies Run))
}

const runInChildProcess = (settings: Record<string, string>, file: string): string =>
  execFileSync(process.execPath, [...startFlags, import.meta.filename, file], {
    encoding: 'utf8',
    env: {...process.env, ...settings},
    stdio: ['ignore', 'pipe', 'inherit'],
  })

type DatabaseTarget = {name: string; fresh(): Promise<Record<string, string>>}

/** A database that holds only the units of the example province. */
async function seeded(settings: Record<string, string>): Promise<void> {
  Object.assign(process.env, settings)
  await withDeps((deps, caller) => transact(deps, caller, (tx) => seedUnits(tx, units)))
}

async function embedded(folder: string): Promise<DatabaseTarget> {
  const image = join(folder, 'image.db')
  const settings = {DATA_DIR: folder}
  await seeded({...settings, DATABASE_URL: `sqlite:${image}`})
  const db = openDatabase(`sqlite:${image}`)
  await sql`pragma wal_checkpoint(truncate)`.execute(db)
  await db.destroy()
  let count = 0
  return {
    name: 'embedded',
    async fresh() {
      count += 1
      const file = join(folder, `${count}.db`)
      copyFileSync(image, file)
      return {...settings, DATABASE_URL: `sqlite:${file}`}
    },
  }
}

function onServer(folder: string, path: string): DatabaseTarget {
  let count = 0
  return {
    name: 'MariaDB',
    async fresh() {
      count += 1
      const admin = openDatabase(`${path}/mysql`)
      await sql.raw(`create database import_${count} character set utf8mb4 collate utf8mb4_bin`).execute(admin)
      await admin.destroy()
      const settings = {DATA_DIR: folder, DATABASE_URL: `${path}/import_${count}`}
      await seeded(settings)
      return settings
    },
  }
}

type Workbook = {file: string; officials: number; rounds: number}

async function measureImports({name, fresh}: DatabaseTarget, workbooks: Workbook[]): Promise<void> {
  for (const {file, officials, rounds} of workbooks) {
    const runs: Run[] = []
    for (let round = 0; round < rounds; round++) runs.push(JSON.parse(runInChildProcess(await fresh(), file)))
    reportDuration(`${name}: importing ${officials} officials`, median(runs.map(({ms}) => ms)))
    reportMemory(`${name}: importing ${officials} officials`, median(runs.map(({mb}) => mb)))
  }
}

async function measureAll(): Promise<void> {
  // The folder is on the disk that the real database would use, not in memory.
  const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
  const server = await startTestDatabaseServer()
  try {
    const workbooks = [
      {file: join(folder, 'small.xlsx'), officials: small, rounds: 3},
      {file: join(folder, 'large.xlsx'), officials: large, rounds: 1},
    ]
    for (const {file, officials} of workbooks) writeFileSync(file, await officialsWorkbook(officials))
    await measureImports(await embedded(folder), workbooks)
    await measureImports(onServer(folder, server.address), workbooks)
  } finally {
    await server.stop()
    rmSync(folder, {recursive: true, force: true})
  }
}

const [file] = process.argv.slice(2)
await (file ? measureHere(file) : measureAll())
