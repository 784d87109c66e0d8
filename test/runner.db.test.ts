// The shortcuts of the test runner, on which all other tests rely.
import test from 'ava'
import {depsOn, serve, testDeps} from './support/app.ts'
import {freshDatabaseUrl, onceOf} from './support/database.ts'
import {person} from './support/people.ts'
import {province} from './support/personnel/province.ts'
import {borrowDatabase} from './support/reused-database.ts'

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
