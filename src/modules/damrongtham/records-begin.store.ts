import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

export const centreRecordKeepingStartSource: RecordKeepingStartSource = {
  setting: 'records.centre',
  firstDays: (db) => listEarliestDates(db.selectFrom('matter'), 'receivedOn'),
}
