// Shared by all request body parsers: the size limits, and the handling of repeated fields.
import {Refusal} from '#lib'
import type {RequestState} from './context.ts'

export const maxTextBodyBytes = 1024 * 1024

/** The size limit of one file. */
export const maxUploadFileMegabytes = 64

/** The maximum number of files in one form. */
export const maxFilesPerForm = 20

export const buildTooLargeRefusal = (megabytes: number) =>
  new Refusal('too-large', {key: 'refusal.tooLarge', values: {megabytes}})

/** Adds a value to a field. It appends in place, because a body can hold half a million values. */
export function appendFieldValue(fields: RequestState['body'], name: string, value: string) {
  const before = fields[name]
  if (Array.isArray(before)) before.push(value)
  else fields[name] = before === undefined ? value : [before, value]
}
