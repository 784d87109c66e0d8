import test from 'ava'
import {type Deps, transact} from '#core'
import {fixedInstantClock, newId} from '#lib'
import {verifyTrail} from '#services/seals'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const recorded = async (deps: Deps, count = 3) => {
  const {caller} = await createTestPerson(deps)
  await transact(deps, caller, async (tx) => {
    for (let at = 0; at < count; at++)
      tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: `${at}`, after: {at}})
    tx.record({type: 'test.mark.seen', subject: 'Mark', subjectId: '0'})
  })
  return caller
}

const forged = (more: {at?: string; payloadHash?: string | null} = {}) => ({
  ...{id: newId(), at: new Date().toISOString(), accountId: null, actor: 'x', actingFor: null, type: 'test.mark.made'},
  ...{subject: 'Mark', subjectId: '9', unitId: null, address: null, requestId: null, payloadHash: null},
  ...more,
})

test('an unaltered trail passes verification', async (t) => {
  const deps = await testDeps(t, {modules: []})
  await recorded(deps, 30)
  t.like(await verifyTrail(deps), {events: 31, ok: true, problems: [], disposed: 0})
})

test('a payload that does not match its event’s hash is reported', async (t) => {
  const deps = await testDeps(t, {modules: []})
  await recorded(deps)
  const changed = forged({payloadHash: 'a'.repeat(64)})
  const added = forged()
  await deps.db.insertInto('event').values([changed, added]).execute()
  for (const {id} of [changed, added])
    await deps.db.insertInto('eventPayload').values({eventId: id, salt: 's', body: '{"after":{"at":9}}'}).execute()
  const {ok, problems} = await verifyTrail(deps)
  t.false(ok)
  t.deepEqual(problems, [
    {event: changed.id, problem: 'payload-changed'},
    {event: added.id, problem: 'payload-added'},
  ])
})

test('a missing payload is reported, unless an event records its disposal', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const caller = await recorded(deps)
  const events = await deps.db
    .selectFrom('event')
    .select('id')
    .where('payloadHash', 'is not', null)
    .orderBy('id')
    .execute()
  const [stolen = '', disposed = ''] = events.map(({id}) => id)
  await transact(deps, caller, async (tx) =>
    tx.record({type: 'trail.payload.disposed', subject: 'Event', subjectId: disposed}),
  )
  await deps.db.deleteFrom('eventPayload').where('eventId', 'in', [stolen, disposed]).execute()
  const found = await verifyTrail(deps)
  t.deepEqual(found.problems, [{event: stolen, problem: 'payload-gone'}])
  t.is(found.disposed, 1)
})

test('an event whose timestamp is unreadable or later than its creation is reported', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const late = forged({at: new Date(Date.now() + 60_000).toISOString()})
  const unreadable = forged({at: 'some day'})
  await deps.db.insertInto('event').values([late, unreadable]).execute()
  const {problems} = await verifyTrail(deps)
  t.deepEqual(problems, [
    {event: late.id, problem: 'time'},
    {event: unreadable.id, problem: 'time'},
  ])
})

test('an event is timestamped with the real time if the simulated clock is in the future, and with the simulated time if that is in the past', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller} = await createTestPerson(deps)
  for (const day of ['2020-01-15', '2999-01-15'])
    await transact({...deps, clock: fixedInstantClock(day, `${day}T03:00:00.000Z`)}, caller, async (tx) =>
      tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: day}),
    )
  t.deepEqual((await verifyTrail(deps)).problems, [])
  const first = deps.db.selectFrom('event').select('at').where('subjectId', '=', '2020-01-15')
  t.deepEqual(await first.execute(), [{at: '2020-01-15T03:00:00.000Z'}])
})

test('a record without any event in the trail is reported', async (t) => {
  const deps = await testDeps(t)
  const {accountId} = await createTestPerson(deps)
  const {problems, ok} = await verifyTrail(deps, {modules: deps.modules})
  t.false(ok)
  t.deepEqual(problems, [{event: accountId, problem: 'untold', record: 'Account'}])
})
