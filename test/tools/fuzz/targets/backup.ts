// Fuzzes backups by corrupting either the file or one chunk before encryption. Each backup is parsed into row values,
// but not inserted.
import {deepEqual} from 'node:assert/strict'
import crypto from 'node:crypto'
import {readFileSync, rmSync, writeFileSync} from 'node:fs'
import {syncBuiltinESMExports} from 'node:module'
import {join} from 'node:path'
import {Readable} from 'node:stream'
import {sql} from 'kysely'
import {migrate, openDatabase, pendingMigrations} from '#core'
import {fixedInstantClock} from '#lib'
import {type BackupChunk, checkBackup, decodeBackupValue, makeBackup} from '#services/backup/backup.ts'
import {classifyRestoreError, verifyRestorable} from '#services/backup/restore.ts'
import {readEncryptedBackup, writeEncryptedBackup} from '#services/backup/sealed-file.ts'
import {createFileMutator, mutateText} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

// Makes the salt constant in this thread, because a seed would otherwise not reproduce the same file.
Object.assign(crypto, {randomBytes: (size: number) => Buffer.alloc(size, 7)})
syncBuiltinESMExports()

const key = Buffer.alloc(32, 1)
const keys = {field: key, index: key, file: key}

async function smallBackup(folder: string) {
  const db = openDatabase(`sqlite:${join(folder, 'office.db')}`)
  await migrate(db, (await pendingMigrations(db)).slice(0, 1))
  // A backup's space check adds up the sizes of the attachments.
  await sql`create table file (size integer)`.execute(db)
  for (const name of ['one', 'other'])
    await sql`create table ${sql.id(name)} as select 'ก"' id, 1.5 n, x'00ff' content union select 'b', 2, null`.execute(
      db,
    )
  const {file} = await makeBackup(
    {db, keys, clock: fixedInstantClock('2027-01-15', '2027-01-15T03:00:00.000Z')},
    join(folder, 'good'),
  )
  return {
    db,
    pieces: await Array.fromAsync(readEncryptedBackup(file, keys)),
    damaged: await createFileMutator(readFileSync(file)),
  }
}

let good: Awaited<ReturnType<typeof smallBackup>>
let written: string[]

export const target: FuzzTarget = {
  async make(random, folder) {
    good ??= await smallBackup(folder)
    written = [...good.pieces]
    if (random.oneIn(3)) return good.damaged(random)
    const at = random.below(written.length)
    if (random.oneIn(10)) written.splice(at, random.below(4), ...good.pieces.slice(random.below(4)))
    else written[at] = mutateText(written[at]!, random, random.pick(written))
    const file = join(folder, 'input')
    rmSync(file, {force: true})
    await writeEncryptedBackup(file, keys, Readable.from(written))
    return readFileSync(file)
  },
  async read(input, _, folder) {
    const file = join(folder, 'input')
    writeFileSync(file, input)
    try {
      await checkBackup(file, keys)
      await verifyRestorable(good.db, keys, file)
    } catch (error) {
      if (classifyRestoreError(error)) return false
      throw error
    }
    const pieces = await Array.fromAsync(readEncryptedBackup(file, keys))
    deepEqual(pieces, written)
    for (const text of pieces.slice(1))
      for (const row of (JSON.parse(text) as BackupChunk).rows) row.map(decodeBackupValue)
    return true
  },
}
