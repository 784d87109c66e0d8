import test from 'ava'
import {loadRecordEvents, transact} from '#core'
import {newId, Refusal} from '#lib'
import {testDeps} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createTestPerson} from '../support/people.ts'

const renamed = (id: string, name: string) => ({
  type: 'identity.account.renamed',
  subject: 'Account',
  subjectId: id,
  after: {name},
})

test('a change and its trail record are committed together', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller, accountId} = await createTestPerson(deps)
  await transact(deps, caller, async (tx) => {
    await tx.db.updateTable('account').set({name: 'ใหม่'}).where('id', '=', accountId).execute()
    tx.record(renamed(accountId, 'ใหม่'))
  })
  const [event] = await loadRecordEvents(deps.db, 'Account', accountId)
  t.is(event?.type, 'identity.account.renamed')
  t.deepEqual(event?.payload, {after: {name: 'ใหม่'}})
})

test('a change without an audit trail event is not committed', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller, accountId} = await createTestPerson(deps, {name: 'เดิม'})
  const write = transact(deps, caller, (tx) =>
    tx.db.updateTable('account').set({name: 'ใหม่'}).where('id', '=', accountId).execute(),
  )
  await t.throwsAsync(write, {message: /without a trail record: account/})
  const row = await deps.db.selectFrom('account').select('name').where('id', '=', accountId).executeTakeFirstOrThrow()
  t.is(row.name, 'เดิม')
})

test('a listener receives only events about the record types that it subscribes to', async (t) => {
  const heard: string[] = []
  const deps = await testDeps(t, {
    modules: [
      {
        name: 'test',
        listeners: [
          {hears: ['Thing'], listen: async (_, events) => void heard.push(...events.map(({subject}) => subject))},
        ],
      },
    ],
  })
  const {caller, accountId} = await createTestPerson(deps)
  const said = (subject: string) => ({type: 'test.thing.done', subject, subjectId: accountId})
  await transact(deps, caller, async (tx) => tx.record(said('Other')))
  t.deepEqual(heard, [])
  await transact(deps, caller, async (tx) => tx.record(said('Other'), said('Thing')))
  t.deepEqual(heard, ['Thing'])
})

onceOf(test)('every record type that a listener subscribes to exists', async (t) => {
  const {listeners, modules} = await testDeps(t)
  const known = new Set(modules.flatMap(({records = {}}) => Object.keys(records)))
  t.true(listeners.some(({hears}) => hears?.includes('Official')))
  t.deepEqual(
    listeners.flatMap(({hears = []}) => hears.filter((subject) => !known.has(subject))),
    [],
  )
})

test('events flushed during a transaction reach listeners, and are committed or rolled back with the other events', async (t) => {
  const heard: string[] = []
  const deps = await testDeps(t, {
    modules: [
      {name: 'test', listeners: [{listen: async (_, events) => void heard.push(...events.map(({type}) => type))}]},
    ],
  })
  const {caller, accountId} = await createTestPerson(deps)
  const said = (verb: string) => ({type: `test.thing.${verb}`, subject: 'Thing', subjectId: accountId})
  await transact(deps, caller, async (tx) => {
    tx.record(said('begun'))
    await tx.flush()
    await tx.db.updateTable('account').set({name: 'ใหม่'}).where('id', '=', accountId).execute()
    await tx.flush()
    tx.record(said('done'))
  })
  t.deepEqual(heard, ['test.thing.begun', 'test.thing.done'])
  t.is((await loadRecordEvents(deps.db, 'Thing', accountId)).length, 2)
  const broken = transact(deps, caller, async (tx) => {
    tx.record(said('begun'))
    await tx.flush()
    throw new Error('broken off')
  })
  await t.throwsAsync(broken, {message: 'broken off'})
  t.is((await loadRecordEvents(deps.db, 'Thing', accountId)).length, 2, 'with the work its trail is gone')
})

test('the database rejects updating, deleting or replacing audit trail events', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller, accountId} = await createTestPerson(deps)
  await transact(deps, caller, async (tx) => tx.record(renamed(accountId, 'ก')))
  const event = await deps.db.selectFrom('event').selectAll().executeTakeFirstOrThrow()
  await t.throwsAsync(deps.db.updateTable('event').set({type: 'other'}).execute(), {message: /append-only/})
  await t.throwsAsync(deps.db.deleteFrom('event').execute(), {message: /append-only/})
  await t.throwsAsync(deps.db.replaceInto('event').values(event).execute())
  await t.throwsAsync(deps.db.updateTable('eventPayload').set({body: '{}'}).execute(), {message: /append-only/})
})

test('a form submitted twice takes effect once, and the duplicate receives the first submission’s redirect location', async (t) => {
  const deps = await testDeps(t, {modules: []})
  const {caller, accountId} = await createTestPerson(deps)
  const sent = {...caller, submission: newId()}
  const rename = () =>
    transact(deps, sent, async (tx) => {
      tx.record(renamed(accountId, 'ข'))
      return '/there'
    })
  const both = await Promise.allSettled([rename(), rename()])
  t.is(both.filter((each) => each.status === 'fulfilled').length, 1)
  const refused = both.find((each) => each.status === 'rejected')?.reason as Refusal
  t.true(refused instanceof Refusal)
  t.is(refused.detail.location, '/there')
  t.is((await loadRecordEvents(deps.db, 'Account', accountId)).length, 1)
})
