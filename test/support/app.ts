import {randomBytes} from 'node:crypto'
import {Agent, createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import type {ExecutionContext} from 'ava'
import {pino} from 'pino'
import {createApp} from '#app/app.ts'
import {createDeps} from '#app/deps.ts'
import {modules as allModules} from '#app/modules.ts'
import {type Deps, type Module, readConfig} from '#core'
import {fixedDateClock} from '#lib'
import {type Client, createTestClient} from './client.ts'
import {freshDatabase} from './database.ts'
import {tempFolder} from './system/folder.ts'
import './pages/route-patterns.ts'
import {missingEventLabelListener} from './history/readable.ts'
import {createReplayInterceptor} from './permissions/replay.ts'

/** The default current date in tests: Friday 15 January 2570. */
export const testDay = '2027-01-15'

type Options = {
  today?: string
  modules?: Module[]
  demo?: boolean
  demoLang?: 'th' | 'en'
  log?: Deps['log']
  keys?: Deps['keys']
}

/** Creates the application's dependencies with an empty database for this test alone. */
export const testDeps = async (t: ExecutionContext, options: Options = {}): Promise<Deps> =>
  depsWithDatabase(await freshDatabase(t), options)

/** One renderer for all tests of a process, so that each template is compiled once. */
let render: Deps['render'] | undefined

/** The data folder of all tests of a process. Uploads pass through it. */
const dataDir = tempFolder()

/** Creates the application's test dependencies on a database that is already open. */
export function depsWithDatabase(db: Deps['db'], options: Options = {}): Deps {
  const config = readConfig(
    {DATA_DIR: dataDir, BACKUP_DIR: 'off', LOG_LEVEL: 'silent', LIBREOFFICE: 'off'},
    {demo: options.demo === true, demoLang: options.demoLang ?? 'th'},
  )
  const keys = options.keys ?? {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}
  const log = options.log ?? pino({level: process.env.TEST_LOG ?? 'silent'})
  const deps = createDeps(config, options.modules ?? allModules, {
    db,
    keys,
    log,
    clock: fixedDateClock(options.today ?? testDay),
  })
  render ??= deps.render
  deps.render = render
  deps.listeners.push(missingEventLabelListener)
  return deps
}

export type {Client, TestResponse} from './client.ts'

/** Serves the application on a free port until the test ends. */
export async function serve(
  t: ExecutionContext,
  deps: Deps,
  {watchesRestore = false, countsTasks = false} = {},
): Promise<Client> {
  const app = createApp(deps, {watchesRestore, countsTasks})
  const intercept = process.env.TEST_DATABASE_SERVER ? undefined : createReplayInterceptor(app, deps)
  // On a busy machine, a connection may be idle for longer than the default five seconds.
  const server = createServer({keepAliveTimeout: 120_000}, app.callback())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const agent = new Agent({keepAlive: true})
  t.teardown(() => {
    agent.destroy()
    server.closeAllConnections()
    return new Promise<void>((resolve) => server.close(() => resolve()))
  })
  return createTestClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, agent, null, intercept)
}
