// A backup is known by its event, which is also in every later backup.
import type {Reader} from '#core'

export const makeBackupJob = 'backup.make'
export const backupSubject = 'Backup'
export const backupMade = 'backup.file.made'

export const backupsMade = (db: Reader) =>
  db.selectFrom('event').select('subjectId').where('subject', '=', backupSubject)

/** The instant of the last good one. */
export async function lastBackup(db: Reader): Promise<string | null> {
  const row = await db
    .selectFrom('event')
    .select('at')
    .where('type', '=', backupMade)
    .orderBy('id', 'desc')
    .limit(1)
    .executeTakeFirst()
  return row?.at ?? null
}

/** When anything was recorded first. */
export async function firstInstant(db: Reader): Promise<string | null> {
  const row = await db.selectFrom('event').select('at').orderBy('id').limit(1).executeTakeFirst()
  return row?.at ?? null
}

export const keyCopied = 'backup.key.copied'

/** Whether an administrator has said that the key file was copied to another place. */
export const isKeyCopied = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('event').select('id').where('type', '=', keyCopied).limit(1).executeTakeFirst()) !== undefined
