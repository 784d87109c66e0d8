import test from 'ava'
import {newId} from '#lib'
import {findCurrentEntry, findEntryIdsWrittenByOrders} from '#modules/personnel/entry/entry.store.ts'
import {nextOrderNumber} from '#services/registers'
import {openReleasedDatabase, upgradeTestDatabase} from '../../support/releases/released.ts'

for (const isChanged of [false, true])
  test(`the upgrade rewrites a salary deduction’s file entry from its order, with amount and months${isChanged ? ', though a clerk changed it' : ''}`, async (t) => {
    const db = await openReleasedDatabase(t, 2)
    const notes = db.selectFrom('officialEntry').selectAll().where('kind', '=', 'penalty')
    const note = await notes.where('details', 'like', '%ตัดเงินเดือน%').executeTakeFirstOrThrow()
    const first = db.updateTable('officialEntry').where('id', '=', note.id)
    await first.set({validFrom: '2026-12-15'}).execute()
    if (isChanged) {
      await first.set({supersededAt: note.recordedAt}).execute()
      const details = note.details.replace('ตัดเงินเดือน', 'ภาคทัณฑ์')
      await db
        .insertInto('officialEntry')
        .values({...note, id: newId(), details, deed: 'corrected', version: 2})
        .execute()
    }
    await upgradeTestDatabase(db)
    const entry = await findCurrentEntry(db, note.officialId, 'penalty', note.entryId)
    t.like(entry, {version: isChanged ? 3 : 1, validFrom: '2026-12-15', details: {penalty: 'ตัดเงินเดือน'}})
    t.regex(
      String(entry?.details.penaltyPay),
      /^เดือนละ [\d,]+ บาท ตั้งแต่เดือนธันวาคม 2569 ถึงเดือนมกราคม 2570 รวม [\d,]+ บาท$/,
    )
    t.true((await findEntryIdsWrittenByOrders(db, [note.entryId])).has(note.entryId))
  })

test('a database from before there were dockets is upgraded', async (t) => {
  await t.notThrowsAsync(upgradeTestDatabase(await openReleasedDatabase(t, 1)))
})

test('after the upgrade, the register skips numbers that were entered manually on existing docket orders', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  await db
    .updateTable('docketStep')
    .set({letter: 'คำสั่งจังหวัด ที่ ๑๙๐๐/๒๕๖๙'})
    .where('kind', '=', 'inquiry-ordered')
    .execute()
  await db.updateTable('docketStep').set({letter: '1950/2569'}).where('kind', '=', 'reported-up').execute()
  await upgradeTestDatabase(db)
  const {unitId} = await db.selectFrom('docket').select('unitId').executeTakeFirstOrThrow()
  t.is(await nextOrderNumber(db, unitId, 2569), 1901)
})
