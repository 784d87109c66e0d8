import test from 'ava'
import {translator} from '#core'
import {describeResultCoverage} from '#modules/audit/analytics/analysis/result.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../../support/releases/released.ts'

test('upgrading the database calculates how many rows each existing ledger test examined, without changing the test’s results', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  await db.updateTable('ledgerRow').set({day: null}).where('line', '>', 3).execute()
  const before = await db.selectFrom('ledgerResult').select(['hitCount', 'summary', 'hits']).orderBy('id').execute()
  await upgradeTestDatabase(db)
  const after = await db.selectFrom('ledgerResult').selectAll().orderBy('id').execute()
  t.like(after, before)
  const ledger = await db.selectFrom('ledger').selectAll().executeTakeFirstOrThrow()
  const tested = after.map((result) => [result.kind, describeResultCoverage(ledger, result, translator('th')).tested])
  t.like(Object.fromEntries(tested), {doubles: 3, splitting: 3, weekends: 3, underLimit: 180, strata: 180})
})
