// Tells the fields that somebody changed from those that merely show an older state of the record. The page carries a
// baseline: a short hash of each recorded value that it was drawn with.
import {hash} from 'node:crypto'
import type {Values} from './recorded-values.ts'

/** Browsers send line ends as CRLF, a single ticked box as a string, and nothing for an empty group of boxes. */
const normalized = (value: unknown): string => [value ?? []].flat().join('\n').replaceAll('\r\n', '\n')

const fingerprint = (name: string, value: unknown): string =>
  hash('sha256', `${name}=${normalized(value)}`, 'base64url').slice(0, 8)

export const baselineOf = (recorded: Values): string =>
  Object.entries(recorded)
    .map(([name, value]) => fingerprint(name, value))
    .join('.')

/** The recorded values of the fields that were sent as the page had drawn them. Empty if no baseline was sent. */
export function untouchedValues(sent: Readonly<Record<string, unknown>>, recorded: Values): Values {
  const baseline = new Set(String(sent.baseline ?? '').split('.'))
  return Object.fromEntries(Object.entries(recorded).filter(([name]) => baseline.has(fingerprint(name, sent[name]))))
}

/** The typed values that differ from the recorded ones. */
export const changedValues = (typed: Values, recorded: Values): Values =>
  Object.fromEntries(Object.entries(typed).filter(([name, value]) => normalized(value) !== normalized(recorded[name])))
