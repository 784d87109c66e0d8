// Protects the personnel file entries that an order wrote, which in general only another order may change.
import {type Ability, can, type Reader} from '#core'
import {conflict, invalid} from '#lib'
import {findEntryIdsWrittenByOrders} from './entry.store.ts'
import type {PersonnelEntry} from './entry.ts'
import type {EntryInput} from './entry-input.ts'
import type {EntryKind} from './entry-kind.ts'

export type FileEntryActionName = 'correction' | 'end' | 'removal'

/**
 * Lists the manual actions still allowed on an entry written by an order: correcting fields that the order did not set,
 * and an erasure required by law.
 */
export const listManualEntryActions = (ability: Ability, kind: EntryKind, row: object): FileEntryActionName[] => [
  ...(kind.besideOrder ? (['correction'] as const) : []),
  ...(kind.erased && can(ability, 'erase', 'Official', row) ? (['removal'] as const) : []),
]

type Change = {kind: EntryKind; row: object; entryId: string; verb: FileEntryActionName}

/**
 * Checks that an action on an entry may be done by hand.
 * @returns True if an order wrote the entry.
 * @throws Refusal conflict if only another order may make this change.
 */
export async function assertManualEntryChangeAllowed(db: Reader, ability: Ability, {kind, row, entryId, verb}: Change) {
  const isOrdered = (await findEntryIdsWrittenByOrders(db, [entryId])).has(entryId)
  if (isOrdered && !listManualEntryActions(ability, kind, row).includes(verb)) throw conflict('entry.problem.ordered')
  return isOrdered
}

/**
 * Checks that a correction leaves the values set by an order unchanged.
 * @throws Refusal invalid on each field that differs.
 */
export function assertFieldsSetByOrderUnchanged(kind: EntryKind, before: PersonnelEntry, after: EntryInput): void {
  const days = (['validFrom', 'validTo'] as const).filter((name) => before[name] !== after[name])
  const fields = Object.keys(after.details).filter(
    (name) => !kind.besideOrder?.includes(name) && (before.details[name] ?? null) !== after.details[name],
  )
  const problems = [...fields, ...days].map((field) => ({field, message: {key: 'entry.problem.ordered'}}))
  if (problems.length > 0) throw invalid(problems)
}
