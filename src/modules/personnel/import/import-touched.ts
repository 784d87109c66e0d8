// Handles an import that conflicts with somebody else's changes: nothing of it is written, and its page names the
// rows.
import {type Deps, isFull, isReferenced, transact} from '#core'
import {Refusal} from '#lib'
import type {JobResult, JobRun} from '#services/jobs'
import {imports} from './import.store.ts'
import {importPath, type TouchedRow} from './import.ts'

/**
 * Thrown when officials of an import were changed by someone else, to roll back what was already written for the other
 * rows.
 */
export class Touched extends Error {
  readonly rows: TouchedRow[]

  constructor(rows: TouchedRow[]) {
    super(`${rows.length} rows were touched meanwhile`)
    this.rows = rows
  }
}

/** The maximum number of conflicting rows that are stored for display. The page also shows the total. */
const mostNamed = 200

export async function holdUnlessTouched(
  deps: Deps,
  run: JobRun,
  importId: string,
  verb: string,
  act: () => Promise<JobResult>,
): Promise<JobResult> {
  try {
    return await act()
  } catch (error) {
    if (isFull(error)) throw new Refusal('conflict', {key: 'import.problem.diskFull'})
    if (isReferenced(error)) throw new Refusal('conflict', {key: 'import.problem.inUse'})
    if (!(error instanceof Touched)) throw error
    return hold(deps, run, importId, verb, error.rows)
  }
}

async function hold(deps: Deps, run: JobRun, importId: string, verb: string, rows: TouchedRow[]): Promise<JobResult> {
  const result = {
    location: importPath(importId),
    said: {key: 'import.said.held', values: {count: rows.length}},
  }
  await transact(deps, run.caller, async (tx) => {
    const row = await imports.lockForUpdate(tx, importId, 'read', null)
    const touched = JSON.stringify({count: rows.length, rows: rows.slice(0, mostNamed)})
    await imports.change(tx, row, {touched}, verb, {after: {rows: rows.length}})
    await run.conclude(tx, result)
  })
  return result
}
