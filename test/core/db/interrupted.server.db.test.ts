import test from 'ava'
import {sql} from 'kysely'
import {migrate} from '#core'
import {listPendingMigrationsBefore, openUnmigratedDatabase} from '../../support/databases/interruption.ts'

test.serial('a migration recorded with a future timestamp does not block later migrations', async (t) => {
  const db = await openUnmigratedDatabase(t)
  await migrate(db, await listPendingMigrationsBefore(db, '0003'))
  await sql`update kysely_migration set timestamp = '2569-01-01T00:00:00.000Z' where name = '0001-trail'`.execute(db)
  t.deepEqual(await migrate(db, ['0003-setting']), ['0003-setting'])
})
