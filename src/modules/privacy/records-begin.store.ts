import {firstDaysIn, type RecordSource} from '#services/settings'

export const privacyRecords: RecordSource = {
  setting: 'records.privacy',
  firstDays: async (db) => [
    ...(await firstDaysIn(db.selectFrom('dataRequest'), 'receivedOn')),
    ...(await firstDaysIn(db.selectFrom('dataBreach'), 'knownAt')),
  ],
}
