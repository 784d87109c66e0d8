import test from 'ava'
import {migrate} from '#core'
import {up} from '../../../migrations/0147-paper-signers.ts'
import {openReleasedDatabase} from '../../support/releases/released.ts'
import {releasedFormats} from '../../support/releases/released-formats.ts'

for (const format of releasedFormats)
  test(`format ${format}: the upgrade creates exactly one paper record for each handwritten signature, with the signer’s name`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const steps = await db
      .selectFrom('decisionStep')
      .select(['id as partId', 'signedByName as signer', 'signedBy as signerId', 'signedOn as doneOn'])
      .where('onPaper', '=', 1)
      .orderBy('id')
      .execute()
    t.true(steps.length > 0)
    await migrate(db)
    await up(db.withoutPlugins())
    const listed = db.selectFrom('paperRecord').select(['partId', 'signer', 'signerId', 'doneOn'])
    t.deepEqual(await listed.where('act', '=', 'request-signed').orderBy('partId').execute(), steps)
  })
