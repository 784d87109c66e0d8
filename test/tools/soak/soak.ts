// The soak test. Two Mukda processes use a three-node cluster, and simulated users work while faults are injected.
// Afterwards every confirmed change is checked in the database.
import {execFile} from 'node:child_process'
import {Agent} from 'node:http'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {promisify} from 'node:util'
import {simpleParser} from 'mailparser'
import {SMTPServer} from 'smtp-server'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {type Deps, readConfig, retryOnLockConflict} from '#core'
import {createTestClient} from '../../support/client.ts'
import {type Cluster, createKillableProcess, waitUntilTrue} from '../../support/databases/servers/galera.ts'
import {freePort} from '../../support/databases/servers/mariadb.ts'
import {createSoakTally, type SoakTally} from './tally.ts'
import {createSoakWorkloads} from './work.ts'

const quickStart = '--import=./src/quick-start.js'
type Say = (line: string) => void

async function mailServer() {
  /** The Message-ID of each mail, by recipient. */
  const received = new Map<string, string[]>()
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    onData: (stream, {envelope}, done) =>
      simpleParser(stream).then(({messageId = ''}) => {
        for (const {address} of envelope.rcptTo) received.set(address, [...(received.get(address) ?? []), messageId])
        done()
      }, done),
  })
  const port = await freePort()
  server.on('error', () => {}).listen(port, '127.0.0.1')
  return {port, received, close: () => server.close()}
}

async function programOn(env: NodeJS.ProcessEnv, say: Say) {
  const PORT = String(await freePort())
  const url = `http://127.0.0.1:${PORT}`
  const client = createTestClient(url, new Agent(), null)
  const program = createKillableProcess(process.execPath, {...env, PORT, PUBLIC_URL: url}, (text) => {
    if (!text.startsWith('Mukda: ')) say(`  program: ${text.trim().slice(0, 3000)}`)
  })
  async function start() {
    program.launch([quickStart, 'src/main.ts'])
    await waitUntilTrue('the program answers', () => client.get('/health').catch(() => false))
  }
  return {...program, client, start}
}

type Program = Awaited<ReturnType<typeof programOn>>

function faultsOf({nodes}: Cluster, programs: Program[]): [string, (round: number) => Promise<unknown>][] {
  async function freeze(it: ReturnType<typeof createKillableProcess> | undefined, minMs: number, maxMs: number) {
    it?.freeze()
    await pause(minMs + Math.random() * (maxMs - minMs))
    it?.thaw()
  }
  return [
    ['node killed', async (round) => nodes[round % 3]?.kill()],
    ['program killed', async (round) => programs[round % 2]?.kill().then(programs[round % 2]?.start)],
    // Suspends a database node until the cluster drops it. Every third time, the pause is longer than a request may
    // take. A Mukda process that just waits for the node, instead of switching to another, then fails the test.
    [
      'node frozen until excluded',
      (round) => freeze(nodes[(round + 1) % 3], round % 3 === 2 ? 16_000 : 8000, round % 3 === 2 ? 18_000 : 10_000),
    ],
    ['program frozen', (round) => freeze(programs[(round + 1) % 2], 1000, 4000)],
    ['node frozen briefly', (round) => freeze(nodes[(round + 2) % 3], 1000, 4000)],
  ]
}

/**
 * Waits until all jobs and emails are done. Leases held by killed processes are released at once, because they would
 * last minutes.
 */
async function drain({db, clock}: Deps, programs: Program[]): Promise<void> {
  await Promise.all(programs.map((each) => each.kill('SIGTERM')))
  const now = clock.now()
  await retryOnLockConflict(() => db.updateTable('job').set({leaseUntil: now}).where('state', '=', 'running').execute())
  await retryOnLockConflict(() => db.updateTable('mail').set({dueAt: now}).where('state', '=', 'waiting').execute())
  await programs[0]?.start()
  const open = [
    db.selectFrom('job').select('id').where('state', 'in', ['waiting', 'running']).where('accountId', 'is not', null),
    db.selectFrom('mail').select('id').where('state', '=', 'waiting'),
  ]
  for (const query of open)
    await waitUntilTrue('jobs and mail are done', async () => (await query.execute()).length === 0)
  await programs[0]?.kill('SIGTERM')
}

async function checkDatabase({db}: Deps, {nodes}: Cluster, {problems}: SoakTally): Promise<void> {
  for (const {kind, error} of await db.selectFrom('job').selectAll().where('state', '=', 'failed').execute())
    problems.push(`job ${kind} failed: ${error}`)
  const numbers = await db.selectFrom('registerNumber').select(['registerId', 'number']).orderBy('number').execute()
  for (const [id, rows] of Map.groupBy(numbers, ({registerId}) => registerId))
    if (rows.some(({number}, at) => number !== at + 1)) problems.push(`register ${id} has a gap or a number twice`)
  const tables = (await nodes[0].query('show tables from office')).map((row) => `office.${Object.values(row)}`)
  const sums = () => Promise.all(nodes.map(async ({query}) => JSON.stringify(await query(`checksum table ${tables}`))))
  await waitUntilTrue('all nodes hold the same rows', async () => new Set(await sums()).size === 1, 20_000)
}

export async function runSoakTest(cluster: Cluster, faults: number, say: Say): Promise<SoakTally> {
  const books = createSoakTally(say)
  const problem = (error: unknown) => {
    books.problems.push(String(error))
    say(`  ${error}`)
  }
  const smtp = await mailServer()
  const envOn = (...order: number[]) => ({
    PATH: process.env.PATH,
    NODE_ENV: 'production',
    LOG_LEVEL: 'error',
    LIBREOFFICE: 'off',
    DATA_DIR: join(cluster.folder, 'program'),
    DATABASE_URL: cluster.url(...order),
    PUBLIC_URL: 'http://127.0.0.1',
    SMTP_URL: `smtp://127.0.0.1:${smtp.port}`,
    MAIL_FROM: 'mukda@example.go.th',
  })
  const env = envOn(2, 0, 1)
  const deps = createDeps(readConfig(env), modules)
  const trail = (...args: string[]) =>
    promisify(execFile)(process.execPath, [quickStart, 'src/cli.ts', 'trail', ...args], {env}).then(
      () => books.count(`trail ${args[0]}`),
      ({stdout, stderr}) => problem(`trail ${args.join(' ')}: ${stdout}${stderr}`.slice(0, 600)),
    )
  // Start two Mukda processes that each prefer a different node of the database cluster, because this is the hardest
  // setup to handle.
  const programs = [await programOn(envOn(0, 1, 2), say), await programOn(envOn(1, 2, 0), say)]
  let isOver = false
  try {
    const work = await createSoakWorkloads(
      deps,
      books,
      programs.map(({client}) => client),
      smtp.received,
    )
    await Promise.all(programs.map(({start}) => start()))
    // Run each workload once without faults, so that even the shortest run covers them all.
    await Promise.all(work.map((each) => each()))
    const people = work.map(async (each) => {
      for (; !isOver; await pause(Math.random() * 1000)) await each().catch(problem)
    })
    const kinds = faultsOf(cluster, programs)
    const seals: string[] = []
    for (let at = 0; at < faults; at++) {
      const [name, fault] = kinds[at % kinds.length]!
      say(`${at + 1} of ${faults}: ${name}, after ${books.times.length} requests`)
      const seal = at % 7 === 0 && join(cluster.folder, `seal-${at}`)
      if (seal) seals.push(seal)
      await Promise.all([fault(Math.floor(at / kinds.length)), seal && trail('seal', seal)])
      books.count(name)
      books.count('nodes started again', await cluster.heal())
      if (!programs.every(({isRunning}) => isRunning())) throw new Error('a program has ended by itself')
      await pause(500 + Math.random() * 1500)
    }
    isOver = true
    await Promise.all(people)
    await drain(deps, programs).catch(problem)
    await books.check()
    await checkDatabase(deps, cluster, books).catch(problem)
    // Count duplicate emails. If a process dies after the mail server accepts an email but before the delivery is
    // recorded, the email is sent again. Each killed process can cause one duplicate per SMTP connection.
    const again = [...smtp.received.values()].flat().length - smtp.received.size
    books.count('mails sent again under the same Message-ID', again)
    if (again > 3 * (books.figures.get('program killed') ?? 0)) problem(`${again} mails were sent again`)
    for (const seal of seals) await trail('verify', '--against', seal)
    books.times.sort((a, b) => a - b)
    return books
  } finally {
    isOver = true
    smtp.close()
    await Promise.all([deps.db.destroy(), ...programs.map(({kill}) => kill())])
  }
}
