// Shared by all request body parsers: the size limits, and the handling of repeated fields.
import {Refusal} from '#lib'
import type {RequestState} from './context.ts'

const megabyte = 1024 * 1024

/** The limits on everything in a request's body except its files. */
export type TextLimits = {
  /** The size of all names and values together in UTF-8, so that the same text fits into every kind of body. */
  bytes: number
  /** The size of a URL-encoded body as it is sent. This encoding triples the size of Thai text. */
  encodedBytes: number
  /** The number of values. Each takes memory and time, however short it is. */
  values: number
}

/**
 * The limits for a signed-in user: about eleven million Thai characters. The form with the most fields is that of a
 * meeting's proceedings, which has about 35,000 for 300 items and 100 members.
 */
const signedInTextLimits: TextLimits = {bytes: 32 * megabyte, encodedBytes: 96 * megabyte, values: 250_000}

/** The limits for public forms, and for any other request without a session. */
const anonymousTextLimits: TextLimits = {bytes: megabyte, encodedBytes: megabyte, values: 500}

export const textLimitsOf = ({account}: RequestState): TextLimits =>
  account ? signedInTextLimits : anonymousTextLimits

/** The size limit of one file. */
export const maxUploadFileMegabytes = 64

/** The maximum number of files in one form. */
export const maxFilesPerForm = 20

export const buildTooLargeRefusal = (megabytes: number) =>
  new Refusal('too-large', {key: 'refusal.tooLarge', values: {megabytes}})

/** Collects the fields of a body while it arrives. */
export function createFieldCollector(limits: TextLimits) {
  const fields: RequestState['body'] = Object.create(null)
  let bytes = 0
  let count = 0
  /** The refusal's `detail.received` holds the fields that arrived within the limits. */
  const buildRefusal = () =>
    new Refusal('too-large', {key: 'refusal.textTooLarge', values: {megabytes: limits.bytes / megabyte}}, [], {
      received: fields,
    })
  /** @throws Refusal too-large */
  function add(name: string, value: string): void {
    bytes += Buffer.byteLength(name) + Buffer.byteLength(value)
    if (bytes > limits.bytes || ++count > limits.values) throw buildRefusal()
    appendFieldValue(fields, name, value)
  }
  return {fields, add, buildRefusal}
}

/** Adds a value to a field. It appends in place, because copying would take quadratic time. */
export function appendFieldValue(fields: RequestState['body'], name: string, value: string) {
  const before = fields[name]
  if (Array.isArray(before)) before.push(value)
  else fields[name] = before === undefined ? value : [before, value]
}
