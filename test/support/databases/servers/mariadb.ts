import {type ChildProcess, execFile, spawn} from 'node:child_process'
import {existsSync, mkdirSync, mkdtempSync, rmSync} from 'node:fs'
import {createServer} from 'node:net'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {promisify} from 'node:util'
import {sql} from 'kysely'
import {openDatabase} from '#core'

const run = promisify(execFile)

export type TestDatabaseServer = {
  /** `mysql://...` without a database name. */
  address: string
  port: number
  socket: string
  pid(): number | undefined
  /** Kills the server as a power cut would. Its data remains. */
  halt(): Promise<void>
  /** Suspends the server, so that connections are accepted but never answered. */
  freeze(): void
  thaw(): void
  /** Restarts the server on the same data, and resolves when it responds. */
  resume(): Promise<void>
  /** Stops the server permanently and deletes its data. */
  stop(): Promise<void>
}

/** Returns the options that run a server as a one-node Galera cluster, which a test can make the node leave. */
export const singleNodeClusterOptions = async (): Promise<string[]> => [
  '--wsrep-on=ON',
  '--wsrep-provider=/usr/lib/galera/libgalera_smm.so',
  '--wsrep-cluster-address=gcomm://',
  `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${await freePort()}`,
  '--wsrep-node-address=127.0.0.1',
  '--binlog-format=ROW',
  '--innodb-autoinc-lock-mode=2',
]

/** The path of MySQL's server, if it is installed. PATH is not searched, because MariaDB also installs a `mysqld`. */
export const mysqld = process.env.TEST_MYSQLD || ['/opt/mukda-mysql/bin/mysqld'].find(existsSync)

/**
 * Whether the tests are currently running against MySQL. If so, any database server that a test starts is also MySQL
 * instead of MariaDB.
 */
export const isMysqlTestRun = process.env.TEST_SERVER_KIND === 'MySQL'

/**
 * Options for MySQL. The X Protocol is off, because it would listen on every address. The other options only save time;
 * the binary log and authentication keep their defaults.
 */
const mysqlSettings = [
  '--mysqlx=OFF',
  '--performance-schema=OFF',
  '--table-open-cache-instances=1',
  '--innodb-log-writer-threads=OFF',
  '--innodb-doublewrite=OFF',
]

/** Starts a private MariaDB or MySQL with its own folder, socket and port; the system's server is never used. */
export async function startTestDatabaseServer(
  more: readonly string[] = [],
  isMysql = isMysqlTestRun && !more.includes('--wsrep-on=ON'),
): Promise<TestDatabaseServer> {
  const program = isMysql ? String(mysqld) : 'mariadbd'
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'mukda-mariadb-'))
  const data = join(folder, 'data')
  mkdirSync(data)
  // A server clears its temporary folder when it starts, so each server needs its own.
  const own = `--tmpdir=${folder}`
  const asRoot = process.getuid?.() === 0 ? ['--user=root'] : []
  const common = ['--no-defaults', ...asRoot, `--datadir=${data}`, own]
  if (isMysql) await run(program, [...common, '--initialize-insecure'])
  else await run('mariadb-install-db', [...common, '--auth-root-authentication-method=normal', '--skip-test-db'])
  const port = await freePort()
  const url = `mysql://root@127.0.0.1:${port}`
  const socket = join(folder, 's')
  let child: ChildProcess
  const resume = () => {
    child = spawn(program, [
      ...common,
      ...(isMysql ? [...mysqlSettings, `--log-error=${join(folder, 'log.err')}`] : []),
      `--socket=${socket}`,
      `--port=${port}`,
      '--bind-address=127.0.0.1',
      '--innodb-flush-log-at-trx-commit=0',
      '--innodb-buffer-pool-size=512M',
      '--max-connections=500',
      ...more,
    ])
    child.on('error', () => {})
    return untilReady(`${url}/mysql?socketPath=${socket}`)
  }
  const halt = async () => {
    const ended = new Promise((resolve) => child.once('close', resolve))
    child.kill('SIGKILL')
    await ended
  }
  // Kill the server if it fails to respond, because a running server would keep the tests from exiting.
  await resume().catch((error) => {
    child.kill('SIGKILL')
    throw error
  })
  return {
    address: url,
    port,
    socket,
    pid: () => child.pid,
    halt,
    freeze: () => void child.kill('SIGSTOP'),
    thaw: () => void child.kill('SIGCONT'),
    resume,
    async stop() {
      if (child.exitCode === null && child.signalCode === null) await halt()
      rmSync(folder, {recursive: true, force: true})
    },
  }
}

/**
 * Finds a free port below the system's ephemeral range, so that no outgoing connection takes the port while the server
 * is down.
 */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 12_000)
    const probe = createServer()
    const isFree = await new Promise<boolean>((resolve) => {
      probe.once('error', () => resolve(false))
      probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)))
    })
    if (isFree) return port
  }
}

async function untilReady(url: string) {
  for (let attempt = 1; ; attempt++) {
    const db = openDatabase(url)
    const problem = await sql`select 1`.execute(db).then(
      () => null,
      (error: unknown) => error,
    )
    await db.destroy()
    if (!problem) return
    if (attempt === 100) throw problem
    await pause(200)
  }
}
