import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {matrixFor} from '../matrix.actions.ts'
import {rows} from '../matrix.store.ts'
import {clashes, labelsOf} from '../matrix.ts'
import type {RowTexts} from '../tables.ts'
import {libraryOf, templates} from './library.store.ts'
import {mostTemplates} from './library.ts'

/**
 * @throws Refusal conflict: the entry duplicates or contradicts another active entry of the unit; invalid: the library
 * is full
 */
async function assertFitsLibrary(tx: Tx, unitId: string, input: RowTexts, self: string | null): Promise<void> {
  const {inUse} = await libraryOf(tx.db, tx.ability, unitId)
  const others = inUse.filter(({id, own}) => own !== null && id !== self)
  if (others.some((each) => clashes(each, input))) throw conflict('matrix.problem.inLibrary')
  if (others.length >= mostTemplates) throw invalidField('', 'matrix.problem.libraryFull', {most: mostTemplates})
}

export async function addTemplate(tx: Tx, unitId: string, input: RowTexts): Promise<string> {
  tx.require('edit', 'MatrixTemplate', {unitId})
  await assertFitsLibrary(tx, unitId, input, null)
  return templates.add(tx, 'edit', {unitId, ...labelsOf(input), withdrawn: 0})
}

/**
 * Changes an entry of the risk and control library. Matrices that copied the entry earlier are not affected.
 * @throws Refusal conflict: the entry has changed meanwhile
 */
export async function changeTemplate(tx: Tx, id: string, input: RowTexts & {version: number}): Promise<void> {
  const row = await templates.lockForUpdate(tx, id, 'edit', input.version)
  await assertFitsLibrary(tx, row.unitId, input, id)
  await templates.change(tx, row, labelsOf(input))
}

/**
 * Withdraws a library entry from use, or restores it.
 * @throws Refusal conflict: the entry already has the requested status
 */
export async function withdrawTemplate(tx: Tx, id: string, withdrawn: boolean): Promise<void> {
  const row = await templates.lockForUpdate(tx, id, 'edit', null)
  if ((row.withdrawn === 1) === withdrawn) throw conflict('programme.problem.withdrawnAlready')
  if (!withdrawn) await assertFitsLibrary(tx, row.unitId, row, id)
  await templates.change(tx, row, {withdrawn: withdrawn ? 1 : 0}, withdrawn ? 'withdrawn' : 'restored')
}

/** Adds a row of a matrix to the library, without its result. */
export async function saveToLibrary(tx: Tx, engagementId: string, rowId: string): Promise<string> {
  const {unitId} = await matrixFor(tx, engagementId)
  return addTemplate(tx, unitId, await rows.locked(tx, rowId, null, {engagementId}))
}
