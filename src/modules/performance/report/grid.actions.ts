import type {Ability, Reader, Tx} from '#core'
import {conflict, invalid} from '#lib'
import {agreements} from '../agreement/agreement.store.ts'
import {carriersOf} from '../cascade/roll-up.store.ts'
import {indicatorsOf} from '../indicator/indicator.store.ts'
import {assertOpen, recordResult} from '../indicator/result.actions.ts'
import {resultsOf} from '../indicator/result.store.ts'
import type {AgreementTable} from '../tables.ts'
import {changedRows, type Grid, gridOf, gridProblems, type TypedRow} from './grid.ts'

export const readGrid = async (
  db: Reader,
  ability: Ability,
  agreement: AgreementTable,
  period: number,
): Promise<Grid> =>
  gridOf(agreement, period, {
    indicators: await indicatorsOf(db, agreement.id),
    results: await resultsOf(db, agreement.id),
    carriers: await carriersOf(db, ability, agreement.id, period),
  })

/** Records every row that was changed, or none. @returns how many @throws Refusal not-found, forbidden, conflict, invalid */
export async function recordResults(
  tx: Tx,
  id: string,
  period: number,
  {rows, version}: {rows: readonly TypedRow[]; version: number},
): Promise<number> {
  const agreement = await agreements.lockForUpdate(tx, id, 'report', null)
  await assertOpen(tx, agreement, period)
  const grid = await readGrid(tx.db, tx.ability, agreement, period)
  if (grid.version !== version) throw conflict('refusal.changed')
  const problems = gridProblems(grid, rows)
  if (problems.length > 0) throw invalid(problems)
  const changed = changedRows(grid, rows)
  for (const {indicator, result, next} of changed)
    await recordResult(tx, indicator.id, period, {...next, version: result?.version ?? 0}, [])
  return changed.length
}
