import type {Tx} from '#core'
import type {Day} from '#thai'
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
