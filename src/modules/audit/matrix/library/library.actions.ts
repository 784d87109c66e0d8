import type {Work} from '#core'
import {conflict, invalidField} from '#lib'
import {matrixFor} from '../matrix.actions.ts'
import {rows} from '../matrix.store.ts'
import {clashes, wordsOf} from '../matrix.ts'
import type {RowWords} from '../tables.ts'
import {libraryOf, templates} from './library.store.ts'
import {mostTemplates} from './library.ts'

/** @throws Refusal conflict: another of the unit's rows in use says the same; invalid: there are too many */
async function assertRoom(work: Work, unitId: string, given: RowWords, self: string | null): Promise<void> {
  const {inUse} = await libraryOf(work.db, work.ability, unitId)
  const others = inUse.filter(({id, own}) => own !== null && id !== self)
  if (others.some((each) => clashes(each, given))) throw conflict('matrix.problem.inLibrary')
  if (others.length >= mostTemplates) throw invalidField('', 'matrix.problem.libraryFull', {most: mostTemplates})
}

export async function addTemplate(work: Work, unitId: string, given: RowWords): Promise<string> {
  work.require('keep', 'MatrixTemplate', {unitId})
  await assertRoom(work, unitId, given, null)
  return templates.add(work, 'keep', {unitId, ...wordsOf(given), withdrawn: 0})
}

/** Matrices that took it over earlier stay as they are. @throws Refusal conflict: changed meanwhile */
export async function changeTemplate(work: Work, id: string, given: RowWords & {version: number}): Promise<void> {
  const row = await templates.held(work, id, 'keep', given.version)
  await assertRoom(work, row.unitId, given, id)
  await templates.change(work, row, wordsOf(given))
}

/** Withdraws a row from use, or restores it. @throws Refusal conflict: done already */
export async function withdrawTemplate(work: Work, id: string, withdrawn: boolean): Promise<void> {
  const row = await templates.held(work, id, 'keep', null)
  if ((row.withdrawn === 1) === withdrawn) throw conflict('programme.problem.withdrawnAlready')
  if (!withdrawn) await assertRoom(work, row.unitId, row, id)
  await templates.change(work, row, {withdrawn: withdrawn ? 1 : 0}, withdrawn ? 'withdrawn' : 'restored')
}

/** Adds a row of a matrix to the library, without its result. */
export async function keepInLibrary(work: Work, engagementId: string, rowId: string): Promise<string> {
  const {unitId} = await matrixFor(work, engagementId)
  return addTemplate(work, unitId, await rows.locked(work, rowId, null, {engagementId}))
}
