import test from 'ava'
import {sql} from 'kysely'
import {type Deps, expectedSchemaLines} from '#core'
import {seedExampleProvince} from '#example'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps} from '../support/example.ts'
import {signedInClient} from '../support/people.ts'

const dayOfAct = /^(approved|closed|decided|done|issued|ordered|published|received|sent|signed|submitted|worked)_on$/

async function columnsAfterToday({db, clock}: Deps): Promise<string[]> {
  const found = []
  for (const [table = '', ...columns] of expectedSchemaLines().map((line) => line.split(' ')))
    for (const column of columns.filter((name) => dayOfAct.test(name))) {
      const later = sql`select 1 from ${sql.table(table)} where ${sql.ref(column)} > ${clock.today()}`
      if ((await later.execute(db)).rows.length > 0) found.push(`${table}.${column}`)
    }
  return found
}

onceOf(test)(
  'the example data is seeded completely when today is the first day of the fiscal year, and when the Songkran holidays delay a disciplinary inquiry',
  async (t) => {
    t.timeout(900_000)
    for (const today of ['2026-10-01', '2027-08-28']) {
      // `seedExampleProvince` is wrapped in a new function, because `createSeededTestDeps` would otherwise reuse the example cached for the
      // default date.
      const deps = await createSeededTestDeps(t, (empty) => seedExampleProvince(empty), {demo: true, today})
      t.deepEqual(await columnsAfterToday(deps), [], today)
      const nobody = await serve(t, deps)
      for (const {account} of (await nobody.getJson('/demo/people')).json()) {
        const client = await signedInClient(deps, nobody, account)
        t.is((await client.get('/')).status, 200, `${today} ${account}`)
      }
      const paths = []
      for (const {account, steps} of (await nobody.getJson('/sign-in')).json().tours) {
        const client = await signedInClient(deps, nobody, account)
        for (const at of steps.keys()) {
          const path = (await client.get(`/demo/tours/${account}/${at + 1}`)).location ?? ''
          t.is((await client.get(path.replace(/#.*/, ''))).status, 200, `${today} ${path}`)
          paths.push(path)
        }
      }
      t.is(paths.filter((path) => /[0-9A-Z]{26}/.test(path)).length, 14, today)
    }
  },
)
