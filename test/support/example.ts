// The example province, for tests that need many records.

import {copyFileSync} from 'node:fs'
import {sql} from 'kysely'
import {type Deps, openDatabase} from '#core'
import {writeExample} from '#example'
import {seedProvince} from '#example/province.ts'
import {depsOn} from './app.ts'
import {freshDatabaseUrl} from './database.ts'
import {imageOf} from './example-image.ts'
import type {Found} from './written.ts'

export type Seed = (deps: Deps) => Promise<void>

/** With what every module adds to it, and every record checked. */
export const exampleProvince: Seed = writeExample

/** Always the same, as what is sealed with them is kept. */
export const keys = {field: Buffer.alloc(32, 1), index: Buffer.alloc(32, 2), file: Buffer.alloc(32, 3)}

/**
 * Parts on a database that holds what `seed` writes.
 * @param t closes the database when the test, or all of its file, has ended
 */
export async function seeded(
  t: {teardown(close: () => Promise<void>): unknown},
  seed: Seed,
  options: {demo?: boolean} = {},
): Promise<Deps> {
  const url = await freshDatabaseUrl()
  const isKept = seed === exampleProvince || seed === seedProvince
  if (isKept) {
    const {file: image} = await imageOf(seed === seedProvince ? 'province' : 'example')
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

/** Fills the empty tables of a server with what stands in a file. */
export async function copyInto(url: string, image: string): Promise<void> {
  const from = openDatabase(`sqlite:${image}`)
  const to = openDatabase(url)
  const {rows: tables} = await sql<{name: string}>`select name from sqlite_schema where type = 'table'
    and name not like 'sqlite%' and name not like 'kysely%' and name <> 'migration_lease'`.execute(from)
  await to.connection().execute(async (held) => {
    await sql`set foreign_key_checks = 0`.execute(held)
    for (const {name} of tables) {
      const {rows} = await sql<Record<string, unknown>>`select * from ${sql.table(name)}`.execute(from)
      for (let at = 0; at < rows.length; at += 500)
        await held
          .insertInto(name as 'event')
          .values(rows.slice(at, at + 500) as never)
          .execute()
    }
    await sql`set foreign_key_checks = 1`.execute(held)
  })
  await Promise.all([from.destroy(), to.destroy()])
}
