import test from 'ava'
import {releasedDatabase, upgraded} from '../../support/released.ts'

// format 1 has no gifts
test('released gifts stay as they are, and need no account any more', async (t) => {
  const db = await releasedDatabase(t, 2)
  const gifts = db.selectFrom('gift').selectAll().orderBy('id')
  const before = await gifts.execute()
  await upgraded(db)
  t.not(before.length, 0)
  const after = await gifts.execute()
  t.is(after.length, before.length)
  t.like(after, before)
  await t.notThrowsAsync(db.updateTable('gift').set({accountId: null}).execute())
})
