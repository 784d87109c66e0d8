import test from 'ava'
import {findAllViolations} from '#core'
import {committee} from '#modules/committee'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'

test('the committees of the example province violate no invariant', async (t) => {
  const {db, clock} = await createSeededTestDeps(t, exampleProvince)
  t.truthy(await db.selectFrom('attendance').select('id').executeTakeFirst())
  t.deepEqual(await findAllViolations(db, committee.invariants ?? [], clock.today()), [])
})
