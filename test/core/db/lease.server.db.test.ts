import test from 'ava'
import {sql} from 'kysely'
import {openDatabase} from '#core'
import {isDatabaseServer} from '#core/db/dialect.ts'
import {withMigrationLease} from '#core/db/migration-lease.ts'
import {emptyDatabaseUrl} from '../../support/database.ts'

test.serial('an abandoned migration lease whose expiry is years in the future is taken over', async (t) => {
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await withMigrationLease(db, async () => {})
  await sql`insert into migration_lease values ('migrate', 'dead', '2569-01-01T00:00:00.000Z')`.execute(db)
  let waits = 0
  await withMigrationLease(db, async () => {}, {leaseMs: 600, onWait: () => void waits++})
  t.is(waits, isDatabaseServer(db) ? 1 : 0)
})
