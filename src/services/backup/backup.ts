// Writes everything the database holds, attachments too, into one file, and reads it back to see that it is whole.

import {hash} from 'node:crypto'
import {mkdir, readdir, rename, rm} from 'node:fs/promises'
import {join, resolve} from 'node:path'
import {type Deps, inSnapshot, type Row, seenMigrations, tablesOf} from '#core'
import {isRootFolder, type Keys} from '#lib'
import {trailExtent} from './backup.store.ts'
import {DamagedBackup, readSealed, writeSealed} from './sealed-file.ts'

/** The first piece of a backup. Each other piece is some rows of one table. */
export type Head = {madeAt: string; migrations: string[]}
export type Piece = {table: string; columns: string[]; rows: unknown[][]}

export type Made = {file: string; bytes: number; records: number; attachments: number; madeAt: string}

const pieceRows = 500
const pieceBytes = 2_000_000

/** Binary values are written as a JSON object, which no other column value can be. */
const asJson = (value: unknown): unknown =>
  value instanceof Uint8Array ? {bytes: Buffer.from(value).toString('base64')} : value

export const fromJson = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Buffer.from((value as {bytes: string}).bytes, 'base64')
    : (value as string | number | null)

/** Replaces an earlier file of that name only once the new one is whole. @throws Error when it cannot be read back */
export async function makeBackup({db, keys, clock}: Pick<Deps, 'db' | 'keys' | 'clock'>, to: string): Promise<Made> {
  const file = resolve(to)
  const unfinished = `${file}.unfinished`
  const madeAt = clock.now()
  await rm(unfinished, {force: true})
  const counted = {records: 0, attachments: 0}
  // with the time of this machine's clock in it, a later restore would look like a leap
  const tables = (await tablesOf(db))
    .map((line) => line.split(' ')[0] ?? '')
    .filter((table) => table !== 'trusted_time')
  const head: Head = {madeAt, migrations: await seenMigrations(db)}
  try {
    const bytes = await inSnapshot(db, (rowsOf) =>
      writeSealed(
        unfinished,
        keys,
        (async function* () {
          yield JSON.stringify(head)
          for (const table of tables)
            for await (const piece of piecesOf(table, rowsOf(table))) {
              counted.records += piece.rows.length
              if (table === 'file') counted.attachments += piece.rows.length
              yield JSON.stringify(piece)
            }
        })(),
      ),
    )
    const {records: read} = await checkBackup(unfinished, keys)
    if (read !== counted.records) throw new Error(`${unfinished} holds ${read} of ${counted.records} records`)
    await rename(unfinished, file)
    return {file, bytes, ...counted, madeAt}
  } catch (error) {
    await rm(unfinished, {force: true})
    throw error
  }
}

/** Reads the whole file. @throws ForeignBackup; DamagedBackup, also for pieces that decrypt but are none of a backup */
export async function checkBackup(file: string, keys: Keys): Promise<Head & {records: number}> {
  let head: Head | undefined
  let records = 0
  for await (const text of readSealed(file, keys))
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

/** `fits` may throw for what has another shape. */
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

// The backup that is made before an upgrade, as the way back.

/**
 * The copy is named after the state of the trail, which all work changes and no migration does. So an upgrade that
 * starts again finds its first copy, unless the office has worked in between.
 * @returns its file @throws Error with the reason for each folder
 */
export async function copyBeforeUpgrade(deps: Pick<Deps, 'config' | 'db' | 'keys' | 'clock'>): Promise<string> {
  const {config, db, keys} = deps
  const seen = await seenMigrations(db)
  const ending = `-${hash('sha256', await trailExtent(db)).slice(0, 8)}.backup`
  // a backup disk that is away must not close the office
  const folders = [config.backupDir ?? [], config.dataDir].flat()
  for (const folder of folders)
    for (const name of await readdir(folder).catch(() => [])) {
      const head = name.endsWith(ending) && (await checkBackup(join(folder, name), keys).catch(() => null))
      if (head && head.migrations.length <= seen.length) return join(folder, name)
    }
  const name = `before-upgrade-0.${Number.parseInt(seen.at(-1) ?? '', 10)}${ending}`
  const reasons: string[] = []
  for (const folder of folders)
    try {
      if (!isRootFolder(folder)) await mkdir(folder, {recursive: true, mode: 0o700})
      return (await makeBackup(deps, join(folder, name))).file
    } catch (error) {
      reasons.push(`${folder}: ${(error as Error).message}`)
    }
  throw new Error(reasons.join('; '))
}
