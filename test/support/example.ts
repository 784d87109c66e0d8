// The example province, for tests that need many records.

import {copyFileSync} from 'node:fs'
import {type Deps, openDatabase} from '#core'
import {writeExample} from '#example'
import {seedProvince} from '#example/province.ts'
import {depsOn} from './app.ts'
import {freshDatabaseUrl} from './database.ts'
import {imageOf} from './example-image.ts'
import {copyInto} from './servers/copy-into-server.ts'
import type {Found} from './written.ts'

export type Seed = (deps: Deps) => Promise<void>

/** With what every module adds to it, and every record checked. */
export const exampleProvince: Seed = writeExample

/** Always the same, as what is sealed with them is kept. */
export const keys = {field: Buffer.alloc(32, 1), index: Buffer.alloc(32, 2), file: Buffer.alloc(32, 3)}

/**
 * Parts on a database that holds what `seed` writes.
 * @param t closes the database when the test, or all of its file, has ended
 * @param options `demoLang: 'en'` selects the English version of `exampleProvince`
 */
export async function seeded(
  t: {teardown(close: () => Promise<void>): unknown},
  seed: Seed,
  options: {demo?: boolean; demoLang?: 'th' | 'en'; today?: string} = {},
): Promise<Deps> {
  const url = await freshDatabaseUrl()
  const isKept = seed === exampleProvince || seed === seedProvince
  if (isKept) {
    const example = options.demoLang === 'en' ? 'example-en' : 'example'
    const {file: image} = await imageOf(seed === seedProvince ? 'province' : example)
    if (url.startsWith('sqlite:')) copyFileSync(image, url.slice('sqlite:'.length))
    else await copyInto(url, image)
  }
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const deps = depsOn(db, {...options, keys})
  if (!isKept) await seed(deps)
  return deps
}

/** What the events of the example province leave untold, or without words. */
export const foundInExample = async (): Promise<Found> => (await imageOf('example')).found
