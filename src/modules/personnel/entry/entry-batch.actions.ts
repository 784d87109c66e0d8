// Writes entries for many officials at once. Each statement covers all of them.
import {insertMany, type Tx} from '#core'
import {newId} from '#lib'
import type {EntryTable} from '../tables.ts'
import type {Entry} from './entry.ts'
import {entryEvent, fieldsOfEntry} from './entry-event.ts'
import type {EntryInput} from './entry-input.ts'
import type {EntryKind} from './entry-kind.ts'

export type NewEntry = {official: {id: string; unitId: string}; kind: EntryKind; given: EntryInput}

/** Adds entries that were checked before, for somebody who may keep all of them. @throws Refusal forbidden */
export async function recordEntries(tx: Tx, entries: readonly NewEntry[]): Promise<void> {
  const rows = entries.map(({official, kind, given: {validFrom, validTo, details}}) => {
    tx.require('correct', 'Official', official)
    return addedRow(tx, newId(), {officialId: official.id, kind: kind.name, validFrom, validTo, details})
  })
  await insertMany(tx.db, 'officialEntry', rows)
  for (const [at, {official, kind, given: input}] of entries.entries())
    tx.record({
      ...entryEvent('recorded', {entryId: rows[at]?.entryId ?? '', kind: kind.name}, official.unitId),
      after: fieldsOfEntry({kind: kind.name, ...input}),
    })
}

type Added = Pick<Entry, 'officialId' | 'kind' | 'validFrom' | 'validTo' | 'details'>

/** The row of a new entry. */
export const addedRow = (tx: Tx, id: string, {details, ...columns}: Added): EntryTable => ({
  id,
  entryId: id,
  ...columns,
  details: JSON.stringify(details),
  deed: 'added',
  reason: null,
  recordedAt: tx.now,
  recordedByName: tx.actor.name,
  supersededAt: null,
  supersededByName: null,
  removed: 0,
  version: 1,
})
