import {type Caller, canSome, type Deps, type Reader, type Tx} from '#core'
import {conflict, decryptFieldText, encryptFieldText, forbidden, type Keys} from '#lib'
import {calculateUploadExpiry, deleteUploadedFile, type ImportHandler} from '#services/imports'
import {isJobActive, loadJobProgress, scheduleJob} from '#services/jobs'
import type {ChangeTiming} from '../official/official-batch.store.ts'
import {findUploaderOffice, listHrManagedUnitIds} from '../workbook/office.ts'
import {deleteImportRows, insertImport, personnelImports} from './import.store.ts'
import {type ImportAction, importJobs, importPath, importsPath, isImportActionAllowed} from './import.ts'
import {buildPersonnelOrderRequiredError, findExceededImportChangeLimit} from './import-moves.ts'
import type {ImportTable} from './tables.ts'

const encryptionPurpose = 'import.file_name'
/** Decrypts the file name of an import. Returns a dash if the encryption key is lost. */
export function decryptImportFileName(keys: Pick<Keys, 'field'>, {fileName}: Pick<ImportTable, 'fileName'>): string {
  try {
    return decryptFieldText(keys, encryptionPurpose, fileName)
  } catch {
    return '–'
  }
}

/** A new import before its file is read. */
export async function buildNewImportRecord(
  tx: Tx,
  keys: Pick<Keys, 'field'>,
  {id, fileName, fileId}: Pick<ImportTable, 'id' | 'fileName' | 'fileId'>,
): Promise<ImportTable> {
  return {
    id,
    fileName: encryptFieldText(keys, encryptionPurpose, fileName),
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
    expiresAt: await calculateUploadExpiry(tx),
    version: 1,
  }
}

/**
 * Finds the unit that owns an import. Other users who maintain that unit's personnel records may also see the import.
 * Returns null if a signed-in user maintains no unit or several. This limit does not apply to the command line, which
 * maintains all units.
 */
const homeUnit = async ({db, actor}: Pick<Tx, 'actor'> & {db: Reader}): Promise<string | null> =>
  actor.kind === 'account' && listHrManagedUnitIds(actor).length !== 1
    ? null
    : (await findUploaderOffice(db, actor)).unitId

/**
 * Builds the upload handler for personnel workbooks, which creates an import and schedules a job to parse the file.
 * @throws Refusal `forbidden`
 */
export async function createPersonnelImportHandler({db, keys}: Deps, {actor, ability}: Caller): Promise<ImportHandler> {
  if (!canSome(ability, 'create', 'Official')) throw forbidden()
  const unitId = await homeUnit({db, actor})
  return {
    office: await findUploaderOffice(db, actor),
    from: {label: 'import.title', href: importsPath},
    keptWith: (subjectId) => ({subject: 'Import', subjectId, unitId}),
    async later(tx, {id, name: fileName, again}) {
      if (again) return {location: await scheduleImportJob(tx, {id, version: null}, 'preview')}
      const row = await buildNewImportRecord(tx, keys, {id, fileName, fileId: id})
      await insertImport(tx.db, {...row, jobId: await enqueueJob(tx, 'preview', id)})
      personnelImports.tell(tx, row, 'uploaded')
      return {location: importPath(id), flash: {key: 'import.said.uploaded'}}
    },
  }
}

const enqueueJob = (tx: Tx, verb: keyof typeof importJobs, importId: string, timing?: ChangeTiming): Promise<string> =>
  scheduleJob(tx.db, {kind: importJobs[verb], payload: {importId, ...timing}, accountId: tx.actor.accountId})

type VersionedId = {id: string; version: number | null}

/**
 * Locks an import for an action. Throws a conflict if a job is running for the import, its version has changed, or its
 * status does not allow the action.
 */
async function lockImportForAction(tx: Tx, {id, version}: VersionedId, verb: ImportAction): Promise<ImportTable> {
  const row = await personnelImports.lockForUpdate(tx, id, verb, null)
  const job = row.jobId ? await loadJobProgress(tx.db, row.jobId) : null
  if (isJobActive(job)) throw conflict('import.problem.underWay')
  if (version !== null && row.version !== version) throw conflict('import.problem.changedMeanwhile')
  if (!isImportActionAllowed(verb, row.state)) throw conflict(`import.problem.not.${verb}`)
  return row
}

/** The audit events that record a user's request for each action. The job later records the result. */
const eventNames = {
  preview: 'preview-requested',
  apply: 'application-requested',
  reverse: 'reversal-requested',
} as const

/** Schedules the job that previews an import again, applies it or undoes it. */
export async function scheduleImportJob(
  tx: Tx,
  seen: VersionedId,
  verb: keyof typeof eventNames,
  timing?: ChangeTiming,
): Promise<string> {
  const row = await lockImportForAction(tx, seen, verb)
  if (verb === 'preview' && row.fileId === null) throw conflict('import.problem.noFile')
  const tooMany = verb === 'apply' ? await findExceededImportChangeLimit(tx, row.id) : null
  if (tooMany) throw buildPersonnelOrderRequiredError(tooMany)
  const jobId = await enqueueJob(tx, verb, row.id, timing)
  const changes = {jobId, touched: null, ...(verb === 'preview' && {state: 'reading' as const})}
  await personnelImports.change(tx, row, changes, eventNames[verb])
  return importPath(row.id)
}

const batchSize = 5000

/** Deletes an import with its file and rows. What it changed in the register stays. */
export async function removeImport(tx: Tx, seen: VersionedId): Promise<string> {
  await deleteImportWithFile(tx, await lockImportForAction(tx, seen, 'remove'), 'removed')
  return importsPath
}

export async function deleteImportWithFile(tx: Tx, row: ImportTable, verb: 'removed' | 'forgotten'): Promise<void> {
  while ((await deleteImportRows(tx.db, row.id, batchSize)) > 0);
  if (row.fileId) await deleteUploadedFile(tx, row.fileId)
  await personnelImports.remove(tx, row, verb)
}
