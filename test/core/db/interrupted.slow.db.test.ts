import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {migrate, openDatabase, pendingMigrations} from '#core'
import {newId} from '#lib'
import {makeBackup} from '#services/backup/backup.ts'
import {restoreBackup} from '#services/backup/restore.ts'
import {up as meetingPack} from '../../../migrations/0133-meeting-pack.ts'
import {depsWithDatabase} from '../../support/app.ts'
import {summariseDatabase} from '../../support/databases/contents.ts'
import {
  listPendingMigrationsBefore,
  openUnmigratedDatabase,
  withInterruptedMigration,
} from '../../support/databases/interruption.ts'
import {openReleasedDatabase} from '../../support/releases/released.ts'
import {lastMigrationByFormat, releasedFormats} from '../../support/releases/released-formats.ts'
import {tempFolder} from '../../support/system/folder.ts'

/**
 * Opens a database from Mukda's second release format, containing a manually edited disciplinary penalty. Migration
 * 0096 adds a new version of such a penalty whenever it runs, so this data reveals whether the migration was applied
 * twice.
 */
async function secondFormat(t: ExecutionContext, id: string) {
  const db = await openReleasedDatabase(t, 2)
  const note = await db
    .selectFrom('officialEntry')
    .selectAll()
    .where('kind', '=', 'penalty')
    .where('supersededAt', 'is', null)
    .orderBy('id')
    .executeTakeFirstOrThrow()
  await db.updateTable('officialEntry').set({supersededAt: note.recordedAt}).where('id', '=', note.id).execute()
  await db
    .insertInto('officialEntry')
    .values({...note, id, version: 2})
    .execute()
  return db
}

test.serial('every migration gives the same result when it is interrupted and rerun', async (t) => {
  t.timeout(300_000)
  const since = new Date().toISOString()
  const id = newId()
  // Each migration runs on the data of the last release before it.
  const databases = [
    () => openUnmigratedDatabase(t),
    ...releasedFormats.map((format) => () => (format === 2 ? secondFormat(t, id) : openReleasedDatabase(t, format))),
  ]
  for (const [index, open] of databases.entries()) {
    const last = Object.values(lastMigrationByFormat)[index] ?? '9999'
    const calm = await open()
    const db = await open()
    const names = (await pendingMigrations(calm)).filter((name) => name.slice(0, 4) <= last)
    for (const name of await migrate(calm, names)) {
      await withInterruptedMigration(db, name, () => t.throwsAsync(migrate(db, [name]), {message: /power cut/}))
      await t.notThrowsAsync(migrate(db, [name]), name)
    }
    t.deepEqual(await summariseDatabase(db, since), await summariseDatabase(calm, since))
  }
})

test.serial('a database left halfway through migration 0133 can be upgraded, and so can its backup', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  await migrate(db, await listPendingMigrationsBefore(db, '0133'))
  await meetingPack(db.withoutPlugins())
  const deps = depsWithDatabase(db)
  const folder = tempFolder(t)
  const {file} = await makeBackup(deps, join(folder, 'half'))
  await migrate(db)
  const restored = openDatabase(`sqlite:${join(folder, 'restored.db')}`)
  t.teardown(() => restored.destroy())
  await restoreBackup(restored, deps.keys, file)
  for (const each of [db, restored])
    t.is((await each.selectFrom('job').select('id').where('id', 'like', '01MAMB%133_').execute()).length, 2)
})
