// Gives each POST a temporary file for its uploads, and removes the file when the request's handler has ended.
import {join} from 'node:path'
import type {Deps} from '#core'
import {Refusal, TemporaryDiskFullError, withTemporaryFile} from '#lib'
import type {Middleware} from './context.ts'

/** Builds the refusal for an upload that does not fit on the disk. `field` is the form field that shows it. */
export function buildDiskFullRefusal(field?: string): Refusal {
  const message = {key: 'refusal.diskFull'}
  return new Refusal('conflict', message, field === undefined ? [] : [{field, message}])
}

/** The file lies in the data folder, because the system's temporary folder may be in memory. */
export function temporaryUploadsMiddleware(deps: Pick<Deps, 'config' | 'log'>): Middleware {
  const logError = (err: unknown) => deps.log.error({err}, 'temporary file of an upload')
  return function keepUploadsOnDisk(ctx, next) {
    if (ctx.method !== 'POST') return next()
    return withTemporaryFile(join(deps.config.dataDir, 'uploads'), logError, next).catch((error) => {
      throw error instanceof TemporaryDiskFullError ? buildDiskFullRefusal() : error
    })
  }
}
