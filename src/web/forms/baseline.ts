// The baseline of a versioned form: a short hash of each stored value that the page was rendered with. The page submits
// the baseline, so the server can distinguish the user's changes from concurrent changes by someone else.
import {hash} from 'node:crypto'
import {blindIndex, type Keys} from '#lib'
import type {Ctx} from '../http/context.ts'
import type {FormValues} from './form.ts'

/**
 * Each form field is represented by two hashes, one of its name and one of its value. Each hash has this many
 * characters.
 */
const hashLength = 6
const entryPattern = new RegExp(`.{${2 * hashLength}}`, 'g')

const shortHash = (text: string): string => hash('sha256', text, 'base64url').slice(0, hashLength)

/**
 * Normalises a form value for comparison. Browsers send line ends as CRLF, a single ticked box as a string, and nothing
 * for an empty group of boxes.
 */
const normalize = (value: unknown): string => [value ?? []].flat().sort().join('\n').replaceAll('\r\n', '\n').trim()

export const isSameValue = (one: unknown, other: unknown): boolean => normalize(one) === normalize(other)

/**
 * Returns the function that hashes field values. The hashes depend on a server key and the account, so nobody can test
 * a guess against them.
 */
function valueHasher(keys: Keys, {state}: Ctx) {
  const secret = blindIndex(keys, 'form baseline', state.caller.actor.accountId ?? '')
  return (name: string, value: unknown) => shortHash(`${secret}\n${name}\n${normalize(value)}`)
}

/**
 * Builds the baseline that a form embeds to detect concurrent edits: the record's version, followed by a short hash of
 * each field's name and stored value.
 */
export function createFormBaseline(
  keys: Keys,
  ctx: Ctx,
  version: number,
  names: readonly string[],
  stored: FormValues,
) {
  const hashValue = valueHasher(keys, ctx)
  return `${version}.${names.map((name) => shortHash(name) + hashValue(name, stored[name])).join('')}`
}

/**
 * Removes the named fields from a form's baseline (the hashes of its original values). Use it when their original
 * values are unknown, as when the user resumes a draft of an older version of the record.
 */
export function omitFromBaseline(baseline: string, names: readonly string[]): string {
  const [version, entries = ''] = baseline.split('.')
  const omitted = new Set(names.map(shortHash))
  return `${version}.${entries.replace(entryPattern, (entry) => (omitted.has(entry.slice(0, hashLength)) ? '' : entry))}`
}

export type FormBaseline = {
  /** The number of fields that the form had when it was displayed. */
  size: number
  has(name: string): boolean
  /** Whether the field had this value when the page was drawn. */
  matches(name: string, value: unknown): boolean
}

/**
 * Parses the baseline (the hashes of the form's original values) that a request submitted. Returns null if it is
 * missing, or if its record version differs from the submitted `version` field.
 */
export function readOriginalFormValueHashes(keys: Keys, ctx: Ctx): FormBaseline | null {
  const {baseline, version} = ctx.state.body
  const [, ofVersion, entries = ''] = /^(\d+)\.([\w-]+)$/.exec(String(baseline)) ?? []
  if (ofVersion === undefined || ofVersion !== version) return null
  const hashes = new Map(
    (entries.match(entryPattern) ?? []).map((entry) => [entry.slice(0, hashLength), entry.slice(hashLength)]),
  )
  const hashValue = valueHasher(keys, ctx)
  return {
    size: hashes.size,
    has: (name) => hashes.has(shortHash(name)),
    matches: (name, value) => hashes.get(shortHash(name)) === hashValue(name, value),
  }
}
