// The jobs of an import: reading it for the preview, applying it, undoing it, and deleting it when it expires.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {deleteImportWithFile} from './import.actions.ts'
import {listExpiredImports} from './import.store.ts'
import {applyImport} from './import-apply.ts'
import {previewImport} from './import-preview.ts'
import {undoPersonnelImport} from './import-reverse.ts'

const preview: JobRunner = (deps, run) => previewImport(deps, run, String(run.payload.importId))

const apply: JobRunner = (deps, run) => applyImport(deps, run, String(run.payload.importId))

const reverse: JobRunner = (deps, run) => undoPersonnelImport(deps, run, String(run.payload.importId))

const batchSize = 10

/** Deletes expired imports, each in its own transaction, so that one failure does not roll back earlier deletions. */
const forget: JobRunner = async (deps, {caller, signal}) => {
  let forgotten = 0
  for (;;) {
    if (signal.aborted) return null
    const imports = await listExpiredImports(deps.db, deps.clock.now(), batchSize)
    if (imports.length === 0) return {forgotten}
    for (const row of imports) await transact(deps, caller, (tx) => deleteImportWithFile(tx, row, 'forgotten'))
    forgotten += imports.length
  }
}

export const jobs = {preview, apply, reverse, forget}
