// Receives an uploaded table, and parses it again after the user has answered the import's questions.
import {type Caller, can, type Deps, runAndRollBack, type Tx, transact} from '#core'
import {
  addMs,
  createWholeContentQueue,
  dayMs,
  invalid,
  invalidField,
  type Keys,
  newId,
  orNotFound,
  Refusal,
  withWholeContent,
} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {
  checkFileSize,
  detectSheetKind,
  extraRowAllowance,
  readSheets,
  sheetLimits,
  sheetMediaTypes,
  tooManyRowsRefusal,
} from '#lib/sheets'
import {
  type ImportAnswers,
  type ImportQuestion,
  type ImportTableDefinition,
  isExtraColumnRemark,
  listUnansweredImportQuestions,
  type ParsedTable,
  readTable,
  type TableReadReport,
} from '#lib/tables'
import {readWholeFile, removeFile, storeFile} from '#services/files'
import {readSetting} from '#services/settings'
import {type Ctx, type FormResult, type FormSubmissionContext, getCallerWithSubmissionId, translatorFor} from '#web'
import {isReusableAnswer, loadSavedImportAnswers, saveImportAnswers} from '../answer/answer.ts'
import {hasAnswerableQuestions, requireImportAnswers} from '../question-views.ts'
import {countImportedRows, listIgnoredImportColumns} from '../row-notes.ts'
import type {ImportHandler, ImportRedirect} from './upload.intake.ts'
import {
  encryptUploadContent,
  findUploadedTable,
  type ImportParameters,
  type UploadedTable,
  uploadedTablePath,
  uploadedTables,
} from './upload.ts'

/**
 * Loads the module's handler for this type of import.
 * @throws Refusal from the module, if the caller may not upload such a table now
 */
export function loadImportHandler(
  deps: Deps,
  caller: Caller,
  {kind, about}: Pick<UploadedTable, 'kind' | 'about'>,
): Promise<ImportHandler> {
  const open = orNotFound(deps.modules.map(({imports: tables}) => tables?.[kind]).find(Boolean))
  return open(deps, caller, about)
}

/** Returns the time at which a file uploaded now will be deleted. */
export async function calculateUploadExpiry({db, now, today}: Pick<Tx, 'db' | 'now' | 'today'>): Promise<string> {
  const retentionDays = await readSetting(db, 'imports.keptDays', today)
  return addMs(now, retentionDays * dayMs)
}

/** Tables have their own queue, because parsing one can take a minute and must not delay the storing of attachments. */
const withWholeTable = createWholeContentQueue()

/** The result of an upload. `imported` is the table, if it was imported without a preview. */
export type TableUploadResult = FormResult & {imported?: ParsedTable}

/**
 * Receives the table uploaded in the field `file`, and returns the location of its preview, or of its questions if the
 * user must answer those first. A program sends its `answers` with the file. It needs no page on which to give them, so
 * an import without a preview of its own is then run at once.
 * @throws Refusal invalid at `file`; conflict with the questions that a program has yet to answer
 */
export async function receiveUploadedTable(
  {ctx, answers: sentAnswers}: Pick<FormSubmissionContext, 'ctx' | 'answers'>,
  deps: Deps,
  kind: string,
  about: ImportParameters = {},
): Promise<TableUploadResult> {
  const intake = await loadImportHandler(deps, ctx.state.caller, {kind, about})
  const {name, ...file} = await readUploadedFile(ctx)
  const answers = {...(await loadSavedImportAnswers(deps.db, intake.office)), ...sentAnswers}
  const table =
    'form' in intake
      ? await reportAtFileField(() =>
          withWholeTable(file.content, (bytes) => parseTableFile(deps, bytes, intake.form, answers, name)),
        )
      : null
  const answered = table && sentAnswers ? requireImportAnswers(table, sentAnswers, translatorFor(ctx)) : []
  const asks = table !== null && !sentAnswers && needsUserReview(table, 'atOnce' in intake)
  if (table && !asks) assertTableHasRows(table)
  const id = newId()
  async function takeIn(tx: Tx) {
    if (can(tx.ability, 'edit', 'TableAnswer', intake.office)) await saveImportAnswers(tx, intake.office, answered)
    return take(tx, intake, {id, name, location: null}, table)
  }
  if (table && 'atOnce' in intake) {
    if (sentAnswers) {
      const destination = await transactWithRedirect(deps, getCallerWithSubmissionId(ctx), takeIn).catch(nameEachRow)
      return {...destination, imported: table}
    }
    const refusal = await dryRunImport(deps, ctx.state.caller, table, takeIn)
    // An error that answering the import's questions cannot fix is reported on the upload form.
    const isOfFile = refusal?.problems.every(({field}) => field === 'file' || field === '')
    if (refusal && !(isOfFile && (asks || listIgnoredImportColumns(table.reading).length > 0))) throw refusal
  }
  const waits = asks || 'atOnce' in intake
  const destination = await transactWithRedirect(deps, getCallerWithSubmissionId(ctx), async (tx) => {
    const owner = intake.keptWith?.(id) ?? {subject: 'SentTable', subjectId: id, unitId: intake.office.unitId}
    await storeFile(tx, {
      ...file,
      ...owner,
      id,
      name: file.kept,
      sealWith: deps.keys,
      ...(!intake.isEvidence && {expiresAt: await calculateUploadExpiry(tx)}),
    })
    const taken = waits ? null : await takeIn(tx)
    const contentSealed = encryptUploadContent(deps.keys, {
      name,
      about,
      answers: mapAnswersById(answered),
      reading: table?.reading ?? null,
    })
    const {accountId} = tx.actor
    await uploadedTables.insert(
      tx,
      {...intake.office, kind, accountId, contentSealed, location: taken?.location ?? null},
      id,
    )
    return taken ?? {location: uploadedTablePath(id)}
  })
  return 'atOnce' in intake ? destination : {...destination, created: true}
}

const mapAnswersById = (answered: readonly ImportQuestion[]): ImportAnswers =>
  Object.fromEntries(answered.map(({id, answer}) => [id, answer ?? '']))

/** A program gets one message for each field, so the errors after the first are named `file.2`, `file.3` and so on. */
function nameEachRow(error: unknown): never {
  if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
  throw invalid(
    error.problems
      .slice(0, maxProblems)
      .map(({field, message}, at) => ({field: field === 'file' && at > 0 ? `file.${at + 1}` : field, message})),
  )
}

function needsUserReview({reading, rows}: ParsedTable, atOnce: boolean): boolean {
  const isAsked = hasAnswerableQuestions(reading)
  if (rows.length === 0)
    return isAsked || reading.remarks.some(({problem}) => /unreadColumn|answered/.test(problem.key))
  return atOnce && (isAsked || !reading.remarks.every(isExtraColumnRemark))
}

/**
 * Asserts that the table could be parsed and has rows to import.
 * @throws Refusal invalid at `file`
 */
export function assertTableHasRows({reading: {problems}, rows}: ParsedTable): void {
  const missing = problems.filter(({value}) => value === '').map(({column}) => column)
  if (missing.length > 0) throw invalidField('file', 'table.problem.headings', {headings: missing.join(', ')})
  if (problems.length > 0) throw invalid(problems.map(({problem}) => ({field: 'file', message: problem})))
  if (rows.length === 0) throw invalidField('file', 'table.problem.empty')
}

/**
 * Saves the user's answers and parses the file again with them.
 * @throws Refusal conflict if the questions were answered in the meantime, or if it is too late to parse the file again
 */
export async function applyImportAnswers(
  deps: Deps,
  caller: Caller,
  sent: UploadedTable,
  answered: readonly ImportQuestion[],
): Promise<ImportRedirect> {
  const intake = await loadImportHandler(deps, caller, sent)
  const {bytes, answers} = await loadUploadedFile(deps, sent.id)
  const table =
    'form' in intake
      ? await parseTableFile(deps, bytes, intake.form, {...answers, ...mapAnswersById(answered)}, sent.name)
      : null
  const isTried = table && sent.reading?.trial
  const refusal = isTried && (await dryRunImport(deps, caller, table, (tx) => take(tx, intake, sent, table)))
  // Import only what the user has previewed. Changed answers or records may have changed the result since then.
  const isUnseen = isTried && JSON.stringify(table.reading) !== JSON.stringify(sent.reading)
  const waits =
    table &&
    (refusal ||
      isUnseen ||
      table.rows.length === 0 ||
      ('atOnce' in intake && listUnansweredImportQuestions(table.reading).length > 0))
  return transactWithRedirect(deps, caller, async (tx) => {
    const row = await uploadedTables.lockForUpdate(tx, sent.id, 'read', sent.version)
    const forOffice = can(tx.ability, 'edit', 'TableAnswer', row)
    if (forOffice) await saveImportAnswers(tx, row, answered)
    // If the import already has a preview (`location` is set), rebuild it even if the import is still waiting for the
    // user. Otherwise it would show the file as parsed with the user's previous answers.
    const taken = waits && row.location === null ? null : await take(tx, intake, sent, table)
    const own = {
      ...sent.answers,
      ...mapAnswersById(answered.filter((each) => each.id in sent.answers || !(isReusableAnswer(each) && forOffice))),
    }
    const contentSealed = encryptUploadContent(deps.keys, {
      ...sent,
      answers: own,
      reading: table?.reading ?? sent.reading,
    })
    await uploadedTables.change(tx, row, {contentSealed, draft: null, location: taken?.location ?? null}, 'answered')
    if (taken && 'atOnce' in intake) await removeFile(tx, row.id)
    return taken ?? {location: uploadedTablePath(row.id), ...(isUnseen && {flash: {key: 'table.trial.again'}})}
  })
}

function take(
  tx: Tx,
  intake: ImportHandler,
  sent: Pick<UploadedTable, 'id' | 'name' | 'location'>,
  table: ParsedTable | null,
) {
  // Clear any row notes left by an earlier attempt. The same parsed table is imported again after a dry run or a
  // database deadlock.
  if (table) table.reading.notes = {}
  const taken = {id: sent.id, name: sent.name, again: sent.location !== null}
  return 'later' in intake ? intake.later(tx, taken) : intake.take(tx, taken, table as ParsedTable)
}

/**
 * Runs `act` in a transaction whose result is the redirect location, so that a form submitted twice leads to the same
 * page.
 */
async function transactWithRedirect(
  deps: Deps,
  caller: Caller,
  act: (tx: Tx) => Promise<ImportRedirect>,
): Promise<ImportRedirect> {
  let destination: ImportRedirect = {location: ''}
  await transact(deps, caller, async (tx) => {
    destination = await act(tx)
    return destination.location
  })
  return destination
}

/**
 * Loads an uploaded file with the user's answers to the questions about how to import it. Answers given for this upload
 * override previously saved ones.
 */
export async function loadUploadedFile(
  deps: Deps,
  id: string,
  allocate?: (size: number) => Uint8Array<ArrayBuffer>,
): Promise<{bytes: Uint8Array<ArrayBuffer>; answers: ImportAnswers}> {
  const sent = await findUploadedTable(deps, id)
  const bytes = await readWholeFile(deps, id, allocate)
  return {bytes, answers: sent ? {...(await loadSavedImportAnswers(deps.db, sent)), ...sent.answers} : {}}
}

/**
 * Parses a spreadsheet file into a table with the columns that `form` defines.
 * @throws Refusal too-large, invalid
 */
export async function parseTableFile<F extends string>(
  {clock}: Pick<Deps, 'clock'>,
  bytes: Uint8Array,
  form: ImportTableDefinition<F>,
  answers: ImportAnswers,
  fileName = '',
): Promise<ParsedTable<F>> {
  const {maxRows = sheetLimits.rows} = form
  const sheets = await readSheets(bytes, {rows: Math.min(sheetLimits.rows, maxRows + extraRowAllowance)}).catch(
    (error) => {
      throw error instanceof Refusal && error.reason.key === 'sheet.tooManyRows' ? tooManyRowsRefusal(maxRows) : error
    },
  )
  return readTable(sheets, form, {answers, today: clock.today(), fileName})
}

/** Stores the parse result of a file that a background job has read. */
export async function saveImportParseResult(tx: Tx, keys: Keys, id: string, reading: TableReadReport): Promise<void> {
  const sent = await findUploadedTable({db: tx.db, keys}, id)
  if (sent) await uploadedTables.update(tx, sent, {contentSealed: encryptUploadContent(keys, {...sent, reading})})
}

/** Deletes the file of a preview that is discarded, unless it is gone already. */
export const deleteUploadedFile = (tx: Tx, id: string): Promise<void> =>
  removeFile(tx, id).catch((error) => {
    if (error.kind !== 'not-found') throw error
  })

/**
 * Validates and returns the uploaded file. Its type is detected from its content, so that an executable disguised as a
 * workbook is never stored.
 */
async function readUploadedFile(ctx: Ctx) {
  const [file, ...others] = ctx.state.uploads.filter(({field}) => field === 'file')
  if (!file) throw invalidField('file', 'table.problem.noFile')
  if (others.length > 0) throw invalidField('file', 'table.problem.severalFiles')
  const kind = await reportAtFileField(async () => {
    checkFileSize({length: file.content.size})
    return withWholeContent(file.content, detectSheetKind)
  })
  const name = sanitiseFileName(file.name)
  const fileName = name.toLowerCase().endsWith(`.${kind}`) ? name : `${name.replace(/\.[^.]{1,5}$/, '')}.${kind}`
  return {name, kept: fileName, content: file.content, mediaType: sheetMediaTypes[kind]}
}

/** Runs `read` and reports any refusal as a validation error of the field `file`. */
const reportAtFileField = <T>(read: () => Promise<T>): Promise<T> =>
  read().catch((error) => {
    throw error instanceof Refusal ? invalidField('file', error.reason.key, error.reason.values) : error
  })

const maxProblems = 200

/**
 * Runs the import, rolls it back, and stores the outcome in `reading.trial`. An import without its own preview page is
 * previewed in this way, so that the preview and the import cannot differ.
 * @returns the validation refusal, or null if there was none
 */
async function dryRunImport(
  deps: Deps,
  caller: Caller,
  {reading, rows}: ParsedTable,
  take: (tx: Tx) => Promise<unknown>,
): Promise<Refusal | null> {
  reading.trial = {taken: null, problems: []}
  if (rows.length === 0 || listUnansweredImportQuestions(reading).length > 0) return null
  const error = await runAndRollBack(deps, caller, take).then(
    () => null,
    (thrown: unknown) => thrown,
  )
  if (error === null) {
    reading.trial.taken = countImportedRows({reading, rows})
    return null
  }
  if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
  reading.notes = {}
  reading.trial.problems = error.problems.slice(0, maxProblems).map(({message}) => message)
  return error
}
