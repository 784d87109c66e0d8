import test from 'ava'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'
import {countQueries} from '../support/queries.ts'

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
