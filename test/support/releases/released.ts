// The example province as released versions stored it, for tests of upgrades. `released-formats.ts` lists the formats.
import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {brotliDecompressSync} from 'node:zlib'
import type {ExecutionContext} from 'ava'
import {type Deps, listAppliedMigrations, migrate, openDatabase} from '#core'
import {newId} from '#lib'
import {collectJobRunners, runNextJob} from '#services/jobs/run-job.ts'
import {depsWithDatabase} from '../app.ts'
import {emptyDatabaseUrl} from '../database.ts'
import {copyFileIntoServer} from '../databases/servers/copy-into-server.ts'
import {exampleEncryptionKeys} from '../example.ts'
import {tempFolder} from '../system/folder.ts'
import {listFormatsBeforeMigration, type ReleasedFormat} from './released-formats.ts'

/**
 * The released database formats that predate migration 0145. Use them to test migrations up to that one, which
 * databases of format 3 and later have already run.
 */
export const formatsBeforeMigration0145 = listFormatsBeforeMigration('0145')

export function unpackReleasedDatabaseFile(t: ExecutionContext, format: ReleasedFormat) {
  t.timeout(300_000)
  const folder = tempFolder(t)
  const file = join(folder, 'mukda.db')
  writeFileSync(file, brotliDecompressSync(readFileSync(`test/releases/data/format-${format}.db.br`)))
  const embedded = openDatabase(`sqlite:${file}`)
  t.teardown(() => embedded.destroy())
  return {file, embedded}
}

/**
 * Opens the example database as an earlier release stored it, without upgrading it. A test can add rows in the old
 * schema before it runs the upgrade.
 */
export async function openReleasedDatabase(t: ExecutionContext, format: ReleasedFormat): Promise<Deps['db']> {
  const {file, embedded} = unpackReleasedDatabaseFile(t, format)
  const url = await emptyDatabaseUrl()
  if (url.startsWith('sqlite:')) return embedded
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  await migrate(db, await listAppliedMigrations(embedded))
  await copyFileIntoServer(url, file, `format ${format}`)
  return db
}

/**
 * The slow jobs that process every record of the province. `whole-upgrade.ts` runs them after upgrading a
 * database from each earlier released format.
 */
export const slowProvinceWideJobNames = [
  'compliance.check',
  'compliance.check-secret',
  'compliance.forecast',
  'search.index',
]

/**
 * Upgrades a database as the first start of this version does: runs the migrations, and then the jobs that they and the
 * modules have queued.
 * @param wanted The `slowProvinceWideJobNames` to run. The other long jobs stay queued.
 */
export async function upgradeTestDatabase(db: Deps['db'], wanted: string[] = []): Promise<Deps> {
  await migrate(db)
  const deps = depsWithDatabase(db, {keys: exampleEncryptionKeys})
  for (const module of deps.modules) await module.start?.(deps)
  const runners = new Map(
    [...collectJobRunners(deps)].filter(([kind]) => wanted.includes(kind) || !slowProvinceWideJobNames.includes(kind)),
  )
  const taker = {holder: newId(), leaseMs: 300_000, closing: new AbortController().signal}
  while (await runNextJob(deps, runners, taker));
  return deps
}
