// The example province as released versions stored it, for tests of upgrades. To add a format, run
// `build-example.ts example <file>` in that release, vacuum the file and pack it with Brotli.
import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {brotliDecompressSync} from 'node:zlib'
import type {ExecutionContext} from 'ava'
import {type Deps, migrate, openDatabase, seenMigrations} from '#core'
import {runJobs} from '#services/jobs'
import {depsOn} from './app.ts'
import {emptyDatabaseUrl} from './database.ts'
import {keys} from './example.ts'
import {tempFolder} from './folder.ts'
import {copyInto} from './servers/copy-into-server.ts'

/** For migrations up to 0145, which format 3 has behind it. */
export const earlyFormats = [1, 2] as const

export function releasedFile(t: ExecutionContext, format: 1 | 2 | 3) {
  t.timeout(300_000)
  const folder = tempFolder(t)
  const file = join(folder, 'mukda.db')
  writeFileSync(file, brotliDecompressSync(readFileSync(`test/data/format-${format}.db.br`)))
  const embedded = openDatabase(`sqlite:${file}`)
  t.teardown(() => embedded.destroy())
  return {file, embedded}
}

/** A database with the tables and rows of that format, not yet upgraded: a test may add rows as that version wrote them. */
export async function releasedDatabase(t: ExecutionContext, format: 1 | 2 | 3): Promise<Deps['db']> {
  const {file, embedded} = releasedFile(t, format)
  const url = await emptyDatabaseUrl()
  if (url.startsWith('sqlite:')) return embedded
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  await migrate(db, await seenMigrations(embedded))
  await copyInto(url, file, `format ${format}`)
  return db
}

/** Does what the first start of this version does: migrations, then the jobs that they and the modules ask for. */
export async function upgraded(db: Deps['db']): Promise<Deps> {
  await migrate(db)
  const deps = depsOn(db, {keys})
  for (const module of deps.modules) await module.start?.(deps)
  await runJobs(deps)
  return deps
}
