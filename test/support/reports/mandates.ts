import type {ExpectedReports} from './expected.ts'

export const expectedReports: ExpectedReports = {
  'mandate.reports.inForce': {
    account: 'governor',
    calculate: async (db, today) =>
      (await db.selectFrom('mandate').selectAll().where('fromDay', '<=', today).execute())
        .filter(({toDay, endedOn}) => (toDay === null || today <= toDay) && (endedOn === null || today < endedOn))
        .filter(({awaitsSecond, confirmedAt}) => !awaitsSecond || confirmedAt !== null)
        .map(({id}) => id),
  },
}
