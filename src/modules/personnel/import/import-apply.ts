// Applies an import: all rows of its preview or none, and nothing that was not previewed.
import {can, type Deps, isDuplicate, type Tx, transact} from '#core'
import {conflict} from '#lib'
import type {JobResult, JobRun} from '#services/jobs'
import {lockOfficials, officialsByIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, newRow, type OfficialRow} from '../official/official-row.ts'
import {imports, rowsOf} from './import.store.ts'
import {importPath, type TouchedRow} from './import.ts'
import {type ImportDirectory, importDirectory} from './import-directory.ts'
import {carryOut, type Effect, fillingOfficials, withChanges} from './import-effect.ts'
import {orderNeeded, tooManyMoved} from './import-moves.ts'
import {openRow, type RowContent} from './import-row.ts'
import {holdUnlessTouched, Touched} from './import-touched.ts'
import type {ImportRowTable} from './tables.ts'

const rowsAtOnce = 250

/**
 * Applies a previewed import. If another user has changed any of its officials since the preview, nothing is written
 * and the import page lists those rows.
 */
export async function applyImport(deps: Deps, run: JobRun, importId: string): Promise<JobResult> {
  return holdUnlessTouched(deps, run, importId, 'application-held', () =>
    unlessOvertaken(() => transact(deps, run.caller, (tx) => applyRows(deps, run, tx, importId))),
  )
}

async function applyRows(deps: Deps, run: JobRun, tx: Tx, importId: string): Promise<JobResult> {
  const row = await imports.lockForUpdate(tx, importId, 'read', null)
  if (row.state !== 'previewed') throw conflict('import.problem.not.apply')
  const tooMany = await tooManyMoved(tx, importId)
  if (tooMany) throw orderNeeded(tooMany)
  const directory = await importDirectory(tx.db, tx.ability)
  const touched: TouchedRow[] = []
  let done = 0
  await fillingOfficials(tx.db, row.created, async () => {
    for (const outcome of ['created', 'changed'] as const) {
      for (let after = 0; ; ) {
        const rows = await rowsOf(tx.db, importId, {outcomes: [outcome], touched: 0, after, limit: rowsAtOnce})
        const last = rows.at(-1)
        if (!last) break
        after = last.sheetRow
        const opened = rows.map((each) => ({
          ...each,
          content: openRow(deps.keys, importId, each.sheetRow, each.content),
        }))
        const effect =
          outcome === 'created'
            ? await additions(deps, tx, opened, directory, touched)
            : await changes(tx, opened, directory, touched)
        if (touched.length === 0) await carryOut(tx, importId, effect)
        done += rows.length
        run.progress(done / (row.created + row.changed), {
          key: 'import.doing.applying',
          values: {done, rows: row.created + row.changed},
        })
      }
    }
  })
  if (touched.length > 0) throw new Touched(touched)
  const applied = {state: 'applied', appliedAt: tx.now, appliedByName: tx.actor.name, touched: null} as const
  await imports.change(tx, row, applied, 'applied', {after: {created: row.created, changed: row.changed}})
  const result = {
    location: importPath(importId),
    said: {key: 'import.said.applied', values: {created: row.created, changed: row.changed}},
  }
  await run.conclude(tx, result)
  return result
}

type OpenedRow = Omit<ImportRowTable, 'content'> & {content: RowContent}

/** The officials to add. Checks that their national ids are still unused and their units still open. */
async function additions(
  {keys}: Deps,
  tx: Tx,
  rows: readonly OpenedRow[],
  {within}: ImportDirectory,
  touched: TouchedRow[],
): Promise<Effect> {
  const effect: Effect = {created: [], changed: []}
  const index = ({content}: OpenedRow) => nationalIdIndex(keys, content.nationalId)
  const taken = await officialsByIndex(tx.db, rows.map(index), true)
  for (const row of rows) {
    const {official} = row.content
    const nationalIdIndex = index(row)
    const theirs = taken.get(nationalIdIndex)
    if (official && row.officialId && !theirs && within.has(official.unitId))
      effect.created.push(newRow(keys, row.officialId, official, tx.now, nationalIdIndex))
    else touched.push({row: row.sheetRow, officialId: theirs?.id ?? ''})
  }
  return effect
}

/**
 * The officials to change. Checks that they are as the preview saw them, and that the importer may still change them.
 */
async function changes(
  tx: Tx,
  rows: readonly OpenedRow[],
  {within}: ImportDirectory,
  touched: TouchedRow[],
): Promise<Effect> {
  const effect: Effect = {created: [], changed: []}
  const locked = await lockOfficials(
    tx.db,
    rows.map(({officialId}) => officialId ?? ''),
  )
  for (const {sheetRow, officialId, officialVersion, content} of rows) {
    const row = locked.get(officialId ?? '')
    const made = content.changes ?? []
    if (row && row.version === officialVersion && mayChange(tx, row, made, within))
      effect.changed.push({row, values: withChanges(row, made, 'after'), changes: made})
    else touched.push({row: sheetRow, officialId: officialId ?? ''})
  }
  return effect
}

const mayChange = (
  {ability}: Tx,
  row: OfficialRow,
  made: NonNullable<RowContent['changes']>,
  within: ReadonlySet<string>,
): boolean =>
  can(ability, 'correct', 'Official', row) &&
  made.every(({field, after}) => field !== 'unitId' || within.has(String(after)))

const tries = 3

/**
 * Retries `act` after a duplicate key error, which occurs when another user adds the same official between the check
 * and the write. The retry finds that official and reports the row.
 */
export async function unlessOvertaken<T>(act: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await act()
    } catch (error) {
      if (!isDuplicate(error) || attempt === tries) throw error
    }
  }
}
