// Undoes an import: removes the officials it added and restores the officials it changed, provided that no one has
// changed them since.
import {can, type Deps, type Tx, transact, translator} from '#core'
import {conflict, pluckIds, Refusal} from '#lib'
import {officialsWithAccount} from '#services/accounts'
import type {JobResult, JobRun} from '#services/jobs'
import {undoNameChanges} from '../entry/name-change.actions.ts'
import {lockOfficials} from '../official/official-batch.store.ts'
import {type OfficialRow, pickOfficialValues} from '../official/official-row.ts'
import {personnelImports, selectConflictingImportRows, selectImportRows} from './import.store.ts'
import {type ConflictingImportRow, importPath} from './import.ts'
import {catchImportConflicts, ImportConflictError} from './import-conflicts.ts'
import {applyOfficialFieldChanges, pickChangedValues} from './import-effect.ts'
import {decryptImportRow} from './import-row.ts'
import {deleteOfficials, type OfficialRestoration, restoreOfficials} from './official-restore.store.ts'
import type {ImportRowTable} from './tables.ts'

const batchSize = 250
const maxConflicts = 1000

export const undoPersonnelImport = (deps: Deps, run: JobRun, importId: string): Promise<JobResult> =>
  catchImportConflicts(deps, run, importId, 'reversal-held', () =>
    transact(deps, run.caller, (tx) => reverseRows(deps, run, tx, importId)),
  )

async function reverseRows(deps: Deps, run: JobRun, tx: Tx, importId: string): Promise<JobResult> {
  const row = await personnelImports.lockForUpdate(tx, importId, 'read', null)
  const {appliedAt} = row
  if (row.state !== 'applied' || appliedAt === null) throw conflict('import.problem.not.reverse')
  const outcomes = ['created', 'changed'] as const
  const touched = await selectConflictingImportRows(tx.db, importId, {
    outcomes: [...outcomes],
    grown: 1,
    limit: maxConflicts,
  })
  if (touched.length > 0) throw new ImportConflictError(touched)
  let done = 0
  for (const outcome of outcomes) {
    for (let after = 0; ;) {
      const rows = await selectImportRows(tx.db, importId, {outcomes: [outcome], touched: 0, after, limit: batchSize})
      const last = rows.at(-1)
      if (!last) break
      after = last.sheetRow
      const locked = await lockUnchangedOfficials(tx, rows)
      if (outcome === 'created') await removeAll(tx, importId, locked)
      else await restoreAll(deps, tx, appliedAt, rows, locked)
      await tx.flush()
      done += rows.length
      run.progress(done / (row.created + row.changed))
    }
  }
  const reversed = {state: 'reversed', reversedAt: tx.now, reversedByName: tx.actor.name, touched: null} as const
  await personnelImports.change(tx, row, reversed, 'reversed', {after: {created: row.created, changed: row.changed}})
  const result = {location: importPath(importId), said: {key: 'import.said.reversed'}}
  await run.conclude(tx, result)
  return result
}

/**
 * Locks the officials of these import rows and returns them in row order.
 * @throws ImportConflictError if an official has changed since the import
 */
async function lockUnchangedOfficials(tx: Tx, rows: readonly ImportRowTable[]): Promise<OfficialRow[]> {
  const locked = await lockOfficials(
    tx.db,
    rows.map(({officialId}) => officialId ?? ''),
  )
  const found: OfficialRow[] = []
  const touched: ConflictingImportRow[] = []
  for (const {sheetRow, officialId, officialVersion} of rows) {
    const row = locked.get(officialId ?? '')
    const isSame = row !== undefined && row.version === Number(officialVersion) + 1
    // Check the permission without the official's name. HR staff are barred from changing a personnel file that bears
    // their own name, which would stop them from undoing the import that created their file.
    if (isSame && can(tx.ability, 'correct', 'Official', {id: row.id, unitId: row.unitId})) found.push(row)
    else touched.push({row: sheetRow, officialId: officialId ?? ''})
  }
  if (touched.length > 0) throw new ImportConflictError(touched)
  return found
}

async function removeAll(tx: Tx, importId: string, rows: readonly OfficialRow[]): Promise<void> {
  const ids = pluckIds(rows)
  const withAccount = await officialsWithAccount(tx.db, ids)
  if (withAccount.length > 0)
    throw new Refusal('conflict', {key: 'import.problem.hasAccount', values: {count: withAccount.length}})
  await deleteOfficials(tx.db, ids)
  for (const row of rows)
    tx.record({
      ...buildReversalEvent(row.id, row.unitId),
      before: {...pickOfficialValues(row), nationalId: row.nationalIdSealed, retiresOn: row.retiresOn},
      after: {importId},
    })
}

async function restoreAll(
  {keys}: Deps,
  tx: Tx,
  appliedAt: string,
  rows: readonly ImportRowTable[],
  locked: readonly OfficialRow[],
): Promise<void> {
  const restored: OfficialRestoration[] = []
  for (const [at, {importId, sheetRow, content}] of rows.entries()) {
    const row = locked[at]
    if (!row) continue
    const {changes = [], retiresOn} = decryptImportRow(keys, importId, sheetRow, content)
    const values = applyOfficialFieldChanges(row, changes, 'before')
    restored.push({row, values, retiresOn})
    tx.record({
      ...buildReversalEvent(row.id, values.unitId),
      before: pickChangedValues(changes, 'after'),
      after: {...pickChangedValues(changes, 'before'), importId},
    })
  }
  const reason = translator('th')('import.undoneReason')
  await undoNameChanges(tx, restored, {at: appliedAt, reason})
  await restoreOfficials(tx.db, restored, {since: appliedAt, now: tx.now})
}

const buildReversalEvent = (subjectId: string, unitId: string) => ({
  type: 'personnel.official.import-reversed',
  subject: 'Official',
  subjectId,
  unitId,
})
