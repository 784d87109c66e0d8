import {hash} from 'node:crypto'
import {globSync, writeFileSync} from 'node:fs'
import test from 'ava'
import {sql} from 'kysely'
import {confirmTables, pendingMigrations, tablesOf} from '#core'
import {unsuitable} from '#core/db/dialect-measure.ts'
import {readText} from '#lib'
import {freshDatabase} from '../../support/database.ts'

test('the program knows the tables that its migrations make', async (t) => {
  const file = 'migrations/tables.txt'
  const made = `${(await tablesOf(await freshDatabase(t))).join('\n')}\n`
  const known = readText(file)
  if (made !== known && !process.env.CI) writeFileSync(file, made)
  t.is(known, made, `${file} was written anew: commit it with the migration`)
})

test('a migration that landed is never edited, because databases have it already', (t) => {
  const landed = JSON.parse(readText('migrations/landed.json')) as Record<string, string>
  const now = Object.fromEntries(
    Object.keys(landed).map((name) => [name, hash('sha256', readText(`migrations/${name}`))]),
  )
  t.deepEqual(now, landed, 'add a further migration instead')
  const files = globSync('migrations/0*.ts').map((file) => file.slice('migrations/'.length))
  const young = files.filter((name) => !landed[name])
  t.true(young.length <= 3, `these landed long ago; add them to migrations/landed.json: ${young}`)
})

test('a kind of database that cannot hold the tables is named before anything is made in it', (t) => {
  t.regex(unsuitable('MySQL 8.4.3') ?? '', /MySQL 8\.4\.3.*MariaDB/)
  t.is(unsuitable('MariaDB 10.11.14'), null)
})

test('a database of another form is named as one, not opened', async (t) => {
  const db = await freshDatabase(t)
  await t.notThrowsAsync(confirmTables(db))
  await sql`alter table submission rename column location to place`.execute(db)
  await t.throwsAsync(confirmTables(db), {message: /before the first release.*column submission\.location/})
  await sql`alter table submission rename column place to location`.execute(db)
  await sql`insert into kysely_migration (name, timestamp) values ('9999-later', '')`.execute(db)
  await t.throwsAsync(pendingMigrations(db), {message: /later version \(migration 9999-later\)/})
  await sql`delete from kysely_migration where name = '9999-later'`.execute(db)
})
