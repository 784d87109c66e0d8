// Reads the file of an import and stores what would become of each row. The register is not changed.

import {type Deps, transact} from '#core'
import {conflict, notFound, Refusal} from '#lib'
import type {CellProblem, ImportRemark} from '#lib/tables'
import {loadUploadedFile, saveImportParseResult} from '#services/imports'
import type {JobResult, JobRun} from '#services/jobs'
import {readOfficialsFile} from '../workbook/read-officials-file.ts'
import {isWorkbookUnreadable, type OfficialsWorkbookParseResult} from '../workbook/reading.ts'
import {deleteImportRows, insertImportRows, personnelImports} from './import.store.ts'
import {importPath, serializeSheets} from './import.ts'
import {createClearedValueCounter} from './import-cleared.ts'
import {loadImportUnitLookup} from './import-directory.ts'
import {createSuspiciousImportValueChecker} from './import-doubts.ts'
import {
  addToImportTally,
  buildImportRow,
  buildRejectedImportRow,
  createEmptyImportTally,
  groupImportWarningsByRow,
  type ImportTally,
} from './import-draft.ts'
import {planImportRows} from './import-match.ts'
import {readWorkbookOrUpdates} from './import-update.ts'
import type {ImportRowTable, ImportTable} from './tables.ts'

const batchSize = 1000
/** The share of the progress bar for reading the file. */
const parsingProgressShare = 0.4

/**
 * Parses an uploaded workbook and stores its preview, replacing any rows left by a crashed run. Returns null if the
 * server is shutting down.
 */
export async function previewImport(deps: Deps, run: JobRun, importId: string): Promise<JobResult | null> {
  const {caller, progress, signal} = run
  const row = await personnelImports.one(deps.db, caller.ability, importId)
  if (!row?.fileId) throw notFound()
  await deletePreviewRows(deps, run, importId)
  progress(0.05, {key: 'import.doing.reading'})
  const directory = await loadImportUnitLookup(deps.db, caller.ability)
  const {bytes, answers} = await loadUploadedFile(deps, row.fileId)
  const reading = await readWorkbookOrUpdates(deps, (isUpdate) =>
    tryParseWorkbook(bytes, {answers, units: directory.units, today: deps.clock.today(), isUpdate}),
  )
  if (isWorkbookUnreadable(reading)) return finishPreview(deps, run, row, reading, createEmptyImportTally())
  progress(parsingProgressShare, {key: 'import.doing.comparing', values: {rows: reading.read}})
  const warnings = groupImportWarningsByRow(reading)
  const cleared = createClearedValueCounter(directory.namesOf, reading.isUpdate)
  const context = {keys: deps.keys, importId, namesOf: directory.namesOf, warnings}
  const tally = createEmptyImportTally()
  const write = async (drafts: ImportRowTable[]) => {
    addToImportTally(tally, drafts)
    await transact(deps, caller, (tx) => insertImportRows(tx.db, drafts))
    const {created, changed, unchanged, refused} = tally
    progress(
      parsingProgressShare + ((1 - parsingProgressShare) * (created + changed + unchanged + refused)) / reading.read,
    )
  }
  const {refused} = reading
  for (let from = 0; from < refused.length; from += batchSize) {
    if (signal.aborted) return null
    await write(refused.slice(from, from + batchSize).map((each) => buildRejectedImportRow(each, context)))
  }
  const today = deps.clock.today()
  const doubts = createSuspiciousImportValueChecker({answers, namesOf: directory.namesOf, today, byPerson: true})
  const missing: ImportRemark[] = []
  const onMissing = (remarks: ImportRemark[]) => missing.push(...remarks)
  const matching = {keys: deps.keys, ability: caller.ability, directory, reading, today, doubts, onMissing}
  for await (const planned of planImportRows(deps.db, matching)) {
    if (signal.aborted) return null
    cleared.add(planned)
    await write(planned.map((each) => buildImportRow(each, context)))
  }
  reading.table.questions.push(...doubts.questions())
  return finishPreview(deps, run, row, reading, tally, [...cleared.remarks(), ...missing])
}

async function deletePreviewRows(deps: Deps, {caller}: JobRun, importId: string): Promise<void> {
  while ((await transact(deps, caller, (tx) => deleteImportRows(tx.db, importId, batchSize))) > 0);
}

/**
 * Parses the uploaded file. If it is not a workbook, the error is returned as a problem, so that the import page shows
 * the reason.
 */
async function tryParseWorkbook(
  bytes: Uint8Array,
  options: Parameters<typeof readOfficialsFile>[1],
): Promise<OfficialsWorkbookParseResult> {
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

async function finishPreview(
  deps: Deps,
  run: JobRun,
  seen: ImportTable,
  reading: OfficialsWorkbookParseResult,
  tally: ImportTally,
  remarks: ImportRemark[] = [],
) {
  const isUnreadable = isWorkbookUnreadable(reading)
  const result: JobResult = {location: importPath(seen.id)}
  await transact(deps, run.caller, async (tx) => {
    const {created, changed, unchanged, refused} = tally
    const row = await personnelImports.locked(tx, seen.id, null)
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
    await personnelImports.change(tx, row, read, state, {after: {created, changed, unchanged, refused}})
    await saveImportParseResult(tx, deps.keys, row.id, reading.table)
    await run.conclude(tx, result)
  })
  return result
}
