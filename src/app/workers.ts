// Distributes signed-in sessions over several processes. `node:cluster` distributes connections instead, but a session
// must stay with the process that caches its task counts and meeting packs, and public pages with the process that
// holds their rate limits.
import {type ChildProcess, fork} from 'node:child_process'
import type {IncomingHttpHeaders} from 'node:http'
import {pipeline} from 'node:stream'
import {crc32} from 'node:zlib'
import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import {listPortals, type Middleware} from '#web'

const {Agent, request} = process.getBuiltinModule('node:http')

const restartMs = 5000

/** A worker ends itself within ten seconds of being told to stop, unless it hangs. It is killed after this time. */
const killAfterMs = 15_000

/**
 * With this many processes or more, the main process leaves all user sessions to the workers. It has enough to do in
 * forwarding every request.
 */
const dedicatedFrom = 4

/**
 * A worker's share of the sessions. While `port` is unset, as during the worker's startup, the main process serves
 * those sessions.
 */
type Share = {child?: ChildProcess; port?: number | undefined}

export function createWorkerPool(deps: Deps) {
  const {config, log} = deps
  const workers = Array.from({length: config.processes - 1}, (): Share => ({}))
  const shares = config.processes < dedicatedFrom ? [...workers, {}] : workers
  const mainOnly = ['health', 'metrics', ...listPortals(deps).map(({under}) => under)]
  let isStopping = false

  function start(share: Share): void {
    if (isStopping) return
    const child = fork(new URL('./serve.worker.ts', import.meta.url), {serialization: 'advanced'})
    share.child = child
    child.on('error', (err) => log.error({err}, 'worker'))
    child.once('spawn', () => child.send(config))
    child.once('message', (port: number) => {
      share.port = port
      log.info({worker: child.pid}, 'worker ready')
    })
    child.once('exit', (code, signal) => {
      share.port = undefined
      if (!isStopping) log.error({worker: child.pid, code, signal}, 'worker ended')
      setTimeout(start, restartMs, share)
    })
  }

  const distribute: Middleware = (ctx, next) => {
    const session = workers.length > 0 && ctx.cookies.get(sessionCookie)
    if (!session || mainOnly.includes(ctx.path.split('/', 2)[1]?.toLowerCase() ?? '')) return next()
    const port = shares[crc32(session) % shares.length]?.port
    return port ? forward(ctx, port) : next()
  }

  return {
    distribute,
    start: () => workers.forEach(start),
    async stop(): Promise<void> {
      isStopping = true
      await Promise.all(workers.map(({child}) => child?.connected && stopWorker(child)))
    },
  }
}

async function stopWorker(child: ChildProcess): Promise<void> {
  const timer = setTimeout(() => child.kill('SIGKILL'), killAfterMs)
  await new Promise((ended) => child.once('exit', ended).disconnect())
  clearTimeout(timer)
}

const agent = new Agent({keepAlive: true})

const withoutHopHeaders = ({connection: _, 'keep-alive': __, ...headers}: IncomingHttpHeaders) => headers

function forward(ctx: Parameters<Middleware>[0], port: number): Promise<void> {
  const {req, res} = ctx
  ctx.respond = false
  const forwarding = {'x-forwarded-for': ctx.state.address, 'x-forwarded-proto': ctx.cookies.secure ? 'https' : 'http'}
  const headers = {...withoutHopHeaders(req.headers), ...forwarding}
  const sent = request({host: '127.0.0.1', port, agent, method: req.method, path: req.url, headers}, (answer) => {
    // Drop `Transfer-Encoding`, because an HTTP/1.0 proxy cannot accept a chunked response.
    const {'transfer-encoding': _, ...own} = withoutHopHeaders(answer.headers)
    pipeline(answer, res.writeHead(answer.statusCode ?? 502, own), () => {})
  })
  // It is unknown whether a crashed worker saved the change, so drop the connection, as a single crashed process would.
  sent.on('error', () => res.headersSent || res.destroy())
  req.pipe(sent)
  return new Promise((resolve) =>
    res.once('close', () => {
      if (!res.writableFinished || !sent.writableEnded) sent.destroy()
      // Drain the rest of an upload that was rejected early.
      req.unpipe(sent).resume()
      resolve()
    }),
  )
}
