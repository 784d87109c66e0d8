// Benchmarks the full import of a personnel workbook, including validation and audit events. The baseline only reads
// the cells and inserts them into one table.

import {execFileSync} from 'node:child_process'
import {copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {read, utils} from '@e965/xlsx'
import {type Kysely, sql} from 'kysely'
import {withDeps} from '#app/cli/command.ts'
import {inBatches, openDatabase, transact} from '#core'
import {parseSheets} from '#lib/sheets/parse'
import {selectImportTables} from '#lib/tables/parts.ts'
import {createQuestionCollector} from '#lib/tables/question-collector.ts'
import {importOfficials, parseUnitsCsv, seedUnits} from '#modules/personnel'
import {buildPersonnelImportFormat} from '#modules/personnel/workbook/officials-form.ts'
import {startTestDatabaseServer} from '../test/support/servers/mariadb.ts'
import {exampleUnits, generatedOfficialsReferenceDate, officialsWorkbook} from './officials-generator.ts'
import {median, reportBenchmark, startFlags} from './ratio.ts'

const rounds = 3
const small = 5000
const large = 50_000
const units = parseUnitsCsv(readFileSync(new URL('../src/modules/personnel/unit/units-mukdahan.csv', import.meta.url)))

type Run = {ms: number; mb: number}

// biome-ignore lint/suspicious/noExplicitAny: a table of its own
type PlainDatabase = Kysely<any>

/** The simplest possible import: all cells as they are, in one table. */
async function importBaseline(bytes: Uint8Array, db: PlainDatabase): Promise<number> {
  const {SheetNames, Sheets} = read(bytes, {
    dense: true,
    cellNF: true,
    sheetStubs: true,
    cellText: false,
    cellHTML: false,
  })
  const rows = utils.sheet_to_json<unknown[]>(Sheets[SheetNames[0] ?? ''] ?? {}, {header: 1, raw: true}).slice(1)
  const written = rows.map((cells, at) => ({
    id: String(at),
    ...Object.fromEntries(
      plainColumns.map((column, place) => [column, cells[place] == null ? null : String(cells[place])]),
    ),
  }))
  await db
    .transaction()
    .execute((transaction) => inBatches(written, (batch) => transaction.insertInto('plain').values(batch).execute()))
  return rows.length
}

const plainColumns = Array.from({length: 19}, (_, at) => `c${at}`)

async function plainTable(db: PlainDatabase): Promise<void> {
  const columns = plainColumns.map((column) => `${column} varchar(255)`).join(', ')
  await sql.raw(`create table plain (id varchar(20) primary key, ${columns})`).execute(db)
}

/** Measures only the parsing stage: locating the table, matching its columns and separating records from other rows. */
async function measureTableDetection(file: string): Promise<void> {
  const sheets = await parseSheets(readFileSync(file))
  const known = exampleUnits()
  const start = performance.now()
  selectImportTables(
    sheets,
    buildPersonnelImportFormat(known, generatedOfficialsReferenceDate),
    createQuestionCollector({}),
  )
  process.stdout.write(JSON.stringify({ms: performance.now() - start, mb: 0} satisfies Run))
}

/**
 * Performs one measurement in this process. Each run has its own process so that its memory can be measured;
 * environment variables select the database.
 */
async function measureHere(how: string, file: string): Promise<void> {
  const bytes = readFileSync(file)
  const run = await withDeps(async (deps, caller) => {
    if (how === 'plain') await plainTable(deps.db)
    const start = performance.now()
    const count =
      how === 'plain'
        ? await importBaseline(bytes, deps.db)
        : (await importOfficials(deps, caller, bytes, {alone: true})).created
    const ms = performance.now() - start
    if (count !== small && count !== large) throw new Error(`${count} officials arrived`)
    return {ms, mb: process.resourceUsage().maxRSS / 1024}
  })
  process.stdout.write(JSON.stringify(run satisfies Run))
}

const runInChildProcess = (settings: Record<string, string>, how: string, file: string): string =>
  execFileSync(process.execPath, [...startFlags, import.meta.filename, how, file], {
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

async function compare({name, fresh}: DatabaseTarget, file: string, many: string): Promise<void> {
  const measure = async (how: string, of: string): Promise<Run> => JSON.parse(runInChildProcess(await fresh(), how, of))
  const plain: Run[] = []
  const whole: Run[] = []
  for (let round = 0; round < rounds; round++) {
    plain.push(await measure('plain', file))
    whole.push(await measure('import', file))
  }
  const ms = (runs: Run[]) => median(runs.map((run) => run.ms))
  const mb = median(whole.map((run) => run.mb))
  const largeRun = await measure('import', many)
  reportBenchmark({
    name: `${name}: importing ${small} officials / reading and inserting them plainly`,
    ratio: median(whole.map((run, round) => run.ms / (plain[round]?.ms ?? Number.NaN))),
    limit: 2,
    atLeast: false,
    detail: `${ms(whole).toFixed(0)} ms, ${ms(plain).toFixed(0)} ms`,
  })
  const {ms: finding} = await measure('find', file)
  reportBenchmark({
    name: `${name}: finding and matching / the rest of the import`,
    ratio: finding / (ms(whole) - finding),
    limit: 0.1,
    atLeast: false,
    detail: `${finding.toFixed(0)} ms`,
  })
  reportBenchmark({
    name: `${name}: peak memory in MB`,
    ratio: mb,
    limit: 250,
    atLeast: false,
    detail: `${small} officials`,
  })
  reportBenchmark({
    name: `${name}: importing ${large} officials / reading and inserting ${small} plainly`,
    ratio: largeRun.ms / ms(plain),
    limit: 20,
    atLeast: false,
    detail: `${largeRun.ms.toFixed(0)} ms`,
  })
  reportBenchmark({
    name: `${name}: peak memory in MB`,
    ratio: largeRun.mb,
    limit: 600,
    atLeast: false,
    detail: `${large} officials`,
  })
}

async function compareAll(): Promise<void> {
  // The folder is on the disk that the real database would use, not in memory.
  const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
  const server = await startTestDatabaseServer()
  try {
    const file = join(folder, 'small.xlsx')
    const many = join(folder, 'large.xlsx')
    writeFileSync(file, await officialsWorkbook(small))
    writeFileSync(many, await officialsWorkbook(large))
    await compare(await embedded(folder), file, many)
    await compare(onServer(folder, server.address), file, many)
  } finally {
    await server.stop()
    rmSync(folder, {recursive: true, force: true})
  }
}

const [how, file] = process.argv.slice(2)
if (how === 'find' && file) await measureTableDetection(file)
else if (how && file) await measureHere(how, file)
else await compareAll()
