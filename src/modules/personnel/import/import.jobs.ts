// The jobs of an import: reading it for the preview, applying it, undoing it, and deleting it when it expires.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {disposeOf} from './import.actions.ts'
import {expiredImports} from './import.store.ts'

const preview: JobRunner = async (deps, run) =>
  (await import('./import-preview.ts')).previewImport(deps, run, String(run.payload.importId))

const apply: JobRunner = async (deps, run) =>
  (await import('./import-apply.ts')).applyImport(deps, run, String(run.payload.importId))

const reverse: JobRunner = async (deps, run) =>
  (await import('./import-reverse.ts')).reverseImport(deps, run, String(run.payload.importId))

const atOnce = 10

/** Deletes each import separately, so that a failure does not bring back those deleted before. */
const forget: JobRunner = async (deps, {caller, signal}) => {
  let forgotten = 0
  for (;;) {
    if (signal.aborted) return null
    const imports = await expiredImports(deps.db, deps.clock.now(), atOnce)
    if (imports.length === 0) return {forgotten}
    for (const row of imports) await transact(deps, caller, (tx) => disposeOf(tx, row, 'forgotten'))
    forgotten += imports.length
  }
}

export const jobs = {preview, apply, reverse, forget}
