import {firstDaysIn, type RecordSource} from '#services/settings'

export const centreRecords: RecordSource = {
  setting: 'records.centre',
  firstDays: (db) => firstDaysIn(db.selectFrom('matter'), 'receivedOn'),
}
