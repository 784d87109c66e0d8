import {hash} from 'node:crypto'
import {globSync, writeFileSync} from 'node:fs'
import test from 'ava'
import {sql} from 'kysely'
import {assertSchemaComplete, pendingMigrations, readSchemaLines} from '#core'
import {validateDatabaseVersion} from '#core/db/measure.ts'
import {readText} from '#lib'
import {renameColumn} from '../../../migrations/columns.ts'
import {freshDatabase} from '../../support/database.ts'

test('migrations/tables.txt matches the tables that the migrations create', async (t) => {
  const file = 'migrations/tables.txt'
  const made = `${(await readSchemaLines(await freshDatabase(t))).join('\n')}\n`
  const known = readText(file)
  if (made !== known && !process.env.CI) writeFileSync(file, made)
  t.is(known, made, `${file} was written anew: commit it with the migration`)
})

test('a merged migration is never edited, because existing databases have already run it', (t) => {
  const landed = JSON.parse(readText('migrations/landed.json')) as Record<string, string>
  const now = Object.fromEntries(
    Object.keys(landed).map((name) => [name, hash('sha256', readText(`migrations/${name}`))]),
  )
  t.deepEqual(now, landed, 'add a further migration instead')
  const files = globSync('migrations/0*.ts').map((file) => file.slice('migrations/'.length))
  const young = files.filter((name) => !landed[name])
  t.true(young.length <= 3, `these landed long ago; add them to migrations/landed.json: ${young}`)
})

test('MySQL before 8.4 is reported as unsupported, and later MySQL and MariaDB are accepted', (t) => {
  for (const version of ['MySQL 5.7.44', 'MySQL 8.0.40', 'MySQL 8.3.0'])
    t.regex(validateDatabaseVersion(version) ?? '', new RegExp(`${version}.*too old.*MySQL 8.4 or MariaDB`))
  for (const version of ['MySQL 8.4.0', 'MySQL 9.1.0', 'MariaDB 10.11.14']) t.is(validateDatabaseVersion(version), null)
})

test('a database with an unexpected schema or from a later version is rejected with an explanation', async (t) => {
  const db = await freshDatabase(t)
  await t.notThrowsAsync(assertSchemaComplete(db))
  await renameColumn(db, 'submission', 'location', 'place')
  await t.throwsAsync(assertSchemaComplete(db), {message: /before the first release.*column submission\.location/})
  await renameColumn(db, 'submission', 'place', 'location')
  await sql`insert into kysely_migration (name, timestamp) values ('9999-later', '')`.execute(db)
  await t.throwsAsync(pendingMigrations(db), {message: /later version \(migration 9999-later\)/})
  await sql`delete from kysely_migration where name = '9999-later'`.execute(db)
})
