// Stores the files uploaded with a form, skipping duplicates.

import {createHash} from 'node:crypto'
import type {Deps, Tx} from '#core'
import {releaseBuffer, storeTemporarily} from '#lib'
import type {Upload} from '#web'
import {type NewFile, readFileName, storeFile, streamFileContent} from './file.actions.ts'
import {filesOfRecords} from './file.store.ts'
import type {FileTable} from './tables.ts'

/**
 * The record that receives the files. `earlier` lists related records of the same type whose files also count as
 * duplicates.
 */
type Owner = {subject: string; subjectId: string; unitId: string | null; earlier?: readonly string[]} & Pick<
  NewFile,
  'sealWith' | 'category'
>

/** The result of attaching files: the number stored (`kept`) and the names of the skipped duplicates (`repeated`). */
export type AttachResult = {kept: number; repeated: string[]}

/**
 * Stores the files of a record, all or none. Files with content that is there already are skipped.
 * @throws Refusal invalid at `files`: too large, or not an accepted type
 */
export async function attachUploads(
  tx: Tx,
  uploads: readonly Upload[],
  {earlier = [], ...owner}: Owner,
): Promise<AttachResult> {
  const records = {subject: owner.subject, ids: [owner.subjectId, ...earlier], keys: owner.sealWith}
  const knownHashes = await loadComparableFileHashes(tx.db, records, uploads)
  const attached: AttachResult = {kept: 0, repeated: []}
  for (const {name, content} of uploads) {
    const {sha256} = content
    if (knownHashes.has(sha256)) {
      attached.repeated.push(name)
      continue
    }
    knownHashes.add(sha256)
    await storeFile(tx, {...owner, name, content, field: 'files'})
    attached.kept += 1
  }
  return attached
}

/**
 * Loads the SHA-256 hashes of some records' files, to recognise an upload that is stored already. An encrypted file is
 * decrypted if an upload has its size, because its stored hash is that of the ciphertext.
 */
export async function loadComparableFileHashes(
  db: Deps['db'],
  {subject, ids, keys}: {subject: string; ids: string[]; keys: Owner['sealWith']},
  uploads: readonly Upload[],
): Promise<Set<string>> {
  const known = uploads.length > 0 ? await filesOfRecords(db, subject, ids) : []
  const hashes = new Set(known.map(({sha256}) => sha256))
  for (const {id, sealed, size} of known) {
    if (!keys || !sealed || !uploads.some(({content}) => content.size === size)) continue
    const sha256 = await hashChunks(streamFileContent({db, keys}, id)).catch(() => null)
    if (sha256) hashes.add(sha256)
  }
  return hashes
}

async function hashChunks(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const sha256 = createHash('sha256')
  for await (const chunk of chunks) {
    sha256.update(chunk)
    releaseBuffer(chunk)
  }
  return sha256.digest('hex')
}

/**
 * Yields stored files as uploads, for attaching to another record. Each file is copied to the request's temporary file,
 * so the upload can still be read after the stored file has been deleted.
 */
export async function* readFilesAsUploads(
  deps: Pick<Deps, 'db' | 'keys'>,
  files: readonly FileTable[],
): AsyncIterable<Upload> {
  for (const file of files)
    yield {
      field: 'files',
      name: readFileName(deps, file),
      content: await storeTemporarily(streamFileContent(deps, file.id)),
    }
}

/** Builds the flash message after an upload, which names any skipped duplicates. */
export const buildUploadSuccessMessage = (key: string, {repeated}: AttachResult) =>
  repeated.length > 0 ? {key: `${key}Repeated`, values: {names: repeated.join(', '), count: repeated.length}} : {key}

/** The uploaded files of the field. */
export const filterUploadsByField = (uploads: readonly Upload[], field = 'files'): Upload[] =>
  uploads.filter((upload) => upload.field === field)
