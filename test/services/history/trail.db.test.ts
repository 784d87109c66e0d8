import test, {type ExecutionContext} from 'ava'
import {type Deps, recordKinds} from '#core'
import {newId} from '#lib'
import {listReadableEvents, loadReadableRecordSets} from '#services/history'
import {findPageOfRecentEvents, minIdAtInstant} from '#services/history/trail-list.store.ts'
import {testDeps} from '../../support/app.ts'
import {watchQueryPlans} from '../../support/databases/query-plans.ts'
import {createTestPerson, type TestPerson} from '../../support/people.ts'
import {fakeRecordsModule, insertFakeRecords, recordFakeEvents} from '../../support/services/papers.ts'

const open = async (t: ExecutionContext) => {
  const deps = await testDeps(t, {modules: [fakeRecordsModule()]})
  return {deps, reader: await createTestPerson(deps), other: await createTestPerson(deps)}
}

async function seen(deps: Deps, {caller}: TestPerson, size = 1000) {
  const reached = await loadReadableRecordSets(deps, caller.ability)
  const found: {id: string; subject: string; subjectId: string}[] = []
  for (let before: string | null = null; ;) {
    const some = await listReadableEvents(deps.db, caller, reached, {}, before, size)
    found.push(...some)
    const last = some.at(-1)
    if (!last || some.length < size) return found
    before = last.id
  }
}

test('a user who may read a few records sees only the events of those records, newest first', async (t) => {
  const {deps, reader, other} = await open(t)
  const mine = await insertFakeRecords(deps, reader, 3)
  const theirs = await insertFakeRecords(deps, other, 3)
  for (let round = 0; round < 3; round++) await recordFakeEvents(deps, reader, [...mine, ...theirs])
  const events = await seen(deps, reader)
  t.is(events.length, 9)
  t.true(events.every(({subjectId}) => mine.includes(subjectId)))
  const ids = events.map(({id}) => id)
  t.deepEqual(ids, [...ids].sort().reverse())
})

test('a user who may read many records of one type and few of another gets all their events in order across pages, without duplicates', async (t) => {
  const {deps, reader, other} = await open(t)
  const many = await insertFakeRecords(deps, reader, 305)
  const few = await insertFakeRecords(deps, reader, 2, 'Note')
  const theirs = await insertFakeRecords(deps, other, 40)
  const hidden = await insertFakeRecords(deps, other, 2, 'Note')
  await recordFakeEvents(deps, reader, [...many, ...theirs])
  await recordFakeEvents(deps, reader, [...few, ...hidden], {subject: 'Note'})
  await recordFakeEvents(deps, other, many.slice(0, 50))
  const events = await seen(deps, reader, 20)
  const whole = await deps.db.selectFrom('event').selectAll().orderBy('id', 'desc').execute()
  const mine = new Set([...many, ...few])
  t.deepEqual(
    events.map(({id}) => id),
    whole.filter(({subjectId}) => mine.has(subjectId)).map(({id}) => id),
  )
  t.is(events.length, 357)
  t.deepEqual(await seen(deps, reader, 2), events, 'also when the few fill a page')
})

test('the shortcut that scans only the newest events returns the same page as the full query, or null if it cannot fill the page', async (t) => {
  const {deps, reader, other} = await open(t)
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader, 8))
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader, 2, 'Note'), {subject: 'Note'})
  await recordFakeEvents(deps, other, await insertFakeRecords(deps, other, 30))
  await recordFakeEvents(deps, reader, [
    ...(await insertFakeRecords(deps, reader, 5)),
    ...(await insertFakeRecords(deps, other, 2)),
  ])
  const all = await seen(deps, reader)
  const pageAt = (at: number) =>
    findPageOfRecentEvents(deps.db, reader.caller, recordKinds(deps), {}, all[at - 1]?.id ?? null, 3)
  for (const at of [0, 2, 6]) t.deepEqual(await pageAt(at), all.slice(at, at + 3))
  t.is(await pageAt(3), null)
})

test('filtering by a rare event type uses an index instead of scanning the trail', async (t) => {
  const {deps, reader} = await open(t)
  const many = await insertFakeRecords(deps, reader, 305)
  const [note = ''] = await insertFakeRecords(deps, reader, 1, 'Note')
  const type = 'files.file.attached'
  await recordFakeEvents(deps, reader, [note], {subject: 'Note', type})
  await recordFakeEvents(deps, reader, many.slice(0, 2), {type})
  for (let round = 0; round < 5; round++) await recordFakeEvents(deps, reader, many)
  const reached = await loadReadableRecordSets(deps, reader.caller.ability)
  const watched = watchQueryPlans(deps.db)
  const events = await listReadableEvents(watched.db, reader.caller, reached, {type}, null, 50)
  t.deepEqual(
    events.map(({subjectId}) => subjectId),
    [many[1], many[0], note],
  )
  const plans = await watched.plans()
  const [few = '', back = ''] = plans.map((plan) => plan.join('\n'))
  t.regex(few, /event_subject/)
  t.notRegex(few, /event_type/)
  t.regex(back, /event_type/)
  t.notRegex(back, /scan event|temp b-tree|filesort/i)
})

test('permission to read a record does not reveal events of another record type with the same id', async (t) => {
  const {deps, reader} = await open(t)
  const mine = await insertFakeRecords(deps, reader, 1)
  await recordFakeEvents(deps, reader, mine, {subject: 'Note'})
  await recordFakeEvents(deps, reader, mine, {subject: 'Unknown'})
  t.deepEqual(await seen(deps, reader), [])
})

test('a user who may read no records sees no events', async (t) => {
  const {deps, reader, other} = await open(t)
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader, 2))
  t.deepEqual(await seen(deps, other), [])
})

test('the number of queries for a trail page does not grow with the number of readable records', async (t) => {
  const {deps, reader} = await open(t)
  const asked = async () => {
    let count = 0
    const db = deps.db.withPlugin({
      transformQuery: ({node}) => {
        count++
        return node
      },
      transformResult: async ({result}) => result,
    })
    await listReadableEvents(
      db,
      reader.caller,
      await loadReadableRecordSets({...deps, db}, reader.caller.ability),
      {},
      null,
      50,
    )
    return count
  }
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader, 1))
  const before = await asked()
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader, 200))
  t.is(await asked(), before)
})

test('the lowest id for a timestamp sorts before every id generated later', (t) => {
  const before = new Date(Date.now() - 1).toISOString()
  const id = newId()
  t.true(minIdAtInstant(before) <= id)
  t.true(minIdAtInstant(new Date(Date.now() + 1000).toISOString()) > id)
  t.is(minIdAtInstant('1970-01-01T00:00:00.000Z'), '0'.repeat(26))
})
