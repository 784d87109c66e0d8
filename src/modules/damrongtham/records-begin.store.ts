import {listEarliestDates, type RecordSource} from '#services/settings'

export const centreRecordSource: RecordSource = {
  setting: 'records.centre',
  firstDays: (db) => listEarliestDates(db.selectFrom('matter'), 'receivedOn'),
}
