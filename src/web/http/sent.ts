// What all kinds of body share: their limits, and fields that may be sent several times.
import {Refusal} from '#lib'
import type {State} from './context.ts'

export const textLimit = 1024 * 1024

/** The most that one file may have. */
export const uploadMegabytes = 64

/** The most files in one form. */
export const mostFiles = 20

export const tooLarge = (megabytes: number) => new Refusal('too-large', {key: 'refusal.tooLarge', values: {megabytes}})

/** One more value of a field: half a million fit into a body, so what came before is never copied. */
export function add(fields: State['body'], name: string, value: string) {
  const before = fields[name]
  if (Array.isArray(before)) before.push(value)
  else fields[name] = before === undefined ? value : [before, value]
}
