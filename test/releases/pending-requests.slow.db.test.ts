import test from 'ava'
import {listRequestDifferences} from '#services/approvals'
import {openReleasedDatabase, upgradeTestDatabase} from '../support/releases/released.ts'
import {releasedFormats} from '../support/releases/released-formats.ts'

for (const format of releasedFormats)
  test.serial(
    `a request that was pending in format ${format} gets its facts, and notices a shortened value`,
    async (t) => {
      const deps = await upgradeTestDatabase(await openReleasedDatabase(t, format))
      const {db} = deps
      const pending = await db.selectFrom('decision').selectAll().where('state', '=', 'open').execute()
      t.true(pending.length > 0)
      for (const request of pending) {
        t.deepEqual(await listRequestDifferences(deps, db, request), [], request.title)
        t.not(request.facts, null, request.title)
      }
      const request = pending.find(({matter}) => matter === 'personnel-order')
      if (!request) return
      const order = await db
        .selectFrom('personnelOrder')
        .selectAll()
        .where('id', '=', request.subjectId)
        .executeTakeFirstOrThrow()
      await db
        .updateTable('personnelOrder')
        .set({subject: order.subject.slice(0, -3)})
        .where('id', '=', order.id)
        .execute()
      t.not((await listRequestDifferences(deps, db, request)).length, 0)
      t.deepEqual(
        await listRequestDifferences(deps, db, {...request, facts: null}),
        [],
        'a search of the text misses it',
      )
    },
  )
