// Tests the harness features that all other tests rely on: database reuse and the automatic permission check.
import test from 'ava'
import {depsWithDatabase, serve, testDeps} from '../support/app.ts'
import {freshDatabaseUrl, onceOf} from '../support/database.ts'
import {borrowDatabase} from '../support/databases/reused-database.ts'
import {insertExampleUnits} from '../support/modules/personnel/province.ts'
import {createTestPerson} from '../support/people.ts'

const newFile = async () => (await freshDatabaseUrl()).slice('sqlite:'.length)

onceOf(test)(
  'a reused test database is empty for the next test, and its trail is still protected from deletion',
  async (t) => {
    const [first, giveBack] = await borrowDatabase(newFile)
    await insertExampleUnits(depsWithDatabase(first))
    t.not((await first.selectFrom('event').select('id').execute()).length, 0)
    await giveBack()

    const [second, giveBackAgain] = await borrowDatabase(() => Promise.reject(new Error('it was not reused')))
    t.teardown(giveBackAgain)
    for (const table of ['event', 'unit'] as const)
      t.deepEqual(await second.selectFrom(table).select('id').execute(), [])
    await insertExampleUnits(depsWithDatabase(second))
    await t.throwsAsync(second.deleteFrom('event').execute())
    await t.throwsAsync(first.selectFrom('unit').select('id').execute())
  },
)

onceOf(test)('the harness fails a test that submits a form with no effective permission check', async (t) => {
  const deps = await testDeps(t)
  const admin = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(admin.cookie)
  const add = (day: string) => client.post('/settings/holidays', {day, name: 'วันหยุดพิเศษ', reason: 'มติคณะรัฐมนตรี'})
  t.is((await add('21/1/2570')).status, 303)
  t.is((await deps.db.selectFrom('account').select('id').execute()).length, 1, 'the strangers have left')

  // The harness checks that unauthorised users are refused, but only once per process for each combination of roles.
  // Use a combination that no other test has, so that the check runs here.
  await createTestPerson(deps, {roles: ['centre-contact', 'front-office', 'privacy-officer']})
  deps.abilityOf = async () => admin.caller.ability
  await t.throwsAsync(add('22/1/2570'), {message: /must refuse.*a colleague.*"event"/})
})
