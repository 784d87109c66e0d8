import type {Tx} from '#core'
import {conflict, notFound} from '#lib'
import {sortKey} from '#thai'
import {appendMissing, programmeFor} from './procedure.actions.ts'
import type {TemplateInput} from './procedure.fields.ts'
import {procedures} from './procedure.store.ts'
import {labelsOf, type ProcedureTexts} from './procedure.ts'
import {library, sameTemplate, visibleTemplates} from './procedure-template.store.ts'

/** Adds a procedure to the library. @returns its id @throws Refusal forbidden; conflict: the library has it already */
export async function addTemplate(tx: Tx, unitId: string, input: ProcedureTexts): Promise<string> {
  tx.require('edit', 'ProcedureTemplate', {unitId})
  if (await sameTemplate(tx.db, unitId, input)) throw conflict('programme.problem.inLibrary')
  const labels = labelsOf(input)
  return library.add(tx, 'edit', {unitId, sortKey: sortKey(labels.subject, ''), ...labels, withdrawn: 0})
}

/**
 * Changes a procedure in the library. Work programmes that copied it earlier are not affected.
 * @throws Refusal conflict, with the current row as `theirs`: the procedure has changed meanwhile
 */
export async function changeTemplate(tx: Tx, id: string, {version, ...input}: TemplateInput): Promise<void> {
  const row = await library.lockForUpdate(tx, id, 'edit', version)
  const same = await sameTemplate(tx.db, row.unitId, input)
  if (same && same.id !== id) throw conflict('programme.problem.inLibrary')
  await library.change(tx, row, {...input, sortKey: sortKey(input.subject, '')})
}

/**
 * Withdraws a procedure from use, or restores it.
 * @throws Refusal conflict: done already, or the library holds the same procedure
 */
export async function withdrawTemplate(tx: Tx, id: string, withdrawn: boolean): Promise<void> {
  const row = await library.lockForUpdate(tx, id, 'edit', null)
  if ((row.withdrawn === 1) === withdrawn) throw conflict('programme.problem.withdrawnAlready')
  if (!withdrawn && (await sameTemplate(tx.db, row.unitId, row))) throw conflict('programme.problem.inLibrary')
  await library.change(tx, row, {withdrawn: withdrawn ? 1 : 0}, withdrawn ? 'withdrawn' : 'restored')
}

/**
 * Appends library procedures to the work programme, skipping those that it already has.
 * @throws Refusal not-found: an id matches no library procedure
 */
export async function takeFromLibrary(tx: Tx, engagementId: string, ids: readonly string[]): Promise<void> {
  const engagement = await programmeFor(tx, engagementId)
  const rows = await visibleTemplates(tx.db, tx.ability, [...new Set(ids)])
  if (rows.length === 0 || rows.length < new Set(ids).size) throw notFound()
  await appendMissing(tx, engagement, rows, 'taken-from-library', {})
}

/**
 * Copies a work programme's procedure into the library, without its engagement-specific population.
 * @throws as `addProcedureTemplate`
 */
export async function saveToLibrary(tx: Tx, engagementId: string, procedureId: string): Promise<string> {
  const engagement = await programmeFor(tx, engagementId)
  const row = await procedures.locked(tx, procedureId, null, {engagementId})
  return addTemplate(tx, engagement.unitId, {...row, population: null})
}
