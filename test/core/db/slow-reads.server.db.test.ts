import test from 'ava'
import {sql} from 'kysely'
import {cachedQuery, type Reader} from '#core'
import {newId} from '#lib'
import {freshDatabase, onceOf} from '../../support/database.ts'

/** A query that first counts to five million, so that it is classified as slow on any machine. */
const afterCounting = cachedQuery((db: Reader, {path, but}: {path: string; but?: string}) =>
  db
    .selectFrom('submission')
    .select(['accountId', sql<string>`json_extract('{"a": "found"}', ${path})`.as('value')])
    .where(
      sql<boolean>`(with recursive n(i) as (select 1 union all select i + 1 from n where i < 5e6) select max(i) from n) > 0`,
    )
    .$if(but !== undefined, (query) => query.where('id', '<>', but ?? '')),
)

const add = (db: Awaited<ReturnType<typeof freshDatabase>>) =>
  db
    .insertInto('submission')
    .values({id: newId(), accountId: null, at: '2027-01-15T00:00:00.000Z', location: null})
    .execute()

onceOf(test)('a query known to be slow does not block other queries, and sees earlier commits', async (t) => {
  const db = await freshDatabase(t)
  await add(db)
  const row = {accountId: null, value: 'found'}
  t.deepEqual(await afterCounting(db, {path: '$.a'}), [row])
  await add(db)

  const ended: string[] = []
  const slow = afterCounting(db, {path: '$.a'}).finally(() => ended.push('slow'))
  await add(db).finally(() => ended.push('quick'))
  t.true((await slow).length >= 2)
  t.deepEqual((await slow)[0], row)
  t.deepEqual(ended, ['quick', 'slow'])
})

onceOf(test)('a failing slow query throws the database’s own error, and the next query still succeeds', async (t) => {
  const db = await freshDatabase(t)
  await add(db)
  await afterCounting(db, {path: '$.a'})
  const [failing, next] = [afterCounting(db, {path: 'no path'}), afterCounting(db, {path: '$.b'})]
  t.like(await t.throwsAsync(failing, {message: /JSON path/}), {code: 'ERR_SQLITE_ERROR', errcode: 1})
  t.deepEqual(await next, [{accountId: null, value: null}])
})

onceOf(test)(
  'a known slow query with an added condition does not block other queries, even on its first run',
  async (t) => {
    const db = await freshDatabase(t)
    await add(db)
    await afterCounting(db, {path: '$.a'})
    const ended: string[] = []
    const slow = afterCounting(db, {path: '$.a', but: 'other'}).finally(() => ended.push('slow'))
    await Promise.all([slow, add(db).finally(() => ended.push('quick'))])
    t.deepEqual(ended, ['quick', 'slow'])
  },
)

onceOf(test)(
  'a new GROUP BY query runs synchronously until any query on the database has been slow, and in the background afterwards',
  async (t) => {
    const db = await freshDatabase(t)
    await add(db)
    async function endsAtOnce(column: 'at' | 'location') {
      const grouped = db.selectFrom('submission').select(column).groupBy(column).execute()
      const first = await Promise.race([
        grouped.then(() => 'query'),
        new Promise((resolve) => process.nextTick(resolve)),
      ])
      await grouped
      return first === 'query'
    }
    t.true(await endsAtOnce('at'))
    await afterCounting(db, {path: '$.a'})
    t.false(await endsAtOnce('location'))
  },
)
