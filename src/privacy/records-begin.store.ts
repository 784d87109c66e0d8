import {firstDaysIn, type RecordSource} from '../platform/settings/index.ts'

export const privacyRecords: RecordSource = {
  setting: 'records.privacy',
  firstDays: async (db) => [
    ...(await firstDaysIn(db.selectFrom('dataRequest'), 'receivedOn')),
    ...(await firstDaysIn(db.selectFrom('dataBreach'), 'knownAt')),
  ],
}
