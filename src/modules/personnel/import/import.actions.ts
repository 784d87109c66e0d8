import {type Caller, canSome, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, type Keys, seal, unseal} from '#lib'
import {dropTable, type Intake, retainedUntil} from '#services/imports'
import {isUnderWay, jobProgress, planJob} from '#services/jobs'
import {editableUnits, officeOfSender} from '../workbook/office.ts'
import {deleteRows, imports, insertImport} from './import.store.ts'
import {type ImportVerb, importJobs, importPath, importsPath, mayIn} from './import.ts'
import {orderNeeded, tooManyMoved} from './import-moves.ts'
import type {ImportTable} from './tables.ts'

const purpose = 'import.file_name'
/** Decrypts the file name of an import. Returns a dash if the encryption key is lost. */
export function openFileName(keys: Pick<Keys, 'field'>, {fileName}: Pick<ImportTable, 'fileName'>): string {
  try {
    return unseal(keys, purpose, fileName)
  } catch {
    return '–'
  }
}

/** A new import before its file is read. */
export async function newImport(
  tx: Tx,
  keys: Pick<Keys, 'field'>,
  {id, fileName, fileId}: Pick<ImportTable, 'id' | 'fileName' | 'fileId'>,
): Promise<ImportTable> {
  return {
    id,
    fileName: seal(keys, purpose, fileName),
    fileId,
    accountId: tx.actor.accountId,
    accountName: tx.actor.name,
    unitId: await homeUnit(tx),
    state: 'reading',
    jobId: null,
    rowsRead: 0,
    created: 0,
    changed: 0,
    unchanged: 0,
    refused: 0,
    warned: 0,
    columnsChanged: 0,
    columnsRefused: 0,
    problems: null,
    warnings: null,
    touched: null,
    sheets: null,
    uploadedAt: tx.now,
    readAt: null,
    appliedAt: null,
    appliedByName: null,
    reversedAt: null,
    reversedByName: null,
    expiresAt: await retainedUntil(tx),
    version: 1,
  }
}

/**
 * Finds the unit that an import belongs to, whose other registrars may see the import. Returns null unless the
 * importing user maintains exactly one unit; the command line maintains all units.
 */
const homeUnit = async ({db, actor}: Pick<Tx, 'actor'> & {db: Reader}): Promise<string | null> =>
  actor.kind === 'account' && editableUnits(actor).length !== 1 ? null : (await officeOfSender(db, actor)).unitId

/**
 * Builds the upload handler for personnel workbooks, which creates an import and schedules a job to parse the file.
 * @throws Refusal `forbidden`
 */
export async function officialsIntake({db, keys}: Deps, {actor, ability}: Caller): Promise<Intake> {
  if (!canSome(ability, 'create', 'Official')) throw forbidden()
  const unitId = await homeUnit({db, actor})
  return {
    office: await officeOfSender(db, actor),
    from: {label: 'import.title', href: importsPath},
    keptWith: (subjectId) => ({subject: 'Import', subjectId, unitId}),
    async later(tx, {id, name: fileName, again}) {
      if (again) return {location: await planImport(tx, {id, version: null}, 'preview')}
      const row = await newImport(tx, keys, {id, fileName, fileId: id})
      await insertImport(tx.db, {...row, jobId: await planFor(tx, 'preview', id)})
      imports.tell(tx, row, 'uploaded')
      return {location: importPath(id), flash: {key: 'import.said.uploaded'}}
    },
  }
}

const planFor = (tx: Tx, verb: keyof typeof importJobs, importId: string): Promise<string> =>
  planJob(tx.db, {kind: importJobs[verb], payload: {importId}, accountId: tx.actor.accountId})

type Seen = {id: string; version: number | null}

/**
 * Locks an import for an action. Throws a conflict if a job is running for the import, its version has changed, or its
 * status does not allow the action.
 */
async function lockFor(tx: Tx, {id, version}: Seen, verb: ImportVerb): Promise<ImportTable> {
  const row = await imports.lockForUpdate(tx, id, verb, null)
  const job = row.jobId ? await jobProgress(tx.db, row.jobId) : null
  if (isUnderWay(job)) throw conflict('import.problem.underWay')
  if (version !== null && row.version !== version) throw conflict('import.problem.changedMeanwhile')
  if (!mayIn(verb, row.state)) throw conflict(`import.problem.not.${verb}`)
  return row
}

/** The audit events that record a user's request for each action. The job later records the result. */
const eventNames = {
  preview: 'preview-requested',
  apply: 'application-requested',
  reverse: 'reversal-requested',
} as const

/** Schedules the job that previews an import again, applies it or undoes it. */
export async function planImport(tx: Tx, seen: Seen, verb: keyof typeof eventNames): Promise<string> {
  const row = await lockFor(tx, seen, verb)
  if (verb === 'preview' && row.fileId === null) throw conflict('import.problem.noFile')
  const tooMany = verb === 'apply' ? await tooManyMoved(tx, row.id) : null
  if (tooMany) throw orderNeeded(tooMany)
  const jobId = await planFor(tx, verb, row.id)
  const changes = {jobId, touched: null, ...(verb === 'preview' && {state: 'reading' as const})}
  await imports.change(tx, row, changes, eventNames[verb])
  return importPath(row.id)
}

const rowsAtOnce = 5000

/** Deletes an import with its file and rows. What it changed in the register stays. */
export async function removeImport(tx: Tx, seen: Seen): Promise<string> {
  await disposeOf(tx, await lockFor(tx, seen, 'remove'), 'removed')
  return importsPath
}

export async function disposeOf(tx: Tx, row: ImportTable, verb: 'removed' | 'forgotten'): Promise<void> {
  while ((await deleteRows(tx.db, row.id, rowsAtOnce)) > 0);
  if (row.fileId) await dropTable(tx, row.fileId)
  await imports.remove(tx, row, verb)
}
