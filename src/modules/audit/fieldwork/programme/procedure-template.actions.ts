import type {Tx} from '#core'
import {conflict, notFound} from '#lib'
import {sortKey} from '#thai'
import {appendProceduresFromSource, lockProgrammeEngagement} from './procedure.actions.ts'
import type {ProcedureTemplateInput} from './procedure.fields.ts'
import {auditProcedures} from './procedure.store.ts'
import {type ProcedureTexts, pickProcedureTexts} from './procedure.ts'
import {
  findDuplicateProcedureTemplate,
  procedureTemplates,
  visibleProcedureTemplates,
} from './procedure-template.store.ts'

/** Adds a procedure to the library. @returns its id @throws Refusal forbidden; conflict: the library has it already */
export async function addProcedureTemplate(tx: Tx, unitId: string, input: ProcedureTexts): Promise<string> {
  tx.require('edit', 'ProcedureTemplate', {unitId})
  if (await findDuplicateProcedureTemplate(tx.db, unitId, input)) throw conflict('programme.problem.inLibrary')
  const labels = pickProcedureTexts(input)
  return procedureTemplates.add(tx, 'edit', {unitId, sortKey: sortKey(labels.subject, ''), ...labels, withdrawn: 0})
}

/**
 * Changes a procedure in the library. Work programmes that copied it earlier are not affected.
 * @throws Refusal conflict, with the current row as `theirs`: the procedure has changed meanwhile
 */
export async function changeProcedureTemplate(
  tx: Tx,
  id: string,
  {version, ...input}: ProcedureTemplateInput,
): Promise<void> {
  const row = await procedureTemplates.lockForUpdate(tx, id, 'edit', version)
  const same = await findDuplicateProcedureTemplate(tx.db, row.unitId, input)
  if (same && same.id !== id) throw conflict('programme.problem.inLibrary')
  await procedureTemplates.change(tx, row, {...input, sortKey: sortKey(input.subject, '')})
}

/**
 * Withdraws a procedure from use, or restores it.
 * @throws Refusal conflict: done already, or the library holds the same procedure
 */
export async function setProcedureTemplateWithdrawn(tx: Tx, id: string, withdrawn: boolean): Promise<void> {
  const row = await procedureTemplates.lockForUpdate(tx, id, 'edit', null)
  if ((row.withdrawn === 1) === withdrawn) throw conflict('programme.problem.withdrawnAlready')
  if (!withdrawn && (await findDuplicateProcedureTemplate(tx.db, row.unitId, row)))
    throw conflict('programme.problem.inLibrary')
  await procedureTemplates.change(tx, row, {withdrawn: withdrawn ? 1 : 0}, withdrawn ? 'withdrawn' : 'restored')
}

/**
 * Appends library procedures to the work programme, skipping those that it already has.
 * @throws Refusal not-found: an id matches no library procedure
 */
export async function copyProceduresFromLibrary(tx: Tx, engagementId: string, ids: readonly string[]): Promise<void> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const rows = await visibleProcedureTemplates(tx.db, tx.ability, [...new Set(ids)])
  if (rows.length === 0 || rows.length < new Set(ids).size) throw notFound()
  await appendProceduresFromSource(tx, engagement, rows, 'taken-from-library', {})
}

/**
 * Copies a work programme's procedure into the library, without its engagement-specific population.
 * @throws as `addProcedureTemplate`
 */
export async function saveProcedureToLibrary(tx: Tx, engagementId: string, procedureId: string): Promise<string> {
  const engagement = await lockProgrammeEngagement(tx, engagementId)
  const row = await auditProcedures.locked(tx, procedureId, null, {engagementId})
  return addProcedureTemplate(tx, engagement.unitId, {...row, population: null})
}
