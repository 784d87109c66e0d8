// Reads forms with files. Loaded with the first of them.
import {Busboy} from '@fastify/busboy'
import type {Context} from 'koa'
import {Refusal} from '../refusal.ts'
import type {State, Upload} from './context.ts'
import {add, textLimit, tooLarge} from './sent.ts'

const mostFiles = 20

/** Files beyond the limit are named, as far as anybody reads such a list. */
const mostRead = 100

const tooMany = (beyond: readonly string[]) =>
  new Refusal('too-large', {
    key: 'refusal.tooManyFiles',
    values: {most: mostFiles, names: beyond.slice(0, 5).join(', ')},
  })

/** @throws Refusal too-large, bad-request */
export function readMultipart(ctx: Context, megabytes: number): Promise<Pick<State, 'body' | 'uploads'>> {
  return new Promise((resolve, reject) => {
    const fields: State['body'] = Object.create(null)
    const uploads: Upload[] = []
    const beyond: string[] = []
    let files = 0
    const stop = (refusal: unknown) => {
      ctx.req.unpipe(parser)
      ctx.req.resume()
      reject(refusal)
    }
    const parser = parserOf(ctx, megabytes, stop)
    // a form may hold several files, so its length tells only when it is more than all of them may have
    if (ctx.request.length > (mostFiles + 1) * megabytes * 1024 * 1024) return stop(tooLarge(megabytes))
    parser.on('field', (name, value, _nameCut, valueCut) => (valueCut ? stop(tooLarge(1)) : add(fields, name, value)))
    parser.on('file', (field, stream, name) => {
      if (name && ++files > mostFiles) {
        beyond.push(name)
        stream.resume()
        return
      }
      const chunks: Buffer[] = []
      stream.on('data', (chunk: Buffer) => chunks.push(chunk))
      stream.on('limit', () => stop(tooLarge(megabytes)))
      stream.on('end', () => {
        if (name && !stream.truncated) uploads.push({field, name, bytes: Buffer.concat(chunks)})
      })
    })
    const end = () => (beyond.length > 0 ? stop(tooMany(beyond)) : resolve({body: fields, uploads}))
    parser.on('filesLimit', () => stop(tooMany(beyond)))
    parser.on('finish', end)
    parser.on('error', () => stop(new Refusal('bad-request', {key: 'refusal.bodyMultipart'})))
    ctx.req.pipe(parser)
  })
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
