import test from 'ava'
import {watchCacheEntries} from '#core/db/cache.ts'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {countQueries} from '../support/databases/queries.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'

// This limit is strict because most users have no role. One extra query on their Today page adds more load than ten on
// an auditor's.
onceOf(test)('the Today page of an official without a role runs at most nine queries', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const queries = countQueries(deps)
  const nobody = await serve(t, deps)
  const official = await signedInClient(deps, nobody, 'official')
  // Warms the caches that all users share, so that their queries are not counted.
  await (await signedInClient(deps, nobody, 'unit-contact')).get('/')
  await official.get('/account')
  queries.reset()
  t.is((await official.get('/')).status, 200)
  t.true(queries.count() <= 9, `${queries.count()} queries`)
})

// A cached function that is given an object literal never finds its entry again, and adds another on every call.
onceOf(test)('opening the Today page again adds nothing to the query cache', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const listEntries = watchCacheEntries(deps.db)
  const nobody = await serve(t, deps)
  for (const account of ['hr-head', 'hr-officer', 'chief-auditor', 'governor', 'secretary', 'centre-head']) {
    const client = await signedInClient(deps, nobody, account)
    await client.get('/')
    const {length} = await listEntries()
    t.true(length > 0)
    t.is((await client.get('/')).status, 200)
    t.is((await listEntries()).length, length, account)
  }
})
