import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

export const privacyRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.privacy',
  firstDays: async (db) => [
    ...(await listEarliestDates(db.selectFrom('dataRequest'), 'receivedOn')),
    ...(await listEarliestDates(db.selectFrom('dataBreach'), 'knownAt')),
  ],
}
