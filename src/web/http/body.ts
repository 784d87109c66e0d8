// Parses request bodies (forms, JSON and uploads), enforcing the size limits while reading.
import {parse} from 'node:querystring'
import type {Context, Middleware, ParameterizedContext} from 'koa'
import {Refusal} from '#lib'
import {appendFieldValue, buildTooLargeRefusal, maxTextBodyBytes} from './body-limits.ts'
import type {RequestState} from './context.ts'

/** `acceptsAnonymousUpload` names the paths at which a visitor who is not signed in may send a small file. */
type Limits = {fileMegabytes: number; acceptsAnonymousUpload?(path: string): Promise<boolean>}

/**
 * Reads the body of a POST into `state.body` and `state.uploads`.
 * @throws Refusal too-large, bad-request, unauthenticated
 */
export const bodyMiddleware = (limits: Limits): Middleware<RequestState> =>
  function readBody(ctx, next) {
    return ctx.method === 'POST' ? read(ctx, limits).then(next) : next()
  }

async function read(ctx: ParameterizedContext<RequestState>, limits: Limits): Promise<void> {
  if (!ctx.is('multipart')) return readBodyFields(ctx)
  if (!ctx.state.account && (await limits.acceptsAnonymousUpload?.(ctx.path))) return readUploadedFiles(ctx, 1)
  // Uploads take disk space, so other anonymous uploads are accepted only by a public portal, which limits their total.
  if (!ctx.state.account) throw new Refusal('unauthenticated', {key: 'refusal.unauthenticated'})
  await readUploadedFiles(ctx, limits.fileMegabytes)
}

export async function readUploadedFiles(ctx: ParameterizedContext<RequestState>, megabytes: number): Promise<void> {
  const {readMultipart} = await import('./multipart.ts')
  Object.assign(ctx.state, await readMultipart(ctx, megabytes))
}

export async function readBodyFields(ctx: ParameterizedContext<RequestState>): Promise<void> {
  const kind = ctx.is('urlencoded', 'json')
  if (kind === 'json') ctx.state.body = fromJson(await readText(ctx))
  else if (kind === 'urlencoded') ctx.state.body = fromForm(await readText(ctx))
  else if (ctx.request.length) throw new Refusal('bad-request', {key: 'refusal.bodyKind'})
}

async function readText(ctx: Context): Promise<string> {
  const chunks: Buffer[] = []
  let size = 0
  try {
    for await (const chunk of ctx.req.iterator({destroyOnReturn: false}) as AsyncIterable<Buffer>) {
      size += chunk.length
      if (size > maxTextBodyBytes) throw buildTooLargeRefusal(1)
      chunks.push(chunk)
    }
  } catch (error) {
    // Drain the body. Unread data would block the connection's next request, which behind a proxy belongs to another
    // user.
    ctx.req.resume()
    // A dropped connection is not a server error.
    throw error instanceof Refusal ? error : new Refusal('bad-request', {key: 'refusal.badRequest'})
  }
  return Buffer.concat(chunks).toString('utf8')
}

/**
 * Parses a URL-encoded body. `URLSearchParams` would take seconds for the half a million fields that fit into a body.
 */
const fromForm = (text: string): RequestState['body'] => parse(text, '&', '=', {maxKeys: 0}) as RequestState['body']

/** Parses a JSON body into form fields. Numbers and booleans are converted to strings. */
function fromJson(text: string): RequestState['body'] {
  const fields: RequestState['body'] = Object.create(null)
  for (const [name, value] of Object.entries(parseObject(text)))
    for (const each of Array.isArray(value) ? value : [value])
      if (each !== null && each !== undefined)
        appendFieldValue(fields, name, typeof each === 'string' ? each : JSON.stringify(each))
  return fields
}

function parseObject(text: string): object {
  try {
    const parsed: unknown = JSON.parse(text || '{}')
    if (typeof parsed === 'object' && parsed !== null && !Array.isArray(parsed)) return parsed
  } catch {
    // Invalid JSON is rejected below.
  }
  throw new Refusal('bad-request', {key: 'refusal.bodyJson'})
}
