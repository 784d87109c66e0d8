// Handles an import that conflicts with somebody else's changes: nothing of it is written, and its page names the
// rows.
import {type Deps, isDiskFullError, isRowReferencedError, transact} from '#core'
import {Refusal} from '#lib'
import type {JobResult, JobRun} from '#services/jobs'
import {personnelImports} from './import.store.ts'
import {type ConflictingImportRow, importPath} from './import.ts'

/**
 * Thrown when officials of an import were changed by someone else, to roll back what was already written for the other
 * rows.
 */
export class ImportConflictError extends Error {
  readonly rows: ConflictingImportRow[]

  constructor(rows: ConflictingImportRow[]) {
    super(`${rows.length} rows were touched meanwhile`)
    this.rows = rows
  }
}

/** The maximum number of conflicting rows that are stored for display. The page also shows the total. */
const maxListedConflicts = 200

export async function catchImportConflicts(
  deps: Deps,
  run: JobRun,
  importId: string,
  verb: string,
  act: () => Promise<JobResult>,
): Promise<JobResult> {
  try {
    return await act()
  } catch (error) {
    if (isDiskFullError(error)) throw new Refusal('conflict', {key: 'import.problem.diskFull'})
    if (isRowReferencedError(error)) throw new Refusal('conflict', {key: 'import.problem.inUse'})
    if (!(error instanceof ImportConflictError)) throw error
    return recordConflicts(deps, run, importId, verb, error.rows)
  }
}

async function recordConflicts(
  deps: Deps,
  run: JobRun,
  importId: string,
  verb: string,
  rows: ConflictingImportRow[],
): Promise<JobResult> {
  const result = {
    location: importPath(importId),
    said: {key: 'import.said.held', values: {count: rows.length}},
  }
  await transact(deps, run.caller, async (tx) => {
    const row = await personnelImports.lockForUpdate(tx, importId, 'read', null)
    const touched = JSON.stringify({count: rows.length, rows: rows.slice(0, maxListedConflicts)})
    await personnelImports.change(tx, row, {touched}, verb, {after: {rows: rows.length}})
    await run.conclude(tx, result)
  })
  return result
}
