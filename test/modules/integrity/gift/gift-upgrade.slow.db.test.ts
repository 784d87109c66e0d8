import test from 'ava'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../support/releases/released.ts'

// Uses database format 2, because format 1 has no gifts.
test('the upgrade leaves existing gifts unchanged and makes their account optional', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  const gifts = db.selectFrom('gift').selectAll().orderBy('id')
  const before = await gifts.execute()
  await upgradeTestDatabase(db)
  t.not(before.length, 0)
  const after = await gifts.execute()
  t.is(after.length, before.length)
  t.like(after, before)
  await t.notThrowsAsync(db.updateTable('gift').set({accountId: null}).execute())
})
