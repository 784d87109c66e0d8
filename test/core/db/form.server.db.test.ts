import {hash} from 'node:crypto'
import {globSync, writeFileSync} from 'node:fs'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {
  assertSchemaComplete,
  type Deps,
  expectedSchemaLines,
  listAppliedMigrations,
  migrate,
  openDatabase,
  pendingMigrations,
  readSchemaLines,
} from '#core'
import {validateDatabaseVersion} from '#core/db/measure.ts'
import {readText} from '#lib'
import {renameColumn} from '../../../migrations/columns.ts'
import {emptyDatabaseUrl, freshDatabase, onceOf} from '../../support/database.ts'

/** Creates a database by running each migration. The first runs alone, so that the schema file is not used. */
async function openMigratedDatabase(t: ExecutionContext): Promise<Deps['db']> {
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await migrate(db, (await pendingMigrations(db)).slice(0, 1))
  await migrate(db)
  return db
}

async function formatSchemaFile(db: Deps['db']): Promise<string> {
  const {rows} = await sql<{sql: string}>`select sql from sqlite_schema
    where sql is not null and tbl_name not in ('kysely_migration', 'migration_lease') order by rowid`.execute(db)
  const head = [
    'Generated: the result of these migrations on an empty SQLite database.',
    ...(await listAppliedMigrations(db)),
  ]
  const statements = rows.map((row) => `${row.sql.replace(/^CREATE TABLE/, '$& IF NOT EXISTS')};`)
  return `${[head.map((line) => `-- ${line}`).join('\n'), ...statements].join('\n\n')}\n`
}

async function listFilledTables(db: Deps['db']): Promise<string[]> {
  const filled = []
  for (const [table = ''] of (await readSchemaLines(db)).map((line) => line.split(' ')))
    if ((await sql`select 1 from ${sql.table(table)} limit 1`.execute(db)).rows.length > 0) filled.push(table)
  return filled
}

onceOf(test)('migrations/schema.sql creates the same database as the migrations', async (t) => {
  const file = 'migrations/schema.sql'
  const migrated = await openMigratedDatabase(t)
  const made = await formatSchemaFile(migrated)
  const known = readText(file)
  if (made !== known && !process.env.CI) writeFileSync(file, made)
  t.true(known === made, `${file} was written anew: commit it with the migration`)
  t.deepEqual(await listFilledTables(migrated), [], 'a migration must add no row to an empty database')

  const created = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => created.destroy())
  const steps: string[] = []
  const applied = await migrate(created, undefined, {onStep: (name) => steps.push(name)})
  t.deepEqual(steps, [])
  t.deepEqual(applied, await listAppliedMigrations(migrated))
  t.true((await formatSchemaFile(created)) === made)
})

test('the tables and columns that are read from migrations/schema.sql are those of the database', async (t) => {
  t.deepEqual(expectedSchemaLines(), await readSchemaLines(await freshDatabase(t)))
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
