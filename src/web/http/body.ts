// Parses request bodies (forms, JSON and uploads), enforcing the size limits while reading.
import {parse} from 'node:querystring'
import {StringDecoder} from 'node:string_decoder'
import type {Context, Middleware, ParameterizedContext} from 'koa'
import {yieldToEventLoop} from '#core'
import {Refusal} from '#lib'
import {createFieldCollector, type TextLimits, textLimitsOf} from './body-limits.ts'
import type {RequestState} from './context.ts'

/** `acceptsAnonymousUpload` names the paths at which a visitor who is not signed in may send a small file. */
type Limits = {fileMegabytes: number; acceptsAnonymousUpload?(path: string): Promise<boolean>}
type RequestContext = ParameterizedContext<RequestState>
type Fields = RequestState['body']

/**
 * Reads the body of a POST into `state.body` and `state.uploads`.
 * @throws Refusal too-large, bad-request, unauthenticated
 */
export const bodyMiddleware = (limits: Limits): Middleware<RequestState> =>
  function readBody(ctx, next) {
    return ctx.method === 'POST' ? read(ctx, limits).then(next) : next()
  }

const anonymousFileMegabytes = 1

async function read(ctx: RequestContext, limits: Limits): Promise<void> {
  const isMultipart = ctx.is('multipart')
  const {account} = ctx.state
  // Uploads take disk space, so other anonymous uploads are accepted only by a public portal, which limits their total.
  if (isMultipart && !account && !(await limits.acceptsAnonymousUpload?.(ctx.path)))
    throw new Refusal('unauthenticated', {key: 'refusal.unauthenticated'})
  const fileMegabytes = account ? limits.fileMegabytes : anonymousFileMegabytes
  try {
    await (isMultipart ? readUploadedFiles(ctx, fileMegabytes) : readBodyFields(ctx))
  } catch (error) {
    if (!(error instanceof Refusal && error.detail.received)) throw error
    // The form refuses too much text itself. A user whose session expired during a long form is thus asked to sign in.
    ctx.state.unread = error
  }
}

export async function readUploadedFiles(ctx: RequestContext, megabytes: number): Promise<void> {
  const {readMultipart} = await import('./multipart.ts')
  Object.assign(ctx.state, await readMultipart(ctx, megabytes, textLimitsOf(ctx.state)))
}

export async function readBodyFields(ctx: RequestContext): Promise<void> {
  const kind = ctx.is('urlencoded', 'json')
  if (kind === 'json') ctx.state.body = await readJsonFields(ctx, textLimitsOf(ctx.state))
  else if (kind === 'urlencoded') ctx.state.body = await readFormFields(ctx, textLimitsOf(ctx.state))
  else if (ctx.request.length) throw new Refusal('bad-request', {key: 'refusal.bodyKind'})
}

/** Passes each chunk of the body to `take`, with the number of bytes so far. Other requests run between the chunks. */
async function readChunks(ctx: Context, take: (chunk: Buffer, size: number) => void): Promise<void> {
  let size = 0
  try {
    for await (const chunk of ctx.req.iterator({destroyOnReturn: false}) as AsyncIterable<Buffer>) {
      if (size > 0) await yieldToEventLoop()
      size += chunk.length
      take(chunk, size)
    }
  } catch (error) {
    // Drain the body. Unread data would block the connection's next request, which behind a proxy belongs to another
    // user.
    ctx.req.resume()
    // A dropped connection is not a server error.
    throw error instanceof Refusal ? error : new Refusal('bad-request', {key: 'refusal.badRequest'})
  }
}

/** One field is decoded in one go, while other requests wait. This size holds 1.8 million Thai characters. */
const maxEncodedFieldBytes = 16 * 1024 * 1024

const plus = 0x2b
const space = 0x20

/** Parses a URL-encoded body as it arrives, each time up to the last complete field. */
async function readFormFields(ctx: Context, limits: TextLimits): Promise<Fields> {
  const {fields, add, buildRefusal} = createFieldCollector(limits)
  let pending: Buffer[] = []
  function parsePending(): void {
    for (const [name, values = []] of Object.entries(parse(Buffer.concat(pending).toString(), '&', '=', {maxKeys: 0})))
      for (const value of [values].flat()) add(name, value)
  }
  let parsedSize = 0
  await readChunks(ctx, (chunk, size) => {
    if (size > limits.encodedBytes || size - parsedSize > maxEncodedFieldBytes) throw buildRefusal()
    // `parse` would build a new string for each plus sign, which takes gigabytes for millions of them.
    for (let at = chunk.indexOf(plus); at >= 0; at = chunk.indexOf(plus, at + 1)) chunk[at] = space
    const end = chunk.lastIndexOf('&')
    pending.push(end < 0 ? chunk : chunk.subarray(0, end))
    if (end < 0) return
    parsePending()
    pending = [chunk.subarray(end + 1)]
    parsedSize = size
  })
  parsePending()
  return fields
}

/** Parses a JSON body into form fields. Numbers and booleans are converted to strings. */
async function readJsonFields(ctx: RequestContext, limits: TextLimits): Promise<Fields> {
  const {fields, add, buildRefusal} = createFieldCollector(limits)
  const countValues = createJsonValueCounter()
  const decoder = new StringDecoder()
  let text = ''
  await readChunks(ctx, (chunk, size) => {
    if (size > limits.bytes || countValues(chunk) > limits.values) throw buildRefusal()
    text += decoder.write(chunk)
  })
  ctx.state.json = parseObject(text + decoder.end())
  for (const [name, value] of Object.entries(ctx.state.json))
    for (const each of Array.isArray(value) ? value : [value])
      if (each !== null && each !== undefined) add(name, typeof each === 'string' ? each : JSON.stringify(each))
  return fields
}

const [quote, backslash, comma, bracket, brace] = Buffer.from('"\\,[{')

/**
 * Creates a function that takes the chunks of a JSON text and returns the number of values so far. They are counted
 * first, because `JSON.parse` cannot be stopped, and would need seconds and gigabytes for millions of empty objects.
 */
function createJsonValueCounter() {
  let count = 0
  let isInString = false
  let isEscaped = false
  return (chunk: Buffer): number => {
    for (const byte of chunk)
      if (isEscaped) isEscaped = false
      else if (byte === quote) isInString = !isInString
      else if (isInString) isEscaped = byte === backslash
      else if (byte === comma || byte === bracket || byte === brace) count++
    return count
  }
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
