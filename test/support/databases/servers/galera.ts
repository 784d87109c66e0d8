// Three Galera nodes on loopback, with the timeouts of docs/operating/scale.md, and the migrated database `office`.
import {type ChildProcess, execFile, spawn} from 'node:child_process'
import {once} from 'node:events'
import {existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {promisify} from 'node:util'
import {createConnection} from 'mysql2/promise'
import {migrate, openDatabase} from '#core'
import {readText} from '#lib'
import {findInstalledProgram} from '../../system/installed.ts'
import {freePort} from './mariadb.ts'

const run = promisify(execFile)
const provider = '/usr/lib/galera/libgalera_smm.so'
const mariadbd = findInstalledProgram('mariadbd') ?? ''
/**
 * Whether the tests run as root. The nodes then run as `mysql`, because under root the rsync that updates a node would
 * write as `nobody`.
 */
const isRoot = process.getuid?.() === 0

const timeouts = readText('docs/operating/scale.md')
  .match(/evs\.\w+=PT[\d.]+S/g)
  ?.join(';')

export const hasGalera = Boolean(mariadbd && existsSync(provider) && findInstalledProgram('rsync'))

export async function waitUntilTrue(what: string, holds: () => unknown, ms = 240_000): Promise<void> {
  for (const end = Date.now() + ms; !(await holds()); await pause(200))
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`)
}

/** Controls a child process that can be killed, frozen and restarted, together with its own children. */
export function createKillableProcess(command: string, env = process.env, hear?: (text: string) => void) {
  let child: ChildProcess | undefined
  const isRunning = () => child?.exitCode === null && child.signalCode === null
  const signal = (name: NodeJS.Signals) => void (child?.pid && isRunning() && process.kill(-child.pid, name))
  process.on('exit', () => signal('SIGKILL'))
  return {
    isRunning,
    launch(args: string[]) {
      child = spawn(command, args, {env, detached: true, stdio: hear ? 'pipe' : 'ignore'})
      if (hear) for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', hear)
    },
    freeze: () => signal('SIGSTOP'),
    thaw: () => signal('SIGCONT'),
    async kill(how: NodeJS.Signals = 'SIGKILL') {
      if (child && isRunning()) await Promise.all([once(child, 'exit'), signal(how)])
    },
  }
}

function nodeIn(folder: string, [port = 0, group, ist, sst]: number[], peers: string) {
  mkdirSync(folder)
  const data = join(folder, 'data')
  const log = join(folder, 'log.err')
  const files = ['--no-defaults', `--datadir=${data}`, `--tmpdir=${folder}`, '--innodb-log-file-size=32M']
  if (isRoot) files.push('--user=mysql')
  const options = [
    ...files,
    `--socket=${join(folder, 's')}`,
    `--log-error=${log}`,
    `--port=${port}`,
    '--bind-address=127.0.0.1',
    '--binlog-format=ROW',
    '--innodb-autoinc-lock-mode=2',
    '--wsrep-on=ON',
    `--wsrep-provider=${provider}`,
    `--wsrep-cluster-address=gcomm://${peers}`,
    `--wsrep-node-name=node${port}`,
    `--wsrep-node-address=127.0.0.1:${group}`,
    `--wsrep-sst-receive-address=127.0.0.1:${sst}`,
    `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${group};ist.recv_addr=127.0.0.1:${ist};gcache.size=64M;${timeouts}`,
  ]
  const server = createKillableProcess(mariadbd)
  async function query(text: string) {
    const connection = await createConnection({host: '127.0.0.1', port, user: 'root'})
    connection.on('error', () => {})
    return (await connection.query(text).finally(() => connection.end()))[0] as Record<string, unknown>[]
  }
  const status = async (name: string) => (await query(`show status like 'wsrep_${name}'`).catch(() => []))[0]?.Value
  return {
    ...server,
    port,
    data,
    query,
    install: () => run('mariadb-install-db', [...files, '--auth-root-authentication-method=normal', '--skip-test-db']),
    start: (...more: string[]) => server.launch([...options, ...more]),
    isOneOf: async (size: number) =>
      (await status('local_state_comment')) === 'Synced' && (await status('cluster_size')) === String(size),
    /**
     * Restarts the node as systemd does: recovers its last position first, so that it fetches only the missing changes.
     */
    async restart() {
      await run(mariadbd, [...options, '--wsrep-recover']).catch(() => {})
      const position = [...readFileSync(log, 'utf8').matchAll(/Recovered position: (\S+)/g)].at(-1)?.[1]
      server.launch([...options, ...(position ? [`--wsrep-start-position=${position}`] : [])])
    },
  }
}

export type Cluster = Awaited<ReturnType<typeof startGaleraCluster>>

export async function startGaleraCluster() {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'mukda-galera-'))
  const free = new Set<number>()
  while (free.size < 12) free.add(await freePort())
  const ports = [...free]
  const peers = [1, 5, 9].map((at) => `127.0.0.1:${ports[at]}`).join()
  const node = (at: number) => nodeIn(join(folder, String(at)), ports.slice(4 * at), peers)
  const nodes = [node(0), node(1), node(2)] as const
  const remove = () => rmSync(folder, {recursive: true, force: true, maxRetries: 5})
  process.on('exit', remove)
  if (isRoot) await run('chown', ['-R', 'mysql', folder])
  const url = (...order: number[]) => `mysql://root@${order.map((at) => `127.0.0.1:${nodes[at]?.port}`)}/office`

  /** Starts the nodes that have ended, and waits until all three serve. Returns how many it started. */
  async function heal(): Promise<number> {
    let started = 0
    await waitUntilTrue('the cluster is whole', async () => {
      for (const each of nodes.filter(({isRunning}) => !isRunning())) {
        started += 1
        await each.restart()
      }
      return (await Promise.all(nodes.map((each) => each.isOneOf(3)))).every(Boolean)
    })
    return started
  }

  const [first, ...others] = nodes
  const found = () => {
    first.start('--wsrep-new-cluster')
    return waitUntilTrue('the first node serves', () => first.isOneOf(1))
  }
  await first.install()
  await found()
  await first.query('create database office character set utf8mb4 collate utf8mb4_bin')
  const db = openDatabase(url(0))
  await migrate(db).finally(() => db.destroy())
  // Copying the data folder is quicker than migrating on three nodes.
  await first.kill('SIGTERM')
  for (const each of others) await run('cp', ['-a', first.data, each.data])
  await found()
  for (const each of others) each.start()
  await heal()
  return {folder, nodes, url, heal, stop: () => Promise.all(nodes.map((each) => each.kill())).then(remove)}
}
