// Reads the file of an import and stores what would become of each row. The register is not changed.

import {type Deps, transact} from '#core'
import {conflict, notFound, Refusal} from '#lib'
import type {CellProblem, Remark} from '#lib/tables'
import {saveImportReading, storedTable} from '#services/imports'
import type {JobResult, JobRun} from '#services/jobs'
import {readOfficialsFile} from '../workbook/read-officials-file.ts'
import type {WorkbookReading} from '../workbook/reading.ts'
import {deleteRows, imports, insertRows} from './import.store.ts'
import {importPath, serializeSheets} from './import.ts'
import {clearing} from './import-cleared.ts'
import {importDirectory} from './import-directory.ts'
import {doubting} from './import-doubts.ts'
import {addTo, draftOf, draftOfRefused, emptyTally, type Tally, warningsByRow} from './import-draft.ts'
import {planRows} from './import-match.ts'
import type {ImportRowTable, ImportTable} from './tables.ts'

const rowsAtOnce = 1000
/** The share of the progress bar for reading the file. */
const read = 0.4

/**
 * Parses an uploaded workbook and stores its preview, replacing any rows left by a crashed run. Returns null if the
 * server is shutting down.
 */
export async function previewImport(deps: Deps, run: JobRun, importId: string): Promise<JobResult | null> {
  const {caller, progress, signal} = run
  const row = await imports.one(deps.db, caller.ability, importId)
  if (!row?.fileId) throw notFound()
  await clear(deps, run, importId)
  progress(0.05, {key: 'import.doing.reading'})
  const directory = await importDirectory(deps.db, caller.ability)
  const {bytes, answers} = await storedTable(deps, row.fileId)
  const reading = await readOrRefuse(bytes, {
    answers,
    units: directory.units,
    today: deps.clock.today(),
  })
  if (reading.read === 0 && reading.problems.length > 0) return conclude(deps, run, row, reading, emptyTally())
  progress(read, {key: 'import.doing.comparing', values: {rows: reading.read}})
  const warnings = warningsByRow(reading)
  const cleared = clearing(directory.namesOf)
  const context = {keys: deps.keys, importId, namesOf: directory.namesOf, warnings}
  const tally = emptyTally()
  const write = async (drafts: ImportRowTable[]) => {
    addTo(tally, drafts)
    await transact(deps, caller, (tx) => insertRows(tx.db, drafts))
    const {created, changed, unchanged, refused} = tally
    progress(read + ((1 - read) * (created + changed + unchanged + refused)) / reading.read)
  }
  const {refused} = reading
  for (let from = 0; from < refused.length; from += rowsAtOnce) {
    if (signal.aborted) return null
    await write(refused.slice(from, from + rowsAtOnce).map((each) => draftOfRefused(each, context)))
  }
  const today = deps.clock.today()
  const doubts = doubting({answers, namesOf: directory.namesOf, today, byPerson: true})
  const missing: Remark[] = []
  const onMissing = (remarks: Remark[]) => missing.push(...remarks)
  const matching = {keys: deps.keys, ability: caller.ability, directory, reading, today, doubts, onMissing}
  for await (const planned of planRows(deps.db, matching)) {
    if (signal.aborted) return null
    cleared.add(planned)
    await write(planned.map((each) => draftOf(each, context)))
  }
  reading.table.questions.push(...doubts.questions())
  return conclude(deps, run, row, reading, tally, [...cleared.remarks(), ...missing])
}

async function clear(deps: Deps, {caller}: JobRun, importId: string): Promise<void> {
  while ((await transact(deps, caller, (tx) => deleteRows(tx.db, importId, rowsAtOnce))) > 0);
}

/**
 * Parses the uploaded file. If it is not a workbook, the error is returned as a problem, so that the import page shows
 * the reason.
 */
async function readOrRefuse(
  bytes: Uint8Array,
  options: Parameters<typeof readOfficialsFile>[1],
): Promise<WorkbookReading> {
  try {
    return await readOfficialsFile(bytes, options)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const problem: CellProblem = {row: 0, column: '', value: '', problem: error.reason, hint: null}
    return {
      read: 0,
      rows: [],
      refused: [],
      problems: [problem],
      warnings: [],
      table: {sheets: [], questions: [], remarks: [], problems: [problem]},
    }
  }
}

async function conclude(
  deps: Deps,
  run: JobRun,
  seen: ImportTable,
  reading: WorkbookReading,
  tally: Tally,
  remarks: Remark[] = [],
) {
  const isUnreadable = reading.read === 0 && reading.problems.length > 0
  const result: JobResult = {location: importPath(seen.id)}
  await transact(deps, run.caller, async (tx) => {
    const {created, changed, unchanged, refused} = tally
    const row = await imports.locked(tx, seen.id, null)
    if (row.version !== seen.version) throw conflict('import.problem.changedMeanwhile')
    const state = isUnreadable ? 'unreadable' : 'previewed'
    const read = {
      ...tally,
      state,
      rowsRead: reading.read,
      problems: isUnreadable ? JSON.stringify(reading.problems) : null,
      warnings: JSON.stringify([...reading.table.remarks, ...remarks]),
      sheets: serializeSheets(reading.table.sheets),
      touched: null,
      readAt: tx.now,
    } as const
    await imports.change(tx, row, read, state, {after: {created, changed, unchanged, refused}})
    await saveImportReading(tx, deps.keys, row.id, reading.table)
    await run.conclude(tx, result)
  })
  return result
}
