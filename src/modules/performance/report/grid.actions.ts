import type {Tx} from '#core'
import {conflict, invalid} from '#lib'
import {agreements} from '../agreement/agreement.store.ts'
import {assertOpen, recordResult} from '../indicator/result.actions.ts'
import {readGrid} from './grid.store.ts'
import {changedRows, gridProblems, type TypedRow} from './grid.ts'

/** Records every row that was changed, or none. @returns how many @throws Refusal not-found, forbidden, conflict, invalid */
export async function recordResults(
  tx: Tx,
  id: string,
  period: number,
  {rows, version}: {rows: readonly TypedRow[]; version: number},
): Promise<number> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  await assertOpen(tx, agreement, period)
  const grid = await readGrid(tx.db, agreement, period)
  if (grid.version !== version) throw conflict('refusal.changed')
  const problems = gridProblems(grid, rows)
  if (problems.length > 0) throw invalid(problems)
  const changed = changedRows(grid, rows)
  for (const {indicator, result, next, evidence} of changed)
    await recordResult(tx, indicator.id, period, {...next, version: result?.version ?? 0}, evidence)
  return changed.length
}
