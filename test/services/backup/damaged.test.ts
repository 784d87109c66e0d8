import {readFileSync, truncateSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {Readable} from 'node:stream'
import test, {type ExecutionContext} from 'ava'
import {checkBackup} from '#services/backup/backup.ts'
import {DamagedBackupError, writeEncryptedBackup} from '#services/backup/sealed-file.ts'
import {tempFolder} from '../../support/system/folder.ts'

const key = Buffer.alloc(32, 1)
const keys = {field: key, index: key, file: key}
const head = '{"madeAt":"2027-01-15T03:00:00.000Z","migrations":[]}'
const piece = (rows: string) => `{"table":"unit","columns":["id"],"rows":${rows}}`

async function fileOf(t: ExecutionContext, pieces: string[]): Promise<string> {
  const folder = tempFolder(t)
  await writeEncryptedBackup(join(folder, 'backup'), keys, Readable.from(pieces))
  return join(folder, 'backup')
}

test('a backup that decrypts but has an invalid header or malformed table rows is reported as damaged', async (t) => {
  t.like(await checkBackup(await fileOf(t, [head, piece('[[null],[1],[{"bytes":""}]]')]), keys), {records: 3})
  const wrongPieces = ['{', head, ...['1', '[null]', '[[]]', '[[{}]]'].map(piece)]
  for (const pieces of [[], ['null'], ['{"madeAt":""}'], [piece('[]')], ...wrongPieces.map((each) => [head, each])])
    await t.throwsAsync(checkBackup(await fileOf(t, pieces), keys), {instanceOf: DamagedBackupError}, pieces.join())
})

test('a flipped bit in a chunk’s length does not cause a large backup to be read into memory', async (t) => {
  const file = await fileOf(t, [head])
  const bytes = readFileSync(file)
  bytes[bytes.indexOf('\n') + 1] = 0x80
  writeFileSync(file, bytes)
  // Extend the file sparsely, so that it uses no disk space.
  truncateSync(file, 3 * 2 ** 30)
  await t.throwsAsync(checkBackup(file, keys), {instanceOf: DamagedBackupError})
})
