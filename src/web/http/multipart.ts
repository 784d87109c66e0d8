// Reads forms with files. It is imported on the first upload.
import {Busboy} from '@fastify/busboy'
import type {Context} from 'koa'
import {type Problem, Refusal} from '#lib'
import {appendFieldValue, buildTooLargeRefusal, maxFilesPerForm, maxTextBodyBytes} from './body-limits.ts'
import type {RequestState, Upload} from './context.ts'

/**
 * The maximum number of files parsed in one request. Files beyond `maxFilesPerForm` are parsed only so that the error
 * message can name them.
 */
const maxParsedFiles = 100

type UploadName = Omit<Upload, 'bytes'>

const formatFileNames = (files: readonly UploadName[]) =>
  files
    .slice(0, 5)
    .map(({name}) => name)
    .join(', ')

function tooManyFilesRefusal(beyond: readonly UploadName[]): Refusal {
  const message = {key: 'refusal.tooManyFiles', values: {most: maxFilesPerForm, names: formatFileNames(beyond)}}
  return new Refusal('too-large', message, [{field: beyond[0]?.field ?? '', message}])
}

/**
 * Builds the refusal for oversized files. The field errors state no size, because each field shows its own limit, which
 * may be below `megabytes`.
 */
function oversizedFilesRefusal(large: readonly UploadName[], megabytes: number): Refusal {
  const problems = [...Map.groupBy(large, ({field}) => field)].map(
    ([field, files]): Problem => ({field, message: {key: 'file.overLimit', values: {name: formatFileNames(files)}}}),
  )
  return new Refusal('too-large', buildTooLargeRefusal(megabytes).reason, problems)
}

/**
 * Parses a multipart body. Files that exceed the size or count limit are skipped, and the remaining fields are still
 * read.
 * @throws Refusal too-large, bad-request
 */
export function readMultipart(
  ctx: Context,
  megabytes: number,
): Promise<Pick<RequestState, 'body' | 'uploads' | 'unread'>> {
  return new Promise((resolve, reject) => {
    const fields: RequestState['body'] = Object.create(null)
    const uploads: Upload[] = []
    const beyond: UploadName[] = []
    const large: UploadName[] = []
    let files = 0
    const stop = (refusal: unknown) => {
      ctx.req.unpipe(parser)
      ctx.req.resume()
      reject(refusal)
    }
    const broken = () => stop(new Refusal('bad-request', {key: 'refusal.bodyMultipart'}))
    const parser = createParser(ctx, megabytes, stop)
    if (ctx.req.destroyed) return broken()
    ctx.req.once('close', () => ctx.req.readableEnded || broken())
    // A form may have several files, so reject by Content-Length only if it exceeds their combined limit.
    if (ctx.request.length > (maxFilesPerForm + 1) * megabytes * 1024 * 1024)
      return stop(buildTooLargeRefusal(megabytes))
    parser.on('field', (name, value, _nameCut, valueCut) =>
      valueCut ? stop(buildTooLargeRefusal(1)) : appendFieldValue(fields, name, value),
    )
    parser.on('file', (field, stream, name) => {
      stream.on('error', broken)
      if (name && ++files > maxFilesPerForm) {
        beyond.push({field, name})
        stream.resume()
        return
      }
      const gathered = createGrowingBuffer(megabytes * 1024 * 1024)
      stream.on('data', (chunk: Buffer) => large.length === 0 && gathered.add(chunk))
      stream.on('limit', () => large.push({field, name}))
      stream.on('end', () => {
        if (name && large.length === 0) uploads.push({field, name, bytes: gathered.whole()})
      })
    })
    parser.on('filesLimit', () => stop(tooManyFilesRefusal(beyond)))
    parser.on('finish', () => {
      const unread =
        large.length > 0
          ? oversizedFilesRefusal(large, megabytes)
          : beyond.length > 0
            ? tooManyFilesRefusal(beyond)
            : null
      resolve(unread ? {body: fields, uploads: [], unread} : {body: fields, uploads})
    })
    parser.on('error', broken)
    ctx.req.pipe(parser)
  })
}

/**
 * Collects an uploaded file in one resizable buffer, whose memory can be released immediately after use. Collecting
 * chunks and then joining them would hold the file in memory twice.
 */
function createGrowingBuffer(maxBytes: number) {
  const grown = new ArrayBuffer(0, {maxByteLength: maxBytes})
  return {
    add(piece: Uint8Array): void {
      const at = grown.byteLength
      grown.resize(at + piece.length)
      new Uint8Array(grown).set(piece, at)
    },
    whole: () => Buffer.from(grown.transferToFixedLength()),
  }
}

function createParser(ctx: Context, megabytes: number, stop: (refusal: unknown) => void) {
  try {
    const limits = {
      fileSize: megabytes * 1024 * 1024,
      files: maxParsedFiles,
      fields: 500,
      fieldSize: maxTextBodyBytes,
      parts: 600,
    }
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
