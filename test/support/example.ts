// The example province, for tests that need many records.

import {copyFileSync, rmSync} from 'node:fs'
import {type Deps, openDatabase} from '#core'
import {seedExampleProvince} from '#example'
import {seedProvince} from '#example/province.ts'
import {depsWithDatabase} from './app.ts'
import {freshDatabaseUrl} from './database.ts'
import {copyFileIntoServer} from './databases/servers/copy-into-server.ts'
import {loadPrebuiltExampleDatabase} from './example/example-image.ts'
import type {TrailGaps} from './history/trail-gaps.ts'
import {isWindows} from './system/folder.ts'

export type DatabaseSeeder = (deps: Deps) => Promise<void>

/** Seeds the example province with the records of every module, and runs the compliance check on them. */
export const exampleProvince: DatabaseSeeder = seedExampleProvince

/** The example's encryption keys. They are fixed, because the cached database contains data encrypted with them. */
export const exampleEncryptionKeys = {field: Buffer.alloc(32, 1), index: Buffer.alloc(32, 2), file: Buffer.alloc(32, 3)}

/**
 * Creates the application's dependencies on a database that contains what `seed` writes.
 * @param t Closes the database when the test, or its whole file, has ended.
 * @param options `demoLang: 'en'` selects the English version of `exampleProvince`.
 */
export async function createSeededTestDeps(
  t: {teardown(close: () => Promise<void>): unknown},
  seed: DatabaseSeeder,
  options: {demo?: boolean; demoLang?: 'th' | 'en'; today?: string} = {},
): Promise<Deps> {
  const url = await freshDatabaseUrl()
  const isKept = seed === exampleProvince || seed === seedProvince
  if (isKept) {
    const example = options.demoLang === 'en' ? 'example-en' : 'example'
    const {file: image} = await loadPrebuiltExampleDatabase(seed === seedProvince ? 'province' : example)
    if (url.startsWith('sqlite:')) copyFileSync(image, url.slice('sqlite:'.length))
    else await copyFileIntoServer(url, image)
  }
  const db = openDatabase(url)
  t.teardown(async () => {
    await db.destroy()
    // The copies are kept in memory, where those of one run would take gigabytes.
    if (url.startsWith('sqlite:') && !isWindows) rmSync(url.slice('sqlite:'.length), {force: true})
  })
  const deps = depsWithDatabase(db, {...options, keys: exampleEncryptionKeys})
  if (!isKept) await seed(deps)
  return deps
}

/**
 * Returns the gaps in the example province's audit trail: changed columns that no event records, and recorded fields
 * without a label.
 */
export const loadExampleTrailGaps = async (): Promise<TrailGaps> => (await loadPrebuiltExampleDatabase('example')).found
