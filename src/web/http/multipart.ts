// Reads forms with files. It is imported on the first upload.
import {AsyncLocalStorage} from 'node:async_hooks'
import type {Readable} from 'node:stream'
import {Busboy} from '@fastify/busboy'
import type {Context} from 'koa'
import {type Problem, Refusal, storeTemporarily, TemporaryDiskFullError} from '#lib'
import {buildTooLargeRefusal, createFieldCollector, maxFilesPerForm, type TextLimits} from './body-limits.ts'
import type {RequestState, Upload} from './context.ts'
import {buildDiskFullRefusal} from './temporary-uploads.ts'

type UploadName = Omit<Upload, 'content'>

const maxNamedFiles = 5

const formatFileNames = (files: readonly UploadName[]) =>
  files
    .slice(0, maxNamedFiles)
    .map(({name}) => name)
    .join(', ')

const unreadableRefusal = () => new Refusal('bad-request', {key: 'refusal.bodyMultipart'})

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
 * Parses a multipart body, and writes its files to the request's temporary file as fast as the disk takes them. If a
 * file exceeds the size or count limit or the disk is full, the files are skipped, and the other fields are still read.
 * @throws Refusal too-large, bad-request
 */
export function readMultipart(
  ctx: Context,
  megabytes: number,
  limits: TextLimits,
): Promise<Pick<RequestState, 'body' | 'uploads' | 'unread'>> {
  return new Promise((resolve, reject) => {
    const {fields, add, buildRefusal} = createFieldCollector(limits)
    // The parser's events come from the socket, outside the asynchronous context of the request.
    const store = AsyncLocalStorage.bind(storeTemporarily)
    const receiving: Promise<Upload | null>[] = []
    const streams: Readable[] = []
    let diskFull: Refusal | undefined
    const beyond: UploadName[] = []
    const large: UploadName[] = []
    let files = 0
    const stop = (refusal: unknown) => {
      ctx.req.unpipe(parser)
      ctx.req.resume()
      reject(refusal)
      for (const stream of streams) stream.destroy()
    }
    const broken = () => stop(unreadableRefusal())
    const parser = createParser(ctx, megabytes, limits)
    if (ctx.req.destroyed) return broken()
    ctx.req.once('close', () => ctx.req.readableEnded || broken())
    // The wait ends with the connection, even if the parser has received the whole body and never finishes.
    ctx.res.once('close', broken)
    // A form may have several files, so reject by Content-Length only if it exceeds their combined limit.
    if (ctx.request.length > (maxFilesPerForm + 1) * megabytes * 1024 * 1024 + limits.encodedBytes)
      return stop(buildTooLargeRefusal(megabytes))
    parser.on('field', (name, value, _nameCut, valueCut) => {
      try {
        if (valueCut) throw buildRefusal()
        add(String(name), value)
      } catch (error) {
        stop(error)
      }
    })
    async function receive(field: string, name: string, stream: Readable): Promise<Upload | null> {
      streams.push(stream)
      try {
        return {field, name, content: await store(stream.iterator({destroyOnReturn: false}))}
      } catch (error) {
        if (error instanceof TemporaryDiskFullError) diskFull ??= buildDiskFullRefusal(field)
        else stop(error)
        stream.resume()
        return null
      }
    }
    parser.on('file', (field, stream, name) => {
      stream.on('error', broken)
      if (name && ++files > maxFilesPerForm) {
        if (beyond.length < maxNamedFiles) beyond.push({field, name})
        stream.resume()
        return
      }
      stream.on('limit', () => large.push({field, name}))
      if (name && large.length === 0 && !diskFull) receiving.push(receive(field, name, stream))
      else stream.resume()
    })
    // The parser skips everything beyond this limit, so the form would be saved without its end.
    parser.on('partsLimit', () => stop(buildRefusal()))
    parser.on('finish', async () => {
      const uploads = (await Promise.all(receiving)).filter((upload) => upload !== null)
      const unread =
        large.length > 0
          ? oversizedFilesRefusal(large, megabytes)
          : beyond.length > 0
            ? tooManyFilesRefusal(beyond)
            : diskFull
      resolve(unread ? {body: fields, uploads: [], unread} : {body: fields, uploads})
    })
    parser.on('error', broken)
    ctx.req.pipe(parser)
  })
}

/** @throws Refusal bad-request if the content type is not that of a form, or names no boundary */
function createParser(ctx: Context, megabytes: number, {bytes, values}: TextLimits) {
  try {
    // The number of files has no limit here, because a browser sends each empty file input as a file without a name.
    const limits = {fileSize: megabytes * 1024 * 1024, fieldSize: bytes, parts: values}
    return new Busboy({
      headers: ctx.req.headers as {'content-type': string},
      limits,
      isPartAFile: (_f, _t, name) => name !== undefined,
    })
  } catch {
    ctx.req.resume()
    throw unreadableRefusal()
  }
}
