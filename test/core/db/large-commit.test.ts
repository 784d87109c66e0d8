import {mkdtempSync, rmSync, statSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {type Kysely, sql} from 'kysely'
import {openDatabase} from '#core'

// biome-ignore lint/suspicious/noExplicitAny: a table of its own
type Own = Kysely<any>

const count = async (db: Own) =>
  Number((await sql<{n: number}>`select count(*) as n from noted`.execute(db)).rows[0]?.n)

const autocheckpoint = async (db: Own) =>
  (await db.transaction().execute((work) => sql<{wal_autocheckpoint: number}>`pragma wal_autocheckpoint`.execute(work)))
    .rows[0]?.wal_autocheckpoint

async function openOwnDatabase(t: ExecutionContext) {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-large-'))
  const file = join(folder, 'large.db')
  const db = openDatabase(`sqlite:${file}`).withoutPlugins() as Own
  t.teardown(async () => {
    await db.destroy()
    rmSync(folder, {recursive: true, force: true})
  })
  await sql`create table noted (id integer primary key, text text)`.execute(db)
  return {db, file}
}

async function waitForCheckpoint(db: Own): Promise<void> {
  for (let attempt = 0; attempt < 400 && (await autocheckpoint(db)) !== 1000; attempt++) await pause(50)
}

test('a large transaction is atomic, and its write-ahead log is checkpointed in the background', async (t) => {
  const {db, file} = await openOwnDatabase(t)
  const fill = (work: Own, from: number) =>
    sql`with recursive each(n) as (select ${from} union all select n + 1 from each where n < ${from + 5999})
      insert into noted select n, ${'x'.repeat(900)} from each`.execute(work)

  await t.throwsAsync(
    db.transaction().execute(async (work) => {
      await fill(work, 0)
      throw new Error('thought better of it')
    }),
  )
  t.is(await count(db), 0)

  await db.transaction().execute(async (work) => {
    await fill(work, 0)
    t.is(await count(db), 0, 'others see it only when it is done')
  })
  t.is(await count(db), 6000)
  // Another commit does not have to wait for the checkpoint.
  await db.transaction().execute((work) => fill(work, 6000))
  t.is(await count(db), 12_000)
  await waitForCheckpoint(db)
  t.is(await autocheckpoint(db), 1000)
  t.true(statSync(file).size > 6_000_000, 'the rows have arrived in the database itself')
})

// Many rows are checkpointed in the background, and a few large rows by the commit itself.
for (const rows of [6000, 24])
  test(`the write-ahead log shrinks at the next write after a transaction of 24 MB in ${rows} rows`, async (t) => {
    const {db, file} = await openOwnDatabase(t)
    const logBytes = () => statSync(`${file}-wal`).size
    await db.transaction().execute((work) =>
      sql`with recursive each(n) as (select 1 union all select n + 1 from each where n < ${rows})
        insert into noted select n, zeroblob(${24_000_000 / rows}) from each`.execute(work),
    )
    t.true(logBytes() > 24_000_000)
    await waitForCheckpoint(db)
    await sql`insert into noted values (0, 'small')`.execute(db)
    t.true(logBytes() <= 16 * 1024 ** 2)
    t.is(await count(db), rows + 1)
  })
