import {readFileSync} from 'node:fs'
import type {Server} from 'node:http'
import {flushCompileCache} from 'node:module'
import type {AddressInfo} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import {allRecorded, type Config, type Deps, isOnlyServer} from '#core'
import {useLittleMemory} from '#lib'
import {loadRules} from '#modules/compliance'
import {firstRunCode} from '#services/accounts'
import {startJobs} from '#services/jobs'
import type {Middleware} from '#web'
import {createApp} from './app.ts'
import {createDeps} from './deps.ts'
import {modules} from './modules.ts'
import {prepare} from './prepare.ts'
import {warmUp} from './warm-up.ts'
import {workersOf} from './workers.ts'

// importing it would load fetch and WebSocket too: 8 MB that nothing here uses
const {createServer} = process.getBuiltinModule('node:http')

/** Reading the rules loads much of the program, so it is delayed to let the first request be answered before. */
const firstPageMs = 300

/**
 * Opens everything and starts to listen; returns the address. SIGTERM and SIGINT close it cleanly.
 * @throws Error also after it has begun to listen, if a shipped rule file is invalid
 */
export async function serve(config: Config): Promise<string> {
  // files created from here on are readable by this user alone
  process.umask(0o077)
  const deps = createDeps(config, modules)
  if (!isOnlyServer(config.databaseUrl))
    process.stderr.write(
      `Another Mukda server is already working with ${config.databaseUrl}. Nothing is lost, but one is enough: please stop the other.\n`,
    )
  await prepare(deps)
  flushCompileCache()
  const workers = workersOf(deps)
  const server = serverOf(config, deps, workers.distribute)
  for (const module of deps.modules) await module.start?.(deps)
  await listen(server, config)
  useLittleMemory()
  const jobs = startJobs(deps)
  closeOnSignal(server, deps, () => Promise.all([jobs.stop(), workers.stop()]))
  const path =
    config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${hostOf(config)}:${(server.address() as AddressInfo).port}`
  process.stdout.write(`Mukda: ${path}\n`)
  const code = config.demo ? null : await firstRunCode(deps)
  if (code) process.stdout.write(`First run: open ${path}/setup and type this code: ${code}\n`)
  await pause(firstPageMs)
  await loadRules(deps)
  workers.start()
  warmUp(deps).catch((err) => deps.log.error({err}, 'warm-up'))
  return path
}

/** On a slow phone line a recording of 25 MB takes longer than the usual five minutes. */
const requestTimeout = 20 * 60_000

function serverOf(config: Config, deps: Deps, distribute: Middleware): Server {
  const answer = createApp(deps, {shedsLoad: true, distribute}).callback()
  if (!config.tls) return createServer({requestTimeout}, answer)
  const {createServer: createTlsServer} = process.getBuiltinModule('node:https')
  return createTlsServer(
    {cert: readFileSync(config.tls.cert), key: readFileSync(config.tls.key), requestTimeout},
    answer,
  )
}

const hostOf = ({host}: Config) => (host.includes(':') ? `[${host}]` : host)

const listen = (server: Server, {port, host}: Config) =>
  new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, host, resolve)
  })

function closeOnSignal(server: Server, deps: Deps, stopWork: () => Promise<unknown>) {
  const close = async () => {
    server.close()
    server.closeIdleConnections()
    await stopWork()
    await allRecorded()
    for (const module of deps.modules) await module.stop?.(deps)
    await deps.db.destroy()
    process.exit(0)
  }
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => void close())
}
