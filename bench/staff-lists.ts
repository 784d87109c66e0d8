// Measures lists with chosen columns, the statistics and the directory for somebody who reads the whole province. Each
// official has a degree, a posting and a status. Usage: `node bench/staff-lists.ts [officials] [--mariadb]`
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
const paths = [
  '/personnel/officials?columns=age,service,retiresOn',
  '/personnel/officials?educationLevel=master&serviceFrom=10',
  '/personnel/statistics',
  '/personnel/statistics?asOf=2024-10-01',
  '/personnel/directory',
  '/personnel/directory?q=สมชาย',
  '/personnel/directory/chart',
]

const plain = '/personnel/officials'
const arranged = ['sort=positionSince', 'sort=-agency', 'countBy=level', 'countBy=agency,retirementYear']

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
  return cookie
}

async function measure({url, cookies: [cookie]}: FilledDatabase): Promise<void> {
  const program = fork(fileURLToPath(new URL('officials-list/app.ts', import.meta.url)), {
    env: {...process.env, DATABASE_URL: url, NODE_ENV: 'production'},
    execArgv: startFlags,
  })
  try {
    const [{port}] = (await once(program, 'message')) as [{port: number}]
    async function time(path: string): Promise<number> {
      const started = performance.now()
      const answer = await fetch(`http://127.0.0.1:${port}${path}`, {headers: {cookie, accept: 'text/html'}})
      await answer.text()
      if (answer.status !== 200) throw new Error(`${path} answers ${answer.status}`)
      return performance.now() - started
    }
    for (const path of paths) {
      const times = [await time(path), await time(path), await time(path)]
      const limit = Math.max(500, officials / 10)
      reportBenchmark({
        name: `ms for ${path}`,
        ratio: median(times),
        limit,
        atLeast: false,
        detail: `${officials} officials`,
      })
    }
    for (const query of arranged) {
      // Time the first request separately, because it loads all rows. Later requests use the cache until a personnel
      // file changes.
      const first = await time(`${plain}?${query}`)
      const ratios: number[] = []
      for (let round = 0; round < 60; round++) ratios.push((await time(`${plain}?${query}`)) / (await time(plain)))
      const detail = `${officials} officials; the first opening took ${Math.round(first)} ms`
      reportBenchmark({
        name: `${query} against the plain list`,
        ratio: median(ratios),
        limit: 2,
        atLeast: false,
        detail,
      })
    }
  } finally {
    program.kill()
  }
}

if (process.argv.includes('--mariadb')) {
  const server = await startTestDatabaseServer()
  const tables = ['official', 'official_entry', 'official_status', 'official_posting']
  await onServer(server.address, tables, filling, measure).finally(() => server.stop())
} else await withEmbeddedBenchDatabase(filling, measure)
