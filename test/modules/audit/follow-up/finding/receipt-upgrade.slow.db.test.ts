import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {loadFindingsAsOfDate} from '#modules/audit/follow-up/finding/opening-balance.store.ts'
import {addDays} from '#thai'
import {openReleasedDatabase} from '../../../../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../../../../support/releases/released-formats.ts'

type Db = Awaited<ReturnType<typeof openReleasedDatabase>>

/** Adds a total that was entered late, and a lower total, to a finding that has a repayment. */
async function addIrregularTotals(db: Db) {
  const totals = db.selectFrom('followUp').selectAll().where('returned', '>', 0)
  const step = await totals.orderBy('onDay', 'desc').executeTakeFirstOrThrow()
  const rows = [
    {...step, id: newId(), onDay: addDays(step.onDay, 5), returned: 100},
    {...step, id: newId(), onDay: addDays(step.onDay, -1), returned: 300},
  ]
  await db.insertInto('followUp').values(rows).execute()
  await db.updateTable('finding').set({returned: 100}).where('id', '=', step.findingId).execute()
}

for (const format of listFormatsBeforeMigration('0216'))
  test(`upgrading from database format ${format} keeps each finding’s total repaid on every date`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    await addIrregularTotals(db)
    const findings = await db.selectFrom('finding').select(['id', 'unitId', 'returned']).execute()

    await migrate(db)

    const all = await db.selectFrom('followUp').selectAll().orderBy('id').execute()
    const withdrawn = new Set(all.map(({withdrawsId}) => withdrawsId))
    const totals = all.filter(({returned}) => returned !== null)
    /** The total on a date, as the releases with running totals calculated it. */
    function calculateFormerTotal(id: string, day: string): number {
      const own = totals.filter(({findingId}) => findingId === id)
      const valid = own.filter((step) => !withdrawn.has(step.id)).sort((a, b) => a.onDay.localeCompare(b.onDay))
      const total = valid.findLast(({onDay}) => onDay <= day)
      if (total === valid.at(-1)) return findings.find((each) => each.id === id)?.returned ?? 0
      return total?.returned ?? own[0]?.wasReturned ?? 0
    }
    const unitId = findings.find(({id}) => id === totals[0]?.findingId)?.unitId ?? ''
    for (const day of new Set(totals.flatMap(({onDay}) => [addDays(onDay, -1), onDay]))) {
      const rows = await loadFindingsAsOfDate(db, unitId, day)
      t.deepEqual(
        rows.map(({returned}) => returned),
        rows.map(({id}) => calculateFormerTotal(id, day)),
        day,
      )
    }
    t.is((await db.selectFrom('findingReceipt').select('id').where('amount', '<', 0).execute()).length, 1)
  })
