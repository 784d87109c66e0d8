import {join} from 'node:path'
import {setImmediate as turn} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {sql} from 'kysely'
import {openDatabase, retryOnLockConflict} from '#core'
import {freshDatabaseUrl} from '../../support/database.ts'
import {tempFolder} from '../../support/system/folder.ts'

type Database = ReturnType<typeof openDatabase>

/** Inserts a row into `submission`, a table whose rows depend on no other row. */
const write = (db: Pick<Database, 'insertInto'>, id: string) =>
  db
    .insertInto('submission')
    .values({id: id.padEnd(26, '-'), accountId: null, at: '2027-01-15T00:00:00.000Z', location: null})
    .execute()

async function opened(t: ExecutionContext, input?: string) {
  const url = input ?? (await freshDatabaseUrl())
  const db = openDatabase(url)
  const other = openDatabase(url)
  t.teardown(() => Promise.all([db.destroy(), other.destroy()]))
  const names = async () => {
    // The `other` connection stands in for a second process. Wait one turn of the event loop before reading, because a
    // real process could not learn of a commit any sooner.
    await turn()
    const rows = await other.selectFrom('submission').select('id').orderBy('id').execute()
    return rows.map(({id}) => id.replaceAll('-', ''))
  }
  return {db, names}
}

test('among concurrent transactions, only those that fail are rolled back', async (t) => {
  const {db, names} = await opened(t)
  const holds = fc.property(
    fc.array(fc.record({fails: fc.boolean(), waits: fc.nat(3)}), {maxLength: 40}),
    async (changes) => {
      await db.deleteFrom('submission').execute()
      const ends = await Promise.allSettled(
        changes.map(({fails, waits}, at) =>
          retryOnLockConflict(() =>
            db.transaction().execute(async (work) => {
              await write(work, `n${at}`)
              for (let time = 0; time < waits; time++) await turn()
              if (fails) throw new Error('thought better of it')
              // Once a transaction is reported as committed, every connection must be able to see it.
              return at
            }),
          ).then(async () => (await names()).includes(`n${at}`)),
        ),
      )
      const stand = ends.flatMap((end, at) => (end.status === 'fulfilled' && end.value ? [`n${at}`] : []))
      return (
        ends.every(({status}, at) => status === (changes[at]?.fails ? 'rejected' : 'fulfilled')) &&
        JSON.stringify(await names()) === JSON.stringify(stand.sort()) &&
        stand.length === changes.filter(({fails}) => !fails).length
      )
    },
  )
  await t.notThrowsAsync(fc.assert(holds, {numRuns: 30}))
})

test('when one transaction’s error also rolls back concurrent transactions, those are retried', async (t) => {
  const {db, names} = await opened(t)
  const changes = ['a', 'b', 'c', 'd'].map((name) =>
    retryOnLockConflict(() =>
      db.transaction().execute(async (work) => {
        await write(work, name)
        // SQLite rolls back like this by itself when the disk is full.
        if (name === 'c') await sql`rollback`.execute(work)
        if (name === 'c') throw new Error('full')
      }),
    ),
  )
  const ends = await Promise.allSettled(changes)
  t.deepEqual(
    ends.map(({status}) => status),
    ['fulfilled', 'fulfilled', 'rejected', 'fulfilled'],
  )
  t.deepEqual(await names(), ['a', 'b', 'd'])
})

test('on SQLite, a transaction that was rolled back unexpectedly is not reported as committed', async (t) => {
  const folder = tempFolder(t)
  const {db, names} = await opened(t, `sqlite:${join(folder, 'gone.db')}`)
  await sql`create table submission (id text primary key, account_id text, at text, location text)`.execute(db)
  let lost = true
  const changes = ['a', 'b', 'c'].map((name) =>
    retryOnLockConflict(() =>
      db.transaction().execute(async (work) => {
        await write(work, name)
        // Simulates a rollback whose error is caught, so that the work continues as if nothing had happened.
        if (name === 'b' && lost) await sql`rollback`.execute(work)
        if (name === 'b') lost = false
      }),
    ),
  )
  const ends = await Promise.allSettled(changes)
  const stand = await names()
  for (const [at, name] of ['a', 'b', 'c'].entries())
    if (ends[at]?.status === 'fulfilled') t.true(stand.includes(name), `${name} was told to stand`)
  t.true(stand.includes('a') && stand.includes('c'))
})
