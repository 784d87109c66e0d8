// Reads forms with files. It is imported on the first upload.
import {Busboy} from '@fastify/busboy'
import type {Context} from 'koa'
import {type Problem, Refusal} from '#lib'
import type {State, Upload} from './context.ts'
import {add, mostFiles, textLimit, tooLarge} from './sent.ts'

/** The maximum number of files parsed. Files beyond `maxFiles` are parsed only to name them in the error. */
const mostRead = 100

type Named = Omit<Upload, 'bytes'>

const namesOf = (files: readonly Named[]) =>
  files
    .slice(0, 5)
    .map(({name}) => name)
    .join(', ')

function tooMany(beyond: readonly Named[]): Refusal {
  const message = {key: 'refusal.tooManyFiles', values: {most: mostFiles, names: namesOf(beyond)}}
  return new Refusal('too-large', message, [{field: beyond[0]?.field ?? '', message}])
}

/**
 * Builds the refusal for oversized files. The field errors state no size, because each field shows its own limit, which
 * may be below `megabytes`.
 */
function overLimit(large: readonly Named[], megabytes: number): Refusal {
  const problems = [...Map.groupBy(large, ({field}) => field)].map(
    ([field, files]): Problem => ({field, message: {key: 'file.overLimit', values: {name: namesOf(files)}}}),
  )
  return new Refusal('too-large', tooLarge(megabytes).reason, problems)
}

/**
 * Parses a multipart body. Files that exceed the size or count limit are skipped, and the remaining fields are still
 * read.
 * @throws Refusal too-large, bad-request
 */
export function readMultipart(ctx: Context, megabytes: number): Promise<Pick<State, 'body' | 'uploads' | 'unread'>> {
  return new Promise((resolve, reject) => {
    const fields: State['body'] = Object.create(null)
    const uploads: Upload[] = []
    const beyond: Named[] = []
    const large: Named[] = []
    let files = 0
    const stop = (refusal: unknown) => {
      ctx.req.unpipe(parser)
      ctx.req.resume()
      reject(refusal)
    }
    const broken = () => stop(new Refusal('bad-request', {key: 'refusal.bodyMultipart'}))
    const parser = parserOf(ctx, megabytes, stop)
    if (ctx.req.destroyed) return broken()
    ctx.req.once('close', () => ctx.req.readableEnded || broken())
    // A form may have several files, so reject by Content-Length only if it exceeds their combined limit.
    if (ctx.request.length > (mostFiles + 1) * megabytes * 1024 * 1024) return stop(tooLarge(megabytes))
    parser.on('field', (name, value, _nameCut, valueCut) => (valueCut ? stop(tooLarge(1)) : add(fields, name, value)))
    parser.on('file', (field, stream, name) => {
      stream.on('error', broken)
      if (name && ++files > mostFiles) {
        beyond.push({field, name})
        stream.resume()
        return
      }
      const gathered = gathering(megabytes * 1024 * 1024)
      stream.on('data', (chunk: Buffer) => large.length === 0 && gathered.add(chunk))
      stream.on('limit', () => large.push({field, name}))
      stream.on('end', () => {
        if (name && large.length === 0) uploads.push({field, name, bytes: gathered.whole()})
      })
    })
    parser.on('filesLimit', () => stop(tooMany(beyond)))
    parser.on('finish', () => {
      const unread = large.length > 0 ? overLimit(large, megabytes) : beyond.length > 0 ? tooMany(beyond) : null
      resolve(unread ? {body: fields, uploads: [], unread} : {body: fields, uploads})
    })
    parser.on('error', broken)
    ctx.req.pipe(parser)
  })
}

/** A buffer that grows in place and is freed at once. A list of chunks would stay in memory beside the joined copy. */
function gathering(most: number) {
  const grown = new ArrayBuffer(0, {maxByteLength: most})
  return {
    add(piece: Uint8Array): void {
      const at = grown.byteLength
      grown.resize(at + piece.length)
      new Uint8Array(grown).set(piece, at)
    },
    whole: () => Buffer.from(grown.transferToFixedLength()),
  }
}

function parserOf(ctx: Context, megabytes: number, stop: (refusal: unknown) => void) {
  try {
    const limits = {fileSize: megabytes * 1024 * 1024, files: mostRead, fields: 500, fieldSize: textLimit, parts: 600}
    return new Busboy({
      headers: ctx.req.headers as {'content-type': string},
      limits,
      isPartAFile: (_f, _t, name) => name !== undefined,
    })
  } catch {
    const refusal = new Refusal('bad-request', {key: 'refusal.bodyMultipart'})
    stop(refusal)
    throw refusal
  }
}
