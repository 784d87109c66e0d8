import type {Tx} from '#core'
import type {Day} from '#thai'
import {removeEntry} from './entry.actions.ts'
import {entriesOfKind} from './entry.store.ts'
import {recordEntries} from './entry-batch.actions.ts'
import {type EntryKind, entryKind} from './entry-kind.ts'

type Granted = {official: {id: string; unitId: string}; decoration: string}

/** Writes what one gazette announced into the files. @throws Refusal forbidden */
export const recordDecorations = (tx: Tx, granted: readonly Granted[], on: Day, gazette: string): Promise<void> =>
  recordEntries(
    tx,
    granted.map(({official, decoration}) => ({
      official,
      kind: entryKind('decoration') as EntryKind,
      given: {validFrom: on, validTo: null, details: {decoration, gazette}},
    })),
  )

type Announced = {officialId: string; decoration: string; gazette: string | null; grantedOn: Day | null}

/** Removes the entry that says just what was recorded of this gazette. @throws Refusal forbidden */
export async function removeDecoration(
  tx: Tx,
  {officialId, decoration, gazette, grantedOn}: Announced,
  reason: string,
) {
  const place = {officialId, kind: entryKind('decoration') as EntryKind}
  const entry = (await entriesOfKind(tx.db, [officialId], 'decoration'))
    .get(officialId)
    ?.find(
      ({validFrom, details}) =>
        validFrom === grantedOn && details.decoration === decoration && details.gazette === gazette,
    )
  if (entry) await removeEntry(tx, place, entry.entryId, {version: entry.version, reason})
}
