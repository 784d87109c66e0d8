// Measures the processor time of Today without the cache, and of everyday saves with their jobs. It runs only on Linux;
// see docs/operating/performance.md for the method. Usage: `node bench/one-person.ts [--against <commit>] [--mariadb]`
import {mkdtempDisposableSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {parseArgs} from 'node:util'
import {testDay} from '../test/support/app.ts'
import {pidWithChildren} from './people/usage.ts'
import {prepareCommitForLoadTest, prepareWorkingTreeForLoadTest, startVersionServer} from './people/version.ts'
import {median} from './ratio.ts'
import {measureUncached} from './years/pages.ts'
import {measureSaves} from './years/saves.ts'
import {connectToServer} from './years/server.ts'

const officials = '5000'
const rounds = 25
/** The number of unmeasured rounds that let the JIT compiler warm up. */
const warmUpRounds = 15
/** The time that a server is given to load its pages after the start. */
const afterStartMs = 5000

const {values: options} = parseArgs({options: {against: {type: 'string'}, mariadb: {type: 'boolean'}}})

/** Prints one time for each version, and the ratio of the second to the first. */
function printRow(name: string, ms: number[]): void {
  const [earlier, later] = ms
  const ratio = earlier && later ? (later / earlier).toFixed(2) : ''
  const times = ms.map((each) => `${each.toFixed(1)} ms`.padStart(11)).join('')
  process.stdout.write(`${name.padEnd(44)}${times}${ratio.padStart(7)}\n`)
}

await using resources = new AsyncDisposableStack()
const folder = resources.use(mkdtempDisposableSync(join(tmpdir(), 'mukda-people-'))).path
const earlier = options.against ? prepareCommitForLoadTest(options.against, officials) : undefined
const versions = [earlier ?? [], prepareWorkingTreeForLoadTest(folder, officials, earlier)].flat()
const servers = await Array.fromAsync(versions, async (version) => {
  const {origin, url, pid, serverPid} = resources.use(await startVersionServer(version, 0, options.mariadb))
  const pids = [...pidWithChildren(pid), ...(serverPid ? [serverPid] : [])]
  const server = resources.use(await connectToServer({origin, databaseUrl: url, day: testDay, pids, clockShiftMs: 0}))
  await pause(afterStartMs)
  await server.waitForJobs()
  return server
})

process.stdout.write(`${options.mariadb ? 'MariaDB' : 'embedded'}: ${versions.map(({name}) => name).join(', ')}\n`)
for (const role of ['hr-head', 'chief-auditor'] as const) {
  const times = servers.map((): number[] => [])
  for (let round = 0; round < warmUpRounds + rounds; round++)
    for (const [at, server] of servers.entries()) times[at]?.push(await measureUncached(server, role, '/'))
  printRow(
    `Today for ${role}, not cached`,
    times.map((all) => median(all.slice(warmUpRounds))),
  )
}
for (const {name, ms} of await measureSaves(servers)) printRow(name, ms)
