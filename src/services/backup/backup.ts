// Writes the whole database, including attachments, to one backup file, and verifies the file by reading it back.

import {mkdir} from 'node:fs/promises'
import {dirname, join, resolve} from 'node:path'
import {
  type Deps,
  databaseSize,
  listAppliedMigrations,
  type RawRow,
  readSchemaLines,
  withConsistentSnapshot,
} from '#core'
import {createNumberedFile, isRootFolder, type Keys, replaceFile} from '#lib'
import {totalAttachmentBytes} from './backup.store.ts'
import {
  ensureRoomForBackup,
  fitsWhenCompressed,
  isNoSpaceCode,
  NoRoomForBackupError,
  type RoomMaker,
} from './free-space.ts'
import {type OfficeFiles, readOfficeFiles} from './office-files.ts'
import type {BackupProgressListener} from './progress.ts'
import {DamagedBackupError, readEncryptedBackup, writeEncryptedBackup} from './sealed-file.ts'

/** The header of a backup, stored as its first chunk. Every other chunk holds rows of one table. */
export type BackupHeader = {madeAt: string; migrations: string[]; files?: OfficeFiles}
export type BackupChunk = {table: string; columns: string[]; rows: unknown[][]}

export type BackupResult = {file: string; bytes: number; records: number; attachments: number; madeAt: string}

const maxChunkRows = 500
const targetChunkBytes = 2_000_000

/**
 * Encodes a column value for JSON. Binary values become an object with base64 text, which no other column value can be
 * mistaken for.
 */
const encodeBackupValue = (value: unknown): unknown =>
  value instanceof Uint8Array ? {bytes: Buffer.from(value).toString('base64')} : value

export const decodeBackupValue = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Buffer.from((value as {bytes: string}).bytes, 'base64')
    : (value as string | number | null)

type BackupDeps = Pick<Deps, 'db' | 'keys' | 'clock'> & {config?: Pick<Deps['config'], 'dataDir'>}

const buildHeader = async ({db, clock, config}: BackupDeps): Promise<BackupHeader> => ({
  madeAt: clock.now(),
  migrations: await listAppliedMigrations(db),
  files: config ? await readOfficeFiles(config.dataDir) : {},
})

/**
 * Writes a backup to a path. An existing file is overwritten, so check it with `isEarlierBackup` first.
 * @throws NoRoomForBackupError
 */
export async function makeBackup(
  deps: BackupDeps,
  path: string,
  onProgress?: BackupProgressListener,
  makeRoom?: RoomMaker,
): Promise<BackupResult> {
  const file = resolve(path)
  const folder = dirname(file)
  return refuseIfDiskFills(folder, async () => {
    await ensureRoom(deps, folder, makeRoom)
    return {file, ...(await replaceFile(file, (temporaryFile) => writeAndVerify(deps, temporaryFile, onProgress)))}
  })
}

/**
 * Writes a backup under the first free name in a folder, and creates the folder if necessary.
 * @throws NoRoomForBackupError
 */
export function addBackupToFolder(
  deps: BackupDeps,
  folder: string,
  nameFor: (number: number) => string,
  onProgress?: BackupProgressListener,
  makeRoom?: RoomMaker,
): Promise<BackupResult> {
  return refuseIfDiskFills(folder, async () => {
    if (!isRootFolder(folder)) await mkdir(folder, {recursive: true, mode: 0o700})
    await ensureRoom(deps, folder, makeRoom)
    return createNumberedFile(
      (number) => join(folder, nameFor(number)),
      (temporaryFile) => writeAndVerify(deps, temporaryFile, onProgress),
    )
  })
}

/** Reports a failed write like a failed space check, which cannot foresee a quota or another program's files. */
const refuseIfDiskFills = <T>(folder: string, write: () => Promise<T>): Promise<T> =>
  write().catch((error: NodeJS.ErrnoException) => {
    throw isNoSpaceCode(error.code) ? new NoRoomForBackupError(folder) : error
  })

/** Checks the free space. If it is scarce, the backup is measured by compressing the data without writing it. */
function ensureRoom(deps: BackupDeps, folder: string, makeRoom?: RoomMaker): Promise<void> {
  const {db} = deps
  async function fits(bytes: number): Promise<boolean> {
    const tables = await listTablesToBackUp(db)
    const head = await buildHeader(deps)
    async function* texts(rowsOf: (table: string) => AsyncIterable<RawRow>) {
      yield JSON.stringify(head)
      for (const table of tables)
        for await (const piece of splitIntoChunks(table, rowsOf(table))) yield JSON.stringify(piece)
    }
    return withConsistentSnapshot(db, (rowsOf) => fitsWhenCompressed(texts(rowsOf), bytes))
  }
  return ensureRoomForBackup(db, folder, fits, makeRoom)
}

/** `trusted_time` is excluded, because its stored clock reading would make a later restore look like a clock jump. */
const listTablesToBackUp = async (db: Deps['db']): Promise<string[]> =>
  (await readSchemaLines(db)).map((line) => line.split(' ')[0] ?? '').filter((table) => table !== 'trusted_time')

/**
 * Writes a consistent snapshot of the database to a file and verifies it.
 * @throws Error if the written file cannot be read back
 */
async function writeAndVerify(
  deps: BackupDeps,
  file: string,
  onProgress?: BackupProgressListener,
): Promise<Omit<BackupResult, 'file'>> {
  const {db, keys} = deps
  const head = await buildHeader(deps)
  const counted = {records: 0, attachments: 0}
  const tables = await listTablesToBackUp(db)
  const reportPiece = onProgress && (await createWritingReporter(db, onProgress))
  async function* texts(rowsOf: (table: string) => AsyncIterable<RawRow>) {
    yield JSON.stringify(head)
    for (const table of tables)
      for await (const piece of splitIntoChunks(table, rowsOf(table))) {
        counted.records += piece.rows.length
        if (table === 'file') counted.attachments += piece.rows.length
        const text = JSON.stringify(piece)
        yield text
        reportPiece?.(piece, text)
      }
  }
  const bytes = await withConsistentSnapshot(db, (rowsOf) => writeEncryptedBackup(file, keys, texts(rowsOf)))
  const {records: read} = await checkBackup(file, keys, onProgress)
  if (read !== counted.records) throw new Error(`${file} holds ${read} of ${counted.records} records`)
  return {bytes, ...counted, madeAt: head.madeAt}
}

/** For estimating progress, one row counts as this many bytes of an attachment. */
const rowWeight = 500
const bytesPerBase64Character = 3 / 4

/** Returns a function that reports the estimated progress after each written piece. */
async function createWritingReporter(db: Deps['db'], onProgress: BackupProgressListener) {
  const {tables} = await databaseSize(db)
  const total = tables.reduce((sum, {rows}) => sum + rows * rowWeight, await totalAttachmentBytes(db))
  let written = 0
  return ({table, rows}: BackupChunk, text: string): void => {
    written += table === 'file_chunk' ? text.length * bytesPerBase64Character : rows.length * rowWeight
    onProgress({step: 'writing', fraction: Math.min(1, written / total)})
  }
}

/**
 * Verifies a backup by reading the whole file, and returns its header and record count.
 * @throws `WrongBackupKeyError` if the file needs another key; `DamagedBackupError` if it is corrupt or its decrypted
 * content has the wrong structure
 */
export async function checkBackup(
  file: string,
  keys: Keys,
  onProgress?: BackupProgressListener,
): Promise<BackupHeader & {records: number}> {
  let head: BackupHeader | undefined
  let records = 0
  for await (const text of readEncryptedBackup(file, keys, (fraction) => onProgress?.({step: 'verifying', fraction})))
    if (head) records += parseChunk(text, isBackupChunk).rows.length
    else head = parseChunk(text, isBackupHeader)
  if (!head) throw new DamagedBackupError()
  return {...head, records}
}

const isText = (value: unknown) => typeof value === 'string'
const isValue = (value: unknown) => typeof value !== 'object' || !value || ('bytes' in value && isText(value.bytes))
const isBackupHeader = ({madeAt, migrations, files = {}}: BackupHeader) =>
  isText(madeAt) && migrations.every(isText) && Object.values(files).every(isText)
const isBackupChunk = ({table, columns, rows}: BackupChunk) =>
  isText(table) && columns.every(isText) && rows.every((row) => row.length === columns.length && row.every(isValue))

/**
 * Parses a chunk's JSON and checks its structure with `fits`.
 * @throws DamagedBackupError if parsing fails, or if `fits` returns false or throws
 */
function parseChunk<T>(text: string, fits: (value: T) => boolean): T {
  try {
    const value: T = JSON.parse(text)
    if (fits(value)) return value
  } catch {}
  throw new DamagedBackupError()
}

async function* splitIntoChunks(table: string, rows: AsyncIterable<RawRow>): AsyncGenerator<BackupChunk> {
  let piece: BackupChunk | null = null
  let size = 0
  for await (const row of rows) {
    piece ??= {table, columns: Object.keys(row), rows: []}
    const values = Object.values(row)
    piece.rows.push(values.map(encodeBackupValue))
    for (const value of values) size += typeof value === 'string' || value instanceof Uint8Array ? value.length : 8
    if (piece.rows.length < maxChunkRows && size < targetChunkBytes) continue
    yield piece
    piece = null
    size = 0
  }
  if (piece) yield piece
}
