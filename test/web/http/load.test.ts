import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import Koa, {type Middleware} from 'koa'
import {Refusal} from '#lib'
import {compressionMiddleware, releaseRequestSlot, shedLoad} from '#web'

async function served(t: ExecutionContext, ...steps: Middleware[]): Promise<string> {
  const app = new Koa()
  for (const step of steps) app.use(step)
  const server = createServer(app.callback())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => void server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const page = '<p>ทะเบียนประวัติ</p>'.repeat(500)
const answering: Middleware = (ctx) => {
  ctx.body = ctx.path === '/json' ? {page} : page
}

test('HTML and JSON responses are compressed, and identical content gets a varying compressed length', async (t) => {
  const url = await served(t, compressionMiddleware(), answering)
  const lengths = new Set<number>()
  for (let time = 0; time < 10; time++) {
    const answer = await fetch(url)
    lengths.add(Number(answer.headers.get('content-length')))
    t.is(await answer.text(), page)
    t.regex(answer.headers.get('content-type') ?? '', /^text\/html/)
  }
  t.true(lengths.size > 1 && Math.max(...lengths) < 1000)
  const json = await fetch(`${url}/json`)
  t.is(json.headers.get('content-encoding'), 'gzip')
  t.regex(json.headers.get('content-type') ?? '', /^application\/json/)
  t.deepEqual(await json.json(), {page})
})

test('responses are not compressed for requests from other sites or for clients that do not accept gzip', async (t) => {
  const url = await served(t, compressionMiddleware(), answering)
  const encodingFor = async (headers: Record<string, string>) =>
    (await fetch(url, {headers})).headers.get('content-encoding')
  t.is(await encodingFor({'sec-fetch-site': 'same-origin'}), 'gzip')
  for (const site of ['cross-site', 'same-site']) t.is(await encodingFor({'sec-fetch-site': site}), null)
  for (const accepted of ['identity', 'gzip;q=0']) t.is(await encodingFor({'accept-encoding': accepted}), null)
})

test('an overloaded server rejects waiting GET requests, still handles POST requests, and then recovers', async (t) => {
  const stuck = Promise.withResolvers<void>()
  const begun = Promise.withResolvers<void>()
  const refusing: Middleware = (ctx, next) =>
    next().catch((error) => {
      ctx.body = error instanceof Refusal ? error.kind : 'failed'
    })
  const url = await served(t, refusing, shedLoad({batch: 1, underWay: 1, waitMs: 20}), async (ctx) => {
    if (ctx.path === '/slow') begun.resolve()
    await (ctx.path === '/slow' ? stuck.promise : pause(1))
    ctx.body = 'done'
  })
  const ask = async (path: string, method = 'GET') => (await fetch(url + path, {method})).text()
  const slow = ask('/slow')
  await begun.promise
  t.deepEqual(await Promise.all([ask('/'), ask('/'), ask('/', 'POST')]), ['busy', 'busy', 'done'])
  stuck.resolve()
  t.deepEqual([await slow, await ask('/')], ['done', 'done'])
})

test('while a database cluster recovers from a failure, GET requests wait instead of being rejected', async (t) => {
  const begun = Promise.withResolvers<void>()
  const url = await served(
    t,
    shedLoad({batch: 1, underWay: 1, waitMs: 1}, () => true),
    async (ctx) => {
      begun.resolve()
      ctx.body = await pause(50, 'done')
    },
  )
  const ask = async () => (await fetch(url)).status
  // Start one request before the others, because the server notices a database cluster failure only once a request is
  // blocked by it.
  const first = ask()
  await begun.promise
  t.deepEqual(await Promise.all([first, ask(), ask()]), [200, 200, 200])
})

test('just after a start, GET requests wait longer before they are rejected', async (t) => {
  const limits = {batch: 1, underWay: 1, waitMs: 1, atStart: {forMs: 600_000, waitMs: 600_000}}
  const url = await served(t, shedLoad(limits), async (ctx) => {
    ctx.body = await pause(50, 'done')
  })
  const ask = async () => (await fetch(url)).status
  t.deepEqual(await Promise.all([ask(), ask(), ask()]), [200, 200, 200])
})

test('a slow request that releases its concurrency slot early does not block other requests', async (t) => {
  const stuck = Promise.withResolvers<void>()
  const begun = Promise.withResolvers<void>()
  const url = await served(t, shedLoad({batch: 1, underWay: 1, waitMs: 20}), async (ctx) => {
    ctx.body = 'done'
    if (ctx.path !== '/slow') return
    releaseRequestSlot(ctx)
    begun.resolve()
    await stuck.promise
  })
  const slow = fetch(`${url}/slow`)
  await begun.promise
  t.is((await fetch(url)).status, 200)
  stuck.resolve()
  t.is((await slow).status, 200)
})
