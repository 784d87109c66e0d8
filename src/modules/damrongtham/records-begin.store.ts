import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

export const centreRecordSource: RecordKeepingStartSource = {
  setting: 'records.centre',
  firstDays: (db) => listEarliestDates(db.selectFrom('matter'), 'receivedOn'),
}
