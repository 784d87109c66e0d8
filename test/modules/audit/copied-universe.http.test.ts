import test from 'ava'
import {verifyTrail} from '#services/seals'
import {planned, send} from '../../support/audit/audit-plans.ts'

test('the trail misses no event for a universe that was copied and is not scored yet', async (t) => {
  const {deps, chief} = await planned(t, {today: '2028-08-15'})
  const problems = async () => (await verifyTrail(deps, {modules: deps.modules})).problems
  // the test's own people and units have none
  const before = await problems()
  await send(t, chief, '/audit/universe/copies/2572')
  t.deepEqual(await problems(), before)
})
