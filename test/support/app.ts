import {randomBytes} from 'node:crypto'
import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import type {ExecutionContext} from 'ava'
import {pino} from 'pino'
import {createApp} from '#app/app.ts'
import {createDeps} from '#app/deps.ts'
import {modules as allModules} from '#app/modules.ts'
import {type Deps, type Module, readConfig} from '#core'
import {clockOn} from '#lib'
import {freshDatabase} from './database.ts'
import {inLabels} from './readable.ts'

/** The day in tests that do not choose another: Friday 15 January 2570. */
export const testDay = '2027-01-15'

type Options = {today?: string; modules?: Module[]; demo?: boolean; log?: Deps['log']; keys?: Deps['keys']}

/** The parts of the whole application, with an empty database for this test alone. */
export const testDeps = async (t: ExecutionContext, options: Options = {}): Promise<Deps> =>
  depsOn(await freshDatabase(t), options)

/** One renderer for all tests of a process, so that each template is compiled once. */
let render: Deps['render'] | undefined

/** The same with a database that is already open. */
export function depsOn(db: Deps['db'], options: Options = {}): Deps {
  const config = readConfig({DATA_DIR: '/nonexistent', LOG_LEVEL: 'silent'}, {demo: options.demo === true})
  const keys = options.keys ?? {field: randomBytes(32), index: randomBytes(32), file: randomBytes(32)}
  const log = options.log ?? pino({level: process.env.TEST_LOG ?? 'silent'})
  const deps = createDeps(config, options.modules ?? allModules, {
    db,
    keys,
    log,
    clock: clockOn(options.today ?? testDay),
  })
  render ??= deps.render
  deps.render = render
  deps.listeners.push(inLabels)
  return deps
}

export type Answer = {
  status: number
  headers: Headers
  text: string
  // biome-ignore lint/suspicious/noExplicitAny: tests say what they expect of it
  json: () => any
  location: string | null
}

/** Sends requests to the application, without signing in or with a session's cookie. */
export type Client = {
  url: string
  cookie: string | null
  as(cookie: string | null): Client
  get(path: string, headers?: Record<string, string>): Promise<Answer>
  getJson(path: string): Promise<Answer>
  post(path: string, fields?: Record<string, string | string[]>, headers?: Record<string, string>): Promise<Answer>
  postJson(path: string, fields?: object): Promise<Answer>
  upload(path: string, fields: Record<string, string>, files: SentFile | SentFile[]): Promise<Answer>
}

type SentFile = {field: string; name: string; bytes: Uint8Array}

/** Serves the application on a free port until the test ends. */
export async function serve(t: ExecutionContext, deps: Deps): Promise<Client> {
  // on a busy machine a connection may be idle for longer than the usual five seconds
  const server = createServer({keepAliveTimeout: 120_000}, createApp(deps).callback())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => {
    server.closeAllConnections()
    return new Promise<void>((resolve) => server.close(() => resolve()))
  })
  return clientOf(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, null)
}

const json = {accept: 'application/json'}

function clientOf(url: string, cookie: string | null): Client {
  const ask = async (path: string, init: RequestInit, headers: Record<string, string> = {}): Promise<Answer> => {
    const sent = {
      origin: url,
      accept: 'text/html',
      'accept-encoding': 'identity',
      ...(cookie ? {cookie} : {}),
      ...headers,
    }
    const response = await fetch(url + path, {redirect: 'manual', ...init, headers: sent})
    const text = await response.text()
    return {
      status: response.status,
      headers: response.headers,
      text,
      json: () => JSON.parse(text),
      location: response.headers.get('location'),
    }
  }
  const form = (fields: Record<string, string | string[]>) => {
    const body = new URLSearchParams()
    for (const [name, value] of Object.entries(fields)) for (const each of [value].flat()) body.append(name, each)
    return body
  }
  return {
    url,
    cookie,
    as: (other) => clientOf(url, other),
    get: (path, headers) => ask(path, {}, headers),
    getJson: (path) => ask(path, {}, json),
    post: (path, fields = {}, headers) => ask(path, {method: 'POST', body: form(fields)}, headers),
    postJson: (path, fields = {}) =>
      ask(path, {method: 'POST', body: JSON.stringify(fields)}, {...json, 'content-type': 'application/json'}),
    upload: (path, fields, files) => {
      const body = new FormData()
      for (const [name, value] of Object.entries(fields)) body.append(name, value)
      for (const file of [files].flat())
        body.append(file.field, new Blob([file.bytes as Uint8Array<ArrayBuffer>]), file.name)
      return ask(path, {method: 'POST', body})
    },
  }
}
