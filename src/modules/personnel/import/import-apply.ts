// Applies an import: all rows of its preview or none, and nothing that was not previewed.
import {can, type Deps, isDuplicateKeyError, type Tx, transact} from '#core'
import {conflict} from '#lib'
import type {JobResult, JobRun} from '#services/jobs'
import {type ChangeTiming, loadOfficialsByBlindIndex, lockOfficials} from '../official/official-batch.store.ts'
import {buildNewOfficialRow, nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {personnelImports, selectImportRows} from './import.store.ts'
import {type ConflictingImportRow, importPath} from './import.ts'
import {catchImportConflicts, ImportConflictError} from './import-conflicts.ts'
import {type ImportUnitLookup, loadImportUnitLookup} from './import-directory.ts'
import {
  applyOfficialFieldChanges,
  type ImportedOfficialChanges,
  withDeferredOfficialIndexes,
  writeImportBatch,
} from './import-effect.ts'
import {buildPersonnelOrderRequiredError, findExceededImportChangeLimit} from './import-moves.ts'
import {decryptImportRow, type ImportRowContent} from './import-row.ts'
import type {ImportRowTable} from './tables.ts'

const batchSize = 250

/**
 * Applies a previewed import. If another user has changed any of its officials since the preview, nothing is written
 * and the import page lists those rows.
 */
export async function applyImport(deps: Deps, run: JobRun, importId: string): Promise<JobResult> {
  return catchImportConflicts(deps, run, importId, 'application-held', () =>
    retryOnDuplicateOfficial(() => transact(deps, run.caller, (tx) => applyRows(deps, run, tx, importId))),
  )
}

async function applyRows(deps: Deps, run: JobRun, tx: Tx, importId: string): Promise<JobResult> {
  const row = await personnelImports.lockForUpdate(tx, importId, 'read', null)
  if (row.state !== 'previewed') throw conflict('import.problem.not.apply')
  const tooMany = await findExceededImportChangeLimit(tx, importId)
  if (tooMany) throw buildPersonnelOrderRequiredError(tooMany)
  const directory = await loadImportUnitLookup(tx.db, tx.ability)
  const {manner, since, correctsNames} = run.payload
  const timing: ChangeTiming =
    manner === 'correction'
      ? {manner}
      : {manner: 'change', since: String(since ?? tx.today), correctsNames: correctsNames === true}
  const touched: ConflictingImportRow[] = []
  let done = 0
  await withDeferredOfficialIndexes(tx.db, row.created, async () => {
    for (const outcome of ['created', 'changed'] as const) {
      for (let after = 0; ;) {
        const rows = await selectImportRows(tx.db, importId, {outcomes: [outcome], touched: 0, after, limit: batchSize})
        const last = rows.at(-1)
        if (!last) break
        after = last.sheetRow
        const opened = rows.map((each) => ({
          ...each,
          content: decryptImportRow(deps.keys, importId, each.sheetRow, each.content),
        }))
        const effect =
          outcome === 'created'
            ? await prepareAdditions(deps, tx, opened, directory, touched)
            : await prepareChanges(tx, opened, directory, touched)
        if (touched.length === 0) await writeImportBatch(tx, importId, effect, timing)
        done += rows.length
        run.progress(done / (row.created + row.changed), {
          key: 'import.doing.applying',
          values: {done, rows: row.created + row.changed},
        })
      }
    }
  })
  if (touched.length > 0) throw new ImportConflictError(touched)
  const applied = {state: 'applied', appliedAt: tx.now, appliedByName: tx.actor.name, touched: null} as const
  await personnelImports.change(tx, row, applied, 'applied', {after: {created: row.created, changed: row.changed}})
  const result = {
    location: importPath(importId),
    said: {key: 'import.said.applied', values: {created: row.created, changed: row.changed}},
  }
  await run.conclude(tx, result)
  return result
}

type DecryptedRow = Omit<ImportRowTable, 'content'> & {content: ImportRowContent}

/** The officials to add. Checks that their national ids are still unused and their units still open. */
async function prepareAdditions(
  {keys}: Deps,
  tx: Tx,
  rows: readonly DecryptedRow[],
  {within}: ImportUnitLookup,
  touched: ConflictingImportRow[],
): Promise<ImportedOfficialChanges> {
  const effect: ImportedOfficialChanges = {created: [], changed: []}
  const index = ({content}: DecryptedRow) => nationalIdIndex(keys, content.nationalId)
  const taken = await loadOfficialsByBlindIndex(tx.db, rows.map(index), true)
  for (const row of rows) {
    const {official} = row.content
    const nationalIdIndex = index(row)
    const theirs = taken.get(nationalIdIndex)
    if (official && row.officialId && !theirs && within.has(official.unitId))
      effect.created.push(buildNewOfficialRow(keys, row.officialId, official, tx.now, nationalIdIndex))
    else touched.push({row: row.sheetRow, officialId: theirs?.id ?? ''})
  }
  return effect
}

/**
 * Locks the officials whom an import updates, and prepares their changes. A row goes into `touched` instead if its
 * official has changed since the preview, or if the user may no longer make the change.
 */
async function prepareChanges(
  tx: Tx,
  rows: readonly DecryptedRow[],
  {within}: ImportUnitLookup,
  touched: ConflictingImportRow[],
): Promise<ImportedOfficialChanges> {
  const effect: ImportedOfficialChanges = {created: [], changed: []}
  const locked = await lockOfficials(
    tx.db,
    rows.map(({officialId}) => officialId ?? ''),
  )
  for (const {sheetRow, officialId, officialVersion, content} of rows) {
    const row = locked.get(officialId ?? '')
    const made = content.changes ?? []
    if (row && row.version === officialVersion && mayChange(tx, row, made, within))
      effect.changed.push({row, values: applyOfficialFieldChanges(row, made, 'after'), changes: made})
    else touched.push({row: sheetRow, officialId: officialId ?? ''})
  }
  return effect
}

const mayChange = (
  {ability}: Tx,
  row: OfficialRow,
  made: NonNullable<ImportRowContent['changes']>,
  within: ReadonlySet<string>,
): boolean =>
  can(ability, 'correct', 'Official', row) &&
  made.every(({field, after}) => field !== 'unitId' || within.has(String(after)))

const maxAttempts = 3

/**
 * Retries `act` after a duplicate key error, which occurs when another user adds the same official between the check
 * and the write. The retry finds that official and reports the row.
 */
export async function retryOnDuplicateOfficial<T>(act: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await act()
    } catch (error) {
      if (!isDuplicateKeyError(error) || attempt === maxAttempts) throw error
    }
  }
}
