// Receives an uploaded table, and parses it again after the user has answered the import's questions.
import {type Caller, can, type Deps, type Tx, transact} from '#core'
import {addMs, dayMs, invalid, invalidField, type Keys, newId, orNotFound, Refusal} from '#lib'
import {tidyName} from '#lib/file-kinds'
import {checkFileSize, limits, mediaTypes, readSheets, rowsBeside, sheetKind, tooManyRows} from '#lib/sheets'
import {
  type Answers,
  isOfExtraColumn,
  isOfOtherTarget,
  openQuestions,
  type Question,
  type Reading,
  readTable,
  type Table,
  type TableForm,
  unattended,
} from '#lib/tables'
import {removeFile, storeFile, wholeFile} from '#services/files'
import {readSetting} from '#services/settings'
import {type Ctx, callerOf, canBeAsked, type Done, wantsJson} from '#web'
import {answersOf, isLasting, remember} from '../answer/answer.ts'
import {countNoted, unreadColumns} from '../row-notes.ts'
import type {Destination, Intake} from './sent.intake.ts'
import {type About, type Sent, sealContent, sentOf, sentPath, sentTables} from './sent.ts'

/**
 * Loads the module's handler for this type of import.
 * @throws Refusal from the module, if the caller may not upload such a table now
 */
export function intakeOf(deps: Deps, caller: Caller, {kind, about}: Pick<Sent, 'kind' | 'about'>): Promise<Intake> {
  const open = orNotFound(deps.modules.map(({imports: tables}) => tables?.[kind]).find(Boolean))
  return open(deps, caller, about)
}

/** Returns the time at which a file uploaded now will be deleted. */
export async function retainedUntil({db, now, today}: Pick<Tx, 'db' | 'now' | 'today'>): Promise<string> {
  const retentionDays = await readSetting(db, 'imports.keptDays', today)
  return addMs(now, retentionDays * dayMs)
}

/** The result of an upload. `reading` holds the parse result if the table was imported without a preview. */
export type Received = Done & {reading?: Reading}

/**
 * Receives the table uploaded in the field `file`, and returns the location of its preview, or of its questions if the
 * user must answer those first. A JSON client gets a refusal instead of questions.
 * @throws Refusal invalid at `file`
 */
export async function receiveTable(ctx: Ctx, deps: Deps, kind: string, about: About = {}): Promise<Received> {
  const intake = await intakeOf(deps, ctx.state.caller, {kind, about})
  const {name, ...file} = await fileSent(ctx)
  const isPerson = canBeAsked(ctx) && !wantsJson(ctx)
  const ownAnswers: Answers = isPerson ? {} : unattended
  const answers = {...(await answersOf(deps.db, intake.office)), ...ownAnswers}
  const table = 'form' in intake ? await atFile(() => tableIn(deps, file.bytes, intake.form, answers, name)) : null
  const asks = table !== null && !wantsJson(ctx) && needsLook(table, 'atOnce' in intake)
  if (table && !asks) refuseUnread(table)
  const id = newId()
  const takeIn = (tx: Tx) => take(tx, intake, {id, name, location: null}, table)
  const isTried = table !== null && 'atOnce' in intake && isPerson
  if (isTried) {
    const refusal = await tryOut(deps, ctx.state.caller, table, takeIn)
    // An error that answering the import's questions cannot fix is reported on the upload form.
    const isOfFile = refusal?.problems.every(({field}) => field === 'file' || field === '')
    if (refusal && !(isOfFile && (asks || unreadColumns(table.reading).length > 0))) throw refusal
  }
  const waits = asks || isTried
  if (table && !waits && 'atOnce' in intake)
    return {...(await leading(deps, callerOf(ctx), takeIn)), reading: table.reading}
  const led = await leading(deps, callerOf(ctx), async (tx) => {
    const owner = intake.keptWith?.(id) ?? {subject: 'SentTable', subjectId: id, unitId: intake.office.unitId}
    await storeFile(tx, {
      ...file,
      ...owner,
      id,
      name: file.kept,
      sealWith: deps.keys,
      ...(!intake.isEvidence && {expiresAt: await retainedUntil(tx)}),
    })
    const taken = waits ? null : await takeIn(tx)
    const contentSealed = sealContent(deps.keys, {name, about, answers: ownAnswers, reading: table?.reading ?? null})
    const {accountId} = tx.actor
    await sentTables.insert(
      tx,
      {...intake.office, kind, accountId, contentSealed, location: taken?.location ?? null},
      id,
    )
    return taken ?? {location: sentPath(id)}
  })
  return 'atOnce' in intake ? led : {...led, created: true}
}

function needsLook({reading, rows}: Table, atOnce: boolean): boolean {
  const open = openQuestions(reading)
  // Do not ask for one value to replace a missing column if other required columns are missing too.
  const isAsked = open.some(({id}) => !id.startsWith('whole:') || open.length >= reading.problems.length)
  if (rows.length === 0)
    return isAsked || reading.remarks.some(({problem}) => /unreadColumn|answered/.test(problem.key))
  return atOnce && (isAsked || !reading.remarks.every((each) => isOfExtraColumn(each) || isOfOtherTarget(each)))
}

/**
 * Asserts that the table could be parsed and has rows to import.
 * @throws Refusal invalid at `file`
 */
export function refuseUnread({reading: {problems}, rows}: Table): void {
  const missing = problems.filter(({value}) => value === '').map(({column}) => column)
  if (missing.length > 0) throw invalidField('file', 'table.problem.headings', {headings: missing.join(', ')})
  if (problems.length > 0) throw invalid(problems.map(({problem}) => ({field: 'file', message: problem})))
  if (rows.length === 0) throw invalidField('file', 'table.problem.empty')
}

/**
 * Saves the user's answers and parses the file again with them.
 * @throws Refusal conflict if the questions were answered in the meantime, or if it is too late to parse the file again
 */
export async function answerTable(
  deps: Deps,
  caller: Caller,
  sent: Sent,
  answered: readonly Question[],
): Promise<Destination> {
  const intake = await intakeOf(deps, caller, sent)
  const byId = (some: readonly Question[]) => Object.fromEntries(some.map(({id, answer}) => [id, answer ?? '']))
  const {bytes, answers} = await storedTable(deps, sent.id)
  const table =
    'form' in intake ? await tableIn(deps, bytes, intake.form, {...answers, ...byId(answered)}, sent.name) : null
  const isTried = table && sent.reading?.trial
  const refusal = isTried && (await tryOut(deps, caller, table, (tx) => take(tx, intake, sent, table)))
  // Import only what the user has previewed. Changed answers or records may have changed the result since then.
  const isUnseen = isTried && JSON.stringify(table.reading) !== JSON.stringify(sent.reading)
  const waits =
    table &&
    (refusal || isUnseen || table.rows.length === 0 || ('atOnce' in intake && openQuestions(table.reading).length > 0))
  return leading(deps, caller, async (tx) => {
    const row = await sentTables.lockForUpdate(tx, sent.id, 'read', sent.version)
    const forOffice = can(tx.ability, 'edit', 'TableAnswer', row)
    if (forOffice) await remember(tx, row, answered)
    // An existing preview is always replaced, so that it never shows the result of an earlier reading.
    const taken = waits && row.location === null ? null : await take(tx, intake, sent, table)
    const own = {
      ...sent.answers,
      ...byId(answered.filter((each) => each.id in sent.answers || !(isLasting(each) && forOffice))),
    }
    const contentSealed = sealContent(deps.keys, {...sent, answers: own, reading: table?.reading ?? sent.reading})
    await sentTables.change(tx, row, {contentSealed, draft: null, location: taken?.location ?? null}, 'answered')
    if (taken && 'atOnce' in intake) await removeFile(tx, row.id)
    return taken ?? {location: sentPath(row.id), ...(isUnseen && {flash: {key: 'table.trial.again'}})}
  })
}

function take(tx: Tx, intake: Intake, sent: Pick<Sent, 'id' | 'name' | 'location'>, table: Table | null) {
  // Reset the notes, because the same table is imported again after a dry run or a deadlock.
  if (table) table.reading.notes = {}
  const taken = {id: sent.id, name: sent.name, again: sent.location !== null}
  return 'later' in intake ? intake.later(tx, taken) : intake.take(tx, taken, table as Table)
}

/**
 * Runs `act` in a transaction whose result is the redirect location, so that a form submitted twice leads to the same
 * page.
 */
async function leading(deps: Deps, caller: Caller, act: (tx: Tx) => Promise<Destination>): Promise<Destination> {
  let led: Destination = {location: ''}
  await transact(deps, caller, async (tx) => {
    led = await act(tx)
    return led.location
  })
  return led
}

/** Loads an uploaded file together with all import answers that apply to it. */
export async function storedTable(
  deps: Deps,
  id: string,
  allocate?: (size: number) => Uint8Array<ArrayBuffer>,
): Promise<{bytes: Uint8Array<ArrayBuffer>; answers: Answers}> {
  const sent = await sentOf(deps, id)
  const bytes = await wholeFile(deps, id, allocate)
  return {bytes, answers: sent ? {...(await answersOf(deps.db, sent)), ...sent.answers} : {}}
}

/**
 * Parses a spreadsheet file into a table with the columns that `form` defines.
 * @throws Refusal too-large, invalid
 */
export async function tableIn<F extends string>(
  {clock}: Pick<Deps, 'clock'>,
  bytes: Uint8Array,
  form: TableForm<F>,
  answers: Answers,
  fileName = '',
): Promise<Table<F>> {
  const {mostRows = limits.rows} = form
  const sheets = await readSheets(bytes, {rows: Math.min(limits.rows, mostRows + rowsBeside)}).catch((error) => {
    throw error instanceof Refusal && error.reason.key === 'sheet.tooManyRows' ? tooManyRows(mostRows) : error
  })
  return readTable(sheets, form, {answers, today: clock.today(), fileName})
}

/** Stores the parse result of a file that a background job has read. */
export async function saveImportReading(tx: Tx, keys: Keys, id: string, reading: Reading): Promise<void> {
  const sent = await sentOf({db: tx.db, keys}, id)
  if (sent) await sentTables.update(tx, sent, {contentSealed: sealContent(keys, {...sent, reading})})
}

/** Deletes the file of a preview that is discarded, unless it is gone already. */
export const dropTable = (tx: Tx, id: string): Promise<void> =>
  removeFile(tx, id).catch((error) => {
    if (error.kind !== 'not-found') throw error
  })

/**
 * Validates and returns the uploaded file. Its type is detected from its content, so that an executable disguised as a
 * workbook is never stored.
 */
async function fileSent(ctx: Ctx) {
  const [file, ...others] = ctx.state.uploads.filter(({field}) => field === 'file')
  if (!file) throw invalidField('file', 'table.problem.noFile')
  if (others.length > 0) throw invalidField('file', 'table.problem.severalFiles')
  const kind = await atFile(async () => {
    checkFileSize(file.bytes)
    return sheetKind(file.bytes)
  })
  const name = tidyName(file.name)
  const fileName = name.toLowerCase().endsWith(`.${kind}`) ? name : `${name.replace(/\.[^.]{1,5}$/, '')}.${kind}`
  return {name, kept: fileName, bytes: file.bytes, mediaType: mediaTypes[kind]}
}

/** Runs `read` and reports any refusal as a validation error of the field `file`. */
const atFile = <T>(read: () => Promise<T>): Promise<T> =>
  read().catch((error) => {
    throw error instanceof Refusal ? invalidField('file', error.reason.key, error.reason.values) : error
  })

/**
 * Thrown to roll back a dry run. An import without its own preview page is previewed by running it and rolling back, so
 * that the preview and the import cannot differ.
 */
const rollBack = new Error('the import was only tried out')
const maxProblems = 200

/**
 * Runs the import, rolls it back, and stores the outcome in `reading.trial`.
 * @returns the validation refusal, or null if there was none
 */
async function tryOut(
  deps: Deps,
  caller: Caller,
  {reading, rows}: Table,
  take: (tx: Tx) => Promise<unknown>,
): Promise<Refusal | null> {
  reading.trial = {taken: null, problems: []}
  if (rows.length === 0 || openQuestions(reading).length > 0) return null
  const error = await transact(deps, {...caller, submission: null}, async (tx) => {
    await take(tx)
    throw rollBack
  }).catch((thrown: unknown) => thrown)
  if (error === rollBack) {
    reading.trial.taken = rows.length - countNoted(reading, 'unmatched', 'skipped', 'differs', 'known')
    return null
  }
  if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
  reading.notes = {}
  reading.trial.problems = error.problems.slice(0, maxProblems).map(({message}) => message)
  return error
}
