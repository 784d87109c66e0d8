// Explains job failures to the administrator without the raw error text, which could quote a record that the
// administrator may not read.
import {isDatabaseUnavailable, type Translate} from '#core'
import {type Message, readJson} from '#lib'
import type {JobTable} from './tables.ts'

/**
 * The content of `job.error`: a message for the user who requested the job, and the technical cause if the error was
 * unexpected.
 */
export type JobError = Message & {cause?: Message}

const causeByErrorCode: Record<string, string> = {
  EROFS: 'readOnly',
  EACCES: 'denied',
  EPERM: 'denied',
  ENOSPC: 'full',
  EDQUOT: 'full',
  ENOENT: 'missing',
  ENOTDIR: 'noFolder',
  EEXIST: 'noFolder',
  ETIMEDOUT: 'silent',
  ER_TABLEACCESS_DENIED_ERROR: 'grants',
}

export function describeErrorCause(error: unknown): Message {
  const {name = 'Error', code = name, syscall, path} = (error ?? {}) as Partial<NodeJS.ErrnoException>
  return {
    key: `job.cause.${causeByErrorCode[code] ?? (isDatabaseUnavailable(error) ? 'database' : 'other')}`,
    values: {what: syscall && path ? `${code} ${path}` : code},
  }
}

/** Why the last attempt at a job failed; null if it did not. */
export function formatJobFailure(
  {error, accountId}: Pick<JobTable, 'error' | 'accountId'>,
  t: Translate,
): string | null {
  if (error === null) return null
  const {key, values, cause} = readJson<JobError>(error)
  if (cause) return t(cause.key, cause.values)
  if (key.startsWith('job.error.')) return t(key, values)
  if (accountId !== null) return t('job.cause.toldOwner')
  return values ? t('job.cause.refused', {what: key}) : t(key)
}
