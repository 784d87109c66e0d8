import test from 'ava'
import {formatsBeforeMigration0145, openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

for (const format of formatsBeforeMigration0145)
  test(`the job that separates and encrypts petitioners’ details runs at the first startup after an upgrade from format ${format}`, async (t) => {
    const {db} = await upgradeTestDatabase(await openReleasedDatabase(t, format))
    const jobs = await db
      .selectFrom('job')
      .select('state')
      .where('kind', '=', 'damrongtham.protect-petitioners')
      .execute()
    const hasMatters = (await db.selectFrom('matter').select('id').limit(1).execute()).length > 0
    t.deepEqual(jobs, hasMatters ? [{state: 'done'}] : [])
  })
