import {listEarliestDates, type RecordSource} from '#services/settings'

export const privacyRecords: RecordSource = {
  setting: 'records.privacy',
  firstDays: async (db) => [
    ...(await listEarliestDates(db.selectFrom('dataRequest'), 'receivedOn')),
    ...(await listEarliestDates(db.selectFrom('dataBreach'), 'knownAt')),
  ],
}
