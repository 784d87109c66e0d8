import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {lockMatrixEngagement} from '../matrix.actions.ts'
import {matrixRows} from '../matrix.store.ts'
import {areMatrixRowsInConflict, pickMatrixRowContent} from '../matrix.ts'
import type {MatrixRowContent} from '../tables.ts'
import {loadMatrixLibrary, matrixTemplates} from './library.store.ts'
import {maxMatrixTemplates} from './library.ts'

/**
 * @throws Refusal conflict: the entry duplicates or contradicts another active entry of the unit; invalid: the library
 * is full
 */
async function assertFitsLibrary(tx: Tx, unitId: string, input: MatrixRowContent, self: string | null): Promise<void> {
  const {inUse} = await loadMatrixLibrary(tx.db, tx.ability, unitId)
  const others = inUse.filter(({id, own}) => own !== null && id !== self)
  if (others.some((each) => areMatrixRowsInConflict(each, input))) throw conflict('matrix.problem.inLibrary')
  if (others.length >= maxMatrixTemplates)
    throw invalidField('', 'matrix.problem.libraryFull', {most: maxMatrixTemplates})
}

export async function addMatrixTemplate(tx: Tx, unitId: string, input: MatrixRowContent): Promise<string> {
  tx.require('edit', 'MatrixTemplate', {unitId})
  await assertFitsLibrary(tx, unitId, input, null)
  return matrixTemplates.add(tx, 'edit', {unitId, ...pickMatrixRowContent(input), withdrawn: 0})
}

/**
 * Changes an entry of the risk and control library. Matrices that copied the entry earlier are not affected.
 * @throws Refusal conflict: the entry has changed meanwhile
 */
export async function changeMatrixTemplate(
  tx: Tx,
  id: string,
  input: MatrixRowContent & {version: number},
): Promise<void> {
  const row = await matrixTemplates.lockForUpdate(tx, id, 'edit', input.version)
  await assertFitsLibrary(tx, row.unitId, input, id)
  await matrixTemplates.change(tx, row, pickMatrixRowContent(input))
}

/**
 * Withdraws a library entry from use, or restores it.
 * @throws Refusal conflict: the entry already has the requested status
 */
export async function setMatrixTemplateWithdrawn(tx: Tx, id: string, withdrawn: boolean): Promise<void> {
  const row = await matrixTemplates.lockForUpdate(tx, id, 'edit', null)
  if ((row.withdrawn === 1) === withdrawn) throw conflict('programme.problem.withdrawnAlready')
  if (!withdrawn) await assertFitsLibrary(tx, row.unitId, row, id)
  await matrixTemplates.change(tx, row, {withdrawn: withdrawn ? 1 : 0}, withdrawn ? 'withdrawn' : 'restored')
}

/**
 * Copies a row of an engagement's risk and control matrix into the unit's library for reuse. The test result is not
 * copied.
 */
export async function saveMatrixRowToLibrary(tx: Tx, engagementId: string, rowId: string): Promise<string> {
  const {unitId} = await lockMatrixEngagement(tx, engagementId)
  return addMatrixTemplate(tx, unitId, await matrixRows.locked(tx, rowId, null, {engagementId}))
}
