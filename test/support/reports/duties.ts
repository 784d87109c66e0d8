import type {Deps} from '#core'
import {dayCount, type ExpectedReports, fiscalYear, tally} from './expected.ts'

const account = 'hr-head'

const readItems = (db: Deps['db']) =>
  db
    .selectFrom('dutyItem')
    .innerJoin('duty', 'duty.id', 'dutyId')
    .select(['dutyItem.id', 'duty.kind', 'fiscalYear', 'state', 'dueOn'])
    .execute()

export const expectedReports: ExpectedReports = {
  'dutyItem.reports.dueSoon': {
    account,
    calculate: async (db, today) =>
      (await readItems(db))
        .filter(({state, dueOn}) => state === 'open' && dayCount(today, dueOn) <= 90)
        .map(({id}) => id),
  },
  'measure.results.byYear': {
    account,
    calculate: async (db) =>
      tally(
        await db.selectFrom('itaResult').selectAll().execute(),
        (row) => [row.fiscalYear],
        (row) => row.total / 100,
      ),
  },
  'dutyItem.reports.byState': {
    account,
    calculate: async (db, today) =>
      tally(
        (await readItems(db)).filter((item) => item.state !== 'dropped' && item.fiscalYear === fiscalYear(today)),
        ({kind, state, dueOn}) => [kind, state === 'open' && dueOn < today ? 'late' : state],
      ),
  },
}
