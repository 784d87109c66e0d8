import type {Server} from 'node:http'
import {flushCompileCache} from 'node:module'
import {setTimeout as pause} from 'node:timers/promises'
import {
  awaitPendingAccessLogWrites,
  type Config,
  type Deps,
  ExampleKeysError,
  hasExampleKey,
  tryAcquireServerLock,
} from '#core'
import {enableEarlyGarbageCollection, once} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance'
import {getInitialSetupCode} from '#services/accounts'
import {adoptKeysIfUnused} from '#services/backup'
import {assertGregorianClock, startTrustedTimePolling} from '#services/health'
import {startJobs} from '#services/jobs'
import {createApp} from './app.ts'
import {startExampleClock} from './demo-clock.ts'
import {createDeps} from './deps.ts'
import {getServerUrl, startHttpServer} from './listen.ts'
import {modules} from './modules.ts'
import {prepareDatabase} from './prepare.ts'
import {warmUp} from './warm-up.ts'
import {createWorkerPool} from './workers.ts'

/**
 * How long loading the rules is delayed after startup. Loading is slow, and the first request should be answered before
 * it.
 */
const firstPageMs = 300

/**
 * Options for `serve`. `listening` is an HTTP server that is already listening on the port. The application takes it
 * over instead of reopening the port, so that no connection is refused in between.
 */
type Options = {listening?: Server; beforeJobs?(deps: Deps): Promise<void>}

/**
 * Opens everything and starts to listen; returns the address. SIGTERM and SIGINT close it cleanly.
 * @throws Error also after it has begun to listen, if a shipped rule file is invalid
 */
export async function serve(config: Config, {listening, beforeJobs}: Options = {}): Promise<string> {
  assertGregorianClock()
  // Files created from here on are readable only by the current user.
  process.umask(0o077)
  const deps = createDeps(config, modules)
  if (!config.demo && hasExampleKey(deps.keys)) throw new ExampleKeysError(config.secretFile)
  if (!tryAcquireServerLock(config.databaseUrl))
    process.stderr.write(
      `Another Mukda server is already working with ${config.databaseUrl}. Nothing is lost, but one is enough: please stop the other.\n`,
    )
  if (config.demo) await startExampleClock(deps.db, deps.clock.today())
  else await adoptKeysIfUnused(deps)
  await prepareDatabase(deps)
  // The demo skips the clock check, because it has a time of its own.
  const stopWatching = config.demo ? null : await startTrustedTimePolling(deps)
  flushCompileCache()
  const workers = createWorkerPool(deps)
  const answer = createApp(deps, {shedsLoad: true, distribute: workers.distribute}).callback()
  for (const module of deps.modules) await module.start?.(deps)
  await beforeJobs?.(deps)
  const server =
    listening?.removeAllListeners('request').on('request', answer) ?? (await startHttpServer(config, answer))
  enableEarlyGarbageCollection()
  const jobs = startJobs(deps)
  const closing = new AbortController()
  let warmingUp = Promise.resolve()
  closeOnSignal(server, deps, () => {
    closing.abort()
    return Promise.all([jobs.stop(), workers.stop(), stopWatching?.(), warmingUp])
  })
  const path = getServerUrl(config, server)
  process.stdout.write(`Mukda: ${path}\n`)
  const code = config.demo ? null : await getInitialSetupCode(deps)
  if (code) process.stdout.write(`First run: open ${path}/setup and type this code: ${code}\n`)
  await pause(firstPageMs)
  loadBuiltInRuleCatalogue(deps)
  workers.start()
  warmingUp = warmUp(deps, closing.signal).catch((err) => {
    if (!closing.signal.aborted) deps.log.error({err}, 'warm-up')
  })
  return path
}

/**
 * The shutdown signals. Windows has no SIGTERM; it sends SIGHUP when the window is closed, and SIGBREAK for Ctrl+Break.
 */
const signals = process.platform === 'win32' ? ['SIGINT', 'SIGHUP', 'SIGBREAK'] : ['SIGINT', 'SIGTERM']

/**
 * Repeated signals within this time are ignored, because one Ctrl+C arrives from the terminal and from each parent
 * process. A later signal kills the process.
 */
const sameSignalMs = 1000

function closeOnSignal(server: Server, deps: Deps, stopWork: () => Promise<unknown>) {
  const close = once(async () => {
    setTimeout(() => {
      for (const signal of signals) process.off(signal, close)
    }, sameSignalMs)
    server.close()
    server.closeIdleConnections()
    await stopWork()
    await awaitPendingAccessLogWrites()
    for (const module of deps.modules) await module.stop?.(deps)
    await deps.db.destroy()
    process.exit(0)
  })
  for (const signal of signals) process.on(signal, close)
}
