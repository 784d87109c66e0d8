// The shortcuts of the test runner, on which all other tests rely.
import test from 'ava'
import fc from 'fast-check'
import {depsOn, serve, testDeps} from './support/app.ts'
import {freshDatabaseUrl, onceOf} from './support/database.ts'
import {person} from './support/people.ts'
import {province} from './support/personnel/province.ts'
import {borrowDatabase} from './support/reused-database.ts'
import {redundantOnServer} from './support/statements.ts'

const newFile = async () => (await freshDatabaseUrl()).slice('sqlite:'.length)

onceOf(test)('a database that has served a test is empty for the next, and its trail is still protected', async (t) => {
  const [first, giveBack] = await borrowDatabase(newFile)
  await province(depsOn(first))
  t.not((await first.selectFrom('event').select('id').execute()).length, 0)
  await giveBack()

  const [second, giveBackAgain] = await borrowDatabase(() => Promise.reject(new Error('it was not reused')))
  t.teardown(giveBackAgain)
  for (const table of ['event', 'unit'] as const) t.deepEqual(await second.selectFrom(table).select('id').execute(), [])
  await province(depsOn(second))
  await t.throwsAsync(second.deleteFrom('event').execute())
  await t.throwsAsync(first.selectFrom('unit').select('id').execute())
})

test('whatever is left out on MariaDB, a test that runs there sends each of its statements', (t) => {
  const record = fc.record({
    file: fc.constantFrom('plain', 'fewer', 'whole'),
    always: fc.boolean(),
    queries: fc.nat(),
    statements: fc.subarray(['a', 'b', 'c', 'd']),
  })
  const sources: Record<string, string> = {plain: '', fewer: 'runs(50)', whole: 'test.before'}
  let leftOut = 0
  fc.assert(
    fc.property(fc.array(record), (some) => {
      const records = some.map((each, at) => ({...each, title: String(at)}))
      const redundant = redundantOnServer(records, (file) => sources[file] ?? '')
      const running = records.filter(({title, file}) => !redundant.includes(title) && file !== 'fewer')
      const sent = new Set(running.flatMap(({statements}) => statements))
      leftOut += redundant.length
      return records
        .filter(({title}) => redundant.includes(title))
        .every(({file, always, statements}) => file !== 'whole' && !always && statements.every((sql) => sent.has(sql)))
    }),
  )
  t.true(leftOut > 0)
})

onceOf(test)('a form that lacks its permission fails the test that sends it', async (t) => {
  const deps = await testDeps(t)
  const admin = await person(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(admin.cookie)
  const add = (day: string) => client.post('/settings/holidays', {day, name: 'วันหยุดพิเศษ', reason: 'มติคณะรัฐมนตรี'})
  t.is((await add('21/1/2570')).status, 303)
  t.is((await deps.db.selectFrom('account').select('id').execute()).length, 1, 'the strangers have left')

  // roles that no other test combines, so that this process has not tried them yet
  await person(deps, {roles: ['centre-contact', 'front-office', 'privacy-officer']})
  deps.abilityOf = async () => admin.caller.ability
  await t.throwsAsync(add('22/1/2570'), {message: /must refuse.*a colleague.*"event"/})
})
