// Undoes an import: removes the officials it added and restores the officials it changed, provided that no one has
// changed them since.
import {can, type Deps, type Tx, transact} from '#core'
import {conflict, idsOf, Refusal} from '#lib'
import {officialsWithAccount} from '#services/accounts'
import type {JobResult, JobRun} from '#services/jobs'
import {lockOfficials} from '../official/official-batch.store.ts'
import {type OfficialRow, valuesOf} from '../official/official-row.ts'
import {imports, rowsOf, touchedSince} from './import.store.ts'
import {importPath, type TouchedRow} from './import.ts'
import {fieldsOf, withChanges} from './import-effect.ts'
import {openRow} from './import-row.ts'
import {holdUnlessTouched, Touched} from './import-touched.ts'
import {deleteOfficials, type Restored, restoreOfficials} from './official-restore.store.ts'
import type {ImportRowTable} from './tables.ts'

const rowsAtOnce = 250
const mostTouched = 1000

export const reverseImport = (deps: Deps, run: JobRun, importId: string): Promise<JobResult> =>
  holdUnlessTouched(deps, run, importId, 'reversal-held', () =>
    transact(deps, run.caller, (tx) => reverseRows(deps, run, tx, importId)),
  )

async function reverseRows(deps: Deps, run: JobRun, tx: Tx, importId: string): Promise<JobResult> {
  const row = await imports.lockForUpdate(tx, importId, 'read', null)
  const {appliedAt} = row
  if (row.state !== 'applied' || appliedAt === null) throw conflict('import.problem.not.reverse')
  const outcomes = ['created', 'changed'] as const
  const touched = await touchedSince(tx.db, importId, {outcomes: [...outcomes], grown: 1, limit: mostTouched})
  if (touched.length > 0) throw new Touched(touched)
  let done = 0
  for (const outcome of outcomes) {
    for (let after = 0; ; ) {
      const rows = await rowsOf(tx.db, importId, {outcomes: [outcome], touched: 0, after, limit: rowsAtOnce})
      const last = rows.at(-1)
      if (!last) break
      after = last.sheetRow
      const locked = await lockOfficialsOf(tx, rows)
      if (outcome === 'created') await removeAll(tx, importId, locked)
      else await restoreAll(deps, tx, appliedAt, rows, locked)
      await tx.flush()
      done += rows.length
      run.progress(done / (row.created + row.changed))
    }
  }
  const reversed = {state: 'reversed', reversedAt: tx.now, reversedByName: tx.actor.name, touched: null} as const
  await imports.change(tx, row, reversed, 'reversed', {after: {created: row.created, changed: row.changed}})
  const result = {location: importPath(importId), said: {key: 'import.said.reversed'}}
  await run.conclude(tx, result)
  return result
}

/**
 * Locks the officials of these import rows and returns them in row order.
 * @throws ImportConflictError if an official has changed since the import
 */
async function lockOfficialsOf(tx: Tx, rows: readonly ImportRowTable[]): Promise<OfficialRow[]> {
  const locked = await lockOfficials(
    tx.db,
    rows.map(({officialId}) => officialId ?? ''),
  )
  const found: OfficialRow[] = []
  const touched: TouchedRow[] = []
  for (const {sheetRow, officialId, officialVersion} of rows) {
    const row = locked.get(officialId ?? '')
    const isSame = row !== undefined && row.version === Number(officialVersion) + 1
    // The name is left out of the permission check. Otherwise HR staff could not undo the first import, which created
    // their own personnel files.
    if (isSame && can(tx.ability, 'correct', 'Official', {id: row.id, unitId: row.unitId})) found.push(row)
    else touched.push({row: sheetRow, officialId: officialId ?? ''})
  }
  if (touched.length > 0) throw new Touched(touched)
  return found
}

async function removeAll(tx: Tx, importId: string, rows: readonly OfficialRow[]): Promise<void> {
  const ids = idsOf(rows)
  const tied = await officialsWithAccount(tx.db, ids)
  if (tied.length > 0) throw new Refusal('conflict', {key: 'import.problem.hasAccount', values: {count: tied.length}})
  await deleteOfficials(tx.db, ids)
  for (const row of rows)
    tx.record({
      ...reversed(row.id, row.unitId),
      before: {...valuesOf(row), nationalId: row.nationalIdSealed, retiresOn: row.retiresOn},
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
  const restored: Restored[] = []
  for (const [at, {importId, sheetRow, content}] of rows.entries()) {
    const row = locked[at]
    if (!row) continue
    const {changes = [], retiresOn} = openRow(keys, importId, sheetRow, content)
    const values = withChanges(row, changes, 'before')
    restored.push({row, values, retiresOn})
    tx.record({
      ...reversed(row.id, values.unitId),
      before: fieldsOf(changes, 'after'),
      after: {...fieldsOf(changes, 'before'), importId},
    })
  }
  await restoreOfficials(tx.db, restored, {since: appliedAt, now: tx.now})
}

const reversed = (subjectId: string, unitId: string) => ({
  type: 'personnel.official.import-reversed',
  subject: 'Official',
  subjectId,
  unitId,
})
