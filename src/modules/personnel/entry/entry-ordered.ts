// What an order wrote into a file only an order changes.
import {type Ability, can, type Reader} from '#core'
import {conflict, invalid} from '#lib'
import {orderedEntryIds} from './entry.store.ts'
import type {Entry} from './entry.ts'
import type {EntryInput} from './entry-input.ts'
import type {EntryKind} from './entry-kind.ts'

export type EntryVerb = 'correction' | 'end' | 'removal'

/** What may still be done by hand: correcting what the order did not say, and the erasure that a law demands. */
export const verbsBesideOrder = (ability: Ability, kind: EntryKind, row: object): EntryVerb[] => [
  ...(kind.besideOrder ? (['correction'] as const) : []),
  ...(kind.erased && can(ability, 'erase', 'Official', row) ? (['removal'] as const) : []),
]

type Change = {kind: EntryKind; row: object; entryId: string; verb: EntryVerb}

/** @returns whether an order wrote the entry @throws Refusal conflict: it did, and only an order does this */
export async function requireByHand(db: Reader, ability: Ability, {kind, row, entryId, verb}: Change) {
  const isOrdered = (await orderedEntryIds(db, [entryId])).has(entryId)
  if (isOrdered && !verbsBesideOrder(ability, kind, row).includes(verb)) throw conflict('entry.problem.ordered')
  return isOrdered
}

/** @throws Refusal invalid at each field that differs from what the order wrote */
export function requireAsOrdered(kind: EntryKind, before: Entry, after: EntryInput): void {
  const days = (['validFrom', 'validTo'] as const).filter((name) => before[name] !== after[name])
  const fields = Object.keys(after.details).filter(
    (name) => !kind.besideOrder?.includes(name) && (before.details[name] ?? null) !== after.details[name],
  )
  const problems = [...fields, ...days].map((field) => ({field, message: {key: 'entry.problem.ordered'}}))
  if (problems.length > 0) throw invalid(problems)
}
