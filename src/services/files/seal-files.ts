// Encrypts the files that a record had before it became secret.

import {createHash} from 'node:crypto'
import {
  type Ability,
  type Deps,
  type Module,
  type Reader,
  recordKinds,
  type Tx,
  transact,
  yieldToEventLoop,
} from '#core'
import {encryptBytes, type Keys, releaseBuffer} from '#lib'
import type {JobRunner} from '#services/jobs'
import {chunkEncryptionContext, encryptFileName, encryptFileTitle, type NewFile} from './file.actions.ts'
import {
  clearRenditionText,
  hasFileNamesInHistory,
  lockUnencryptedFiles,
  markFileEncrypted,
  readFileChunk,
  recordsWithFiles,
  replaceChunk,
} from './file.store.ts'
import type {FileTable} from './tables.ts'

declare module '#core' {
  interface RecordKind {
    /** If set, downloads of this record type's files are recorded in the audit trail. */
    confidential?: true
    /**
     * Selects the records whose files a user may open. Define this only if access to a record's files differs from
     * access to the record's history.
     */
    filesReadable?: RecordKind['readable']
    /**
     * Returns true if a user who can read the record must still not open its files, because they show restricted
     * information. If `fileId` is given, only that file is checked.
     */
    hidesFiles?(
      deps: {db: Reader; modules: Module[]; clock?: Deps['clock']},
      ability: Ability,
      id: string,
      fileId?: string,
    ): Promise<boolean>
    /** Returns the name under which a file of this record type is downloaded, instead of its stored name. */
    downloadName?(db: Reader, file: FileTable, name: string): Promise<string>
    /**
     * Whether this record's files must be encrypted. The background job `files.seal` encrypts any that were stored
     * unencrypted.
     */
    isSecret?(deps: {db: Reader; modules: Module[]}, id: string): Promise<boolean>
    /** Replaces `isSecret` for that job, if the files of a record that is not secret can need encryption too. */
    mustEncryptFiles?: RecordKind['isSecret']
  }
}

export type FileParentRecord = Pick<NewFile, 'subject' | 'subjectId'> & {unitId: string | null}

/**
 * Encrypts the content, name and title of a record's unencrypted files, without changing their URLs. The record's
 * history then hides the names of all its earlier files. Call this in the transaction that makes the record
 * confidential.
 */
export async function encryptRecordFiles(tx: Tx, keys: Pick<Keys, 'file'>, owner: FileParentRecord): Promise<void> {
  const {subject, subjectId, unitId} = owner
  const files = await lockUnencryptedFiles(tx.db, subject, subjectId)
  if (files.length === 0 && !(await hasFileNamesInHistory(tx.db, subject, subjectId))) return
  for (const file of files) await sealFile(tx, keys, file)
  tx.record({type: 'files.file.sealed', subject, subjectId, unitId})
}

async function sealFile({db}: Tx, keys: Pick<Keys, 'file'>, file: FileTable): Promise<void> {
  const {id, name, title = null, chunks, sha256} = file
  const plainHash = createHash('sha256')
  const sealedHash = createHash('sha256')
  for (let position = 0; position < chunks; position += 1) {
    const plain = await readFileChunk(db, id, position)
    if (!plain) continue
    const sealed = encryptBytes(keys.file, chunkEncryptionContext(id, position), plain)
    plainHash.update(plain)
    sealedHash.update(sealed)
    await replaceChunk(db, id, position, sealed)
    releaseBuffer(sealed)
    await yieldToEventLoop()
  }
  await clearRenditionText(db, id)
  // A damaged file keeps its old hash, so that it still fails verification after encryption.
  const isWhole = plainHash.digest('hex') === sha256
  await markFileEncrypted(db, id, {
    name: encryptFileName(keys, id, name),
    title: encryptFileTitle(keys, id, title),
    sha256: isWhole ? sealedHash.digest('hex') : sha256,
  })
}

/**
 * The job that encrypts the files of confidential records which earlier releases stored unencrypted. Each record has
 * its own transaction.
 */
export const encryptLegacyFilesJob: JobRunner = async (deps, {caller, signal}) => {
  for (const [subject, {isSecret, mustEncryptFiles = isSecret}] of recordKinds(deps)) {
    if (!mustEncryptFiles) continue
    for (const record of await recordsWithFiles(deps.db, subject)) {
      if (signal.aborted) return null
      if (await mustEncryptFiles(deps, record.subjectId))
        await transact(deps, caller, (tx) => encryptRecordFiles(tx, deps.keys, {subject, ...record}))
    }
  }
  return {}
}
