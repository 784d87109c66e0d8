import test from 'ava'
import {positionNumberSortKey} from '#modules/personnel/position/position.ts'
import {serve} from '../../support/app.ts'
import {signedInClient} from '../../support/people.ts'
import {formatsBeforeMigration0145, openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

for (const format of formatsBeforeMigration0145)
  test(`an upgrade from database format ${format} derives officials’ education from their degrees, and links officials to positions by number`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const {id, positionId, entryId} = await db
      .selectFrom('official')
      .innerJoin('officialEntry', 'officialEntry.officialId', 'official.id')
      .select(['official.id', 'positionId', 'officialEntry.id as entryId'])
      .where('kind', '=', 'education')
      .where('positionId', 'is not', null)
      .orderBy('official.id')
      .executeTakeFirstOrThrow()
    const details = JSON.stringify({educationLevel: 'doctor', degree: 'ปร.ด.', institution: 'มข.'})
    await db.updateTable('officialEntry').set({details}).where('id', '=', entryId).execute()
    const unlinked = {education: 'ปริญญาตรี', positionNumber: '99001', positionId: null}
    await db.updateTable('official').set(unlinked).where('id', '=', id).execute()
    const withComma = {number: '99,001', numberKey: positionNumberSortKey('99;001')}
    await db.updateTable('position').set(withComma).where('id', '=', positionId).execute()

    const deps = await upgradeTestDatabase(db)
    const served = await serve(t, deps)
    const hr = await signedInClient(deps, served, 'hr-head')
    t.is((await hr.getJson(`/personnel/officials/${id}`)).json().personal[0].value, 'ปริญญาเอก ปร.ด.')
    t.is((await hr.getJson('/personnel/positions?q=99001')).json().items.length, 1)
    t.like(await db.selectFrom('official').select('positionId').where('id', '=', id).execute(), [{positionId}])
  })
