// Writes a file piece by piece, each in a transaction of its own, so that the content is never in memory as a whole.
import {createHash} from 'node:crypto'
import {type Caller, type Deps, type Tx, transact} from '#core'
import {addMs, encryptBytes, fileChunkSize, newId} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {buildFileEventPayload, chunkEncryptionContext, encryptFileName} from './file.actions.ts'
import {deleteFiles, filesOfRecord, insertFileChunk, insertFileRow, markFileWriteComplete} from './file.store.ts'
import type {FileTable} from './tables.ts'

export type StreamedFile = {name: string; mediaType: string; subject: string; subjectId: string}

/** The time after which an unfinished file expires, so that the nightly job deletes it. */
const unfinishedMs = 86_400_000

/**
 * Encrypts a stream and stores it as a record's only file, replacing any file left by an earlier attempt. The file
 * cannot be read until `completeStreamedFile` is called.
 */
export async function storeFileStream(
  deps: Pick<Deps, 'db' | 'clock' | 'listeners' | 'invariants' | 'keys'>,
  caller: Caller,
  {name, mediaType, subject, subjectId}: StreamedFile,
  pieces: AsyncIterable<Uint8Array>,
): Promise<FileTable> {
  const id = newId()
  const sha256 = createHash('sha256')
  const row = await transact(deps, caller, async (tx) => {
    const begun: FileTable = {
      id,
      name: encryptFileName(deps.keys, id, sanitiseFileName(name)),
      mediaType,
      size: 0,
      sha256: '0'.repeat(64),
      chunks: 0,
      sealed: 1,
      subject,
      subjectId,
      unitId: null,
      storedBy: tx.actor.accountId,
      storedByName: tx.actor.name,
      storedAt: tx.now,
      expiresAt: addMs(tx.now, unfinishedMs),
    }
    const left = await filesOfRecord(tx.db, subject, subjectId)
    if (left.length > 0)
      await deleteFiles(
        tx.db,
        left.map((file) => file.id),
      )
    await insertFileRow(tx.db, begun)
    tx.record({type: 'files.file.begun', subject, subjectId})
    return begun
  })
  for await (const piece of rechunk(pieces, fileChunkSize)) {
    const bytes = encryptBytes(deps.keys.file, chunkEncryptionContext(id, row.chunks), piece)
    sha256.update(bytes)
    await transact(deps, caller, (tx) => insertFileChunk(tx.db, {fileId: id, position: row.chunks, bytes}))
    row.size += piece.length
    row.chunks += 1
  }
  return {...row, sha256: sha256.digest('hex')}
}

/** Cuts pieces of any size into chunks of one size. */
async function* rechunk(pieces: AsyncIterable<Uint8Array>, size: number): AsyncGenerator<Uint8Array> {
  let buffered: Uint8Array[] = []
  let length = 0
  for await (const piece of pieces) {
    buffered.push(piece)
    length += piece.length
    if (length < size) continue
    const whole = Buffer.concat(buffered)
    let from = 0
    for (; whole.length - from >= size; from += size) yield whole.subarray(from, from + size)
    buffered = [whole.subarray(from)]
    length = whole.length - from
  }
  if (length > 0) yield Buffer.concat(buffered)
}

/** Marks a file written by `storeFileStream` as complete, which makes the file readable, and sets its expiry time. */
export async function completeStreamedFile(tx: Tx, file: FileTable, expiresAt: string): Promise<void> {
  const {id, size, sha256, chunks, subject, subjectId, unitId} = file
  await markFileWriteComplete(tx.db, id, {size, sha256, chunks, expiresAt})
  tx.record({type: 'files.file.attached', subject, subjectId, unitId, after: buildFileEventPayload(file)})
}
