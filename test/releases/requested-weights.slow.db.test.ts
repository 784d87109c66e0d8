import test from 'ava'
import {migrate} from '#core'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../support/releases/released-formats.ts'

for (const format of listFormatsBeforeMigration('0206'))
  test.serial(`an upgrade from format ${format} gives every cascaded indicator a requested weight`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const indicators = await db.selectFrom('indicator').selectAll().where('weight', '>', 0).orderBy('id').execute()
    const child = indicators.findLast(({parentId}) => parentId === null)!
    const parentId = indicators.find(({agreementId}) => agreementId !== child.agreementId)!.id
    await db.updateTable('indicator').set({parentId}).where('id', '=', child.id).execute()
    await migrate(db)
    const requested = await db.selectFrom('askedIndicator').selectAll().execute()
    const weightOf = (link: {agreementId: string; parentId: string | null}) =>
      requested.find((row) => row.agreementId === link.agreementId && row.parentId === link.parentId)?.weight
    t.is(weightOf({...child, parentId}), child.weight)
    t.deepEqual(
      indicators.filter((row) => row.parentId !== null && weightOf(row) === undefined),
      [],
    )
  })
