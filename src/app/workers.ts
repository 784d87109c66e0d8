// Spreads signed-in people over several processes. node:cluster would spread connections, but a session must stay with
// the process that holds its counts and packs, and the public pages with the one that holds their rate limits.
import {type ChildProcess, fork} from 'node:child_process'
import type {IncomingHttpHeaders} from 'node:http'
import {pipeline} from 'node:stream'
import {crc32} from 'node:zlib'
import type {Deps} from '#core'
import {sessionCookie} from '#services/accounts'
import {type Middleware, portalsOf} from '#web'

const {Agent, request} = process.getBuiltinModule('node:http')

const restartMs = 5000

/** Every request passes the main process. From so many processes on, it keeps no sessions for itself. */
const dedicatedFrom = 4

/** Without a `port`, as while its worker starts, a share is served by the main process. */
type Share = {child?: ChildProcess; port?: number | undefined}

export function workersOf(deps: Deps) {
  const {config, log} = deps
  const workers = Array.from({length: config.processes - 1}, (): Share => ({}))
  const shares = config.processes < dedicatedFrom ? [...workers, {}] : workers
  const mainOnly = ['health', 'metrics', ...portalsOf(deps).map(({under}) => under)]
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
      await Promise.all(
        workers.map(({child}) => child?.connected && new Promise((ended) => child.once('exit', ended).disconnect())),
      )
    },
  }
}

const agent = new Agent({keepAlive: true})

const endToEnd = ({connection: _, 'keep-alive': __, ...headers}: IncomingHttpHeaders) => headers

function forward(ctx: Parameters<Middleware>[0], port: number): Promise<void> {
  const {req, res} = ctx
  ctx.respond = false
  const headers = {...endToEnd(req.headers), 'x-forwarded-for': ctx.state.address}
  const sent = request({host: '127.0.0.1', port, agent, method: req.method, path: req.url, headers}, (answer) => {
    // a proxy that speaks HTTP/1.0 cannot take chunks
    const {'transfer-encoding': _, ...own} = endToEnd(answer.headers)
    pipeline(answer, res.writeHead(answer.statusCode ?? 502, own), () => {})
  })
  // Nobody knows whether a worker that died had saved, so the connection breaks as it would with a single process.
  sent.on('error', () => res.headersSent || res.destroy())
  req.pipe(sent)
  return new Promise((resolve) =>
    res.once('close', () => {
      if (!res.writableFinished || !sent.writableEnded) sent.destroy()
      // the rest of an upload that was refused early
      req.unpipe(sent).resume()
      resolve()
    }),
  )
}
