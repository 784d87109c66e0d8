// Checks that a backup fits its disk before any of it is written, because the database may be on the same disk.
import {stat, statfs} from 'node:fs/promises'
import {promisify} from 'node:util'
import {zstdCompress} from 'node:zlib'
import {databaseSize, type Reader} from '#core'
import {Refusal, removeIdleTemporaryFiles} from '#lib'
import {listRecordedBackupFiles, totalAttachmentBytes} from './backup.store.ts'

export class NoRoomForBackupError extends Refusal {
  constructor(folder: string) {
    super('conflict', {key: 'backup.problem.noRoom', values: {folder}})
  }
}

/** Whether an error code of the file system means that the disk or the user's quota is full. */
export const isNoSpaceCode = (code: string | null | undefined): boolean => code === 'ENOSPC' || code === 'EDQUOT'

/** Estimates the size of the next backup as that of the last backup, or of the database before the first. */
export async function estimateBackupBytes(db: Reader): Promise<number> {
  const [last] = await listRecordedBackupFiles(db, 1)
  return (last ?? (await databaseSize(db))).bytes
}

/** The free space that a backup disk should have: room for two more backups, and a gigabyte for everything else. */
export const recommendedFreeBytes = (backupBytes: number): number => 1024 ** 3 + 2 * backupBytes

export const isDiskNearlyFull = async (db: Reader, folder: string): Promise<boolean> =>
  (await readFreeBytes(folder, 'bavail')) < recommendedFreeBytes(await estimateBackupBytes(db))

/** The free bytes of a disk, or infinity on a network share that does not report its size. */
async function readFreeBytes(folder: string, blocks: 'bfree' | 'bavail'): Promise<number> {
  const disk = await statfs(folder).catch(() => null)
  return disk?.blocks ? disk[blocks] * disk.bsize : Number.POSITIVE_INFINITY
}

/** The bytes that this process may still write. The superuser may also use the reserved blocks. */
const readWritableBytes = (folder: string) => readFreeBytes(folder, process.geteuid?.() === 0 ? 'bfree' : 'bavail')

/** Whether the compressed chunks take at most `limit` bytes. Stops reading at the limit. */
export async function fitsWhenCompressed(chunks: AsyncIterable<string>, limit: number): Promise<boolean> {
  let bytes = 0
  for await (const text of chunks) {
    bytes += (await promisify(zstdCompress)(Buffer.from(text))).length
    if (bytes > limit) return false
  }
  return true
}

export async function isOnSameDisk(one: string, other: string): Promise<boolean> {
  const [first, second] = await Promise.all([one, other].map((path) => stat(path).catch(() => null)))
  return Boolean(first && first.dev === second?.dev)
}

/** Deletes files that are no longer needed from the disk of `folder`. */
export type RoomMaker = (folder: string) => Promise<void>

/**
 * Makes sure that a folder has room for a backup. An estimate can only show that there is plenty of room, because the
 * data may have shrunk and attachments may compress well. With less room, `fits` measures the backup itself.
 * @param makeRoom runs only if the backup does not fit
 * @throws NoRoomForBackupError
 */
export async function ensureRoomForBackup(
  db: Reader,
  folder: string,
  fits: (bytes: number) => Promise<boolean>,
  makeRoom?: RoomMaker,
): Promise<void> {
  const plenty = 2 * Math.max(await estimateBackupBytes(db), await totalAttachmentBytes(db))
  const hasRoom = async (free: number) => free >= plenty || fits(free)
  const before = await readWritableBytes(folder)
  if (await hasRoom(before)) return
  await removeIdleTemporaryFiles(folder)
  await makeRoom?.(folder)
  const after = await readWritableBytes(folder)
  if (after <= before || !(await hasRoom(after))) throw new NoRoomForBackupError(folder)
}
