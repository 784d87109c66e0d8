import test from 'ava'
import {verifyTrail} from '#services/seals'
import {postAndAssertAccepted, setUpAuditPlanning} from '../../../../support/modules/audit/audit-plans.ts'

test('trail verification reports no missing events for a copied audit universe that has no scores yet', async (t) => {
  const {deps, chief} = await setUpAuditPlanning(t, {today: '2028-08-15'})
  const problems = async () => (await verifyTrail(deps, {modules: deps.modules})).problems
  // The fixture inserts people and units without audit trail events, so verification already reports problems. The test
  // asserts that copying adds no new problems.
  const before = await problems()
  await postAndAssertAccepted(t, chief, '/audit/universe/copies/2572')
  t.deepEqual(await problems(), before)
})
