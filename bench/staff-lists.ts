// Measures the processor time of the staff list's tables on their first opening, for somebody who reads the whole
// province. Each official has a degree, a posting, a salary and a status. On MariaDB, the time of the database is not
// included. Usage: `node bench/staff-lists.ts [officials] [--mariadb]`
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {fileURLToPath} from 'node:url'
import {sql} from 'kysely'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {type DatabaseFiller, type FilledDatabase, onServer, withEmbeddedBenchDatabase} from './databases.ts'
import {syntheticId} from './invented.ts'
import {fillBenchRegister} from './officials-list/rows.ts'
import {median, reportBenchmark, startFlags} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const staff = '/personnel/officials'

const tables = [
  'countBy=agency,kind',
  'countBy=level',
  'countBy=age:band,sex',
  'countBy=service:band,kind',
  'countBy=educationLevel,kind',
  'countBy=agency&measure=sum:salary',
  'countBy=agency,retirementYear',
  'countBy=levelSince,level',
  'countBy=leftOn:quarter,leavingReason',
  'countBy=agency,kind&asOf=2024-10-01',
  'countBy=agency&measure=sum:salary&asOf=2024-10-01',
  'sort=positionSince',
].map((query) => `${staff}?${query}`)

const others = [`${staff}/movements?countBy=servedOn,direction`, `${staff}/retirements?year=all&countBy=year,agency`]
const pages = [staff, '/personnel/directory', '/personnel/directory?q=สมชาย', '/personnel/directory/chart']

const filling: DatabaseFiller = async (db) => {
  const cookie = await fillBenchRegister(db, officials, [syntheticId('V', 0)])
  const degree = JSON.stringify({educationLevel: 'bachelor', degree: 'รัฐศาสตรบัณฑิต', institution: 'มหาวิทยาลัยขอนแก่น'})
  await sql`insert into official_entry
    (id, entry_id, official_id, kind, valid_from, details, deed, recorded_at, recorded_by_name, removed, version)
    select id, id, id, 'education', entered_on, ${degree}, 'added', created_at, 'bench', 0, 1 from official`.execute(db)
  await sql`insert into official_status (id, official_id, pending, recorded_at, status)
    select id, id, 0, created_at, status from official`.execute(db)
  await sql`insert into official_posting (id, official_id, pending, recorded_at, position_type, position_level, unit_id)
    select id, id, 0, created_at, position_type, position_level, unit_id from official`.execute(db)
  await sql`insert into official_salary (id, official_id, pending, recorded_at, salary)
    select id, id, 0, created_at, salary from official`.execute(db)
  return cookie
}

async function measure({url, cookies: [cookie]}: FilledDatabase): Promise<void> {
  const program = fork(fileURLToPath(new URL('officials-list/app.ts', import.meta.url)), {
    env: {...process.env, DATABASE_URL: url, NODE_ENV: 'production'},
    execArgv: startFlags,
  })
  try {
    const [{port}] = (await once(program, 'message')) as [{port: number}]
    async function readProcessorTime(): Promise<number> {
      program.send('processor')
      const [{user, system}] = (await once(program, 'message')) as [NodeJS.CpuUsage]
      return (user + system) / 1000
    }
    async function time(path: string): Promise<number> {
      const started = await readProcessorTime()
      const answer = await fetch(`http://127.0.0.1:${port}${path}`, {headers: {cookie, accept: 'text/html'}})
      await answer.text()
      if (answer.status !== 200) throw new Error(`${path} answers ${answer.status}`)
      return (await readProcessorTime()) - started
    }
    // The server first compiles its templates and code on the staff of one category, whose rows are cached separately.
    for (const path of tables) await time(`${path}&kind=พนักงานราชการ`)
    for (const path of [...tables, ...others]) {
      const first = await time(path)
      const detail = `${officials} officials; opened again, ${Math.round(await time(path))} ms`
      const limit = Math.max(100, officials / 50)
      reportBenchmark({name: `ms for ${path}`, ratio: first, limit, atLeast: false, detail})
    }
    for (const path of pages) {
      const times = await Array.fromAsync({length: 41}, () => time(path))
      const detail = `${officials} officials`
      reportBenchmark({name: `ms for ${path}`, ratio: median(times), limit: 100, atLeast: false, detail})
    }
  } finally {
    program.kill()
  }
}

if (process.argv.includes('--mariadb')) {
  const server = await startTestDatabaseServer()
  const filled = ['official', 'official_entry', 'official_status', 'official_posting', 'official_salary']
  await onServer(server.address, filled, filling, measure).finally(() => server.stop())
} else await withEmbeddedBenchDatabase(filling, measure)
