// A short hash of a rule version's content, so that a stored result shows which version produced it.
import {createHash} from 'node:crypto'

/** The first 16 hexadecimal digits of the SHA-256 of the value as JSON with sorted keys. */
export const computeJsonFingerprint = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(sortKeysDeep(value)))
    .digest('hex')
    .slice(0, 16)

function sortKeysDeep(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeysDeep)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1))
  return Object.fromEntries(entries.map(([key, inner]) => [key, sortKeysDeep(inner)]))
}
