import {Agent, type IncomingHttpHeaders, request} from 'node:http'
import type {ParsedForm} from './html.ts'

export type HttpResponse = {status: number; headers: IncomingHttpHeaders; body: Buffer}

/** The user for whom requests are sent: an example account, or a signed-out visitor without a cookie. */
export type CrawlUser = {name: string; origin: string; cookie: string}

export const htmlMimeType = 'text/html'
export const jsonMimeType = 'application/json'

/**
 * A keep-alive agent for `node:http`. `fetch` is avoided, because its overhead is as large as the cost of rendering the
 * page.
 */
const agent = new Agent({keepAlive: true, timeout: 2000})

function send(user: CrawlUser, path: string, headers: Record<string, string>, body?: Buffer): Promise<HttpResponse> {
  const options = {agent, path, method: body ? 'POST' : 'GET', headers: {...headers, cookie: user.cookie}}
  return new Promise((resolve, reject) => {
    const sent = request(user.origin, options, (response) => {
      const chunks: Buffer[] = []
      response.on('data', (chunk: Buffer) => chunks.push(chunk))
      response.on('error', reject)
      response.on('end', () =>
        resolve({status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(chunks)}),
      )
    })
    sent.on('error', (cause) => reject(new Error(`${user.name} got no answer from ${path}`, {cause})))
    sent.end(body)
  })
}

export const sendGet = (user: CrawlUser, path: string, accept = htmlMimeType): Promise<HttpResponse> =>
  send(user, path, {accept})

export async function sendPost(user: CrawlUser, form: ParsedForm, accept = htmlMimeType): Promise<HttpResponse> {
  const data = form.multipart ? new FormData() : new URLSearchParams()
  for (const {name, value} of form.fields) data.append(name, value)
  const encoded = new Response(data)
  const headers = {accept, origin: user.origin, 'content-type': encoded.headers.get('content-type') ?? ''}
  return send(user, form.action, headers, Buffer.from(await encoded.arrayBuffer()))
}

/**
 * Returns a copy of the user that also has the cookies set by a response. Cookies are never stored automatically, so
 * that one request cannot accidentally affect the next.
 */
export function withCookies(user: CrawlUser, {headers}: HttpResponse): CrawlUser {
  const cookies = (headers['set-cookie'] ?? []).map((cookie) => cookie.split(';')[0])
  return {...user, cookie: [...cookies, user.cookie].filter(Boolean).join('; ')}
}

export const isHtmlResponse = ({headers}: HttpResponse): boolean =>
  headers['content-type']?.startsWith(htmlMimeType) === true
