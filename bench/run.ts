// `npm run bench [-- [--mariadb] names]` runs benchmarks one after another. Each prints its result and its limit. A
// name may include arguments, as in 'seals 200000'.
import {spawnSync} from 'node:child_process'
import {join} from 'node:path'
import {parseArgs} from 'node:util'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'

const measures = [
  'start',
  'people',
  'one-person',
  'pages',
  'years',
  'today',
  'digests',
  'officials-list',
  'staff-lists',
  'reports',
  'bulk-actions',
  'api',
  'dockets',
  'matters',
  'change',
  'seals',
  'compliance',
  'import',
  'invariants',
  'ledger',
  'schedule',
  'pack',
  'uploads',
  'salary',
  'letters',
  'signatures',
  'report-flood',
  'mail',
  'search',
]

/** The benchmarks that start their own MariaDB server. See the comment at the top of each file. */
const withOwnServer = [
  'people',
  'one-person',
  'years',
  'officials-list',
  'staff-lists',
  'import',
  'ledger',
  'letters',
  'report-flood',
]

const {values, positionals} = parseArgs({options: {mariadb: {type: 'boolean'}}, allowPositionals: true})
const offered = values.mariadb ? measures.filter((name) => !withOwnServer.includes(name)) : measures
const chosen = (positionals.length > 0 ? positionals : offered).map((each) => each.split(' '))
if (chosen.some(([name = '']) => !offered.includes(name))) {
  process.stderr.write(`Choose among: ${offered.join(' ')}\n`)
  process.exit(2)
}

const server = values.mariadb ? await startTestDatabaseServer() : null
const env = {
  ...process.env,
  TEST_DATABASE_SERVER: server?.address,
  TEST_PLACE: '0',
  BENCH_SERVER_PID: server?.pid()?.toString(),
}
for (const [name, ...args] of chosen) {
  process.stdout.write(`\n── ${name}\n`)
  const {status} = spawnSync(process.execPath, [join(import.meta.dirname, `${name}.ts`), ...args], {
    stdio: 'inherit',
    env,
  })
  if (status !== 0) process.exitCode = 1
}
await server?.stop()
