// Writes the whole database, including attachments, to one backup file, and verifies the file by reading it back.

import {mkdir} from 'node:fs/promises'
import {join, resolve} from 'node:path'
import {type Deps, databaseSize, inSnapshot, type Row, seenMigrations, tablesOf} from '#core'
import {createNumberedFile, isRootFolder, type Keys, replaceFile} from '#lib'
import {totalAttachmentBytes} from './backup.store.ts'
import type {OnProgress} from './progress.ts'
import {DamagedBackup, readSealed, writeSealed} from './sealed-file.ts'

/** The header of a backup, stored as its first chunk. Every other chunk holds rows of one table. */
export type Head = {madeAt: string; migrations: string[]}
export type Piece = {table: string; columns: string[]; rows: unknown[][]}

export type Made = {file: string; bytes: number; records: number; attachments: number; madeAt: string}

const pieceRows = 500
const pieceBytes = 2_000_000

/**
 * Encodes a column value for JSON. Binary values become an object with base64 text, which no other column value can be
 * mistaken for.
 */
const asJson = (value: unknown): unknown =>
  value instanceof Uint8Array ? {bytes: Buffer.from(value).toString('base64')} : value

export const fromJson = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Buffer.from((value as {bytes: string}).bytes, 'base64')
    : (value as string | number | null)

type BackupDeps = Pick<Deps, 'db' | 'keys' | 'clock'>

/** Writes a backup to a path. An existing file is overwritten, so check it with `isEarlierBackup` first. */
export async function makeBackup(deps: BackupDeps, path: string, onProgress?: OnProgress): Promise<Made> {
  const file = resolve(path)
  return {file, ...(await replaceFile(file, (temporaryFile) => writeAndVerify(deps, temporaryFile, onProgress)))}
}

/** Writes a backup under the first free name in a folder, and creates the folder if necessary. */
export async function addBackupToFolder(
  deps: BackupDeps,
  folder: string,
  nameFor: (number: number) => string,
  onProgress?: OnProgress,
): Promise<Made> {
  if (!isRootFolder(folder)) await mkdir(folder, {recursive: true, mode: 0o700})
  return createNumberedFile(
    (number) => join(folder, nameFor(number)),
    (temporaryFile) => writeAndVerify(deps, temporaryFile, onProgress),
  )
}

/**
 * Writes a consistent snapshot of the database to a file and verifies it.
 * @throws Error if the written file cannot be read back
 */
async function writeAndVerify(
  {db, keys, clock}: BackupDeps,
  file: string,
  onProgress?: OnProgress,
): Promise<Omit<Made, 'file'>> {
  const madeAt = clock.now()
  const counted = {records: 0, attachments: 0}
  // `trusted_time` is excluded, because its stored clock reading would make a later restore look like a clock jump.
  const tables = (await tablesOf(db))
    .map((line) => line.split(' ')[0] ?? '')
    .filter((table) => table !== 'trusted_time')
  const head: Head = {madeAt, migrations: await seenMigrations(db)}
  const reportPiece = onProgress && (await createWritingReporter(db, onProgress))
  async function* texts(rowsOf: (table: string) => AsyncIterable<Row>) {
    yield JSON.stringify(head)
    for (const table of tables)
      for await (const piece of piecesOf(table, rowsOf(table))) {
        counted.records += piece.rows.length
        if (table === 'file') counted.attachments += piece.rows.length
        const text = JSON.stringify(piece)
        yield text
        reportPiece?.(piece, text)
      }
  }
  const bytes = await inSnapshot(db, (rowsOf) => writeSealed(file, keys, texts(rowsOf)))
  const {records: read} = await checkBackup(file, keys, onProgress)
  if (read !== counted.records) throw new Error(`${file} holds ${read} of ${counted.records} records`)
  return {bytes, ...counted, madeAt}
}

/** For estimating progress, one row counts as this many bytes of an attachment. */
const rowWeight = 500
const bytesPerBase64Character = 3 / 4

/** Returns a function that reports the estimated progress after each written piece. */
async function createWritingReporter(db: Deps['db'], onProgress: OnProgress) {
  const {tables} = await databaseSize(db)
  const total = tables.reduce((sum, {rows}) => sum + rows * rowWeight, await totalAttachmentBytes(db))
  let written = 0
  return ({table, rows}: Piece, text: string): void => {
    written += table === 'file_chunk' ? text.length * bytesPerBase64Character : rows.length * rowWeight
    onProgress({step: 'writing', fraction: Math.min(1, written / total)})
  }
}

/**
 * Verifies a backup by reading the whole file, and returns its header and record count.
 * @throws ForeignBackup if it needs another key; DamagedBackup if it is corrupt or its decrypted content has the wrong
 * structure
 */
export async function checkBackup(
  file: string,
  keys: Keys,
  onProgress?: OnProgress,
): Promise<Head & {records: number}> {
  let head: Head | undefined
  let records = 0
  for await (const text of readSealed(file, keys, (fraction) => onProgress?.({step: 'verifying', fraction})))
    if (head) records += parsed(text, isPiece).rows.length
    else head = parsed(text, isHead)
  if (!head) throw new DamagedBackup()
  return {...head, records}
}

const isText = (value: unknown) => typeof value === 'string'
const isValue = (value: unknown) => typeof value !== 'object' || !value || ('bytes' in value && isText(value.bytes))
const isHead = ({madeAt, migrations}: Head) => isText(madeAt) && migrations.every(isText)
const isPiece = ({table, columns, rows}: Piece) =>
  isText(table) && columns.every(isText) && rows.every((row) => row.length === columns.length && row.every(isValue))

/**
 * Parses a chunk's JSON and checks its structure with `fits`.
 * @throws DamagedBackup if parsing fails, or if `fits` returns false or throws
 */
function parsed<T>(text: string, fits: (value: T) => boolean): T {
  try {
    const value: T = JSON.parse(text)
    if (fits(value)) return value
  } catch {}
  throw new DamagedBackup()
}

async function* piecesOf(table: string, rows: AsyncIterable<Row>): AsyncGenerator<Piece> {
  let piece: Piece | null = null
  let size = 0
  for await (const row of rows) {
    piece ??= {table, columns: Object.keys(row), rows: []}
    const values = Object.values(row)
    piece.rows.push(values.map(asJson))
    for (const value of values) size += typeof value === 'string' || value instanceof Uint8Array ? value.length : 8
    if (piece.rows.length < pieceRows && size < pieceBytes) continue
    yield piece
    piece = null
    size = 0
  }
  if (piece) yield piece
}
