// The example province, for tests that need many records. Writing it takes many seconds, so it is written once for each
// state of the program.
import {createHash} from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {sql} from 'kysely'
import {seedProvince} from '../../src/demo/province.ts'
import {openDatabase} from '../../src/platform/db/dialect.ts'
import {migrate} from '../../src/platform/db/migrator.ts'
import {newId} from '../../src/platform/ids.ts'
import type {Parts} from '../../src/platform/slice.ts'
import {partsOn} from './app.ts'
import {freshAddress} from './database.ts'
import {type Found, watchWrites} from './written.ts'

export type Seed = (parts: Parts) => Promise<void>

/** With what every slice adds to it, and every record checked. */
export const exampleProvince: Seed = async (parts) => {
  await seedProvince(parts)
  for (const slice of parts.slices) await slice.demo?.(parts)
}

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
): Promise<Parts> {
  const address = await freshAddress()
  const isKept = seed === exampleProvince || seed === seedProvince
  if (isKept) {
    const image = await imageOf(seed)
    if (address.startsWith('sqlite:')) copyFileSync(image, address.slice('sqlite:'.length))
    else await copyInto(address, image)
  }
  const db = openDatabase(address)
  t.teardown(() => db.destroy())
  const parts = partsOn(db, {...options, keys})
  if (!isKept) await seed(parts)
  return parts
}

/** What the events of the example province leave untold, or without words. */
export const foundInExample = async (): Promise<Found> =>
  JSON.parse(readFileSync(besides(await imageOf(exampleProvince)), 'utf8'))

const besides = (image: string) => `${image}.found.json`

const folder = join('node_modules', '.cache', 'mukda-test')

async function imageOf(seed: Seed): Promise<string> {
  const name = seed === seedProvince ? 'province' : 'example'
  const image = join(folder, `${name}-${stateOfProgram()}.db`)
  mkdirSync(folder, {recursive: true})
  // whoever comes first writes it; the others wait, but not for one that was stopped in the middle
  for (let waited = 0; !existsSync(image) && !isFirst(`${image}.begun`) && waited < 180; waited++) await pause(1000)
  if (existsSync(image)) return image
  const own = join(folder, newId())
  const db = openDatabase(`sqlite:${own}`)
  await migrate(db)
  const parts = partsOn(db, {keys})
  const found = await watchWrites(parts)
  await seed(parts)
  writeFileSync(besides(image), JSON.stringify(found()))
  await sql`pragma wal_checkpoint(truncate)`.execute(db)
  await db.destroy()
  renameSync(own, image)
  for (const old of globSync(join(folder, `${name}-*`)))
    if (old !== image && old !== besides(image)) rmSync(old, {force: true, recursive: true})
  return image
}

function isFirst(mark: string): boolean {
  try {
    mkdirSync(mark)
    return true
  } catch {
    return false
  }
}

/** Whatever may change what is written: the program, its rules and its tables. */
function stateOfProgram(): string {
  const files = globSync([
    'src/**/*.*',
    'migrations/*',
    'rules/**/*.json',
    'test/support/{example,readable,written}.ts',
  ]).sort()
  const hash = createHash('sha256')
  for (const file of files) hash.update(`${file} ${statSync(file).mtimeMs}\n`)
  return hash.digest('hex').slice(0, 16)
}

/** Fills the empty tables of a server with what stands in a file. */
export async function copyInto(address: string, image: string): Promise<void> {
  const [from, to] = [openDatabase(`sqlite:${image}`), openDatabase(address)]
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
