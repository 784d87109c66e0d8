// Restoring the data of earlier releases for a rollback, without upgrading it.
import {join} from 'node:path'
import test from 'ava'
import {findLastRestoreId, openDatabase} from '#core'
import {hashToken, newId} from '#lib'
import {makeBackup, restoreBackup} from '#services/backup'
import {verifyTrail} from '#services/seals'
import {depsWithDatabase} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {exampleEncryptionKeys as keys} from '../../support/example.ts'
import {unpackReleasedDatabaseFile} from '../../support/releases/released.ts'
import {releasedFormats} from '../../support/releases/released-formats.ts'
import {tempFolder} from '../../support/system/folder.ts'

for (const format of releasedFormats)
  onceOf(test)(`a restore of format ${format} ends its links and adds an event that verifies`, async (t) => {
    const old = depsWithDatabase(unpackReleasedDatabaseFile(t, format).embedded, {keys})
    const {id: accountId} = await old.db.selectFrom('account').select('id').executeTakeFirstOrThrow()
    const link = {id: newId(), accountId, tokenHash: hashToken('open'), awaitsSecond: 0, version: 1}
    const times = {createdAt: old.clock.now(), expiresAt: '2100-01-01T00:00:00.000Z'}
    await old.db
      .insertInto('accountLink')
      .values({...link, ...times})
      .execute()
    const folder = tempFolder(t)
    const {file} = await makeBackup(old, join(folder, 'backup'))
    const db = openDatabase(`sqlite:${join(folder, 'restored.db')}`)
    t.teardown(() => db.destroy())
    await restoreBackup(db, keys, file, {upgrades: false})
    t.deepEqual(
      await db
        .selectFrom('accountLink')
        .select('id')
        .where(({and}) => and({usedAt: null, endedAt: null}))
        .execute(),
      [],
    )
    t.truthy(await findLastRestoreId(db))
    const [before, after] = [await verifyTrail(old), await verifyTrail({...old, db})]
    t.deepEqual([after.events, after.problems], [before.events + 1, before.problems])
  })
