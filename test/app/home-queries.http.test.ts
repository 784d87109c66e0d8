import test from 'ava'
import {demoPeople} from '#example/people.ts'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {exampleProvince, seeded} from '../support/example.ts'
import {signedIn} from '../support/people.ts'
import {countQueries} from '../support/queries.ts'

/** With those that find the session, and what the role reaches. */
const most = {home: 15, engagement: 12}

// a server may answer what was asked together at different moments, and what follows is then asked apart
onceOf(test)(
  'my work and the page of an engagement ask the database only a few times, whatever the role',
  async (t) => {
    const deps = await seeded(t, exampleProvince)
    const engagements = await deps.db.selectFrom('engagement').select('id').execute()
    const queries = countQueries(deps)
    const nobody = await serve(t, deps)
    const opened = new Set<string>()
    const asked = async (open: () => Promise<unknown>) => {
      queries.reset()
      await open()
      return queries.count()
    }
    for (const {account} of demoPeople) {
      const client = await signedIn(deps, nobody, account)
      const first = await asked(() => client.get('/'))
      t.true(first <= most.home, `${account} asks ${first} times at first`)
      for (const {id} of engagements) {
        const count = await asked(async () => {
          if ((await client.get(`/audit/engagements/${id}`)).status === 200) opened.add(account)
        })
        t.true(count <= most.engagement, `${account} asks ${count} times for engagement ${id}`)
      }
    }
    t.deepEqual([...opened].sort(), ['assessor', 'auditor', 'auditor-2', 'chief-auditor', 'governor'])
  },
)
