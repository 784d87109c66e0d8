import {type Agent, type IncomingMessage, request} from 'node:http'
import {gunzipSync} from 'node:zlib'

export type TestResponse = {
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
  get(path: string, headers?: Record<string, string>): Promise<TestResponse>
  getJson(path: string): Promise<TestResponse>
  post(
    path: string,
    fields?: Record<string, string | string[]>,
    headers?: Record<string, string>,
  ): Promise<TestResponse>
  postJson(path: string, fields?: object, headers?: Record<string, string>): Promise<TestResponse>
  upload(
    path: string,
    fields: Record<string, string | string[]>,
    files: SentFile | SentFile[],
    headers?: Record<string, string>,
  ): Promise<TestResponse>
}

type SentFile = {field: string; name: string; bytes: Uint8Array}

const usual = {accept: 'text/html', 'accept-encoding': 'identity', 'user-agent': 'node'}
const json = {accept: 'application/json'}
const asForm = {'content-type': 'application/x-www-form-urlencoded;charset=UTF-8'}

const decoder = new TextDecoder()

function answerOf({statusCode = 0, headers, rawHeaders}: IncomingMessage, bytes: Buffer): TestResponse {
  const text = decoder.decode(headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes)
  return {
    status: statusCode,
    get headers() {
      return new Headers(
        rawHeaders.flatMap((name, at) => (at % 2 ? [] : [[name, rawHeaders[at + 1] ?? ''] as [string, string]])),
      )
    },
    text,
    json: () => JSON.parse(text),
    location: headers.location ?? null,
  }
}

/**
 * Sends an HTTP request without following redirects. Avoids `fetch`, whose overhead would dominate tests that open many
 * pages.
 */
const send = (url: URL, body: string | Buffer | null, agent: Agent, headers: Record<string, string>) =>
  new Promise<TestResponse>((resolve, reject) => {
    const sent = request(url, {method: body === null ? 'GET' : 'POST', agent, headers}, (response) => {
      const chunks: Buffer[] = []
      response.on('data', (chunk) => chunks.push(chunk)).on('error', reject)
      response.on('end', () => resolve(answerOf(response, Buffer.concat(chunks))))
    })
    sent.on('error', reject).end(body ?? undefined)
  })

/** Sends a prepared request with the given session cookie. */
export type SendWithCookie = (cookie: string | null) => Promise<TestResponse>

/** Wraps each request of a test client. `request` is the method and path, without the query string. */
export type Interceptor = (request: string, cookie: string | null, send: SendWithCookie) => Promise<TestResponse>

/**
 * Sends a form whose answer the test does not read. `postJson` would make the server build the next page.
 * @returns The address of the next page.
 * @throws Error if the form is not accepted.
 */
export async function submitSetUpForm(who: Client, path: string, fields: object = {}): Promise<string> {
  const texts = Object.entries(fields).map(([name, value]) => [name, [value ?? []].flat().map(String)])
  const {status, location, text} = await who.post(path, Object.fromEntries(texts))
  if (status === 303 && location && !location.startsWith('/sign-in')) return location
  const shown = /<main[\s\S]*<\/main>/.exec(text)?.[0] ?? text
  throw new Error(`${path} answered ${status}: ${shown.replace(/(<[^>]+>|\s)+/g, ' ').slice(0, 900)}`)
}

export function createTestClient(url: string, agent: Agent, cookie: string | null, intercept?: Interceptor): Client {
  function ask(path: string, body: string | Buffer | null, headers: Record<string, string> = {}) {
    const target = new URL(url + path)
    const sendAs: SendWithCookie = (cookie) =>
      send(target, body, agent, {...usual, origin: url, ...(cookie ? {cookie} : {}), ...headers})
    if (!intercept || headers.cookie || headers.authorization) return sendAs(cookie)
    return intercept(`${body === null ? 'GET' : 'POST'} ${target.pathname}`, cookie, sendAs)
  }
  const form = (fields: Record<string, string | string[]>) => {
    const body = new URLSearchParams()
    for (const [name, value] of Object.entries(fields)) for (const each of [value].flat()) body.append(name, each)
    return String(body)
  }
  return {
    url,
    cookie,
    as: (other) => createTestClient(url, agent, other, intercept),
    get: (path, headers) => ask(path, null, headers),
    getJson: (path) => ask(path, null, json),
    post: (path, fields = {}, headers) => ask(path, form(fields), {...asForm, ...headers}),
    postJson: (path, fields = {}, headers) =>
      ask(path, JSON.stringify(fields), {...json, 'content-type': 'application/json', ...headers}),
    upload: async (path, fields, files, headers) => {
      const body = new FormData()
      for (const [name, value] of Object.entries(fields)) for (const each of [value].flat()) body.append(name, each)
      for (const file of [files].flat())
        body.append(file.field, new Blob([file.bytes as Uint8Array<ArrayBuffer>]), file.name)
      const encoded = new Response(body)
      return ask(path, Buffer.from(await encoded.arrayBuffer()), {...Object.fromEntries(encoded.headers), ...headers})
    },
  }
}
