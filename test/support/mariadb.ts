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

export type PrivateServer = {
  /** `mysql://...` without a database name. */
  address: string
  port: number
  socket: string
  /** Kills it as a power cut would; its data remain. */
  halt(): Promise<void>
  /** Lets it hang: it takes connections and answers nothing. */
  freeze(): void
  thaw(): void
  /** Starts it again on the same data; resolves when it answers. */
  resume(): Promise<void>
  /** Stops it for good and removes its data. */
  stop(): Promise<void>
}

/** Makes a server a cluster of its own, which can leave itself. */
export const asCluster = async (): Promise<string[]> => [
  '--wsrep-on=ON',
  '--wsrep-provider=/usr/lib/galera/libgalera_smm.so',
  '--wsrep-cluster-address=gcomm://',
  `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${await freePort()}`,
  '--wsrep-node-address=127.0.0.1',
  '--binlog-format=ROW',
  '--innodb-autoinc-lock-mode=2',
]

/** Starts a private MariaDB with its own folder, socket and port; the system's server is never used. */
export async function privateServer(more: readonly string[] = []): Promise<PrivateServer> {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'mukda-mariadb-'))
  const data = join(folder, 'data')
  mkdirSync(data)
  // a server clears its folder for temporary tables when it starts, so no other server may use the same one
  const own = `--tmpdir=${folder}`
  const asRoot = process.getuid?.() === 0 ? ['--user=root'] : []
  await run('mariadb-install-db', [
    ...asRoot,
    '--no-defaults',
    `--datadir=${data}`,
    own,
    '--auth-root-authentication-method=normal',
    '--skip-test-db',
  ])
  const port = await freePort()
  const url = `mysql://root@127.0.0.1:${port}`
  const socket = join(folder, 's')
  let child: ChildProcess
  const resume = () => {
    child = spawn('mariadbd', [
      '--no-defaults',
      ...asRoot,
      `--datadir=${data}`,
      `--socket=${socket}`,
      own,
      `--port=${port}`,
      '--bind-address=127.0.0.1',
      '--innodb-flush-log-at-trx-commit=0',
      '--innodb-buffer-pool-size=512M',
      '--max-connections=500',
      ...more,
    ])
    child.on('error', () => {})
    return untilReady(`${url}/mysql`)
  }
  const halt = async () => {
    const ended = new Promise((resolve) => child.once('close', resolve))
    child.kill('SIGKILL')
    await ended
  }
  await resume()
  return {
    address: url,
    port,
    socket,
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
 * Below the range of ports that the system gives to outgoing connections, so that the port stays free while the server
 * is away.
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
