import {setImmediate as nextTurn} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {sql} from 'kysely'
import {
  cached,
  cachedQuery,
  clearTableChanges,
  type Deps,
  insertMany,
  openDatabase,
  type Reader,
  readWithoutDependencies,
  runQueryWithCache,
  runReadOnlyRequest,
} from '#core'
import {SqlCondition} from '#core/db/sql-condition.ts'
import {newId} from '#lib'
import {freshDatabaseUrl} from '../../support/database.ts'
import {createQueryCacheChecker} from '../../support/databases/cached-answers.ts'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

type Db = Deps['db']

/**
 * Opens one database twice, to simulate two processes. Each sees the other's commit from the next turn of the event
 * loop, as it would when a request arrives.
 */
async function twoPrograms(t: ExecutionContext) {
  const url = await freshDatabaseUrl()
  const both = [openDatabase(url), openDatabase(url)] as const
  t.teardown(async () => void (await Promise.all(both.map((db) => db.destroy()))))
  return both
}

const rowOf = (subject: string) => ({id: newId(), subject, markedAt: '2027-01-15T03:00:00.000Z'})
const add = (db: Db, subject: string) => db.insertInto('checkPending').values(rowOf(subject)).execute()
const query = (db: Reader) => db.selectFrom('checkPending').select('subject').orderBy('subject')
const subjectsIn = async (db: Reader) => (await query(db).execute()).map(({subject}) => subject)

test('a result stays cached until this process or another writes to its table', async (t) => {
  const [one, other] = await twoPrograms(t)
  const subjects = cached(subjectsIn)
  const [first, atOnce] = await Promise.all([subjects(one), subjects(one)])
  t.is(atOnce, first)
  await other.insertInto('checkCursor').values({subject: 'a', fingerprint: 'a', lastId: newId()}).execute()
  await other.deleteFrom('checkPending').execute()
  await nextTurn()
  t.is(await subjects(one), first, 'neither another table nor a write of no rows ends it')
  await add(one, 'a')
  t.deepEqual(await subjects(one), ['a'])
  await other.transaction().execute((db) => add(db, 'b'))
  await nextTurn()
  t.deepEqual(await subjects(one), ['a', 'b'])
})

const writes: ((db: Db) => Promise<unknown>)[] = [
  (db) => add(db, 'a'),
  (db) => Promise.all(['b', 'c'].map((subject) => db.transaction().execute((writer) => add(writer, subject)))),
  (db) => db.transaction().execute((writer) => insertMany(writer, 'checkPending', [rowOf('d'), rowOf('e')])),
  (db) => db.updateTable('checkPending').set({subject: 'f'}).where('subject', '<', 'c').execute(),
  (db) => sql`\n  DELETE FROM check_pending`.execute(db),
  (db) =>
    db
      .transaction()
      .execute((writer) => add(writer, 'g').then(() => Promise.reject(new Error('undone'))))
      .catch(String),
  (db) => db.transaction().execute(clearTableChanges),
]

test('after any writes by two processes, cached results match the database, including nested cached results', async (t) => {
  const both = await twoPrograms(t)
  const rows = cachedQuery(query)
  const inner = cached((db) => rows(db, {}))
  const outer = cached((db) => inner(db))
  const program = fc.constantFrom(...both)
  const step = fc.tuple(fc.constantFrom(...writes), program, program)
  const property = fc.property(fc.array(step), async (steps) => {
    for (const [write, writer, reader] of steps) {
      await write(writer)
      await nextTurn()
      const fresh = await query(reader).execute()
      t.deepEqual(await runReadOnlyRequest(() => rows(reader, {})), fresh)
      t.deepEqual([await inner(reader), await outer(reader)], [fresh, fresh])
    }
  })
  await fc.assert(property, {seed: 2570, numRuns: getPropertyTestRunCount(50)})
})

test('a call made after a write does not reuse a read that started before the write', async (t) => {
  const [one, other] = await twoPrograms(t)
  const [hasRead, mayAnswer] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const subjects = cached((db) =>
    subjectsIn(db)
      .finally(hasRead.resolve)
      .finally(() => mayAnswer.promise),
  )
  const early = subjects(one)
  await hasRead.promise
  await add(other, 'a')
  await nextTurn()
  const late = subjects(one)
  setTimeout(mayAnswer.resolve, 20)
  t.deepEqual([await early, await late, await subjects(one)], [[], ['a'], ['a']])
})

test('a request in read-only mode sees a row that it has just written, and mutating returned rows does not affect the cache', async (t) => {
  const [db] = await twoPrograms(t)
  const compared = createQueryCacheChecker(db)
  const rows = cachedQuery(query)
  await runReadOnlyRequest(async () => {
    t.deepEqual(await rows(db, {}), [])
    await add(db, 'a')
    for (const row of await rows(db, {})) row.subject = 'altered'
    t.deepEqual(await rows(db, {}), [{subject: 'a'}])
  })
  t.deepEqual(await compared(), [{tables: 'check_pending', isSame: true}])
})

test('a read without dependencies leaves a result cached until one of its other tables changes', async (t) => {
  const [db] = await twoPrograms(t)
  const withSessions = cached(async (reader) => ({
    subjects: await subjectsIn(reader),
    sessions: await readWithoutDependencies(() => reader.selectFrom('session').select('id').execute()),
  }))
  t.is(await withSessions(db), await withSessions(db))
  await add(db, 'a')
  t.deepEqual((await withSessions(db)).subjects, ['a'])
})

test('a transaction neither uses the cache nor fills it', async (t) => {
  const [db] = await twoPrograms(t)
  const subjects = cached(subjectsIn)
  const before = await subjects(db)
  const undone = db.transaction().execute(async (writer) => {
    await add(writer, 'a')
    t.deepEqual(await subjects(writer), ['a'])
    throw new Error('undone')
  })
  await t.throwsAsync(undone, {message: 'undone'})
  t.is(await subjects(db), before)
})

test('similar but unequal arguments get separate cache entries', async (t) => {
  const [db] = await twoPrograms(t)
  const echo = cached(async (_, value: unknown) => ({value}))
  const conditions = [new SqlCondition('a = ?', [1]), new SqlCondition('a = ?', [2])]
  for (const value of [
    1,
    '1',
    [1],
    null,
    'null',
    undefined,
    ['a,b'],
    ['a', 'b'],
    new Set([1]),
    new Set([2]),
    ...conditions,
  ])
    t.is((await echo(db, value)).value, value)
  t.is((await echo(db, new SqlCondition('a = ?', [2]))).value, conditions[1])
})

test('errors and reads of the session table are not cached, and a mutated cached result is detected', async (t) => {
  const [db] = await twoPrograms(t)
  const compared = createQueryCacheChecker(db)
  let calls = 0
  const failsFirst = cached((reader) => (++calls === 1 ? Promise.reject(new Error('away')) : subjectsIn(reader)))
  await t.throwsAsync(failsFirst(db), {message: 'away'})
  const sessions = cached((reader) => reader.selectFrom('session').select('id').execute())
  t.not(await sessions(db), await sessions(db))
  ;(await failsFirst(db)).push('altered')
  t.deepEqual(await compared(), [{tables: 'check_pending', isSame: false}])
})

test('the oldest entries are evicted when the cache is full', async (t) => {
  const [db] = await twoPrograms(t)
  await db.transaction().execute((writer) =>
    insertMany(
      writer,
      'checkPending',
      Array.from({length: 2500}, () => rowOf('a')),
    ),
  )
  const subjects = cached((reader, _nth: number) => subjectsIn(reader))
  const answers = await Array.fromAsync({length: 45}, (_, nth) => subjects(db, nth))
  t.true((await subjects(db, 44)) === answers[44])
  t.false((await subjects(db, 0)) === answers[0])
})

test('runQueryWithCache returns copies, caches by parameter values, and is invalidated by a write', async (t) => {
  const [db] = await twoPrograms(t)
  const read = (subject: string) =>
    runReadOnlyRequest(() => runQueryWithCache(db, query(db).select('markedAt').where('subject', '=', subject)))
  await add(db, 'a')
  for (const row of await read('a')) row.subject = 'altered'
  t.deepEqual(await read('a'), [{subject: 'a', markedAt: rowOf('a').markedAt}])
  t.deepEqual(await read('b'), [])
  await add(db, 'b')
  t.is((await read('b')).length, 1)
})
