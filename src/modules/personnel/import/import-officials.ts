// Imports a workbook without a preview and reports on it, for the command line and the example province.
import {
  awaitPipelinedStatements,
  type Caller,
  canSome,
  type Deps,
  prefetchNext,
  type Reader,
  type Translate,
  type Tx,
  transact,
  translator,
} from '#core'
import {forbidden, type Keys, type Message, newId} from '#lib'
import {parseSheets} from '#lib/sheets/parse'
import {type CellProblem, decodeRowPosition, type ImportAnswers, type ImportRemark} from '#lib/tables'
import {
  buildQuestionViews,
  loadSavedImportAnswers,
  matchAnswersToQuestions,
  type QuestionView,
  saveImportAnswers,
} from '#services/imports'
import {readSetting} from '#services/settings'
import type {Lang} from '#thai'
import type {ChangeTiming} from '../official/official-batch.store.ts'
import {buildNewOfficialRow} from '../official/official-row.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import {findUploaderOffice} from '../workbook/office.ts'
import {parseOfficialSheets, type WorkbookParseOptions} from '../workbook/read-officials.ts'
import {readOfficialsFile} from '../workbook/read-officials-file.ts'
import {isWorkbookUnreadable, type OfficialsWorkbookParseResult} from '../workbook/reading.ts'
import {buildNewImportRecord} from './import.actions.ts'
import {insertImport, insertImportRows, personnelImports} from './import.store.ts'
import {type ImportCounts, serializeSheets} from './import.ts'
import {retryOnDuplicateOfficial} from './import-apply.ts'
import {createClearedValueCounter} from './import-cleared.ts'
import {type ImportUnitLookup, loadImportUnitLookup} from './import-directory.ts'
import {createSuspiciousImportValueChecker, omitSuspiciousValueAnswers} from './import-doubts.ts'
import {
  addToImportTally,
  buildImportRow,
  buildRejectedImportRow,
  createEmptyImportTally,
  groupImportWarningsByRow,
} from './import-draft.ts'
import {type ImportedOfficialChanges, withDeferredOfficialIndexes, writeImportBatch} from './import-effect.ts'
import {type PlannedImportRow, planImportRows} from './import-match.ts'
import {buildMissingOfficialsCallout} from './import-missing.ts'
import {buildPersonnelOrderRequiredError, findExceededImportChangeLimit} from './import-moves.ts'
import {hasChangesRequiringPersonnelOrder, listChangedCells} from './import-row.ts'
import {readWorkbookOrUpdates} from './import-update.ts'
import {importValueToPlainText} from './import-value.ts'
import type {ImportRowTable} from './tables.ts'

type RowLocation = ReturnType<typeof decodeRowPosition>

/**
 * The report of an import, as printed by `import officials --json`. `before` and `after` are plain text: dates as
 * `YYYY-MM-DD`, pay in baht without commas, and null for an empty value.
 */
export type ImportReport = ImportCounts & {
  read: number
  problems: (RowLocation & {column: string; value: string; problem: string; hint: string})[]
  warnings: (Partial<RowLocation> & {column?: string; problem: string})[]
  changes: (RowLocation & {column: string; before: string | null; after: string | null})[]
  questions: QuestionView[]
  /** The names of people in service who are not in the workbook, if there are any. */
  missing?: string[]
}

type ReadContext = Pick<Tx, 'ability' | 'today'> & {db: Reader}

/**
 * Creates a collector for the import report. It starts with the results of parsing the workbook, and planned rows are
 * then added in batches.
 */
function createReporter(
  {db, ability, today}: ReadContext,
  reading: OfficialsWorkbookParseResult,
  {namesOf}: ImportUnitLookup,
  answers: ImportAnswers,
  t: Translate,
) {
  const formatMessage = (message: Message | null) => (message ? t(message.key, message.values) : '')
  const problemOf = ({row, column, value, problem, hint}: CellProblem) => ({
    row,
    column,
    value,
    problem: formatMessage(problem),
    hint: formatMessage(hint),
  })
  const warningOf = ({problem, ...where}: ImportRemark) => ({...where, problem: formatMessage(problem)})
  const report: ImportReport = {
    read: reading.read,
    created: 0,
    changed: 0,
    unchanged: 0,
    refused: reading.refused.length,
    problems: reading.problems.map(problemOf),
    warnings: [...reading.table.remarks, ...reading.warnings].map(warningOf),
    changes: [],
    questions: buildQuestionViews(reading.table, t),
  }
  const cleared = createClearedValueCounter(namesOf, reading.isUpdate)
  const doubts = createSuspiciousImportValueChecker({answers, namesOf, today, byPerson: false})
  async function onMissing(remarks: ImportRemark[]) {
    const missing = await buildMissingOfficialsCallout(db, ability, remarks, t)
    if (missing) report.missing = missing.items.map(({text}) => text)
  }
  return {
    report,
    hooks: {doubts, onMissing},
    add(planned: readonly PlannedImportRow[]) {
      cleared.add(planned)
      for (const row of planned) {
        report[row.outcome] += 1
        for (const warning of row.warnings) report.warnings.push(warningOf(warning))
        if (row.outcome === 'refused') for (const problem of row.problems) report.problems.push(problemOf(problem))
        if (row.outcome !== 'changed') continue
        for (const {field, before, after} of listChangedCells(row.changes, namesOf))
          report.changes.push({
            row: row.row,
            column: personnelColumnHeading(field),
            before: importValueToPlainText(field, before),
            after: importValueToPlainText(field, after),
          })
      }
    },
    finish() {
      report.questions.push(...buildQuestionViews({...reading.table, questions: doubts.questions()}, t))
      report.warnings.push(...cleared.remarks().map(warningOf))
      report.problems.sort(byRow)
      report.warnings.sort(byRow)
      for (const each of [...report.problems, ...report.warnings, ...report.changes])
        if (each.row !== undefined) Object.assign(each, decodeRowPosition(each.row, reading.table.sheets))
      return report
    },
  }
}

const byRow = (one: {row?: number}, other: {row?: number}) => (one.row ?? 0) - (other.row ?? 0)

export type ImportOptions = {
  /** Reports what would happen without writing anything. */
  dryRun?: boolean
  fileName?: string
  /**
   * Answers to the import's questions. Answers about cell values and column headings are saved for later imports,
   * except in a dry run.
   */
  answers?: ImportAnswers
  /** When changed positions, salaries and statuses took effect. The default is a change from today. */
  timing?: ChangeTiming
  lang?: Lang
  /** Reads the file in this thread, which saves memory in a program that has no other requests to answer. */
  alone?: boolean
  /** Called with the number of rows processed so far and the total number of rows. */
  progress?(done: number, of: number): void
}

/**
 * Imports a personnel workbook in one transaction. Rejected rows are skipped and do not stop the other rows.
 * @throws Refusal `forbidden`, or `too-large` or `invalid` if the file itself cannot be read
 */
export async function importOfficials(
  deps: Deps,
  caller: Caller,
  bytes: Uint8Array,
  options: ImportOptions = {},
): Promise<ImportReport> {
  if (!canSome(caller.ability, 'create', 'Official')) throw forbidden()
  const directory = await loadImportUnitLookup(deps.db, caller.ability)
  const office = await findUploaderOffice(deps.db, caller.actor)
  const answers = {...(await loadSavedImportAnswers(deps.db, office)), ...options.answers}
  const reading = await readWorkbookOrUpdates(deps, (isUpdate) =>
    parseWorkbook(bytes, {units: directory.units, today: deps.clock.today(), answers, isUpdate}, options),
  )
  const answered = matchAnswersToQuestions(omitSuspiciousValueAnswers(options.answers ?? {}), reading.table)
  if (options.dryRun || isWorkbookUnreadable(reading)) return reportDryRun(deps, caller, reading, directory, options)
  return retryOnDuplicateOfficial(() =>
    transact(deps, caller, async (tx) => {
      await saveImportAnswers(tx, office, answered)
      return importParsedWorkbook(deps, tx, reading, directory, options)
    }),
  )
}

const parseWorkbook = async (
  bytes: Uint8Array,
  reading: WorkbookParseOptions,
  {alone}: ImportOptions,
): Promise<OfficialsWorkbookParseResult> =>
  alone ? parseOfficialSheets(await parseSheets(bytes), reading) : readOfficialsFile(bytes, reading)

async function reportDryRun(
  {db, keys, clock}: Deps,
  {ability}: Caller,
  reading: OfficialsWorkbookParseResult,
  directory: ImportUnitLookup,
  {lang = 'th', answers = {}}: ImportOptions,
): Promise<ImportReport> {
  const t = translator(lang)
  const reporter = createReporter({db, ability, today: clock.today()}, reading, directory, answers, t)
  let rows = 0
  for await (const planned of planImportRows(db, {
    keys,
    ability,
    directory,
    reading,
    today: clock.today(),
    ...reporter.hooks,
  })) {
    reporter.add(planned)
    rows += planned.filter((row) => row.outcome === 'changed' && hasChangesRequiringPersonnelOrder(row.changes)).length
  }
  const allowed = await readSetting(db, 'imports.movedRows', clock.today())
  if (rows > allowed) reporter.report.warnings.push({problem: t('import.problem.orderNeeded', {rows, allowed})})
  return reporter.finish()
}

async function importParsedWorkbook(
  {keys}: Deps,
  tx: Tx,
  reading: OfficialsWorkbookParseResult,
  directory: ImportUnitLookup,
  {fileName = '', lang = 'th', answers = {}, progress, timing = {manner: 'change', since: tx.today}}: ImportOptions,
): Promise<ImportReport> {
  const {rows, refused, table} = reading
  const importId = newId()
  const warnings = groupImportWarningsByRow(reading)
  const context = {keys, importId, namesOf: directory.namesOf, warnings, atOnce: true}
  const reporter = createReporter(tx, reading, directory, answers, translator(lang))
  const tally = createEmptyImportTally()
  const begun = await buildNewImportRecord(tx, keys, {id: importId, fileName, fileId: null})
  await insertImport(tx.db, begun)
  const refusals = refused.map((row) => buildRejectedImportRow(row, context))
  addToImportTally(tally, refusals)
  await insertImportRows(tx.db, refusals)
  let done = 0
  async function* drafted() {
    const matching = {keys, ability: tx.ability, directory, reading, today: tx.today, ...reporter.hooks}
    for await (const planned of planImportRows(tx.db, matching, true)) {
      const drafts = planned.map((row) => buildImportRow(row, context))
      yield {planned, drafts, effect: buildEffect(planned, drafts, keys, tx.now)}
    }
  }
  await withDeferredOfficialIndexes(tx.db, rows.length, async () => {
    for await (const {planned, drafts, effect} of prefetchNext(drafted())) {
      addToImportTally(tally, drafts)
      reporter.add(planned)
      await awaitPipelinedStatements([writeImportBatch(tx, importId, effect, timing), insertImportRows(tx.db, drafts)])
      done += planned.length
      progress?.(done, rows.length)
    }
  })
  const tooMany = await findExceededImportChangeLimit(tx, importId)
  if (tooMany) throw buildPersonnelOrderRequiredError(tooMany)
  const applied = {
    ...tally,
    state: 'applied',
    rowsRead: reading.read,
    warnings: JSON.stringify(table.remarks),
    sheets: serializeSheets(table.sheets),
    readAt: tx.now,
    appliedAt: tx.now,
    appliedByName: tx.actor.name,
  } as const
  const {created, changed, unchanged, refused: refusedCount} = tally
  await personnelImports.change(tx, begun, applied, 'applied', {
    after: {created, changed, unchanged, refused: refusedCount},
  })
  return reporter.finish()
}

function buildEffect(
  planned: readonly PlannedImportRow[],
  drafts: readonly ImportRowTable[],
  keys: Keys,
  now: string,
): ImportedOfficialChanges {
  const effect: ImportedOfficialChanges = {created: [], changed: []}
  for (const [at, row] of planned.entries()) {
    if (row.outcome === 'created') {
      const {official, nationalIdIndex} = row
      effect.created.push(buildNewOfficialRow(keys, drafts[at]?.officialId ?? '', official, now, nationalIdIndex))
    }
    if (row.outcome === 'changed') effect.changed.push({row: row.stored, values: row.values, changes: row.changes})
  }
  return effect
}
