// Benchmarks uploading a ledger of 500,000 payments, running all audit tests on it and drawing a sample. A page is polled
// throughout to measure responsiveness.
// Usage: `node bench/ledger.ts [rows] [contracts] [mariadb]`
// With `contracts`, the ledger is a contract list from the government procurement system (e-GP), and the procurement
// tests are run.
import {execFileSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import {mkdtempSync, rmSync} from 'node:fs'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {sql} from 'kysely'
import {migrate, openDatabase} from '#core'
import {bangkokDay} from '#thai'
import {depsWithDatabase} from '../test/support/app.ts'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {createEngagementInState} from '../test/support/modules/audit/working-papers.ts'
import {insertExampleUnits} from '../test/support/modules/personnel/province.ts'
import {createTestPerson} from '../test/support/people.ts'
import {paymentsWorkbook} from './payments-workbook.ts'
import {reportBenchmark, reportDuration, reportMemory, startFlags} from './ratio.ts'

const count = Number(process.argv[2] ?? 500_000)
const kind = process.argv.includes('contracts') ? 'contracts' : 'payments'
// The folder is on the disk that the real database would use, not in memory.
const folder = mkdtempSync(join(process.cwd(), 'data-bench-'))
const mariadb = process.argv.includes('mariadb') ? await startTestDatabaseServer() : null
const url = await newDatabase('bench')

type Page = {location: string; progress?: object; running?: object; rowCount: number; form: {version: number}}

async function newDatabase(name: string): Promise<string> {
  if (!mariadb) return `sqlite:${join(folder, `${name}.db`)}`
  const admin = openDatabase(`${mariadb.address}/mysql`)
  await sql.raw(`create database ${name} character set utf8mb4 collate utf8mb4_bin`).execute(admin)
  await admin.destroy()
  return `${mariadb.address}/${name}`
}

async function timed(act: () => Promise<unknown>): Promise<number> {
  const from = performance.now()
  await act()
  return performance.now() - from
}

/** An engagement in fieldwork, and the session of its chief auditor. */
async function office() {
  const db = openDatabase(url)
  await migrate(db)
  const deps = depsWithDatabase(db, {today: bangkokDay(new Date().toISOString())})
  const {id} = await insertExampleUnits(deps)
  const {cookie} = await createTestPerson(deps, {roles: ['chief-auditor'], unitId: id('จังหวัดมุกดาหาร')})
  const engagement = await createEngagementInState(
    deps,
    id('หน่วยงานตรวจสอบภายใน'),
    id('สำนักงานคลังจังหวัดมุกดาหาร'),
    'fieldwork',
  )
  await db.destroy()
  return {cookie, ledgers: `/audit/engagements/${engagement}/ledgers`}
}

function kilobytesOf(pid: number | undefined): number {
  if (process.platform !== 'win32') return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)]))
  const row = execFileSync('tasklist', ['/fi', `pid eq ${pid}`, '/fo', 'csv', '/nh'], {encoding: 'utf8'})
  return Number(row.split('","').at(-1)?.replace(/\D/g, ''))
}

async function measureThroughHttp(bytes: Buffer) {
  const {cookie, ledgers} = await office()
  const server = spawn(process.execPath, [...startFlags, 'src/main.ts'], {
    env: {
      ...process.env,
      MALLOC_ARENA_MAX: '1',
      PROCESSES: '1',
      DATA_DIR: folder,
      DATABASE_URL: url,
      PORT: '0',
      LOG_LEVEL: 'error',
    },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [origin = ''] = /http:\/\/[^/\s]+/.exec(String(await once(server.stdout, 'data'))) ?? []
  const headers = {cookie, origin, accept: 'application/json'}
  async function ask(path: string, fields?: Record<string, string | File>) {
    const body = new FormData()
    for (const [name, value] of Object.entries(fields ?? {})) body.append(name, value)
    const answer = await fetch(origin + path, {headers, redirect: 'manual', ...(fields && {method: 'POST', body})})
    if (answer.status >= 400) throw new Error(`${path}: ${await answer.text()}`)
    const location = answer.headers.get('location')
    return (location ? {location} : await answer.json()) as Page
  }
  const waits: number[] = []
  let mb = 0
  /** Polls a page until its background job is done. */
  async function finished(path: string) {
    for (;;) {
      const from = performance.now()
      const page = await ask(path)
      waits.push(performance.now() - from)
      mb = Math.max(mb, kilobytesOf(server.pid) / 1024)
      if (!page.progress && !page.running) return page
      await pause(200)
    }
  }
  try {
    await finished(ledgers)
    waits.length = 0
    let ledger = ''
    const reading = await timed(async () => {
      const file = new File([bytes as Uint8Array<ArrayBuffer>], 'payments.xlsx')
      ledger = (await ask(`${ledgers}/new`, {kind, title: 'รายการจ่าย', file})).location
      const {rowCount} = await finished(ledger)
      if (rowCount !== count) throw new Error(`${rowCount} ${kind} arrived`)
    })
    const mbReading = mb
    mb = 0
    const {version} = (await ask(`${ledger}/confirmation`)).form
    await ask(`${ledger}/confirmation`, {version: String(version), differenceReason: 'ไม่มียอดคุม'})
    const testing = await timed(async () => {
      await ask(`${ledger}/tests`, {})
      const tests = JSON.stringify(await finished(`${ledger}/tests`))
      if (tests.includes('"hits":null')) throw new Error('a test was not run')
      await ask(`${ledger}/samples`, {kind: 'monetary', size: '200'})
    })
    const ranking = [
      await timed(() => ask(`${ledger}/ranking`)),
      await timed(() => finished(`${ledger}/ranking?after=50`)),
    ]
    return {reading, testing, ranking, mbReading, mb, slowest: Math.max(...waits)}
  } finally {
    server.kill()
    await once(server, 'exit')
  }
}

try {
  const bytes = await paymentsWorkbook(count, kind)
  const {reading, testing, ranking, mbReading, mb, slowest} = await measureThroughHttp(bytes)
  const detail = `${count} ${kind} in ${Math.round(bytes.length / 2 ** 20)} MB`
  reportDuration('reading and storing the ledger', reading)
  reportDuration('all tests and a sample', testing)
  reportBenchmark({
    name: 'the ranking when it is first opened, ms',
    ratio: ranking[0]!,
    limit: 2000,
    atLeast: false,
    detail: `its next page ${Math.round(ranking[1]!)} ms`,
  })
  reportBenchmark({name: 'the slowest page meanwhile, ms', ratio: slowest, limit: 500, atLeast: false, detail})
  reportMemory('the server while it reads', mbReading)
  reportMemory('the server while it tests', mb)
} finally {
  await mariadb?.stop()
  rmSync(folder, {recursive: true, force: true})
}
