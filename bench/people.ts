// Many people at work at once, from five seconds after a start. Usage: `node bench/people.ts [people] [--seconds 60]
// [--officials 100000] [--mariadb] [--slowest]`
import {type ChildProcess, fork} from 'node:child_process'
import {once} from 'node:events'
import {copyFileSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {parseArgs} from 'node:util'
import {migrate, openDatabase} from '#core'
import {runJobs} from '#services/jobs'
import {depsOn, testDay} from '../test/support/app.ts'
import {keys} from '../test/support/example.ts'
import {imageOf} from '../test/support/example-image.ts'
import {copyInto} from '../test/support/servers/copy-into-server.ts'
import {privateServer} from '../test/support/servers/mariadb.ts'
import {copyOfficials} from './copy-rows.ts'
import {addPeople, type Person} from './people/office.ts'
import {type Click, work} from './people/person.ts'
import {report, startFlags} from './ratio.ts'

const {values: options, positionals} = parseArgs({
  options: {
    seconds: {type: 'string', default: '60'},
    officials: {type: 'string'},
    mariadb: {type: 'boolean'},
    slowest: {type: 'boolean'},
  },
  allowPositionals: true,
})
const count = Number(positionals[0] ?? 1000)
const afterStartMs = 5000
const folder = mkdtempSync(join(tmpdir(), 'mukda-people-'))
const file = join(folder, 'mukda.db')

async function prepareOffice(): Promise<Person[]> {
  copyFileSync((await imageOf('example')).file, file)
  const secret = Object.entries(keys).map(([name, key]) => `${name}=${key.toString('base64url')}\n`)
  writeFileSync(join(folder, 'secret'), secret.join(''), {mode: 0o600})
  const deps = depsOn(openDatabase(`sqlite:${file}`), {keys})
  await runJobs(deps)
  if (options.officials) await copyOfficials(deps, Number(options.officials))
  return addPeople(deps, count).finally(() => deps.db.destroy())
}

async function moveTo(address: string): Promise<string> {
  const admin = openDatabase(`${address}/mysql`)
  await admin.schema.createSchema('people').execute()
  const db = openDatabase(`${address}/people`)
  await migrate(db)
  await Promise.all([admin.destroy(), db.destroy()])
  await copyInto(`${address}/people`, file)
  return `${address}/people`
}

async function start(url: string): Promise<{program: ChildProcess; origin: string}> {
  const program = fork(join(import.meta.dirname, 'people', 'server.ts'), [testDay], {
    execArgv: [...startFlags, ...process.execArgv],
    // as in the service's unit; memory and processor time are those of the main process
    env: {
      MALLOC_ARENA_MAX: '1',
      PROCESSES: '1',
      ...process.env,
      DATA_DIR: folder,
      DATABASE_URL: url,
      PORT: '0',
      LOG_LEVEL: 'warn',
    },
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  })
  const [output] = await once(program.stdout ?? program, 'data')
  program.stdout?.pipe(process.stderr)
  return {program, origin: /http:\S+/.exec(String(output))?.[0] ?? ''}
}

const percentile = (clicks: Click[], share: number): number =>
  clicks.map(({ms}) => ms).sort((a, b) => a - b)[Math.floor(clicks.length * share)] ?? Number.NaN

/** A link that leads to a refusal is an error too. */
const isError = ({status}: Click) => status !== 200

function printSlowest(clicks: Click[]): void {
  const pageOf = ({method, path, status}: Click) =>
    `${status} ${method} ${path.replace(/\?.*/, '').replace(/[0-9A-Z]{26}/g, ':id')}`
  const pages = [...Map.groupBy(clicks, pageOf)].sort(([, a], [, b]) => percentile(b, 0.5) - percentile(a, 0.5))
  const begun = Math.min(...clicks.map(({at}) => at))
  const times = [...Map.groupBy(clicks, ({at}) => Math.floor((at - begun) / 5000) * 5)].sort(([a], [b]) => a - b)
  const failing = pages.filter(([, some]) => some.some(isError))
  for (const [name, some] of [...times, ...pages.slice(0, 15), ...failing])
    process.stdout.write(
      `${name}: ${some.length} clicks, p50 ${percentile(some, 0.5).toFixed(0)}, p95 ${percentile(some, 0.95).toFixed(0)} ms\n`,
    )
}

const server = options.mariadb ? await privateServer() : null
try {
  const people = await prepareOffice()
  const {program, origin} = await start(server ? await moveTo(server.address) : `sqlite:${file}`)
  await pause(afterStartMs)
  const until = performance.now() + Number(options.seconds) * 1000
  const clicks = (await Promise.all(people.map((person, seed) => work(origin, person, seed, until)))).flat()
  program.send('usage')
  const [usage] = (await once(program, 'message')) as [NodeJS.ResourceUsage]
  program.kill()
  await once(program, 'exit')

  if (options.slowest) printSlowest(clicks)
  const office = `${count} people, ${server ? 'MariaDB' : 'embedded'}, ${options.officials ?? 'no'} more officials`
  const processorMs = (usage.userCPUTime + usage.systemCPUTime) / 1000 / clicks.length
  const detail = `${office}; ${clicks.length} clicks, p50 ${percentile(clicks, 0.5).toFixed(0)} ms, ${processorMs.toFixed(1)} processor ms each`
  report({name: 'p95, ms', ratio: percentile(clicks, 0.95), limit: 200, atLeast: false, detail})
  report({name: 'errors', ratio: clicks.filter(isError).length, limit: 0, atLeast: false, detail: office})
  report({name: 'peak memory, MB', ratio: usage.maxRSS / 1024, limit: 400, atLeast: false, detail: office})
} finally {
  await server?.stop()
  rmSync(folder, {recursive: true, force: true})
}
