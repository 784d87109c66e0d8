import test from 'ava'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {exampleProvince, seeded} from '../support/example.ts'
import {signedIn} from '../support/people.ts'
import {countQueries} from '../support/queries.ts'

// Most people have no role, so a query that is added for everybody costs more than ten for auditors.
onceOf(test)('Today asks an ordinary official only about what can concern him', async (t) => {
  const deps = await seeded(t, exampleProvince)
  const queries = countQueries(deps)
  const nobody = await serve(t, deps)
  const official = await signedIn(deps, nobody, 'official')
  // what is read once for everybody does not count
  await (await signedIn(deps, nobody, 'unit-contact')).get('/')
  await official.get('/account')
  queries.reset()
  t.is((await official.get('/')).status, 200)
  t.true(queries.count() <= 9, `${queries.count()} queries`)
})
