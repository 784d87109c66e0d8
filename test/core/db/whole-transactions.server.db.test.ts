import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {sql} from 'kysely'
import {isDatabaseServer, isDuplicateKeyError, openDatabase, type Writer} from '#core'
import {freshDatabaseUrl} from '../../support/database.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

const row = (id: string, location: string | null = null) => ({
  id: id.padEnd(26, '-'),
  accountId: null,
  at: '2027-01-15T00:00:00.000Z',
  location,
})

type Open = ReturnType<typeof openDatabase>

/** Forces the database to roll back a transaction: by a full disk on SQLite, or by a deadlock on a database server. */
async function breakOff(work: Writer, other: Open): Promise<void> {
  if (!isDatabaseServer(work)) {
    const {rows} = await sql<{pages: number}>`select page_count as pages from pragma_page_count`.execute(work)
    await sql.raw(`pragma max_page_count = ${rows[0]?.pages}`).execute(work)
    const many = Array.from({length: 500}, (_, at) => row(`large${at}`, 'x'.repeat(255)))
    await work.insertInto('submission').values(many).execute()
    return
  }
  const change = (db: Pick<Writer, 'updateTable'>, id: string) =>
    db.updateTable('submission').set({location: 'there'}).where('id', '=', row(id).id).execute()
  await change(work, 'one')
  await other.transaction().execute(async (rival) => {
    // The database resolves a deadlock by rolling back the transaction that changed fewer rows. The competing
    // transaction changes many rows, so that the transaction under test is the one rolled back.
    await rival.updateTable('submission').set({location: 'before'}).where('id', 'like', 'many%').execute()
    await change(rival, 'two')
    const waits = change(rival, 'one')
    await change(work, 'two').finally(() => waits)
  })
}

async function opened(t: ExecutionContext): Promise<[Open, Open]> {
  const url = await freshDatabaseUrl()
  const both: [Open, Open] = [openDatabase(url), openDatabase(url)]
  t.teardown(() => Promise.all(both.map((db) => db.destroy())))
  const there = ['one', 'two', ...Array.from({length: 40}, (_, at) => `many${at}`)]
  await both[0]
    .insertInto('submission')
    .values(there.map((id) => row(id)))
    .execute()
  return both
}

test('a transaction that the database aborts at any statement stores nothing, even if the code ignores the error', async (t) => {
  const [db, other] = await opened(t)
  const count = async () =>
    (
      await db
        .selectFrom('submission')
        .select(({fn}) => fn.countAll().as('count'))
        .execute()
    )[0]?.count
  const before = await count()
  const story = fc.record({steps: fc.integer({min: 1, max: 8}), at: fc.nat(7)})
  const holds = fc.property(story, async ({steps, at}) => {
    const errors: unknown[] = []
    const work = db.transaction().execute(async (work) => {
      const careless = (done: Promise<unknown>) => done.catch((error) => errors.push(error))
      for (let step = 0; step <= steps; step++) {
        if (step === at % (steps + 1)) await careless(breakOff(work, other))
        await careless(
          work
            .insertInto('submission')
            .values(row(`n${step}`))
            .execute(),
        )
      }
    })
    const reported = await work.then(
      () => null,
      (error: unknown) => error,
    )
    t.false(isDuplicateKeyError(errors[0]) || errors[0] === undefined)
    t.is(reported, errors[0], 'the first error, not what followed from it')
    if (!isDatabaseServer(db)) await sql`pragma max_page_count = 1073741823`.execute(db)
    t.is(await count(), before)
  })
  await fc.assert(holds, {numRuns: getPropertyTestRunCount(30), seed: 25})
})
