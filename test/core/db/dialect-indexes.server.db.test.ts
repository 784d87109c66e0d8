import test from 'ava'
import {type Kysely, sql} from 'kysely'
import {type Database, isDatabaseServer, withDeferredIndexes} from '#core'
import {freshDatabase} from '../../support/database.ts'

const filling = {
  tables: ['official', 'official_posting'],
  rows: 50_000,
  kept: ['official_by_position', 'official_posting_by_official'],
}

const indexesOf = async (db: Pick<Kysely<Database>, 'getExecutor'>): Promise<string[]> => {
  const {rows} = await sql<{name: string}>`select name from sqlite_master where type = 'index'
    and tbl_name in ('official', 'official_posting', 'official_salary') order by name`.execute(db)
  return rows.map(({name}) => name)
}

test('a bulk insert drops indexes temporarily, and restores them after success or failure', async (t) => {
  const db = await freshDatabase(t)
  if (isDatabaseServer(db))
    return t.is(await db.transaction().execute((work) => withDeferredIndexes(work, filling, async () => 1)), 1)
  const before = await indexesOf(db)
  const during = await db.transaction().execute((work) => withDeferredIndexes(work, filling, () => indexesOf(work)))
  const dropped = before.filter((name) => !during.includes(name))
  t.true(dropped.includes('official_by_name') && dropped.includes('official_posting_by_unit'))
  t.true(during.includes('official_by_position') && during.includes('official_posting_by_official'))
  t.deepEqual(await indexesOf(db), before)
  const fails = () => Promise.reject(new Error('no'))
  await t.throwsAsync(
    db.transaction().execute((work) => withDeferredIndexes(work, filling, fails)),
    {message: 'no'},
  )
  t.deepEqual(await indexesOf(db), before)
  const few = {...filling, rows: 300}
  t.deepEqual(await db.transaction().execute((work) => withDeferredIndexes(work, few, () => indexesOf(work))), before)
})
