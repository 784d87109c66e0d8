import test from 'ava'
import {insertMany, transact, updateManyRows, upsertManyRows} from '#core'
import {newId} from '#lib'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const submissions = (count: number) =>
  Array.from({length: count}, (_, at) => ({
    id: newId(),
    accountId: null,
    at: String(at),
    location: at % 2 ? '/x' : null,
  }))

test('insertMany stores all rows in order, including a partial batch, and accepts an empty list', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const rows = submissions(777)
  await transact(deps, caller, (tx) => insertMany(tx.db, 'submission', rows))
  t.deepEqual(await deps.db.selectFrom('submission').selectAll().orderBy('id').execute(), rows)
  await transact(deps, caller, (tx) => insertMany(tx.db, 'submission', []))
})

test('upsertManyRows replaces only the rows with matching IDs', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const rows = submissions(300)
  const written = rows.map((row, at) => (at % 3 ? row : {...row, location: `/changed/${at}`}))
  await transact(deps, caller, async ({db}) => {
    await insertMany(db, 'submission', rows)
    await upsertManyRows(
      db,
      'submission',
      written.filter((_, at) => at % 3 === 0),
    )
  })
  t.deepEqual(await deps.db.selectFrom('submission').selectAll().orderBy('id').execute(), written)
})

test('updateManyRows writes only the columns that changed in at least one row', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const rows = submissions(300)
  const changes = rows.map((row, at) => ({row, next: at === 7 ? {...row, location: '/changed'} : row}))
  await transact(deps, caller, async ({db}) => {
    await insertMany(db, 'submission', rows)
    await db.updateTable('submission').set({at: '2000-01-01T00:00:00.000Z'}).execute()
    await updateManyRows(db, 'submission', changes)
    await updateManyRows(db, 'submission', changes.slice(20))
  })
  const found = await deps.db.selectFrom('submission').select(['at', 'location']).orderBy('id').execute()
  t.deepEqual(
    found.map(({location}) => location),
    changes.map(({next}) => next.location),
  )
  t.true(found.every(({at}) => at.startsWith('2000')))
})

test('a bulk insert without an audit trail event is not committed', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const now = deps.clock.now()
  const account = {accountName: 'x', name: 'x', passwordHash: null, officialId: null, lang: 'th'}
  const rest = {accessVersion: 1, createdAt: now, closedAt: null, version: 1}
  const write = transact(deps, caller, (tx) =>
    insertMany(tx.db, 'account', [{id: newId(), ...account, ...rest}] as never),
  )
  await t.throwsAsync(write, {message: /without a trail record: account/})
})

test('many events are appended with their payloads', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const happenings = Array.from({length: 600}, (_, at) => ({
    type: 'test.thing.made',
    subject: 'Thing',
    subjectId: String(at),
    ...(at % 3 ? {after: {at}} : {}),
  }))
  await transact(deps, caller, async (tx) => tx.record(...happenings))
  const events = await deps.db
    .selectFrom('event')
    .leftJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['subjectId', 'body'])
    .where('type', '=', 'test.thing.made')
    .orderBy('event.id')
    .execute()
  t.deepEqual(
    events.map(({subjectId, body}) => [subjectId, body && JSON.parse(body)]),
    happenings.map(({subjectId, ...said}) => [subjectId, 'after' in said ? {after: said.after} : null]),
  )
})

test('a transaction records events that together exceed what a database server takes in one statement', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  const subjectId = newId()
  const event = {type: 'test.rows.made', subject: 'Unit', subjectId, after: {text: 'ก'.repeat(60_000)}} as const
  await transact(deps, caller, async (tx) => tx.record(...Array.from({length: 100}, () => event)))
  const recorded = deps.db.selectFrom('event').innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
  t.is((await recorded.select('event.id').where('subjectId', '=', subjectId).execute()).length, 100)
})
