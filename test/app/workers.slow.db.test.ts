import {once} from 'node:events'
import {Agent} from 'node:http'
import type {AddressInfo} from 'node:net'
import {mock} from 'node:test'
import {setTimeout as pause} from 'node:timers/promises'
import {crc32} from 'node:zlib'
import test from 'ava'
import {pino} from 'pino'
import {createApp} from '#app/app.ts'
import {createDeps} from '#app/deps.ts'
import {modules} from '#app/modules.ts'
import {createWorkerPool} from '#app/workers.ts'
import {readConfig} from '#core'
import {createTestClient} from '../support/client.ts'
import {freshDatabaseUrl, onceOf, onServer} from '../support/database.ts'
import {createTestPerson} from '../support/people.ts'
import {isWindows, tempFolder} from '../support/system/folder.ts'

onServer(test)(
  'a session’s requests always go to the same worker process, and continue to be answered while that process is restarted',
  async (t) => {
    t.timeout(120_000)
    const DATA_DIR = tempFolder(t)
    const config = readConfig({DATA_DIR, DATABASE_URL: await freshDatabaseUrl(), PROCESSES: '2', LOG_LEVEL: 'silent'})
    const logged: {msg: string; worker: number}[] = []
    async function next(message: string): Promise<number> {
      for (;;) {
        const line = logged.shift()
        if (line?.msg === message) return line.worker
        await pause(20)
      }
    }
    const deps = createDeps(config, modules, {log: pino({}, {write: (line) => logged.push(JSON.parse(line))})})
    t.teardown(() => deps.db.destroy())
    const workers = createWorkerPool(deps)
    t.teardown(workers.stop)
    const inMain: string[] = []
    const server = createApp(deps, {
      distribute: (ctx, serve) =>
        workers.distribute(ctx, () => {
          inMain.push(ctx.path)
          return serve()
        }),
    }).listen(0, '127.0.0.1')
    t.teardown(() => void server.close())
    await once(server, 'listening')
    let {cookie} = await createTestPerson(deps)
    while (crc32(cookie.split('=')[1] ?? '') % 2) ({cookie} = await createTestPerson(deps))
    const client = createTestClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, new Agent(), cookie)

    workers.start()
    const first = await next('worker ready')
    t.is((await client.get('/account')).status, 200)
    await client.get('/Tell')
    await client.as(null).get('/sign-in')
    const isSecure = async (headers = {}) =>
      /; secure/.test((await client.get('/account?lang=en', headers)).headers.get('set-cookie') ?? '')
    t.deepEqual([await isSecure(), await isSecure({'x-forwarded-for': '192.0.2.7'})], [false, true])
    t.deepEqual(inMain.splice(0), ['/Tell', '/sign-in'])

    process.kill(first, 'SIGKILL')
    await next('worker ended')
    t.is((await client.get('/account')).status, 200)
    t.deepEqual(inMain.splice(0), ['/account'])

    const second = await next('worker ready')
    t.is((await client.post('/sign-out', {}, {'x-forwarded-for': '127.0.0.9'})).status, 303)
    t.deepEqual(inMain, [])
    await workers.stop()
    t.throws(() => process.kill(second, 0))
    const noted = await deps.db.selectFrom('trafficLine').select('address').where('method', '=', 'POST').execute()
    t.deepEqual(noted, [{address: '127.0.0.1'}], 'written before the end, with the true sender')
  },
)

// Windows has no signal that suspends a process.
if (!isWindows)
  onceOf(test)('a worker process that hangs is killed when the server shuts down', async (t) => {
    t.timeout(60_000, 'the shutdown has not ended')
    const config = readConfig({DATA_DIR: tempFolder(t), DATABASE_URL: await freshDatabaseUrl(), LOG_LEVEL: 'silent'})
    const ready = Promise.withResolvers<number>()
    const log = pino({}, {write: (line) => ready.resolve(JSON.parse(line).worker)})
    const deps = createDeps({...config, processes: 2}, modules, {log})
    t.teardown(() => deps.db.destroy())
    const workers = createWorkerPool(deps)
    workers.start()
    const worker = await ready.promise
    process.kill(worker, 'SIGSTOP')
    t.teardown(() => void (t.passed || process.kill(worker, 'SIGKILL')))
    mock.timers.enable({apis: ['setTimeout']})
    const stopped = workers.stop()
    mock.timers.runAll()
    mock.timers.reset()
    await stopped
    t.throws(() => process.kill(worker, 0))
  })
